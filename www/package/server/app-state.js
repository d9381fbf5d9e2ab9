// Turns the JSON of a room's state into the state that the app's pages show.
import { internalsOf } from '../common/source.js'
import { Converter } from '../sync/data/converter.js'
import { defaultsOf, withDefaults } from '../sync/data/defaults.js'
import { partsOf } from '../sync/data/parts.js'
import { META, isPlain } from '../sync/data/values.js'

/** @type {(options: Record<string, any>) => number} */
export const versionOf = ({ shared, version }) =>
  (internalsOf(shared)?.options ?? shared)?.version ?? version ?? 1

/** @type {(json: any, options: Record<string, any>) => unknown} */
export const toAppState = (json, { shared, deserialize }) => {
  const state = deserialize ? deserialize(json) : json
  if (!json?.[META]) return state
  const { [META]: _, ...slices } = state
  const { paths, rules } = json[META].merge ?? {}
  const converted = new Converter(partsOf([], paths, [], rules)).stateFromJson(slices)
  // See document-model.js.
  if (rules?.doc !== META) return converted
  const { initial = {} } = internalsOf(shared)?.options ?? shared ?? {}
  return withDefaults(isPlain(converted.doc) ? converted.doc : {}, defaultsOf(initial))
}
