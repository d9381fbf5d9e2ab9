// The header of every page of the website.

/** The site's sections and their folders. */
export const SECTIONS = [
  ['Docs', 'docs/'],
  ['Demo', 'demo/'],
  ['Examples', 'examples/'],
  ['Playground', 'playground/'],
  ['Lab', 'lab/'],
]

const LOGO =
  '<svg viewBox="0 0 48 32" aria-hidden="true"><path d="M2 5c14 0 16 11 26 11h18M2 16h44M2 27c14 0 16-11 26-11" /></svg>'

/**
 * Puts the header at the top of a page, in place of its own logo.
 * @param {string} page Its HTML.
 * @param {string} folder Such as `demo/`, or empty for the home page.
 * @param {string} [repository]
 */
export const withHeader = (page, folder, repository) => {
  const root = folder ? '../' : './'
  const links = SECTIONS.map(
    ([text, href]) =>
      `<a href="${root}${href}"${href === folder ? ' aria-current="page"' : ''}>${text}</a>`,
  )
  if (repository) links.push(`<a href="${repository}">Source</a>`)
  const header = `<nav class="site" aria-label="Site"><a href="${root}">${LOGO}Conflux</a><div>${links.join('')}</div></nav>`
  const title = SECTIONS.find(([, href]) => href === folder)?.[0]
  return page
    .replace(
      /<a class="brand"[^]*?<\/a>(\s*<h1>)?/,
      (_, heading) => heading ?? `<span class="brand">${title}</span>`,
    )
    .replace('</head>', '<link rel="stylesheet" href="header.css" /></head>')
    .replace('<body>', `<body>${header}`)
}
