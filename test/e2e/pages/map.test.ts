/**
 * Draws the map for clusters of many sizes and kinds of names, at many widths. `SEED=2` takes other widths and hosts, and
 * `PICTURES=1` saves each in `.cache/e2e/pages`.
 */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { MessageToWhatIfPage } from '../../../client/panel/messages.ts'
import { createJavaRandom } from '../../../server/src/core/analysis/ring/java-util.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildClusterMaps } from '../../../server/src/core/reports/map/cluster-map.ts'
import { listMapNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { askWhatIf } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import { analyzeFiles, writeNetwork } from '../../support/gateway-networks.ts'
import { isFullSize } from '../../support/test-size.ts'
import { assets, openBrowserPage, pictures } from './browser-page.ts'
import { type DrawnCard, listTextFaults, readCards } from './inspect-page.ts'
import { type ClusterShape, nameStyles, writeNamedCluster } from './named-clusters.ts'

const page = await openBrowserPage()
const seed = Number(process.env.SEED ?? 1)

/** The kinds of names take turns. With `TEST_SIZE=full`, each cluster is drawn with all of them. */
const styles = Object.keys(nameStyles) as readonly ClusterShape['style'][]
const shapes = [3, 8, 40, 200]
  .flatMap(nodes => [1, 2, 3, 4, 5, 6].flatMap(datacenters => (datacenters > nodes ? [] : { nodes, datacenters })))
  .flatMap((shape, index) =>
    (isFullSize || (shape.nodes === 40 && shape.datacenters === 4)
      ? styles
      : [styles[(index + seed) % styles.length]!]
    ).map(style => ({
      ...shape,
      style,
    })),
  )

/** Stands in for VS Code, and shows the answer. */
async function show(message: MessageToWhatIfPage): Promise<void> {
  await page.goto('about:blank')
  const host = 'acquireVsCodeApi = () => ({ postMessage() {}, getState() {}, setState() {} })'
  await page.setContent(
    `<!DOCTYPE html><style>${assets.style}</style><main></main><script>${host};${assets.script}</script>`,
  )
  await page.evaluate(json => postMessage(JSON.parse(json), '*'), JSON.stringify(message))
  await page.locator('.map').waitFor()
}

/** A label must not start or end inside a number. */
const isPartOf = (name: string, label: string): boolean =>
  new RegExp(`(?<!\\d)${label.replaceAll('.', '\\.').replaceAll('…', '\\W.*\\W')}(?!\\d)`).test(name)

function listLabelFaults({ datacenter, title, nodes }: DrawnCard, needsLabels: boolean): readonly string[] {
  const faults = nodes.flatMap(({ name, label }) => {
    if (label === '') return needsLabels ? `${name} has no label` : []
    if (!isPartOf(name, label)) return `${name} is labeled ${label}`
    return nodes.some(other => other.name !== name && other.label === label) ? `${name} shares ${label}` : []
  })
  return title === datacenter ? faults : [...faults, `${datacenter} is titled ${title}`]
}

test.for(shapes)('$nodes nodes in $datacenters datacenters, with $style names', async shape => {
  const random = createJavaRandom(100_003 * (seed * shapes.length + shapes.indexOf(shape)))
  const snapshot = analyzeFiles(writeNamedCluster(shape, random))
  const clusters = buildClusterMaps(snapshot)
  const nodes = listMapNodes(clusters[0]!)
  expect(nodes).toHaveLength(shape.nodes)

  const question = { cluster: clusters[0]!.cluster, lose: [`node:${nodes[Math.floor(random() * nodes.length)]!.name}`] }
  const { answer } = runToCompletion(askWhatIf(snapshot, question))
  await show({ clusters, now: { ...question, keyspace: 'customer_sessions', phase: 'ready', answer } })

  const between = (min: number, max: number): number => Math.round(min + random() * (max - min))
  for (const width of [
    shape.nodes === 40 && shape.datacenters === 4 ? 390 : 420,
    between(421, 719),
    between(720, 1000),
    between(1001, 1599),
    1600,
  ]) {
    await page.setViewportSize({ width, height: 900 })
    await page.evaluate(() => new Promise(resolve => requestAnimationFrame(resolve)))
    if (process.env.PICTURES) {
      await page.emulateMedia({ colorScheme: shape.datacenters % 2 ? 'light' : 'dark' })
      await page.locator('main').screenshot({ path: join(pictures, `${Object.values(shape).join('-')}-${width}.png`) })
    }

    const cards = await page.evaluate(readCards)
    const faults = [
      ...(await page.evaluate(listTextFaults)),
      ...cards.flatMap(card => listLabelFaults(card, shape.nodes <= 60)),
    ]
    expect.soft(faults, `at ${width} px`).toEqual([])
    expect(cards.flatMap(card => card.nodes)).toHaveLength(shape.nodes)
    expect(await page.locator('.keyspace:is([aria-pressed="true"], .chosen)').innerText()).toBe('customer_sessions')
  }
})

test('the search goes to the node with exactly that name, and shows which match has the focus', async () => {
  const names = Array.from({ length: 40 }, (_, index) => `cassandra-prod-node${40 - index}`)
  const hosts = names.map((name, id) => ({ name, site: id < 20 ? 'east' : 'west', id, address: `10.99.0.${id + 1}` }))
  const snapshot = analyzeFiles(writeNetwork(hosts))
  const clusters = buildClusterMaps(snapshot)
  const question = { cluster: clusters[0]!.cluster, lose: [] }
  await show({ clusters, now: { ...question, phase: 'ready', ...runToCompletion(askWhatIf(snapshot, question)) } })

  await page.getByRole('button', { name: 'Find a node' }).click()
  await page.getByRole('textbox', { name: 'Find a node' }).fill('cassandra-prod-node3')
  await page.keyboard.press('Enter')
  expect(await page.locator('.node:focus').getAttribute('data-host')).toBe('cassandra-prod-node3')

  const readOutline = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate(node => getComputedStyle(node).outline)
  expect(await readOutline('.node:focus')).not.toBe(await readOutline('.node.found:not(:focus)'))
})
