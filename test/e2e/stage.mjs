/** What every scenario has: an editor on a folder, steps that are told and pictured, and the what-if page. */
import { join } from 'node:path'
import { loadSources } from '../../tasks/load-sources.mjs'

const { measure } = await loadSources('test/e2e/measure.ts')

/**
 * @typedef {ReturnType<typeof setStage>} Stage
 *
 * @param {Awaited<ReturnType<typeof import('./editor.mjs').startEditor>>} editor
 * @param {string} folder that is open in it
 * @param {{ pictures: string, name: string, passed: string[] }} told `passed` gets the name of every step that did
 */
export function setStage(editor, folder, { pictures, name, passed }) {
  const { page } = editor
  let number = 0
  /** With `parts`, the picture is cropped to these elements. */
  const picture = async (what, parts) =>
    page.screenshot({
      path: join(pictures, `${name}-${String(++number).padStart(2, '0')}-${what}.png`),
      ...(parts && { clip: surround(await Promise.all(parts.map(measure))) }),
    })
  return {
    editor,
    folder,
    picture,
    whatIf: page.frameLocator('iframe.webview.ready').first().frameLocator('iframe#active-frame'),
    status: text => page.locator('.statusbar-item:not([id="status.progress"])', { hasText: text }).waitFor(),
    step: async (what, act) => {
      const start = Date.now()
      try {
        await act()
        passed.push(what)
        console.log(`  ${what} (${Math.round((Date.now() - start) / 1000)} s)`)
      } catch (error) {
        await picture('failed').catch(() => undefined)
        throw new Error(`${what}: ${error instanceof Error ? error.message : error}`)
      }
    },
  }
}

function surround(boxes) {
  const margin = 8
  const [x, y] = ['x', 'y'].map(axis => Math.min(...boxes.map(box => box[axis])) - margin)
  const width = Math.max(...boxes.map(box => box.x + box.width)) + margin - x
  // The status bar starts right below the panel.
  return { x, y, width, height: Math.max(...boxes.map(box => box.y + box.height)) + margin / 2 - y }
}
