import react from '@vitejs/plugin-react'
import conflux from 'conflux-wasm/vite'
import { defineConfig } from 'vite'

export default defineConfig(({ command, isPreview }) => {
  if (command === 'serve' && !isPreview) {
    process.env.SESSION_SECRET ??= 'only for development'
    process.env.SEAL_KEY ??= 'this key is only for development'
    process.env.USERS ??= '{ "Ann": "demo", "Ben": "demo", "Cleo": "demo" }'
  }
  return { plugins: [react(), conflux({ server: 'src/server.ts' })] }
})
