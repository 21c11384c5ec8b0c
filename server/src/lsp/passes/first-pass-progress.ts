/** Shows the progress of a long first pass as work-done progress, in the clients that support it. */
import type { Connection, WorkDoneProgressReporter } from 'vscode-languageserver'
import type { FirstPass } from '../session/session-state.ts'

/** Returns the function to call whenever the pass changes or ends. */
export function createFirstPassProgress({ window }: Connection): (pass: FirstPass | undefined) => void {
  let reporter: Promise<WorkDoneProgressReporter | undefined> | undefined
  let shown: string | undefined
  return pass => {
    const message = pass?.isLong ? pass.progress : undefined
    if (message === shown) return
    shown = message
    if (message === undefined) {
      void reporter?.then(progress => progress?.done())
      reporter = undefined
    } else if (reporter) void reporter.then(progress => progress?.report(message))
    else {
      // A client that rejects the request shows no progress.
      reporter = window.createWorkDoneProgress().catch(() => undefined)
      void reporter.then(progress => progress?.begin('Foretell', undefined, message))
    }
  }
}
