// Creates an element with its properties and children.

/**
 * @type {<T extends keyof HTMLElementTagNameMap>(
 *   tag: T,
 *   properties?: Record<string, unknown>,
 *   ...children: (string | Node)[]
 * ) => HTMLElementTagNameMap[T]}
 */
export const make = (tag, properties = {}, ...children) => {
  const element = Object.assign(document.createElement(tag), properties)
  element.append(...children)
  return element
}
