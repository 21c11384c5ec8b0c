/** A name from a file stays text on the what-if page, also in its drawings and tooltips. */

import { describe, expect, test, vi } from 'vitest'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { createKeyspace } from '../simulation/simulation-fixtures.ts'
import { openPage } from './open-page.ts'

type Page = Awaited<ReturnType<typeof openPage>>

/** Visits each tab, and then each menu. Markup in any of the names would leave one of these elements or attributes. */
async function expectOnlyText({ findAll, click }: Page): Promise<void> {
  for (const control of [...findAll('[role="tab"]'), ...findAll('.menu > button, .step [aria-expanded]')]) {
    await click(control)
    expect(findAll('img, script, [onerror], [onclick]')).toEqual([])
    expect(findAll('main')[0]!.textContent).not.toMatch(/\[object |undefined|native code/)
  }
}

async function readTooltip({ findAll }: Page, selector: string): Promise<string> {
  const [owner, tooltip] = [findAll(selector)[0]!, findAll('.tooltip')[0]!]
  owner.dispatchEvent(new owner.ownerDocument.defaultView!.Event('pointerover', { bubbles: true }))
  await vi.waitUntil(() => !tooltip.hidden, { timeout: 60_000 })
  expect(tooltip.children).toHaveLength(0)
  return tooltip.textContent
}

const markup = '<img src=x onerror=alert(1)>'

/** Returns three nodes with tunnels, in which the name is that of everything, and of the first node and rack. */
function createFiles(name: string, withCassandra: boolean) {
  const hosts = [name, 'db2', 'db3'].flatMap((host, index) => {
    const settings = `cluster_name: ${JSON.stringify(name)}
num_tokens: 16
listen_address: 10.20.1.1${index + 1}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: 10.20.1.11 }] }]
`
    const files = [
      { path: `${host}/wg0.conf`, text: exampleHostConfig(index + 1, 3, { peers: index ? {} : { 3: undefined } }) },
      { path: `${host}/cassandra.yaml`, text: settings },
      { path: `${host}/cassandra-rackdc.properties`, text: `dc=${name}\nrack=${host}\n` },
    ]
    return withCassandra ? files : files.slice(0, 1)
  })

  const keyspace = createKeyspace(`"${name.replaceAll('"', '""')}"`, { [name.replaceAll("'", "''")]: 2 })
  return withCassandra ? [...hosts, { path: 'schema.cql', text: keyspace + createKeyspace('shop', 2) }] : hosts
}

describe.each([markup, `a" onclick="x' onclick='y`, 'a`b`c`', 'constructor'])('the name %s', name => {
  test('stays text in a cluster', async () => {
    const page = await openPage(createFiles(name, true))
    const { read, readAttribute, click, findAll } = page
    expect(read('.datacenter')).toEqual([name])
    expect(read('.keyspace')).toContain(name)
    expect(read('.rack-name')).toContain(name)
    expect(read('.cluster')[0]).toContain(name)

    await click(findAll('.node').find(({ dataset }) => dataset.host === name)!)
    expect(readAttribute('.node.down', 'data-host')).toEqual([name])
    expect(readAttribute('.tunnel.broken', 'data-tunnel')).toEqual([`${name}/db3`])
    await expectOnlyText(page)
  })

  test('stays text in a mesh', async () => {
    const page = await openPage(createFiles(name, false))
    expect(page.readAttribute('.tunnel', 'data-tunnel')).toHaveLength(3)
    expect(page.readAttribute('.tunnel.broken', 'data-tip')[0]).toContain(`${name} does not list host db3`)

    await page.click(page.findAll('.node').find(({ dataset }) => dataset.host === name)!)
    expect(page.readAttribute('.node.down', 'data-host')).toEqual([name])
    await expectOnlyText(page)
  })
})

// In a setting, this name would be the placeholder of a template.
test('a host, and a datacenter or rack in saved output, may be named __proto__', async () => {
  const mesh = await openPage(createFiles('__proto__', false))
  expect(mesh.readAttribute('.tunnel', 'data-tunnel')).toEqual(['__proto__/db3', '__proto__/db2', 'db2/db3'])

  const nodes = createRunningNodes(['UN', 'UN', 'UN']).map(node => ({
    ...node,
    datacenter: '__proto__',
    rack: node.rack.replace('r1', '__proto__'),
  }))
  const page = await openPage([{ path: 'status.txt', text: formatStatus(nodes) }])
  await page.click('rack __proto__ of __proto__')
  expect(page.read('.node.down')).toEqual(['10.1.0.1'])
  await expectOnlyText(page)
})

test('the tooltip of a line shows markup as text', async () => {
  expect(await readTooltip(await openPage(createFiles(markup, false)), '.tunnel.broken .hit')).toContain(markup)
})
