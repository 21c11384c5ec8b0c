/** The what-if page for 3, 60 and 1,000 nodes, in every kind of theme, asked for mistakes of accessibility. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** As the editor lists them, and what a page in them is told. */
const themes = {
  dark: { title: 'Dark Modern', kind: 'dark' },
  light: { title: 'Light Modern', kind: 'light' },
  contrast: { title: 'Dark High Contrast', kind: 'high-contrast' },
  'light-contrast': { title: 'Light High Contrast', kind: 'high-contrast-light' },
}

/**
 * @param {import('../stage.mjs').Stage} stage
 * @param {{ modules: string, nodes: number, lose: readonly RegExp[], in: readonly (keyof typeof themes)[] }} asked
 */
export async function whatIfPage(stage, asked) {
  const { editor, step, whatIf } = stage
  const { nodes, lose } = asked
  const { page, runCommand } = editor
  await step(`${nodes} nodes: the map is shown, and a press answered`, async () => {
    const start = Date.now()
    await page.locator('.statusbar-item[id^="foretell."]', { hasText: `${nodes} nodes` }).waitFor({ timeout: 120_000 })
    // The first comparison with HEAD makes an open page simulate again, and dims its answer meanwhile.
    await editor.waitForComparison()
    const judged = Date.now()
    await editor.showMap()
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await whatIf.locator('.map').waitFor()
    const shown = Date.now()
    await whatIf.locator('.scorecard :is(.kind, .blocked)').first().waitFor({ timeout: 90_000 })
    const answered = Date.now()
    await stage.picture('scorecard')
    if (nodes > 200) await whatIf.locator('.card[data-datacenter="dc1"] .bar > button').first().click()
    assert.ok((await whatIf.locator('[data-host="db1"]').boundingBox()).width >= 12, 'a node is wide enough to click')
    for (const name of lose) await whatIf.getByRole('button', { name }).first().click()
    const down = whatIf.locator('main[aria-busy="false"] .nodes > .node.down')
    await down.nth(lose.length - 1).waitFor({ timeout: 90_000 })
    if (nodes > 200) await page.keyboard.press('Escape')
    console.log(
      `    ms: judged and compared ${judged - start}, map ${shown - judged}, first answer ${answered - shown}, press ${Date.now() - answered}`,
    )
    const frame = await (await whatIf.locator('main').elementHandle()).ownerFrame()
    const isInView = () =>
      scrollY === 0 && document.querySelector('[role="tablist"]').getBoundingClientRect().top <= innerHeight
    assert.ok(
      nodes > 60 || (await frame.evaluate(isInView)),
      'the map and the next steps are visible without scrolling',
    )
  })
  await inThemes(stage, asked)
  await step(`${nodes} nodes: the panel fits a side column`, async () => {
    const viewport = page.viewportSize()
    await page.setViewportSize({ ...viewport, width: 460 })
    const frame = await (await whatIf.locator('main').elementHandle()).ownerFrame()
    await frame.waitForFunction(() => innerWidth < 460 && document.documentElement.scrollWidth <= innerWidth)
    await stage.picture('narrow')
    await page.setViewportSize(viewport)
  })
}

/** On samples/two-hours-apart, which declares a link and writes. */
export async function numbersOnPage(stage, modules) {
  const { step, whatIf } = stage
  await whatIfPage(stage, { modules, nodes: 12, lose: [/^node db1,/], in: [] })
  await step('nodes that are left tell their load, the link its use, and a number opens its formula', async () => {
    await whatIf.locator('.node[data-tip*="about 25 %"]').first().waitFor()
    await whatIf.getByRole('button', { name: /^link ireland – virginia, .*about 1\.6 %/ }).waitFor()
    await whatIf.getByRole('tab', { name: 'Estimates' }).click()
    await whatIf.locator('.delivery', { hasText: 'at least' }).waitFor()
    await whatIf.locator('summary', { hasText: 'Hint delivery after' }).press('Enter')
    await whatIf.locator('dd', { hasText: 'HintsDispatchExecutor' }).scrollIntoViewIfNeeded()
    await stage.picture('formula')
  })
  await inThemes(stage, { modules, nodes: 12, in: ['dark', 'light', 'contrast'] })
}

export async function inThemes({ editor, step, picture, whatIf }, { modules, nodes, in: wanted }) {
  const { runCommand, quickInput, typeInPalette } = editor
  for (const theme of wanted)
    await step(`${nodes} nodes, ${theme}: nothing serious for people who see or hear otherwise`, async () => {
      await runCommand('Preferences: Color Theme')
      await typeInPalette(themes[theme].title)
      await quickInput.locator('.monaco-list-row', { hasText: themes[theme].title }).first().click()
      await whatIf.locator(`body.vscode-${themes[theme].kind}`).waitFor()
      await whatIf.locator('main[aria-busy="true"]').waitFor({ state: 'detached' })
      await picture(theme)
      const found = await mistakesOf(whatIf, modules)
      if (found.length > 0) throw new Error(found.join('\n'))
    })
}

/** What axe calls serious or critical. */
async function mistakesOf(whatIf, modules) {
  const page = await (await whatIf.locator('main').elementHandle()).ownerFrame()
  await page.evaluate(readFileSync(join(modules, 'axe-core/axe.min.js'), 'utf8'))
  const { violations } = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ['violations'] }))
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(
      ({ id, nodes }) =>
        `${id}: ${nodes.length} times, as in ${nodes[0].html.slice(0, 200)} ${nodes[0].failureSummary}`,
    )
}
