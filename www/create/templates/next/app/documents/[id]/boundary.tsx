import { Component, type ReactNode, Suspense } from 'react'

// Another user can store rich text that Tiptap cannot render. The rest of the page then still works.
export class Boundary extends Component<{ children: ReactNode }> {
  state = { hasFailed: false }

  static getDerivedStateFromError() {
    return { hasFailed: true }
  }

  render() {
    if (this.state.hasFailed) return <p role="alert">This text cannot be shown.</p>
    // On the server, only Suspense contains an error.
    return <Suspense>{this.props.children}</Suspense>
  }
}
