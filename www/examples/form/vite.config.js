import vue from '@vitejs/plugin-vue'
import conflux from 'conflux-wasm/vite'

export default { plugins: [vue(), conflux({ server: 'server.js' })] }
