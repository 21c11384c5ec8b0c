/**
 * Decides when a tree view is redrawn. VS Code forgets all rows during a redraw, and a context menu then runs its
 * command without the row. So the content is loaded first, and redrawn only if it differs.
 */
export interface ViewHost<Content> {
  isVisible(): boolean
  load(): Promise<Content>
  redraw(): void
}

export interface ViewContent<Content> {
  get(): Promise<Content>
  /** Reports that the content may have changed. A hidden view loads nothing until it is shown. */
  update(): Promise<void>
}

export function createViewContent<Content>(host: ViewHost<Content>): ViewContent<Content> {
  let shown: Promise<Content> | undefined
  let latest: Promise<Content> | undefined
  return {
    get() {
      shown ??= host.load()
      return shown
    },
    async update() {
      if (!shown) return
      const next = host.isVisible() ? host.load() : undefined
      latest = next
      if (next) {
        // A failure replaces the content too, because an old verdict must not stay on the screen.
        const [before, after] = await Promise.allSettled([shown, next])
        if (next !== latest || JSON.stringify(before) === JSON.stringify(after)) return
      }
      shown = next
      host.redraw()
    },
  }
}
