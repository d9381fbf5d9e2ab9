import react from '@vitejs/plugin-react'
import conflux from 'conflux-wasm/vite'
import { defineConfig } from 'vite'
import { VitePWA } from 'vite-plugin-pwa'

export default defineConfig(({ command, isPreview }) => {
  if (command === 'serve' && !isPreview) {
    process.env.SESSION_SECRET ??= 'only for development'
    process.env.SEAL_KEY ??= 'this key is only for development'
    process.env.USERS ??= '{ "Ann": "demo", "Ben": "demo", "Cleo": "demo" }'
  }
  const serviceWorker = VitePWA({
    registerType: 'autoUpdate',
    manifest: false,
    workbox: { globPatterns: ['**/*.{js,css,html,wasm}'], maximumFileSizeToCacheInBytes: 5e6 },
  })
  return { plugins: [react(), conflux({ server: 'src/server.ts' }), serviceWorker] }
})
