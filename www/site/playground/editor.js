// The code editor, and the messages that are shown in and below it.
import { javascript } from '@codemirror/lang-javascript'
import { syntaxHighlighting } from '@codemirror/language'
import { lintGutter, setDiagnostics } from '@codemirror/lint'
import { classHighlighter } from '@lezer/highlight'
import { EditorView, basicSetup } from 'codemirror'
import { $, make } from '../../demo/dom.js'

/**
 * @param {string} source
 * @param {() => void} onChange
 */
export const createEditor = (source, onChange) => {
  const view = new EditorView({
    doc: source,
    parent: $('editor'),
    extensions: [
      basicSetup,
      javascript(),
      syntaxHighlighting(classHighlighter),
      lintGutter(),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Methods and reducer' }),
      EditorView.updateListener.of(({ docChanged }) => docChanged && onChange()),
    ],
  })
  // A message takes its room from the editor, and must not hide the line that is being typed.
  new ResizeObserver(() => {
    if (view.hasFocus) view.dispatch({ scrollIntoView: true })
  }).observe(view.dom)
  return {
    getSource: () => view.state.doc.toString(),
    setSource: (/** @type {string} */ insert) =>
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } }),
    /**
     * Without an argument, clears the problem.
     * @param {import('./program.js').Problem} [problem]
     */
    showProblem(problem) {
      const { doc } = view.state
      const [message, number] = [String(problem?.message), Number(problem?.line)]
      const line =
        Number.isInteger(number) && number >= 1 && number <= doc.lines
          ? doc.line(number)
          : undefined
      const from = line && line.to - line.text.trimStart().length
      view.dispatch(
        setDiagnostics(
          view.state,
          line ? [{ from: from ?? 0, to: line.to, severity: 'error', message }] : [],
        ),
      )
      $('problem').hidden = !problem
      $('problem').textContent = problem ? `${line ? `Line ${number}: ` : ''}${message}` : ''
    },
    /** @param {string[]} warnings */
    showWarnings(warnings) {
      $('warnings').hidden = warnings.length === 0
      $('warnings').replaceChildren(...warnings.map((text) => make('li', {}, `Warning: ${text}`)))
    },
  }
}
