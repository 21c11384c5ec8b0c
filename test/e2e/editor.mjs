/**
 * A real VS Code in a real browser: starts it on a folder with the packed extension, and drives it as a person does:
 * keys, mouse, what is on the screen.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePort, openBrowser, ownEnvironment, startServer } from './browser.mjs'

const settings = {
  'workbench.colorTheme': 'Default Dark Modern',
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.layoutControl.enabled': false,
  'window.commandCenter': false,
  'chat.disableAIFeatures': true,
  'chat.commandCenter.enabled': false,
  // Every folder is trusted. A scenario that turns this on gets Restricted Mode, without being asked.
  'security.workspace.trust.enabled': false,
  'security.workspace.trust.startupPrompt': 'never',
  'security.workspace.trust.banner': 'never',
  'telemetry.telemetryLevel': 'off',
  'update.mode': 'none',
  'extensions.autoUpdate': false,
  'extensions.ignoreRecommendations': true,
  // The comparison runs git itself, and must work without the Git extension.
  'git.enabled': false,
  // As on the desktop. With auto save, no tab is marked as unsaved, so a scenario could not wait for a save.
  'files.autoSave': 'off',
  'editor.minimap.enabled': false,
  'editor.cursorBlinking': 'solid',
  'editor.hover.delay': 100,
  'editor.fontSize': 13,
  'workbench.editor.enablePreview': false,
  'accessibility.verbosity.editor': false,
}

const keybindings = [
  { key: 'f9', command: 'foretell.simulate', args: { lose: [] } },
  // A comparison that finds nothing shows nothing, but these keys tell whether it has run.
  { key: 'shift+f9', command: 'workbench.action.quickOpen', args: '>compared', when: 'foretell.comparing' },
  { key: 'shift+f9', command: 'workbench.action.quickOpen', args: '>not yet', when: '!foretell.comparing' },
]

/**
 * @param {ReturnType<typeof import('./install-tools.mjs').installTools>} tools
 * @param {{ cache: string, vsix: string }} options
 */
export async function startEditor(tools, { cache, vsix }) {
  const userData = join(cache, 'user-data')
  const extensions = join(cache, 'extensions')
  for (const path of [userData, extensions]) rmSync(path, { recursive: true, force: true })
  mkdirSync(join(userData, 'User'), { recursive: true })
  writeFileSync(join(userData, 'config.yaml'), 'auth: none\ncert: false\n')
  const setUserSettings = given =>
    writeFileSync(join(userData, 'User/settings.json'), JSON.stringify({ ...settings, ...given }))
  setUserSettings({})
  writeFileSync(join(userData, 'User/keybindings.json'), JSON.stringify(keybindings))
  const own = ['--user-data-dir', userData, '--extensions-dir', extensions, '--config', join(userData, 'config.yaml')]
  const env = ownEnvironment(userData)
  const installed = spawnSync(tools.node, [tools.codeServer, ...own, '--install-extension', vsix], {
    env,
    encoding: 'utf8',
    timeout: 120_000,
  })
  if (installed.status !== 0)
    throw new Error(`the extension was not installed:\n${installed.stdout}\n${installed.stderr}`)

  const port = await freePort()
  const log = []
  const address = ['--auth', 'none', '--bind-addr', `127.0.0.1:${port}`]
  const args = [tools.codeServer, ...own, ...address, '--disable-telemetry', '--disable-update-check']
  const stopServer = await startServer(tools.node, args, { env, listens: /HTTP server listening/, log })
  let browser
  const stop = async () => {
    stopServer()
    await browser?.close().catch(() => undefined)
  }
  try {
    const opened = await openBrowser(tools.chromium)
    browser = opened.browser
    const { page } = opened
    const viewport = page.viewportSize()
    page.setDefaultTimeout(60_000)
    page.on('console', message => log.push(`[page ${message.type()}] ${message.text()}\n`))
    page.on('requestfailed', request => log.push(`[page request] ${request.url()} ${request.failure()?.errorText}\n`))
    /** Opens a folder, or a file of a workspace with several, under the user's settings given. */
    const open = async (path, given = {}) => {
      setUserSettings(given)
      await page.setViewportSize(viewport)
      // An editor with text that is not saved would ask.
      await page.goto('about:blank')
      const kind = path.endsWith('.code-workspace') ? 'workspace' : 'folder'
      await page.goto(`http://127.0.0.1:${port}/?${path ? `${kind}=${encodeURIComponent(path)}` : 'ew=true'}`)
      const explorer = page.locator(path ? '.explorer-folders-view' : '.statusbar-item >> nth=0')
      try {
        await explorer.waitFor()
      } catch {
        // Seen once in some hundred starts, before any extension runs: a person would reload, too.
        console.log('  the editor came up without its explorer, and is loaded again')
        await page.screenshot({ path: join(cache, 'screenshots', `not-opened-${Date.now()}.png`) })
        await page.reload()
        await explorer.waitFor()
      }
    }
    return { page, stop, log, open, extensions, ...driver(page) }
  } catch (error) {
    await stop()
    throw error
  }
}

