/**
 * Publishes diagnostics and remembers what was last sent. Only differences are sent: changed lists, and an empty list
 * for a file that no longer has diagnostics.
 */
import type { Diagnostic } from 'vscode-languageserver'

export interface DiagnosticsPublisher {
  /** Sends the lists that differ from the last call. The keys are the URIs as they are sent. */
  update(diagnostics: ReadonlyMap<string, readonly Diagnostic[]>): void
  /** Like `update` for one file. The other files are unaffected. */
  updateFile(uri: string, diagnostics: readonly Diagnostic[]): void
  /**
   * Makes the next update resend a file's diagnostics. Some editors discard diagnostics for files that are not open.
   */
  invalidate(uri: string): void
  /** Returns the list that was last sent. */
  getShown(uri: string): readonly Diagnostic[] | undefined
  /** Checks whether a diagnostic that was last sent is on a line. */
  hasDiagnosticOnLine(uri: string, line: number): boolean
}

export function createDiagnosticsPublisher(
  send: (uri: string, diagnostics: readonly Diagnostic[]) => void,
): DiagnosticsPublisher {
  let lastSent = new Map<string, string>()
  let lists = new Map<string, readonly Diagnostic[]>()

  return {
    update(diagnostics) {
      lists = new Map(diagnostics)
      const current = new Map<string, string>()
      for (const [uri, list] of diagnostics) {
        if (!list.length) continue
        const text = JSON.stringify(list)
        current.set(uri, text)
        if (lastSent.get(uri) !== text) send(uri, list)
      }

      for (const uri of lastSent.keys()) if (!current.has(uri)) send(uri, [])
      lastSent = current
    },

    updateFile(uri, diagnostics) {
      lists.set(uri, diagnostics)
      const text = diagnostics.length > 0 ? JSON.stringify(diagnostics) : undefined
      if (lastSent.get(uri) === text) return
      if (text === undefined) lastSent.delete(uri)
      else lastSent.set(uri, text)
      send(uri, diagnostics)
    },

    invalidate(uri) {
      if (lastSent.has(uri)) lastSent.set(uri, 'to be repeated')
    },

    getShown: uri => lists.get(uri),
    hasDiagnosticOnLine: (uri, line) =>
      lists.get(uri)?.some(({ range }) => range.start.line <= line && line <= range.end.line) ?? false,
  }
}
