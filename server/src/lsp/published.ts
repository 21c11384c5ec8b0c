/**
 * What the client was sent last, so that only differences are sent: changed lists, and an empty list where a file
 * became clean.
 */
import type { Diagnostic } from 'vscode-languageserver'

export interface DiagnosticsPublisher {
  /** Sends what differs from the last call. Keys are addresses as sent. */
  update(diagnostics: ReadonlyMap<string, readonly Diagnostic[]>): void
  /** The same of one file; the others stay as they are. */
  updateFile(uri: string, diagnostics: readonly Diagnostic[]): void
  /** Sends what a file has once more with the next update: some editors forget it until the file is open. */
  invalidate(uri: string): void
}

export function createDiagnosticsPublisher(
  send: (uri: string, diagnostics: readonly Diagnostic[]) => void,
): DiagnosticsPublisher {
  let lastSent = new Map<string, string>()
  return {
    update(diagnostics) {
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
      const text = diagnostics.length > 0 ? JSON.stringify(diagnostics) : undefined
      if (lastSent.get(uri) === text) return
      if (text === undefined) lastSent.delete(uri)
      else lastSent.set(uri, text)
      send(uri, diagnostics)
    },
    invalidate(uri) {
      if (lastSent.has(uri)) lastSent.set(uri, 'to be repeated')
    },
  }
}
