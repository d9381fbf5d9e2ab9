import { LexicalCollaboration } from '@lexical/react/LexicalCollaborationContext'
import { CollaborationPlugin } from '@lexical/react/LexicalCollaborationPlugin'
import { LexicalComposer } from '@lexical/react/LexicalComposer'
import { ContentEditable } from '@lexical/react/LexicalContentEditable'
import { LexicalErrorBoundary } from '@lexical/react/LexicalErrorBoundary'
import { RichTextPlugin } from '@lexical/react/LexicalRichTextPlugin'
// The test writes this file from docs/editors.md.
import { providerFactory } from './docs.js'
import { mount, watch } from './mount.jsx'

const factory = (...args) => watch(providerFactory(...args))

mount(() => (
  <LexicalCollaboration>
    <LexicalComposer initialConfig={{ editorState: null, namespace: 'test', onError: reportError }}>
      <RichTextPlugin contentEditable={<ContentEditable />} ErrorBoundary={LexicalErrorBoundary} />
      <CollaborationPlugin id="lexical" providerFactory={factory} shouldBootstrap />
    </LexicalComposer>
  </LexicalCollaboration>
))
