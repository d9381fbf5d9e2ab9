import * as monaco from 'monaco-editor/editor/editor.api.js'
import { MonacoBinding } from 'y-monaco'
import { createProvider, mountInEffect } from './mount.jsx'

// Its worker only computes suggestions and links.
globalThis.MonacoEnvironment = { getWorker: () => new Worker(URL.createObjectURL(new Blob())) }

mountInEffect((element) => {
  const provider = createProvider('monaco')
  const editor = monaco.editor.create(element, { value: '' })
  const text = provider.doc.getText('monaco')
  const binding = new MonacoBinding(text, editor.getModel(), new Set([editor]), provider.awareness)
  return () => {
    binding.destroy()
    editor.dispose()
    provider.destroy()
  }
})
