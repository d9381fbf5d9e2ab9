import react from '@vitejs/plugin-react'
import conflux from 'conflux-wasm/vite'
import { VitePWA } from 'vite-plugin-pwa'

export default {
  plugins: [
    react(),
    conflux({ server: 'server.js' }),
    // The service worker lets the built page open without a connection.
    VitePWA({
      registerType: 'autoUpdate',
      manifest: false,
      workbox: { globPatterns: ['**/*.{js,css,html,wasm}'] },
    }),
  ],
}
