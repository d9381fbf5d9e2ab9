// Small helpers for the page.

/**
 * @template {HTMLElement} [T=HTMLElement]
 * @param {string} id
 */
export const $ = (id) => /** @type {T} */ (document.getElementById(id))

/**
 * Makes an element.
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, unknown>} [properties]
 * @param {(string | Node)[]} children
 * @returns {HTMLElementTagNameMap[T]}
 */
export const make = (tag, properties = {}, ...children) => {
  const element = Object.assign(document.createElement(tag), properties)
  element.append(...children)
  return element
}

/**
 * Gives an element the colour of a person.
 * @param {HTMLElement} element
 * @param {number} hue
 */
export const tint = (element, hue) => {
  element.style.setProperty('--hue', String(hue))
  return element
}
