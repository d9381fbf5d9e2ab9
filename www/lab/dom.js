// Builds elements, and updates the page without replacing what the user is pressing.

/**
 * Makes an element with properties, attributes (`data-`, `aria-`) and children.
 * @param {string} tag
 * @param {Record<string, unknown>} [properties]
 * @param {(Node | string)[]} children
 */
export const make = (tag, properties = {}, ...children) => {
  const element = document.createElement(tag)
  for (const [name, value] of Object.entries(properties)) {
    if (name.includes('-')) element.setAttribute(name, String(value))
    else Object.assign(element, { [name]: value })
  }
  element.append(...children)
  return element
}

/** @param {string} id */
export const $ = (id) => /** @type {HTMLElement} */ (document.getElementById(id))

/**
 * Makes an element's children equal to these, and keeps the elements that it has. Panels change
 * many times a second, and a button that is replaced loses the focus and a click in progress.
 * @param {Element} parent
 * @param {Node[]} children
 */
export const patch = (parent, children) => {
  for (const [i, next] of children.entries()) {
    const old = parent.childNodes[i]
    if (!old) parent.append(next)
    else if (old.isEqualNode(next)) continue
    else if (old instanceof Element && next instanceof Element && old.tagName === next.tagName) {
      for (const name of old.getAttributeNames())
        if (!next.hasAttribute(name)) old.removeAttribute(name)
      for (const { name, value } of next.attributes) old.setAttribute(name, value)
      patch(old, [...next.childNodes])
    } else old.replaceWith(next)
  }
  while (parent.childNodes.length > children.length) parent.lastChild?.remove()
}

/** @type {WeakMap<Element, string>} */
const shown = new WeakMap()

/**
 * Renders a panel if its data has changed.
 * @param {Element} element
 * @param {unknown} data
 * @param {() => Node[]} render
 */
export const show = (element, data, render) => {
  const key = JSON.stringify(data)
  if (shown.get(element) === key) return
  shown.set(element, key)
  patch(element, render())
}

/**
 * A time as text.
 * @param {number} us In µs.
 */
export const seconds = (us) => `${(us / 1e6).toFixed(3)} s`
