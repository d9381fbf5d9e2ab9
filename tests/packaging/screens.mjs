// A phone for Chromium, and screenshots of a page at both sizes and in both themes.
import path from 'node:path'

/** The options of a browser context. */
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

/** Taps twice at an element's place, whatever is there at the second tap. */
export const doubleTap = async (page, selector) => {
  const { x, y, width, height } = await page.locator(selector).boundingBox()
  const session = await page.context().newCDPSession(page)
  const touchPoints = [{ x: x + width / 2, y: y + height / 2 }]
  // With their own times, the taps are one gesture on a slow machine too.
  const now = Date.now() / 1000
  for (const [i, type] of ['touchStart', 'touchEnd', 'touchStart', 'touchEnd'].entries())
    await session.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: i % 2 ? [] : touchPoints,
      timestamp: now + 0.06 * i,
    })
}

/** Saves screenshots into the folder `CONFLUX_SHOTS`, if that is set. */
export const screenshots = async (page, name) => {
  if (!process.env.CONFLUX_SHOTS) return
  const size = page.viewportSize()
  for (const viewport of [{ width: 1280, height: 800 }, PHONE.viewport]) {
    await page.setViewportSize(viewport)
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme })
      const file = `${name}-${viewport.width}-${colorScheme}.png`
      await page.screenshot({ path: path.join(process.env.CONFLUX_SHOTS, file) })
    }
  }
  await page.setViewportSize(size)
}
