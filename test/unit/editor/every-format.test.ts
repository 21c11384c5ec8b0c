/**
 * Tests editor features across file formats, at the cursor (`$0`) in a cluster of two datacenters with three nodes
 * each.
 */
import { expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { findDefinition, findReferences } from '../../../server/src/core/editor/definition.ts'
import { getDocumentLinks } from '../../../server/src/core/editor/document-links.ts'
import { getFoldingRanges } from '../../../server/src/core/editor/folding.ts'
import { getFormattingEdits } from '../../../server/src/core/editor/formatting.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { getLinkedEditingRanges } from '../../../server/src/core/editor/linked-editing.ts'
import { getSelectionRanges } from '../../../server/src/core/editor/selection-ranges.ts'
import { offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

function openFixture(files: string) {
  const fixture = parseFixture(`#- cluster: 2x3\n${files}\n`)
  const snapshot = buildSnapshot(fixture)
  const { file, offset } = fixture.cursor ?? { file: fixture.files.at(-1)!, offset: 0 }
  return { snapshot, file: snapshot.parsed.get(file.path)!.file, path: file.path, offset }
}

const schema = `#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE TABLE shop.orders (id uuid, day date, PRIMARY KEY (id, day));
`
const ringFixture = (tokens: string) => `#- dc1/db1/cassandra.yaml
cluster_name: prod
listen_address: 10.20.1.11
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
initial_token: ${tokens}
seed_provider: [{ class_name: SimpleSeedProvider, parameters: [{ seeds: 10.20.1.12 }] }]
#- dc1/db2/cassandra.yaml
cluster_name: prod
listen_address: 10.20.1.12
initial_token: 100`

test.each([
  [
    '#- dc1/db1/jvm11-server.options\n-XX:Max$0GCPauseMillis=300',
    ['The JVM does not guarantee this target', 'Java 11: integer from 1.'],
  ],
  [
    '#- dc1/db1/jvm-server.options\n-XX:+Use$0BiasedLocking',
    ['Java 8, 11 and 17: boolean (+ enables', 'Java 21: **rejected**'],
  ],
  ['#- dc1/db1/jvm-server.options\n-Xm$0x4G', ['Sets the maximum heap size']],
  ['#- dc1/db1/cassandra-env.sh\nMAX_HEAP$0_SIZE="4G"', ['calculates the size from the memory of the machine']],
  ['#- dc1/db1/cassandra-env.sh\nJVM_OPTS="$JVM_OPTS -XX:+Always$0PreTouch"', ['every heap page']],
  [
    '#- dc1/db1/cassandra-rackdc.properties\ndc=dc1\nrack=r1\nprefer$0_local=true',
    ['Only the value `true` enables it'],
  ],
  ['#- dc1/db1/cassandra-rackdc.properties\ndc=d$0c1\nrack=r1', ['Datacenter **dc1** in cluster **prod**: 3 nodes']],
  ['#- dc1/db1/cassandra-topology.properties\ndef$0ault=dc1:r1', ['not listed in this file']],
  [
    `${schema}CONSISTENCY LOCAL_Q$0UORUM`,
    ['**shop**: LOCAL_QUORUM needs a majority of the 3 replicas in its datacenter: ⌊3/2⌋ + 1 = 2.'],
  ],
  [`${schema}CONSISTENCY EACH_Q$0UORUM`, ['a majority of the 3 replicas in each datacenter: ⌊3/2⌋ + 1 = 2.']],
  [
    schema.replace("'dc1': 3", "'dc1': $03"),
    [
      '**3 replicas** of each row in datacenter **dc1** (3 nodes, 3 racks)',
      'is a majority, ⌊3/2⌋ + 1 = 2, so 1 can be down',
    ],
  ],
  [schema.replace('NetworkTop', 'Network$0Top'), ['for each datacenter. Replicas are placed in different racks']],
  [
    schema.replace('shop.orders', 'shop.or$0ders').replace('));', ')) WITH default_time_to_live = 86400;'),
    ['2 columns · partition key: `id` · clustering key: `day`', 'kept for 10 days', 'expire after 1 day'],
  ],
  [`${schema}ALTER TABLE shop.orders WITH gc$0_grace_seconds = 3600`, ['must be repaired within this time']],
  [`${schema}-- foretell: ignore seeds/too-$0few because`, ['**seeds/too-few** · warning', 'running seed to join']],
  [
    ringFixture('-100,$05000000000000000000'),
    [
      '**db1**. It ends the range that starts after 100 and covers 27.1 % of the ring',
      'The previous token is 100 (node **db2**)',
    ],
  ],
])('hover on %s', (files, expectedTexts) => {
  const { snapshot, path, offset } = openFixture(files)
  const markdown = getHover(snapshot, path, offset)?.markdown
  for (const text of expectedTexts) expect(markdown).toContain(text)
})

test.each([
  ['#- dc1/db1/jvm11-server.options\n-XX:MaxGC$0', ['-XX:MaxGCPauseMillis', '-Xmx'], ['-XX:+ZGenerational']],
  ['#- dc1/db1/cassandra-env.sh\nMAX_$0', ['MAX_HEAP_SIZE', 'JMX_PORT'], ['-Xmx']],
  ['#- dc1/db1/cassandra-rackdc.properties\ndc=dc1\nra$0', ['rack', 'prefer_local'], ['dc']],
  ['#- dc1/db1/cassandra-rackdc.properties\ndc=dc2\nrack=$0', ['r1', 'r2', 'r3'], ['']],
  ['#- dc1/db1/cassandra-rackdc.properties\ndc=$0', ['dc1', 'dc2'], ['']],
  ['#- new.cql\nCREATE $0', ['KEYSPACE', 'TABLE'], []],
  ['#- new.cql\n$0', ['CREATE KEYSPACE'], []],
  ['#- library.cql\nlibrary $0', [], ['KEYSPACE', 'CREATE KEYSPACE']],
  ['#- dc1/db1/cassandra-topology.properties\n10.20.1.11=$0', ['dc1:r1', 'dc2:r3'], []],
  ['#- dc1/db1/cassandra-topology.properties\n10.20.1.11=dc1:r1\n1$0', ['10.20.1.12'], ['10.20.1.11']],
  [`${schema}CREATE $0`, ['KEYSPACE', 'MATERIALIZED VIEW'], []],
  [`${schema}ALTER TABLE $0`, ['shop.orders'], []],
  [`${schema}SELECT * FROM shop.$0`, ['orders'], []],
  [`${schema}CREATE TABLE shop.new (id $0`, ['uuid', 'frozen'], []],
  [`${schema}CREATE TABLE shop.new (id uuid, PRIMARY KEY (id, day $0`, [], ['uuid']],
  [`${schema}-- foretell: $0`, ['ignore', 'ignore-file'], []],
  [`${schema}-- foretell: ignore $0`, ['seeds/too-few'], []],
  ['#- dc1/db1/cassandra.yaml\ncluster_name: $0', ['prod'], ['Test Cluster']],
])('completion in %s', (files, included, excluded) => {
  const { snapshot, path, offset } = openFixture(files)
  const labels = getCompletions(snapshot, path, offset).map(({ label }) => label)
  expect(labels).toEqual(expect.arrayContaining(included))
  for (const label of excluded) expect(labels).not.toContain(label)
})

test('finds the definition and references of a datacenter in a topology file', () => {
  const { snapshot, path, offset } = openFixture(
    '#- dc1/db1/cassandra.yaml\ncluster_name: prod\nendpoint_snitch: PropertyFileSnitch\nlisten_address: 10.20.1.11\n#- dc1/db1/cassandra-topology.properties\n10.20.1.11=dc$01:r1',
  )
  expect(findDefinition(snapshot, path, offset)?.targets.length).toBeGreaterThan(0)
  expect(findReferences(snapshot, path, offset).map(getSpanText)).toContain('dc1')
})

test('resolves an address in a topology file to its node', () => {
  const { snapshot, path, offset } = openFixture('#- dc1/db1/cassandra-topology.properties\n10.20.1$0.12=dc1:r1')
  expect(getHover(snapshot, path, offset)?.markdown).toContain('Node **db2**')
  expect(findDefinition(snapshot, path, offset)?.targets.map(({ file }) => file.path)).toEqual([
    'dc1/db2/cassandra.yaml',
  ])
})

test('resolves a table to its CREATE TABLE in another file', () => {
  const { snapshot, path, offset } = openFixture(
    `${schema}#- change.cql\nUSE shop;\nALTER TABLE ord$0ers ADD note text;`,
  )
  expect(findDefinition(snapshot, path, offset)?.targets.map(({ file }) => file.path)).toEqual(['schema.cql'])
  expect(findReferences(snapshot, path, offset).map(({ file }) => file.path)).toEqual(['schema.cql', 'change.cql'])
})

test('formatting normalizes key-value separators and preserves significant whitespace', () => {
  const format = (files: string) => {
    const { snapshot, file, path } = openFixture(files)
    return applyEdits(file, getFormattingEdits(snapshot, path))
  }
  expect(format('#- cassandra-rackdc.properties\ndc = dc1 \nrack:r1\nprefer_local true\ndc_suffix=')).toBe(
    'dc=dc1 \nrack=r1\nprefer_local=true\ndc_suffix=\n\n',
  )
  expect(format('#- wg0.conf\n[Interface]\nListenPort=51820\nMTU   =1420 # small')).toBe(
    '[Interface]\nListenPort = 51820\nMTU = 1420 # small\n\n',
  )
  expect(format('#- wg0.conf\n[Interface]\nTable  ')).toBe('[Interface]\nTable  \n\n')
})

test('selection ranges expand from the word to the enclosing syntax', () => {
  const listSelections = (files: string) => {
    const { snapshot, path, offset } = openFixture(files)
    return getSelectionRanges(snapshot, path, offset).map(getSpanText)
  }
  expect(
    listSelections("#- a.cql\nUSE shop;\nALTER KEYSPACE a WITH replication = {'class': 'Simp$0le'};").slice(0, 5),
  ).toEqual([
    'Simple',
    "'Simple'",
    "'class': 'Simple'",
    "{'class': 'Simple'}",
    "ALTER KEYSPACE a WITH replication = {'class': 'Simple'};",
  ])
  expect(
    listSelections('#- dc1/db1/cassandra.yaml\nclient_encryption_options:\n  enabled: tr$0ue\n  optional: true').slice(
      0,
      4,
    ),
  ).toEqual([
    'true',
    'enabled: true',
    'enabled: true\n  optional: true',
    'client_encryption_options:\n  enabled: true\n  optional: true',
  ])
})

test('comments, sections and shell blocks can be folded', () => {
  const listFolds = (files: string) => {
    const { snapshot, path } = openFixture(files)
    return getFoldingRanges(snapshot, path)!.map(({ span, kind }) => {
      const [from, to] = [span.start, span.end].map(offset => offsetToPosition(span.file, offset).line + 1)
      return `${from}-${to} ${kind}`
    })
  }
  expect(listFolds('#- wg0.conf\n# a\n# b\n[Interface]\nMTU = 1420\n\n[Peer]\nPersistentKeepalive = 25\n')).toEqual([
    '3-4 region',
    '6-7 region',
    '1-2 comment',
  ])
  expect(listFolds('#- cassandra-env.sh\nif a; then\n  JVM_OPTS="$JVM_OPTS -Xss1m"\n\n  b\nfi\nc')).toEqual([
    '1-4 region',
  ])
})

test('rule ids and file paths are document links', () => {
  const { snapshot, path } = openFixture(
    `${schema}-- foretell: ignore seeds/too-few because\nSOURCE 'more/b.cql'\n#- more/b.cql\nUSE shop;`,
  )
  const getRuleUrl = (ruleId: string) => `rule:${ruleId}`
  expect(getDocumentLinks(snapshot, 'schema.cql', getRuleUrl).map(({ url, path: file }) => file ?? url)).toEqual([
    'rule:seeds/too-few',
    'more/b.cql',
  ])
  expect(getDocumentLinks(snapshot, path, getRuleUrl)).toEqual([])
})

test('linked editing connects a column with its use in the primary key', () => {
  const { snapshot, path, offset } = openFixture(schema.replace('day date', 'd$0ay date'))
  expect(getLinkedEditingRanges(snapshot, path, offset).map(getSpanText)).toEqual(['day', 'day'])
})
