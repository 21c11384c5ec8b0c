/** The callbacks through which a language server session reports to its connection. */
import type { Diagnostic } from 'vscode-languageserver'
import type { Analysis } from './synced-workspace.ts'

export interface LspSessionOutput {
  publish(uri: string, diagnostics: readonly Diagnostic[]): void
  /** Called after every full pass, whether or not any diagnostics were published. */
  onRefreshed(analysis: Analysis): void
  /** Called when a full pass has built the model, has ended or has failed. */
  onPassAdvanced(): void
  /** Called when another revision is compared with, which code lenses show. */
  onBaseChanged(): void
  /** Called when a comparison has changed the diagnostics. */
  onFoldingChanged(): void
  /** Called when the first pass advances or ends. */
  onFirstPassChanged(): void
  /**
   * Called when a pass or a read fails. Only the error's name and stack frames may be logged, never the text of a file.
   */
  onError(label: string, error: unknown): void
}
