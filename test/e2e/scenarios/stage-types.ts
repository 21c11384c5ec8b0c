/** The part of `stage.mjs` and `editor.mjs` that the scenarios in TypeScript use. */
import type { FrameLocator, Locator, Page } from 'playwright-core'

export interface Stage {
  readonly editor: {
    readonly page: Page
    readonly quickInput: Locator
    /** The folder in which the extension is installed. */
    readonly extensions: string
    goTo(position: string): Promise<void>
    openQuickFix(title: string): Promise<void>
    runCommand(title: string): Promise<void>
    waitForComparison(): Promise<void>
    saveAll(): Promise<void>
    showMap(): Promise<void>
    pickMap(): Promise<void>
    planChange(name: string): Promise<void>
    openFile(path: string): Promise<void>
    typeInPalette(text: string): Promise<void>
    pickFolder(path: string, inside: string, button: string): Promise<void>
  }
  readonly folder: string
  /** The content of the first webview. */
  readonly whatIf: FrameLocator
  /** With `parts`, the picture is cropped to these elements. */
  picture(name: string, parts?: readonly Locator[]): Promise<unknown>
  /** Takes the panel alone, without a tooltip. */
  pictureOfPanel(name: string): Promise<void>
  /** Waits for a verdict while no simulation is running. `warn` is also the tone of AT RISK. */
  verdict(tone: 'ok' | 'warn' | 'unknown' | 'fail', text?: string | RegExp): Promise<void>
  /** Resizes the window until the panel's frame has that size. The panel must be the only editor. */
  resizePanel(width: number, height: number): Promise<void>
  status(text: string): Promise<void>
  step(name: string, action: () => Promise<void>): Promise<void>
}
