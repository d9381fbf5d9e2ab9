/**
 * Whether a value has the layout of a small or a large collection (addons/collection.js).
 * @param {any} value
 */
export const isCollection = (value) =>
  Array.isArray(value?.keys) &&
  ['keys,values', 'children,keys,size'].includes(`${Object.keys(value).sort()}`)
