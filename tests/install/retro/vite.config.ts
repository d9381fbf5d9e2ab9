import conflux from 'conflux-wasm/vite'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'

export default defineConfig({
  plugins: [react(), conflux({ server: 'src/server.ts' })],
  server: { host: '127.0.0.1' },
  build: { rolldownOptions: { input: ['index.html', 'login.html'] } },
})
