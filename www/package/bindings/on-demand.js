// Cursors and avatars that load their code after the first paint. They have nothing to show until
// the much larger engine has loaded. The code is in bindings.js instead of a file of its own,
// because deployed servers may serve only the file names of earlier releases.
import { report } from '../common/errors.js'
import { checkElement, sourceOf } from '../addons/people/people.js'

/** @import * as api from '../types/shared.js' */

const load = async () => {
  const { avatars, cursors } = await import('./bindings.js')
  return { avatars, cursors }
}

/**
 * @param {'avatars' | 'cursors'} name
 * @param {string} style Reserves the widget's space.
 * @returns {(element: any, options: any) => api.Widget<any>}
 */
const onDemand = (name, style) => (element, options) => {
  checkElement(name, element)
  sourceOf(name, options)
  const spacer = element.appendChild(document.createElement(`conflux-${name}`))
  spacer.style.cssText = style
  /** @type {api.Widget<any> | undefined} */
  let widget
  let isDestroyed = false
  load()
    .then((widgets) => {
      spacer.remove()
      if (!isDestroyed) widget = widgets[name](element, options)
    })
    .catch(report)
  return {
    update(next) {
      sourceOf(name, next)
      options = next
      widget?.update(next)
    },
    destroy() {
      isDestroyed = true
      spacer.remove()
      widget?.destroy()
    },
  }
}

/** @type {typeof api.avatars} */
export const avatars = /* @__PURE__ */ onDemand(
  'avatars',
  'display: inline-flex; vertical-align: middle; height: 3.3em; font-size: 13px',
)

/** @type {typeof api.cursors} */
export const cursors = /* @__PURE__ */ onDemand('cursors', 'display: none')
