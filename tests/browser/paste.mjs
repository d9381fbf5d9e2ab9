// Pastes or drops a picture, which the page paints itself.

/**
 * Runs in a page: `page.evaluate(pasteImage, [selector, width])`. With a place as a third item, it
 * drops the picture there.
 */
export const pasteImage = async ([selector, width, at]) => {
  const canvas = Object.assign(document.createElement('canvas'), { width, height: 0.66 * width })
  const context = canvas.getContext('2d')
  context.scale(width / 100, width / 100)
  const sky = context.createLinearGradient(0, 0, 0, 50)
  for (const [stop, color] of ['#3b4a8c', '#d9718b', '#ffcf87'].entries())
    sky.addColorStop(stop / 2, color)
  const fill = (style, path) => {
    context.fillStyle = style
    context.fill(new Path2D(path))
  }
  fill(sky, 'M0 0H100V67H0Z')
  fill('#fff4d6', 'M60 36a8 8 0 1 0 16 0a8 8 0 1 0-16 0')
  fill('#8d6394', 'M0 44L14 30L25 38L38 24L58 44L72 40L86 33L100 42V67H0Z')
  fill('#574a7d', 'M0 52L18 42L34 50L52 44L70 52L88 44L100 49V67H0Z')
  fill('#2c2f55', 'M0 58Q25 52 50 59T100 56V67H0Z')
  const blob = await new Promise((resolve) => canvas.toBlob(resolve))
  const data = new DataTransfer()
  data.items.add(new File([blob], 'sunset.png', { type: blob.type }))
  const options = { bubbles: true, cancelable: true, clientX: at?.[0], clientY: at?.[1] }
  const event = at ? new MouseEvent('drop', options) : new Event('paste', options)
  // Firefox's constructors of these events drop the files.
  Object.assign(event, { [at ? 'dataTransfer' : 'clipboardData']: data })
  document.querySelector(selector).dispatchEvent(event)
}
