import conflux from 'conflux-wasm/vite'
import { VitePWA } from 'vite-plugin-pwa'

export default {
  plugins: [
    conflux({ server: 'server.js' }),
    // A build's service worker lets the page reload offline.
    VitePWA({ registerType: 'autoUpdate', workbox: { globPatterns: ['**/*.{js,css,html,wasm}'] } }),
  ],
}
