// Links both WebAssembly modules for browsers to one script, `conflux.js`. The module for rooms is
// the same code without the feature `clusters`, so it needs a part of the full one's bindings.
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { minifyLinkNames } from './link-names.mjs'
import { orderFunctions } from './order-functions.mjs'

/** @type {(script: string, pattern: RegExp, replacement: string) => string} */
const replace = (script, pattern, replacement) => {
  const result = script.replace(pattern, replacement)
  if (result === script) throw new Error(`wasm-bindgen's output no longer has ${pattern}`)
  return result
}

/**
 * The functions that a script gives to its module, and the exports that it calls.
 * @param {string} script
 */
const linksOf = (script) =>
  script.replace(/^ *\/\/.*/gm, '').match(/^ {8}\w+: function[^]*?^ {8}\}|\bwasm\.\w+/gm) ?? []

/**
 * wasm-bindgen numbers some imports, so the same name could mean something else in each module.
 * @type {(script: string, roomScript: string) => void}
 */
const checkServesRoom = (script, roomScript) => {
  const links = new Set(linksOf(script))
  const other = linksOf(roomScript).find((link) => !links.has(link))
  if (other) throw new Error(`only the bindings of the module for rooms have this:\n${other}`)
}

/**
 * wasm-bindgen keeps its instance in the script's variables. As a function, the script can serve a
 * page that needs the full module after it has started the one for rooms.
 * @param {string} script
 */
const asFactory = (script) => {
  // inline.js can start the module while browser.js is still downloading it. A second instance would
  // take the memory away from the running nodes.
  let body = replace(script, /function __wbg_finalize_init\(.*\{/, '$& if (wasm) return wasm;')
  body = replace(body, /^export class/gm, 'class')
  body = replace(body, /^export \{.*/m, 'return { init: __wbg_init, initSync, CoreNode };')
  return `export const createBindings = () => {\n${body}};
export const { init, initSync, CoreNode } = createBindings();
export default init;\n`
}

/** @param {string} folder Has wasm-bindgen's output. Unoptimized builds have no module for rooms. */
export const linkCore = (folder) => {
  const [room, full, roomScript, script] = [
    'conflux_room.wasm',
    'conflux_bg.wasm',
    'conflux_room.js',
    'conflux.js',
  ].map((name) => path.join(folder, name))
  const bindings = readFileSync(script, 'utf8')
  const hasRoom = existsSync(room)
  if (hasRoom) {
    checkServesRoom(bindings, readFileSync(roomScript, 'utf8'))
    rmSync(roomScript)
  }
  const files = hasRoom ? [room, full] : [full]
  for (const file of files) orderFunctions(file)
  const modules = files.map((file) => readFileSync(file))
  const linked = minifyLinkNames(modules, bindings)
  for (const [at, file] of files.entries()) writeFileSync(file, linked.modules[at])
  if (!hasRoom) copyFileSync(full, room)
  writeFileSync(script, asFactory(linked.script))
}
