import solid from '@solidjs/vite-plugin'
import { defineConfig } from 'vitest/config'

// The test runs in Node.js, for which Solid's plugin would otherwise select browser builds.
export default defineConfig({ plugins: process.env.VITEST ? [] : [solid()] })
