// Runs when src/server.ts refuses a visitor who is not logged in. Show your login form here.
export function showNoLogin() {
  document.querySelector('main')!.hidden = true
  document.querySelector('h1 + p')!.textContent =
    'You are not logged in. In production, this app admits nobody until you add a login to src/server.ts.'
}
