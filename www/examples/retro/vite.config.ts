import react from '@vitejs/plugin-react'
import conflux from 'conflux-wasm/vite'
import { defineConfig } from 'vite'

export default defineConfig({ plugins: [react(), conflux({ server: 'src/server.ts' })] })
