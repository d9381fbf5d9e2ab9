import react from '@vitejs/plugin-react'
import { VitePWA } from 'vite-plugin-pwa'

export default {
  // The service worker lets the built page open without a connection.
  plugins: [react(), VitePWA({ registerType: 'autoUpdate', manifest: false, workbox: { globPatterns: ['**/*.{js,css,html,wasm}'] } })],
  // Vite serves this folder, so it must skip the relay's key and rooms.
  server: { fs: { deny: ['.env*', '**/.git/**', '**/data/**'] }, watch: { ignored: ['**/data/**'] } },
}
