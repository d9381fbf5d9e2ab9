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

/** Makes a double click on a button one click, unless the button has `data-repeats`. */
export const ignoreSecondClicks = () => {
  /** @param {MouseEvent} event */
  const ignore = (event) => {
    const target = /** @type {Element} */ (event.target)
    if (event.detail !== 2 || !target.closest('button, a') || target.closest('[data-repeats]'))
      return
    event.preventDefault()
    event.stopPropagation()
  }
  addEventListener('mousedown', ignore, { capture: true })
  addEventListener('click', ignore, { capture: true })
}
