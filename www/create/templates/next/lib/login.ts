// The template's login accepts any name, so only `npm run dev` offers it. Replace `logIn` in
// app/actions.ts and its form in app/login.tsx with a real one, and then delete this file.
export const hasLogin = process.env.NODE_ENV === 'development'
export const NO_LOGIN =
  'In production, this app admits nobody until you add a login: see lib/login.ts.'
