/** Holds back a browser profile's `.wasm` files, and resolves with a function that releases them. */
export const holdWasm = async (context) => {
  let release
  const gate = new Promise((resolve) => (release = resolve))
  await context.route('**/*.wasm', (route) => gate.then(() => route.continue()))
  return release
}
