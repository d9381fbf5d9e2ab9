import { test } from 'vitest'

test.each([1, 2, 3])('test %i starts without likes', async () => {
  const { fireEvent, render, screen } = await import('@testing-library/svelte')
  render((await import('./App.svelte')).default)
  await fireEvent.click(await screen.findByText('0 likes'))
  await screen.findByText('1 likes')
})
