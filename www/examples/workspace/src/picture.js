// A Tiptap node for pasted and dropped images. The document has only their references.
import { Node } from '@tiptap/core'
import FileHandler from '@tiptap/extension-file-handler'

/**
 * @param {import('conflux-wasm/files').Files} files
 * @param {string} room The name of this document's room, or of its cluster of tabs.
 * @param {(error: Error) => void} [onError]
 */
export const picture = (files, room, onError) => {
  /** @type {(editor: import('@tiptap/core').Editor, blobs: File[], at?: number) => void} */
  const insert = (editor, blobs, at) => {
    const images = blobs.filter(({ type }) => type.startsWith('image/'))
    if (images.length === 0) return
    Promise.all(images.map((blob) => files.add(blob))).then((added) => {
      const content = added.map((file) => ({ type: 'picture', attrs: { file } }))
      editor
        .chain()
        .setMeta('paste', true)
        .insertContentAt(at ?? editor.state.selection, content)
        .run()
    }, onError)
  }
  return Node.create({
    name: 'picture',
    group: 'block',
    atom: true,
    draggable: true,
    addAttributes: () => ({
      file: { parseHTML: (image) => JSON.parse(image.dataset.file ?? 'null') },
    }),
    parseHTML: () => [{ tag: 'img[data-file]' }],
    // The room goes onto the clipboard, but never into the document, where others could change it.
    renderHTML: ({ node }) => [
      'img',
      { 'data-file': JSON.stringify(node.attrs.file), 'data-room': room },
    ],
    transformPastedHTML(html) {
      const pasted = new DOMParser().parseFromString(html, 'text/html')
      for (const image of pasted.querySelectorAll('img')) {
        const { file, room: from = room } = image.dataset
        if (!file || from === room) continue
        // If the document is closed, the copy continues in the background.
        files.copy(JSON.parse(file), { from }).catch((error) => {
          if (error.code !== 'CLOSED') onError?.(error)
        })
      }
      return html
    },
    // A pasted image can end up selected, and the next key would replace it.
    onUpdate({ transaction }) {
      const { node, to } = this.editor.state.selection
      if (node && transaction.getMeta('paste'))
        this.editor.commands.insertContentAt(to, { type: 'paragraph' })
    },
    addNodeView:
      () =>
      ({ node }) => {
        const dom = Object.assign(document.createElement('img'), { alt: '' })
        return { dom, destroy: files.show(dom, node.attrs.file) }
      },
    addExtensions: () => [
      FileHandler.configure({ onPaste: (editor, blobs) => insert(editor, blobs), onDrop: insert }),
    ],
  })
}
