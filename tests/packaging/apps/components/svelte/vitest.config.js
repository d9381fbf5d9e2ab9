// As Testing Library's docs say. runners.test.mjs writes the setup file.
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { svelteTesting } from '@testing-library/svelte/vite'

export default {
  plugins: [svelte(), svelteTesting()],
  resolve: { conditions: ['browser'] },
  // Svelte's plugin does this by itself if package.json lists the package.
  ssr: { noExternal: ['conflux-wasm'] },
  test: { environment: 'jsdom', setupFiles: ['./test-setup.js'], testTimeout: 30_000 },
}
