import Quill from 'quill'
import QuillCursors from 'quill-cursors'
import { QuillBinding } from 'y-quill'
import { createProvider, mountInEffect } from './mount.jsx'

Quill.register('modules/cursors', QuillCursors)

mountInEffect((element) => {
  const provider = createProvider('quill')
  const editor = new Quill(element, { modules: { cursors: true } })
  const binding = new QuillBinding(provider.doc.getText('quill'), editor, provider.awareness)
  return () => {
    binding.destroy()
    provider.destroy()
  }
})
