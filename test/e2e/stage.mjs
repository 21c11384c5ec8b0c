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
  const webview = page.locator('iframe.webview.ready').first()
  const whatIf = webview.contentFrame().frameLocator('iframe#active-frame')

  let number = 0
  const shoot = (what, clip) =>
    page.screenshot({
      path: join(pictures, `${name}-${String(++number).padStart(2, '0')}-${what}.png`),
      clip,
      // Hovers and questions fade in.
      animations: 'disabled',
    })
  /** With `parts`, the picture is cropped to these elements. */
  const picture = async (what, parts) => shoot(what, parts && surround(await Promise.all(parts.map(measure))))

  return {
    editor,
    folder,
    picture,
    whatIf,
    async pictureOfPanel(what) {
      await page.mouse.move(0, 0)
      await whatIf.getByRole('tooltip').waitFor({ state: 'hidden' })
      await shoot(what, await measure(webview))
    },
    verdict: (tone, hasText) => whatIf.locator(`main[aria-busy="false"] .verdict.${tone}`, { hasText }).waitFor(),
    resizePanel: (width, height) => resizePanel(page, whatIf, { width, height }),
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

/** Resizes the window until the panel's frame has that size. The panel must be the only editor. */
async function resizePanel(page, whatIf, size) {
  const frame = await (await whatIf.locator('main').elementHandle()).ownerFrame()

  // A frame follows its window a little later, so its margins are read from the editor's own layout.
  const group = await measure(page.locator('.editor-group-container > .editor-container'))
  const viewport = page.viewportSize()
  await page.setViewportSize({
    width: Math.round(viewport.width - group.width + size.width),
    height: Math.round(viewport.height - group.height + size.height),
  })

  await frame.waitForFunction(({ width, height }) => innerWidth === width && innerHeight === height, size)
  await frame.evaluate(() => new Promise(requestAnimationFrame))
}

function surround(boxes) {
  const margin = 8
  const [x, y] = ['x', 'y'].map(axis => Math.min(...boxes.map(box => box[axis])) - margin)
  const width = Math.max(...boxes.map(box => box.x + box.width)) + margin - x
  // The status bar starts right below the panel.
  return { x, y, width, height: Math.max(...boxes.map(box => box.y + box.height)) + margin / 2 - y }
}