/** What a person does. Every wait is for something on the screen. */
function driver(page) {
  const quickInput = page.locator('.quick-input-widget')
  const typeInPalette = async text => {
    const input = quickInput.locator('input[type=text]').first()
    await input.waitFor({ state: 'visible' })
    await input.fill(text)
  }
  /** The palette: with its sign it runs commands, without it opens files; it also comes from inside of a page. */
  const pick = async (text, name) => {
    const row = quickInput.locator('.monaco-list-row', { hasText: name }).first()
    for (let attempt = 1; ; attempt++) {
      await quickInput.waitFor({ state: 'hidden' })
      await page.keyboard.press('F1')
      try {
        await quickInput.locator('input[type=text]').first().fill(text, { timeout: 8000 })
        // Not Enter: the first row may be another one.
        await row.click({ timeout: 8000 })
        return
      } catch (error) {
        // A page that has just been opened takes the focus, and the palette goes.
        if (attempt === 3) throw error
        await page.keyboard.press('Escape')
      }
    }
  }
  /** A word in the open editor. */
  const word = text => page.locator('.editor-group-container.active .view-line span span', { hasText: text }).first()
  return {
    async runCommand(title) {
      await pick(`>${title}`, title)
    },
    /** Opens the what-if panel with all nodes up. The key skips the picker of the command. */
    async showMap() {
      await quickInput.waitFor({ state: 'hidden' })
      await page.keyboard.press('F9')
    },
    /** Runs Simulate Failure…, and takes its first row, which is the map. */
    async pickMap() {
      await pick('>Foretell: Simulate Failure…', 'Foretell: Simulate Failure…')
      await quickInput.locator('.monaco-list-row.focused', { hasText: 'Open the map' }).waitFor()
      await page.keyboard.press('Enter')
    },
    /** Waits until the first comparison with HEAD has finished. */
    async waitForComparison() {
      const input = quickInput.locator('input[type=text]').first()
      const deadline = Date.now() + 120_000
      for (let answer; answer !== '>compared'; ) {
        if (Date.now() > deadline) throw new Error('nothing was compared with HEAD')
        await page.keyboard.press('Shift+F9')
        // A window that has just opened does not know the keys yet.
        answer = await input.waitFor({ timeout: 2000 }).then(
          () => input.inputValue(),
          () => undefined,
        )
        await page.keyboard.press('Escape')
        await quickInput.waitFor({ state: 'hidden', timeout: 2000 }).catch(() => undefined)
      }
    },
    /**
     * Saves all files. VS Code opens the tab of an edited file up to a second late, and Save All skips a file without
     * one. The badge of the Explorer counts such files too.
     */
    async saveAll() {
      const badge = page.locator('.activitybar [aria-label*="unsaved file"]').first()
      await page.waitForFunction(() => {
        const label = document.querySelector('.activitybar [aria-label*="unsaved file"]')?.getAttribute('aria-label')
        return document.querySelectorAll('.tab.dirty').length >= Number(label?.match(/(\d+) unsaved/)?.[1] ?? 0)
      })
      await pick('>File: Save All Files', 'File: Save All Files')
      await page.locator('.tab.dirty').first().waitFor({ state: 'detached' })
      await badge.waitFor({ state: 'detached' })
    },
    /** Selects a change in the wizard by its name. */
    async planChange(name) {
      await pick('>Foretell: Plan a Change…', 'Foretell: Plan a Change…')
      await quickInput.getByPlaceholder('Select a change').waitFor()
      await typeInPalette(name)
      await quickInput.locator('.monaco-list-row', { hasText: name }).first().click()
    },
    async openFile(path) {
      const name = path.slice(path.lastIndexOf('/') + 1)
      await pick(path, name)
      await page.locator('.editor-group-container.active .tab.active', { hasText: name }).waitFor()
    },
    /** Moves the cursor to a position such as `7:21`. */
    async goTo(position) {
      // A tab shows before its text, and without text there is no line to go to.
      await page.locator('.editor-group-container.active .view-line').first().waitFor({ state: 'attached' })
      await page.keyboard.press('Escape')
      await pick(`:${position}`, 'line')
    },
    /** Opens the quick fix menu at the cursor, and waits until it offers `title`. */
    async openQuickFix(title) {
      const row = page.locator('.action-widget .monaco-list-row', { hasText: title }).first()
      // A pointer that rests where the menu opens would highlight another row.
      await page.mouse.move(0, 0)
      // Right after the cursor moves, the editor may show its light bulb and no menu. A user would press again.
      for (let attempt = 0; attempt < 4 && !(await row.isVisible()); attempt++) {
        await page.keyboard.press('Control+.')
        await row.waitFor({ timeout: 5000 }).catch(() => undefined)
      }
      await row.waitFor()
    },
    /** In the editor's own dialog; `inside` names a folder that lies in this one alone. */
    async pickFolder(path, inside, button) {
      const row = text => quickInput.locator('.monaco-list-row', { hasText: text }).first()
      await row('..').waitFor()
      await typeInPalette(`${path}/`)
      await row(inside).waitFor()
      await quickInput.getByRole('button', { name: button }).click()
    },
    quickInput,
    typeInPalette,
    word,
    /** A click on the middle of a word in the open editor. The cursor may lie over it: the mouse does not mind. */
    async clickWord(text) {
      // A code lens that arrives moves the line, so the click counts only if the cursor is on the word's line.
      const cursor = page.locator('.editor-group-container.active .monaco-editor.focused .cursor').first()
      for (let attempt = 0; attempt < 20; attempt++) {
        await word(text).waitFor()
        const box = await word(text).boundingBox()
        if (!box) continue
        await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2)
        await page.evaluate(() => new Promise(requestAnimationFrame))
        const [wordBox, cursorBox] = await Promise.all([word(text).boundingBox(), cursor.boundingBox()])
        if (wordBox && cursorBox && Math.abs(wordBox.y - cursorBox.y) < wordBox.height / 2) return
      }
      throw new Error(`no click reached ${text}`)
    },
  }
}
