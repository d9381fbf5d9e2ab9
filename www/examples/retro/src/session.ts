import cookieSession from 'cookie-session'

export function setting(name: string) {
  const value = process.env[name]
  if (!value) throw new Error(`Set the environment variable ${name}`)
  return value
}

export const session = cookieSession({ secret: setting('SESSION_SECRET'), sameSite: 'lax' })
