// A browser whose user prefers reduced motion. Only Chromium can emulate that for a page.
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { firefox } from 'playwright-core'
import { VISIBLE, engine, firefoxPath, launch } from './support.mjs'

/** Runs `open` with GTK's animations turned off, which is WebKit's source for the preference. */
const withoutAnimations = async (t, open) => {
  const { env } = process
  const config = await mkdtemp(path.join(os.tmpdir(), 'conflux-gtk-'))
  t.after(() => rm(config, { recursive: true }))
  await mkdir(path.join(config, 'gtk-3.0'))
  await writeFile(path.join(config, 'gtk-3.0/settings.ini'), '[Settings]\ngtk-enable-animations=0')
  process.env = { ...env, XDG_CONFIG_HOME: config }
  return open().finally(() => (process.env = env))
}

/** Returns a context with visible pages, until the end of the test. */
export const openReducedMotion = async (t) => {
  const firefoxUserPrefs = { 'ui.prefersReducedMotion': 1 }
  const browser = await (engine === 'firefox'
    ? firefox.launch({ channel: 'moz-firefox', executablePath: firefoxPath, firefoxUserPrefs })
    : launch())
  t.after(() => browser.close())
  const open = () => browser.newContext({ ...VISIBLE, reducedMotion: 'reduce' })
  return engine === 'webkit' ? withoutAnimations(t, open) : open()
}
