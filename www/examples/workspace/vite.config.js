import conflux from 'conflux-wasm/vite'

export default { plugins: [conflux({ server: 'server.js' })] }
