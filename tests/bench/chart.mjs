// Draws horizontal bar charts as one SVG image.

/** @typedef {{ label: string, value: number, text: string, highlight: boolean }} Bar */
/** @typedef {{ title: string, bars: Bar[] }} Panel */

const WIDTH = 720
const LABEL_WIDTH = 250
const BAR_WIDTH = 390
const ROW_HEIGHT = 24

// The image has its own background, because a site's theme can differ from the system's color
// scheme.
const STYLE = `
svg { font: 14px system-ui, sans-serif; fill: #1f2328 }
.background { fill: #fff } .bar { fill: #8c959f } .highlight { fill: #0969da }
@media (prefers-color-scheme: dark) {
  svg { fill: #e6edf3 }
  .background { fill: #0d1117 } .bar { fill: #6e7681 } .highlight { fill: #4493f8 }
}`

/**
 * Stacks the panels. Each has its own linear scale, starting at zero.
 * @param {string} description
 * @param {Panel[]} panels
 */
export const chart = (description, panels) => {
  const elements = []
  let y = ROW_HEIGHT
  for (const { title, bars } of panels) {
    elements.push(`<text x="16" y="${y}" font-weight="600">${title}</text>`)
    const largest = Math.max(...bars.map(({ value }) => value))
    for (const { label, value, text, highlight } of bars) {
      y += ROW_HEIGHT
      const width = Math.round((BAR_WIDTH * value) / largest)
      elements.push(
        `<text x="${LABEL_WIDTH - 10}" y="${y}" text-anchor="end">${label}</text>`,
        `<rect class="${highlight ? 'highlight' : 'bar'}" x="${LABEL_WIDTH}" y="${y - 13}" width="${width}" height="16"/>`,
        `<text x="${LABEL_WIDTH + width + 8}" y="${y}">${text}</text>`,
      )
    }
    y += 1.75 * ROW_HEIGHT
  }
  const height = y - ROW_HEIGHT
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" role="img">
<title>${description}</title>
<style>${STYLE}</style>
<rect class="background" width="100%" height="100%"/>
${elements.join('\n')}
</svg>
`
}
