import react from '@vitejs/plugin-react'
import { resolveConfig } from 'vite'
import { VitePWA } from 'vite-plugin-pwa'

const defaults = await resolveConfig({ configFile: false }, 'serve')

export default {
  // The service worker lets the built page open without a connection.
  plugins: [
    react(),
    VitePWA({
      registerType: 'autoUpdate',
      manifest: false,
      workbox: { globPatterns: ['**/*.{js,css,html,wasm}'] },
    }),
  ],
  // Vite serves this folder, so it must skip the relay's key and rooms.
  server: {
    fs: { deny: [...defaults.server.fs.deny, '**/data/**'] },
    watch: { ignored: ['**/data/**'] },
  },
}
