// Nothing. The WebAssembly module names this file as the source of its imports, and `conflux.js`
// gives them to it. But some tools read the module by themselves, such as the development server of
// Nuxt, and look for the file.
export {}
