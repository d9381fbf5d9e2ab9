import type { DocumentRules } from 'conflux-wasm/shared'

export type Role = 'owner' | 'editor' | 'viewer'
export type Member = { id: string; role: Role }
type Invitation = { id: string; role: Role; expires: number }
export type Entry = { id: string; title: string; members: Member[]; invitations: Invitation[] }
type Directory = { boards: Entry[] }

const WEEK = 7 * 24 * 60 * 60 * 1000
const edit = ({ boards }: Directory, id: string, change: (board: Entry) => Partial<Entry>) => ({
  boards: boards.map((board) => (board.id === id ? { ...board, ...change(board) } : board)),
})

export const directory = {
  initial: { boards: [] },
  methods: {
    create(id: string, title: string, owner: string) {
      const board: Entry = { id, title, members: [{ id: owner, role: 'owner' }], invitations: [] }
      return { boards: [...this.getState().boards, board] }
    },
    rename(id: string, title: string) {
      return edit(this.getState(), id, () => ({ title }))
    },
    remove(id: string) {
      return { boards: this.getState().boards.filter((board) => board.id !== id) }
    },
    invite(id: string, token: string, role: Role) {
      return edit(this.getState(), id, ({ invitations }) => ({
        invitations: [...invitations, { id: token, role, expires: this.now + WEEK }].slice(-20),
      }))
    },
    join(id: string, token: string, user: string) {
      return edit(this.getState(), id, ({ members, invitations }) => {
        const invitation = invitations.find((it) => it.id === token && it.expires > this.now)
        if (!invitation || members.some((member) => member.id === user)) return {}
        return { members: [...members, { id: user, role: invitation.role }] }
      })
    },
    setRole(id: string, user: string, role: Role | null) {
      return edit(this.getState(), id, ({ members }) => ({
        members: members.flatMap((it) => (it.id !== user ? it : role ? { ...it, role } : [])),
        invitations: [], // or the user could come back with an old link
      }))
    },
  },
} satisfies DocumentRules<Directory>
