// A kanban board around the fields of docs/collaborative-text.md, in each framework.
import { block } from '../relay/app-server.mjs'
import { createApp } from './vite-app.mjs'

const guide = (text, language) => block('collaborative-text', text, language)
const board = await guide('// board.js', 'js')
export const shared = new Function(`return ${/createShared(\(.*\))/s.exec(board)[1]}`)()

const FIELDS = {
  react: ['CardText.jsx', await guide('textRef', 'jsx')],
  vue: ['CardText.vue', await guide('textRef', 'vue')],
  svelte: ['CardText.svelte', await guide('bindText', 'svelte')],
  solid: ['CardText.jsx', await guide('solid-js', 'jsx')],
}

/** `show('dialog')` adds a second field for the card a, and `show('page')` also removes the board. */
const BOARDS = {
  react: (imports) => `${imports}
    import { useState } from 'react'
    export default function App() {
      const [columns] = useShared(board, 'columns')
      const [detail, show] = useState()
      globalThis.show = show
      return <main>
        {lanes(detail).map((lane) => <ul key={lane} id={lane}>
          {idsIn(columns, lane).map((id) => <li key={id} id={id}><b>{id}</b><CardText id={id} /></li>)}
        </ul>)}
        {detail && <aside><CardText id="a" /></aside>}
      </main>
    }`,
  vue: (imports) => `<script setup>${imports}
    import { ref } from 'vue'
    const [columns, detail] = [useShared(board, 'columns'), ref()]
    const duration = location.search.includes('animated') ? 60000 : undefined
    globalThis.show = (next) => (detail.value = next)
    </script><template><main>
      <TransitionGroup v-for="lane in lanes(detail)" tag="ul" :key="lane" :id="lane" :css="!!duration" :duration>
        <li v-for="id in idsIn(columns, lane)" :key="id" :id><b>{{ id }}</b><CardText :id /></li>
      </TransitionGroup>
      <aside v-if="detail"><CardText id="a" /></aside>
    </main></template>`,
  svelte: (imports) => `<script>${imports}
    import { fade } from 'svelte/transition'
    const columns = useShared(board, 'columns')
    const duration = location.search.includes('animated') ? 60000 : 0
    let detail = $state()
    globalThis.show = (next) => (detail = next)
    </script><main>
      {#each lanes(detail) as lane (lane)}<ul id={lane}>
        {#each idsIn(columns.current, lane) as id (id)}
          <li {id} out:fade={{ duration }}><b>{id}</b><CardText {id} /></li>
        {/each}
      </ul>{/each}
      {#if detail}<aside><CardText id="a" /></aside>{/if}
    </main>`,
  solid: (imports) => `${imports}
    import { createSignal } from 'solid-js'
    export default function App() {
      const [columns] = useShared(board, 'columns')
      const [detail, show] = createSignal()
      globalThis.show = show
      const rowsOf = (ids) => (location.search.includes('unkeyed') ? ids.map((id) => ({ id })) : ids)
      return <main>
        <For each={lanes(detail())}>{(lane) => <ul id={lane}>
          <For each={rowsOf(idsIn(columns(), lane))}>{(row) => {
            const id = row.id ?? row
            return <li id={id}><b>{id}</b><CardText id={id} /></li>
          }}</For>
        </ul>}</For>
        <Show when={detail()}><aside><CardText id="a" /></aside></Show>
      </main>
    }`,
}

/** A card's `lane` shows it in another column at the same path, as in an app with one list of cards. */
const KANBAN = `import { board } from './board.js'
  export const lanes = (detail) => (detail === 'page' ? [] : ['todo', 'done'])
  export const idsIn = (columns, lane) =>
    columns.flatMap(({ id, cards }) => cards.filter((it) => (it.lane ?? id) === lane).map((it) => it.id))

  const card = () => board.get().columns.flatMap((it) => it.cards).find((it) => it.id === 'a')
  const setCards = (next) => board.set('columns', (all) => all.map((it) => ({ ...it, cards: next(it) })))
  const edit = (changes) =>
    setCards(({ cards }) => cards.map((it) => (it.id === 'a' ? { ...it, ...changes } : it)))
  const move = (lane, index) => setCards(({ id, cards }) => {
    const others = cards.filter((it) => it.id !== 'a')
    return id === lane ? others.toSpliced(index, 0, card()) : others
  })
  const prepend = (text) => edit({ text: text + card().text })
  Object.assign(globalThis, { board, card, edit, move, prepend })

  let end
  onpointerdown = ({ target }) => void (end = target.matches('#a b') ? board.gesture({ hold: true }) : null)
  // WebKit would select text, and start a native drag of that.
  onmousedown = () => !end
  onpointermove = ({ x, y }) => void (end && move(x < 250 ? 'todo' : 'done', Math.floor(y / 100)))
  onpointerup = () => void (end = end?.())
  onkeydown = ({ key }) => void (key === 'Escape' && show())`

const STYLE = `body, ul { margin: 0; padding: 0 }
  main { display: flex; height: 420px }
  ul { width: 250px }
  li { display: flex; height: 100px }
  b { width: 40px; background: #ddd; user-select: none; -webkit-user-select: none }
  textarea { font: 14px/20px monospace }`

/** Returns the folder of the built page. */
export const buildBoard = async (framework) => {
  const [file, field] = FIELDS[framework]
  const app = createApp(framework, {
    app: BOARDS[framework](`import { useShared } from 'conflux-wasm/${framework}'
      import CardText from './${file}'
      import { board } from './board.js'
      import { idsIn, lanes } from './kanban.js'
      import './style.css'`),
    [file]: field,
    'board.js': `globalThis.rejected = []\n${board}`.replace(
      "name: 'kanban'",
      "room: 'kanban', onRejected: (it) => rejected.push(it.code)",
    ),
    'kanban.js': KANBAN,
    'style.css': STYLE,
  })
  await app.build()
  return `${app.cwd}/dist`
}
