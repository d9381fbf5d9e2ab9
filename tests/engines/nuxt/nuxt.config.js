// Nothing here is for Conflux.
export default {
  compatibilityDate: '2026-01-01',
  modules: ['@pinia/nuxt'],
  telemetry: false,
  devtools: { enabled: false },
  hooks: {
    // The Vite server that renders pages opens a second port for hot reloading. It ignores `--host`,
    // and would listen on every interface.
    'vite:extendConfig'({ server }) {
      server.ws = { ...server.ws, host: '127.0.0.1' }
    },
  },
}
