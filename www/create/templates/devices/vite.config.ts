import conflux from 'conflux-wasm/vite'
import { defineConfig } from 'vite'

export default defineConfig({ plugins: [conflux({ server: 'src/server.ts' })] })
