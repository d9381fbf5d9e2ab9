import { withCollaboration } from '@blocknote/core/yjs'
import { BlockNoteView } from '@blocknote/mantine'
import '@blocknote/mantine/style.css'
import { useCreateBlockNote } from '@blocknote/react'
import { useEffect, useState } from 'react'
import { createProvider, mount } from './mount.jsx'

const Editor = ({ provider }) => {
  const fragment = provider.doc.getXmlFragment('document-store')
  const collaboration = { provider, fragment, user: { name: '', color: '#d9480f' } }
  return <BlockNoteView editor={useCreateBlockNote(withCollaboration({ collaboration }))} />
}

mount(() => {
  const [provider, setProvider] = useState()
  useEffect(() => {
    const provider = createProvider('blocknote')
    setProvider(provider)
    return () => void provider.destroy()
  }, [])
  return provider && <Editor provider={provider} />
})
