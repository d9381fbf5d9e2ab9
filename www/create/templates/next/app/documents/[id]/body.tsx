import Collaboration from '@tiptap/extension-collaboration'
import CollaborationCaret from '@tiptap/extension-collaboration-caret'
import { Editor, EditorContent, getSchema } from '@tiptap/react'
import StarterKit from '@tiptap/starter-kit'
import { renderToReactElement } from '@tiptap/static-renderer/pm/react'
import { yXmlFragmentToProseMirrorRootNode } from '@tiptap/y-tiptap'
import { ConfluxProvider, type StoredDoc, toDoc } from 'conflux-wasm/yjs'
import { useEffect, useState } from 'react'
import * as Y from 'yjs'
import type { Source } from '@/rooms/document'

const extensions = [StarterKit.configure({ undoRedo: false })]
const schema = getSchema(extensions)

type Props = { source?: Source; body: StoredDoc; name: string }

// The document's rich text: plain HTML at first, and an editor once the stored text has loaded.
export function Body({ source, body, name }: Props) {
  const [editor, setEditor] = useState<Editor>()

  useEffect(() => {
    if (!source) return
    const document = new Y.Doc()
    const provider = new ConfluxProvider(source, document, {
      select: (doc) => doc.body,
      method: 'edit',
    })
    const carets = CollaborationCaret.configure({ provider, user: { name, color: '#0f6e66' } })
    const editor = new Editor({
      extensions: [...extensions, Collaboration.configure({ document }), carets],
    })
    provider.on('synced', () => setEditor(editor))
    provider.on('rejected', (error) => {
      editor.setEditable(false)
      alert(`${error.message}\n\nCopy your latest text, and reload the page.`)
    })
    return () => {
      setEditor(undefined)
      editor.destroy()
      provider.destroy()
    }
  }, [source, name])

  if (editor) return <EditorContent editor={editor} />
  const content = yXmlFragmentToProseMirrorRootNode(toDoc(body).getXmlFragment('default'), schema)
  return <div className="tiptap">{renderToReactElement({ content, extensions })}</div>
}
