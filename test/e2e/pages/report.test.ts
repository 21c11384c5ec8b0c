/** The page of `foretell report` with long names: under the keyboard, and on paper. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'
import { assets, openBrowserPage, pictures } from './browser-page.ts'
import { isFocusOnScreen, listTextFaults } from './inspect-page.ts'
import { type ClusterShape, writeNamedCluster } from './named-clusters.ts'

const page = await openBrowserPage()

async function openReport(shape: ClusterShape, width: number): Promise<void> {
  const { files } = await runCommand(
    ['report', '-o', 'page.html', '.'],
    writeNamedCluster(shape, () => 1),
  )
  const html = files.get('page.html')!
  const body = html.slice(html.indexOf('<body'), html.lastIndexOf('<script>'))
  await page.goto('about:blank')
  await page.setViewportSize({ width, height: 700 })
  await page.setContent(`<!DOCTYPE html><style>${assets.style}</style>${body}<script>${assets.script}</script>`)
}

const forty: ClusterShape = { style: 'domain', nodes: 40, datacenters: 4 }
const meshed: ClusterShape = { style: 'domain', nodes: 8, datacenters: 2 }
const readTexts = (selector: string): Promise<string[]> => page.locator(selector).allInnerTexts()

test('Enter in the search finds a node, and only Space takes it down', async () => {
  await openReport(forty, 500)
  await page.getByRole('button', { name: 'Find a node' }).click()
  await page.keyboard.type('cass-40')
  await page.keyboard.press('Enter')
  expect(await readTexts('.node:focus')).toEqual(['40'])
  expect(await readTexts('.node.down')).toEqual([])
  expect(await page.evaluate(isFocusOnScreen)).toBe(true)

  await page.keyboard.press('Space')
  expect(await readTexts('.node.down')).toEqual(['40'])
  expect(await readTexts('.headline h1')).toEqual([expect.stringMatching(/^With cass-40 down, /)])
})

test.for(['node', 'rack', 'link', 'tunnel'])('Enter on a %s in the table keeps the focus on screen', async kind => {
  await openReport(meshed, 500)
  await page.locator(`[data-target^="${kind}:"]`).first().press('Enter')
  expect(await readTexts('.headline h1')).toEqual([expect.stringMatching(/^With /)])
  expect(await page.locator('main :focus').count()).toBe(1)
  expect(await page.evaluate(isFocusOnScreen)).toBe(true)
})

test('tunnels have short names in their list, the table and the headline', async () => {
  await openReport(meshed, 420)
  await page.getByRole('button', { name: '28 tunnels' }).click()
  expect(await page.locator('.popup').evaluate(list => list.scrollWidth - list.clientWidth)).toBe(0)
  await page.locator('.tunnel-list .item', { hasText: 'cass-01 – cass-02' }).click()
  expect(await readTexts('.headline h1')).toEqual([expect.stringMatching(/^With tunnel cass-01\/cass-02 cut, /)])
  expect(await page.locator('.chip[aria-pressed="true"] .on-screen').textContent()).toBe('cass-01/cass-02')
})

test('every control that a report offers has an answer', async () => {
  await openReport({ style: 'short', nodes: 120, datacenters: 2 }, 1200)
  expect(await readTexts('[role="tab"], .levels-menu, .size-menu')).toEqual(['Timeline', 'Levels', 'Assumptions'])
  expect(await page.locator('.node[aria-disabled]').count()).toBeGreaterThan(0)

  const unanswered = await page.locator('.map [aria-pressed]:not([aria-disabled])').evaluateAll(buttons =>
    buttons.flatMap(button => {
      button.dispatchEvent(new MouseEvent('click'))
      return button.ariaPressed === 'true' ? [] : button.ariaLabel
    }),
  )
  expect(unanswered).toEqual([])
})

test('the counts are in view at first, and lead to the findings', async () => {
  await openReport(forty, 1200)
  const link = page.getByRole('link', { name: /^\d+ warnings?$/ })
  await link.focus()
  expect(await page.evaluate(() => scrollY)).toBe(0)
  await link.press('Enter')
  await expect.poll(async () => (await page.locator('.findings li.warning').first().boundingBox())!.y).toBeLessThan(600)
})

test.for([forty, meshed])(
  'on paper, $nodes nodes have whole names, colors and details, and no controls',
  async shape => {
    await openReport(shape, 1600)
    if (process.env.PICTURES)
      await page.pdf({
        path: join(pictures, `report-${shape.nodes}.pdf`),
        format: 'A4',
        margin: { left: '1cm', right: '1cm', top: '1cm', bottom: '1cm' },
      })

    await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
    await page.emulateMedia({ media: 'print' })
    await page.setViewportSize({ width: 718, height: 1000 })
    const text = await page.locator('body').innerText()
    const faults = await page.evaluate(listTextFaults)
    const colors = await page
      .locator('.badge')
      .evaluate(badge => getComputedStyle(badge).getPropertyValue('print-color-adjust'))
    const keyspaces = await readTexts('.keyspace')
    await page.emulateMedia({ media: null })

    expect(faults).toEqual([])
    expect(colors).toBe('exact')
    expect(keyspaces).toEqual(['audit', 'customer_sessions', 'payments'])
    expect(text.match(/^cass-\d+\.[\w-]+\.compute\.internal$/gm)).toHaveLength(shape.nodes)
    expect(text).toContain('failure/lost-with-one-node')
    expect(text).not.toMatch(/Click |Reset|^Details$|^\d+ more$/m)
  },
)

test('a list of locations that is cut says how many it leaves out, as JSON does', async () => {
  const files = writeNamedCluster({ style: 'short', nodes: 30, datacenters: 2 }, () => 1)
  const { output } = await runCommand(['check', '--format', 'json', '.'], files)
  const cut = JSON.parse(output).findings.find(({ omittedRelated }: { omittedRelated?: number }) => omittedRelated)
  expect([cut.related.length, cut.omittedRelated]).toEqual([20, 9])

  await openReport({ style: 'short', nodes: 30, datacenters: 2 }, 1200)
  const list = page.locator('.findings details', { hasText: '29 more locations' }).first()
  expect(await list.locator('li').last().textContent()).toContain('and 9 more')
})
