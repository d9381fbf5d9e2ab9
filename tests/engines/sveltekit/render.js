// Prints the page that the adapter's worker renders. `workerd test` calls `test`.
import worker from './.svelte-kit/cloudflare/_worker.js'

export default {
  async test(_controller, env, context) {
    const response = await worker.fetch(
      new Request('http://localhost/', { headers: { 'cache-control': 'no-cache' } }),
      env,
      context,
    )
    console.log(await response.text())
  },
}
