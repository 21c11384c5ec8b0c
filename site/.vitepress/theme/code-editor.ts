/** The playground's editor: CodeMirror, with highlighting by file name and the findings as marks. */
import { Cassandra, sql } from '@codemirror/lang-sql'
import { yaml } from '@codemirror/lang-yaml'
import { StreamLanguage, syntaxHighlighting } from '@codemirror/language'
import { properties } from '@codemirror/legacy-modes/mode/properties'
import { shell } from '@codemirror/legacy-modes/mode/shell'
import { type Diagnostic, lintGutter, setDiagnostics } from '@codemirror/lint'
import { EditorState, type Extension } from '@codemirror/state'
import { classHighlighter } from '@lezer/highlight'
import { basicSetup, EditorView } from 'codemirror'

/** Lines and columns start at 1. */
interface Position {
  readonly line: number
  readonly column: number
}
interface Range {
  readonly start: Position
  readonly end: Position
}

export interface CodeEditor {
  open(file: { readonly path: string; readonly text: string }, label: string): void
  mark(findings: readonly { readonly range: Range; readonly severity: string; readonly headline: string }[]): void
  select(range: Range, takesFocus: boolean): void
  destroy(): void
}

const languages: readonly (readonly [RegExp, Extension])[] = [
  [/\.ya?ml(?:\.j2)?$/, yaml()],
  [/\.cql$/, sql({ dialect: Cassandra })],
  [/\.(?:properties|conf|ini|options)(?:\.j2)?$/, StreamLanguage.define(properties)],
  [/\.sh$/, StreamLanguage.define(shell)],
]

export function createCodeEditor(parent: HTMLElement, onEdit: (text: string) => void): CodeEditor {
  const view = new EditorView({ parent })
  // The text may have changed since the findings were computed.
  const toOffset = ({ line, column }: Position): number => {
    const { from, to } = view.state.doc.line(Math.min(line, view.state.doc.lines))
    return Math.min(from + column - 1, to)
  }
  return {
    open({ path, text }, label) {
      const extensions = [
        basicSetup,
        lintGutter(),
        syntaxHighlighting(classHighlighter),
        languages.find(([pattern]) => pattern.test(path))?.[1] ?? [],
        // The columns of a pasted table must stay in line.
        path.includes('.') && !path.endsWith('.txt') ? EditorView.lineWrapping : [],
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged, state }) => docChanged && onEdit(state.doc.toString())),
      ]
      view.setState(EditorState.create({ doc: text, extensions }))
    },
    mark(findings) {
      const diagnostics = findings.map(({ range, severity, headline }) => ({
        from: toOffset(range.start),
        to: toOffset(range.end),
        severity: severity as Diagnostic['severity'],
        message: headline,
      }))
      view.dispatch(setDiagnostics(view.state, diagnostics))
    },
    select({ start, end }, takesFocus) {
      const [anchor, head] = [toOffset(start), toOffset(end)]
      view.dispatch({ selection: { anchor, head }, scrollIntoView: takesFocus })

      // On a small screen, scrolling into view would move the whole page.
      if (takesFocus) view.focus()
      else view.scrollDOM.scrollTop = view.lineBlockAt(anchor).top - view.scrollDOM.clientHeight / 2
    },
    destroy: () => view.destroy(),
  }
}
