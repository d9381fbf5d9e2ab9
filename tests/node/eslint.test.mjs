// ESLint reads the components of each framework.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { ESLint } from 'eslint'

const eslint = new ESLint()
const rulesBrokenBy = async (filePath, text) => {
  const [{ messages }] = await eslint.lintText(text, { filePath })
  return messages.map(({ ruleId, message }) => ruleId ?? message)
}

/** A correct component of each type, and faults: what to replace, and the rule that reports it. */
const COMPONENTS = {
  jsx: [
    `import { Card } from './Card.jsx'
    export const List = ({ cards }) => <Card count={cards.length} />`,
    ['({ cards })', '()', 'no-undef'],
    ['<Card', '<p', 'no-unused-vars'],
  ],
  tsx: [
    `import { Card } from './Card.tsx'
    type Props = { cards: string[]; onPick(card: string): void }
    export const List = ({ cards }: Props) => <Card count={cards.length} />`,
    ['{cards.length}', '{cards.length === NaN}', 'use-isnan'],
    ['<Card', '<p', 'no-unused-vars'],
  ],
  vue: [
    `<script setup lang="ts">
    const cards: string[] = []
    </script>
    <template><p v-for="card in cards" :key="card">{{ card }}</p></template>`,
    ['= []', '= []; const unused = 1', 'no-unused-vars'],
    [' :key="card"', '', 'vue/require-v-for-key'],
  ],
  svelte: [
    `<script lang="ts">
    const cards: string[] = $state([])
    </script>
    {#each cards as card (card)}<p>{card}</p>{/each}`,
    ['([])', '([]); const unused = 1', 'no-unused-vars'],
    ['{card}', '{@html card}', 'svelte/no-at-html-tags'],
  ],
}

for (const [type, [text, ...faults]] of Object.entries(COMPONENTS))
  it(`reports the faults of a new .${type} file`, async () => {
    const name = `www/examples/new/CardList.${type}`
    assert.deepEqual(await rulesBrokenBy(name, text), [])
    for (const [right, wrong, rule] of faults) {
      const rules = await rulesBrokenBy(name, text.replace(right, wrong))
      assert.deepEqual(
        rules.map((id) => id.replace('@typescript-eslint/', '')),
        [rule],
      )
    }
  })
