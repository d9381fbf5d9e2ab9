// What users do. Each action calls `expect` with the work that must survive it (see oracle.mjs).
import { engine } from '../browser/support.mjs'

const click = async ({ user, step, expect }) => {
  expect({ item: `item${step}` })
  await user.page.click('#add')
}

const type = async ({ user, step, expect }) => {
  expect({ word: `w${step}.` })
  await user.type('#title', `w${step}.`)
}

/** The click that switches documents also blurs the field, which saves it. */
const editAndSwitch = async ({ user, step, expect }) => {
  expect({ item: `note${step}` })
  await user.type('#note', `note${step}`)
  await user.switchDocument()
}

export const ACTIONS = {
  click,
  type,
  async reject({ user, step, expect }) {
    expect({ item: `taken${step}`, mustFail: true })
    await user.page.click('#book')
  },
  async leave({ user, step, expect }) {
    await user.prepareToLeave()
    expect({ item: `item${step}`, isLastClick: true })
    await user.page.click('#leave')
    await user.until("location.pathname === '/blank.html' && document.readyState === 'complete'")
    // WebKit's driver never answers a script that races with a navigation of which it does not
    // know.
    await (engine === 'webkit'
      ? user.page.goBack()
      : user.page.evaluate('void setTimeout(() => history.back())'))
  },
  async popup({ user, step, expect }) {
    await user.reconnectIfNeeded()
    await user.waitForCopy()
    await user.page.click('#popup')
    await user.until("app.popup.app.hasState() && app.popup.document.querySelector('#leave')")
    expect({ item: `item${step}`, isLastClick: true })
    await user.page.evaluate(
      `app.popup.app.step = ${step}; app.popup.document.querySelector('#leave').click()`,
    )
    await user.until('app.popup.closed')
  },
  async switch(turn) {
    await editAndSwitch(turn)
    await turn.user.reconnectIfNeeded()
  },
  async back(turn) {
    await editAndSwitch(turn)
    await turn.user.switchBack()
    await turn.user.reconnectIfNeeded()
    await turn.user.waitForEditor()
    await turn.user.page.evaluate(`app.step = ${turn.step}`)
    await click(turn)
  },
  async reload(turn) {
    await type(turn)
    await turn.user.reload()
  },
  async disconnect(turn) {
    await click(turn)
    turn.user.disconnect()
    await type(turn)
  },
  reconnect: ({ user }) => user.reconnect(),
  async update({ user }) {
    await user.site.deploy()
    await user.reload()
  },
  async paste({ user, step, expect, random }) {
    // On either side of `maxActionBytes`.
    const length = random.pick([1_000_000, 1_200_000])
    expect({ body: `${step}:${length}`, mustFail: length > 2 ** 20 })
    await user.page.evaluate(
      ([step, length]) => {
        const field = document.querySelector('textarea')
        field.setRangeText(`${step}:`.padEnd(length, 'pasted text '), 0, field.value.length)
        field.dispatchEvent(
          new InputEvent('input', { bubbles: true, inputType: 'insertFromPaste' }),
        )
      },
      [step, length],
    )
  },
}
