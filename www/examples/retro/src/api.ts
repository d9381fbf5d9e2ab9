export async function api(method: string, path: string, body?: object) {
  const headers = { 'content-type': 'application/json' }
  const init = { method, headers, body: JSON.stringify(body) }
  const response = await fetch(`/api/boards${path}`, init)
  if (response.ok) return response.json()
  const { error = 'That failed. Try again' } = await response.json().catch(() => ({}))
  throw new Error(error, { cause: response.status })
}
