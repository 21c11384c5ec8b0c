/** Tests hovers, definitions and code lenses for the nodes that a Compose file declares. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findDefinition } from '../../../server/src/core/editor/definition.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { prepareRename } from '../../../server/src/core/editor/rename/rename.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { parseFixture } from '../../support/fixture.ts'

const path = 'compose.yaml'
const text = readFileSync(join(import.meta.dirname, '../../../samples/compose-two-datacenters', path), 'utf8')
const snapshot = buildSnapshot(parseFixture(`#- ${path}\n${text}`))
const hover = (word: string) => getHover(snapshot, path, text.indexOf(word) + 1)?.markdown

test('hover on a variable documents the setting that it becomes', () => {
  expect(hover('GossipingPropertyFileSnitch')).toContain('**endpoint_snitch**')
  expect(hover('GossipingPropertyFileSnitch')).toContain('The value is the same on the 5 other nodes in cluster shop.')
})

test('hover recognizes the names of datacenters, nodes and keyspaces', () => {
  expect(hover('amsterdam')).toBe(
    'Datacenter **amsterdam** in cluster **shop**: 3 nodes\n\n- Rack **r1**: ams1\n- Rack **r2**: ams2\n- Rack **r3**: ams3\n\nSeeds: ams1, ams2',
  )
  expect(hover('ams3:')).toBe(
    'Node **ams3** (amsterdam/r3)\n\nCluster **shop** · Cassandra 5.0 · 16 tokens · GossipingPropertyFileSnitch',
  )
  expect(hover('orders WITH')).toContain('3 replicas in its datacenter')
})

test('a seed resolves to its service and can be renamed', () => {
  const seed = text.indexOf('ams1,ams2') + 1
  expect(findDefinition(snapshot, path, seed)?.targets.map(target => target.start)).toEqual([text.indexOf('ams1:')])
  expect(prepareRename(snapshot, path, seed)).toMatchObject({ value: { name: 'ams1' } })
})

test('shows code lenses on each service, datacenter and keyspace', () => {
  expect(getCodeLenses(snapshot, path).map(({ span, title }) => `${getSpanText(span)}: ${title}`)).toEqual([
    'ams1: Simulate outage of node ams1…',
    'amsterdam: Simulate outage of datacenter amsterdam…',
    'ams2: Simulate outage of node ams2…',
    'ams3: Simulate outage of node ams3…',
    'fra1: Simulate outage of node fra1…',
    'frankfurt: Simulate outage of datacenter frankfurt…',
    'fra2: Simulate outage of node fra2…',
    'fra3: Simulate outage of node fra3…',
    'orders: LOCAL_QUORUM tolerates 1 node down, or a lost rack',
    'orders: Simulate failure…',
  ])
})
