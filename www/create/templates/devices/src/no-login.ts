// Runs when src/server.ts refuses a visitor who is not logged in. Show your login form here.
export function showNoLogin() {
  const text =
    'You are not logged in. In production, this app admits nobody until you add a login to src/server.ts.'
  document.querySelector('main')?.setAttribute('hidden', '')
  document.querySelector('h1 + p')?.replaceChildren(text)
}
