/** Tests completion in foretell.yaml at the cursor (`$0`): the first items offered and the text that they insert. */
import { expect, test } from 'vitest'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const preamble = `#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE KEYSPACE "Carts" WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
`

function complete(text: string) {
  const fixture = parseFixture(`${preamble}${text}\n`)
  const { file, offset } = fixture.cursor!
  return getCompletions(buildSnapshot(fixture), file.path, offset)
}

const labels = (text: string) => complete(text).map(({ label }) => label)

test.each([
  ['$0', ['cassandra', 'upgradeTo', 'java', 'memory', 'cores', 'wireguardTools', 'clusters']],
  ['cassandra: "5.0"\n$0', ['upgradeTo', 'java']],
  ['network:\n  $0', ['underlayMtu', 'links']],
  ['network:\n  underlayMtu: 1500\n  li$0', ['links']],
  ['workloads:\n  - { keyspace: shop, $0 }', ['read', 'write', 'serial', 'strong', 'clients', 'failover']],
  ['workloads:\n  - keyspace: shop\n    read: ONE\n    $0', ['write', 'serial', 'strong', 'clients', 'failover']],
  ['workloads:\n- keyspace: shop\n  $0\n- keyspace: Carts', ['read', 'write', 'serial', 'strong']],
  ['workloads:\n  - { keyspace: $0 }', ['shop', 'Carts']],
  ['workloads:\n  - { keyspace: shop, clients: [dc1, $0] }', ['dc1', 'dc2']],
  ['workloads:\n  - { serial: $0 }', ['SERIAL', 'LOCAL_SERIAL']],
  ['workloads:\n  - { strong: $0 }', ['true', 'local', 'false']],
  ['nodes:\n  $0', ['db1', 'db2', 'db3', 'db4', 'db5', 'db6']],
  ['nodes:\n  db1: {}\n  $0', ['db2', 'db3', 'db4', 'db5', 'db6']],
  ['nodes:\n  db1: { state: $0', ['new', 'joining']],
  ['nodes:\n  db1:\n    memory: 64$0', ['64MiB', '64GiB', '64TiB', '64MB', '64GB', '64TB']],
  ['nodes:\n  db1: { rack: r$0', ['r1', 'r2', 'r3']],
  ['datacenters:\n  dc1: { role: $0 }', ['operational', 'analytics', 'search']],
  ['repair: { windows: { $0 } }', ['dc1', 'dc2']],
  ['rules:\n  seeds/too-few: $0', ['off', 'error', 'warning', 'info', 'hint']],
  ['suppress:\n  - { rule: x, entity: node$0 }', ['datacenter:prod/dc1', 'datacenter:prod/dc2', 'node:prod/db1']],
  ['longestOutage: 6$0', ['6ms', '6s', '6m', '6h', '6d', '6w']],
  ['cassandra: $0', ['3.11', '4.0', '4.1', '5.0', '6.0']],
  ['# cass$0', []],
  ['unheardOf:\n  $0', []],
])('%j offers %j', (text, expected) => {
  expect(labels(text).slice(0, expected.length || undefined)).toEqual(expected)
})

test.each([
  [
    '',
    [
      'every',
      'keyspace',
      'shop',
      'Carts',
      'datacenter',
      'node',
      'dc1',
      'dc2',
      'db1',
      'db2',
      'db3',
      'db4',
      'db5',
      'db6',
      'hints',
    ],
  ],
  ['every ', ['keyspace', 'datacenter', 'node']],
  ['shop lwt ', ['SERIAL', 'LOCAL_SERIAL', 'from', 'survives', 'stays']],
  ['shop LOCAL_QUORUM from ', ['dc1', 'dc2']],
  [
    'shop QUORUM from dc1 survives ',
    ['any', '1', '2', 'node', 'rack', 'zone', 'datacenter', 'link', 'gateway', 'tunnel'],
  ],
  ['shop survives any 2 ', ['nodes', 'racks', 'zones', 'datacenters', 'links', 'gateways', 'tunnels']],
  ['shop survives rack ', ['dc1/r1', 'dc1/r2', 'dc1/r3', 'dc2/r1', 'dc2/r2', 'dc2/r3']],
  ['shop survives datacenter dc1 ', ['and', 'for']],
  ['shop survives any 1 rack for ', ['3h', '6h', '1d']],
  ['every datacenter reaches every ', ['other', 'datacenter', 'node']],
  ['dc1 ', ['reaches', 'rebuilds']],
  ['shop survives any 1 rack for 6h ', []],
  ['shop falls ', []],
])('completes an assertion after %j', (prefix, expected) => {
  expect(labels(`assertions:\n  - ${prefix}$0`)).toEqual(expected)
  if (expected.length > 0) expect(labels(`assertions: ["${prefix}$0`)).toEqual(expected)
})

test.each([
  ['wo$0', 'workloads', 'wo', /^workloads:\n {2}- \{ keyspace: \$\{1:shop\}, read: .*clients: \[\$\{4:dc1\}\] \}\$0$/],
  ['suppress:\n  - { rule: seeds/to$0 }', 'seeds/too-few', 'seeds/to', /^seeds\/too-few$/],
  ['datacenters:\n  d$0', 'dc1', 'd', /^dc1: \{ \$0 \}$/],
  ['workloads:\n  - keyspace: shop\n    clients: $0', 'dc1', '', /^\[dc1\]$/],
  ['assertions:\n  - shop surv$0', 'survives', 'surv', /^survives$/],
  ['rules:\n  seeds/too-few: $0', 'off', '', /^"off"$/],
])('%j: %s replaces %j', (text, label, replaced, insertText) => {
  const item = complete(text).find(candidate => candidate.label === label)!
  expect(getSpanText(item.replace)).toBe(replaced)
  expect(item.insertText).toMatch(insertText)
})

test('replaces only text around the cursor on its line, at every offset of a complete or truncated file', () => {
  const fixture = parseFixture(`${preamble}cassandra: "5.0"
network: { links: [{ between: [dc1, "dc2"], roundTrip: 8ms }] }
workloads:
- keyspace: shop
  clients: [dc1]
suppress:
  - { rule: seeds/too-few, reason: 'it''s known' } # why
assertions:
  - shop LOCAL_QUORUM from dc1 survives rack "dc1/r1" and any 2 nodes for 6h
`)
  const fullText = fixture.files.find(({ path }) => path === 'foretell.yaml')!.text
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: fixture.files })
  for (let offset = 0; offset <= fullText.length; offset++)
    for (const text of [fullText, fullText.slice(0, offset)]) {
      workspace.apply({ set: [{ path: 'foretell.yaml', text }] })
      for (const { replace } of getCompletions(workspace.snapshot(), 'foretell.yaml', offset)) {
        const containsCursor = replace.start <= offset && offset <= replace.end && !getSpanText(replace).includes('\n')
        expect(containsCursor, JSON.stringify(text.slice(Math.max(0, offset - 30), offset))).toBe(true)
      }
    }
})
