import cookieSession from 'cookie-session'

export function setting(name: string, inDevelopment: string) {
  const value = process.env[name] || (import.meta.env.DEV && inDevelopment)
  if (!value) throw new Error(`Set the environment variable ${name}`)
  return value
}

export const session = cookieSession({
  secret: setting('SESSION_SECRET', 'only for development'),
  sameSite: 'lax',
})
