/** Tests the editor features for CQL files. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { findKeyspaceAtOffset } from '../../../../server/src/core/editor/cql/cursor-context.ts'
import { getCqlSemanticTokens } from '../../../../server/src/core/editor/cql/semantic-tokens.ts'
import { getCqlSignatureHelp } from '../../../../server/src/core/editor/cql/signature-help.ts'
import { getCqlFoldingRanges, getCqlSymbols } from '../../../../server/src/core/editor/cql/symbols.ts'
import { findDefinition } from '../../../../server/src/core/editor/definition.ts'
import { getInlayHints } from '../../../../server/src/core/editor/inlay-hints.ts'
import { computeRename } from '../../../../server/src/core/editor/rename/rename.ts'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { parseCql } from '../../../../server/src/core/syntax/cql/parser.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { unwrap } from '../../../support/unwrap.ts'

/** Opens a schema, with the cursor at `$0`, in a cluster of two datacenters with three nodes each. */
function openSchema(schema: string) {
  const fixture = parseFixture(`#- cluster: 2x3\n#- schema.cql\n${schema}\n`)
  const snapshot = buildSnapshot(fixture)
  const cursor = fixture.cursor ?? { file: fixture.files.find(({ path }) => path === 'schema.cql')!, offset: 0 }
  return { snapshot, path: cursor.file.path, offset: cursor.offset, file: cursor.file }
}

function completionLabels(schema: string): readonly string[] {
  const { snapshot, path, offset } = openSchema(schema)
  return getCompletions(snapshot, path, offset).map(({ label }) => label)
}

const createShop = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n"

test.each([
  [
    'strategies',
    "ALTER KEYSPACE shop WITH replication = {'class': '$0'};",
    ['NetworkTopologyStrategy', 'SimpleStrategy'],
  ],
  ['the class first', 'ALTER KEYSPACE shop WITH replication = {$0};', ['class']],
  [
    'datacenters that are not named yet',
    "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, '$0'};",
    ['dc2'],
  ],
  [
    'factors up to the number of nodes',
    "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': $0};",
    ['3', '2', '1'],
  ],
  [
    'the factor of SimpleStrategy',
    "ALTER KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', '$0'};",
    ['replication_factor'],
  ],
  ['properties of a keyspace', 'ALTER KEYSPACE shop WITH $0', ['replication', 'durable_writes']],
  ['booleans', 'ALTER KEYSPACE shop WITH durable_writes = $0', ['true', 'false']],
  ['keyspaces', 'USE $0', ['shop']],
  ['options of caching', "ALTER TABLE shop.t WITH caching = {'keys': 'ALL', $0};", ['rows_per_partition']],
  [
    'options of the compressor',
    "ALTER TABLE shop.t WITH compression = {'class': 'ZstdCompressor', '$0'};",
    ['chunk_length_in_kb', 'enabled', 'min_compress_ratio', 'compression_level'],
  ],
  [
    'words that an option takes',
    "ALTER TABLE shop.t WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': '$0'};",
    ['MINUTES', 'HOURS', 'DAYS'],
  ],
  [
    'compaction strategies',
    "ALTER TABLE shop.t WITH compaction = {'class': '$0'};",
    [
      'SizeTieredCompactionStrategy',
      'LeveledCompactionStrategy',
      'TimeWindowCompactionStrategy',
      'UnifiedCompactionStrategy',
    ],
  ],
  ['levels', 'CONSISTENCY LOCAL_$0', expect.arrayContaining(['LOCAL_QUORUM', 'EACH_QUORUM'])],
] as const)('completion offers %s', (_, schema, labels) => {
  expect(completionLabels(createShop + schema)).toEqual(labels)
})

test('completion inside a string replaces the text between the quotes', () => {
  const { snapshot, path, offset, file } = openSchema(
    `${createShop}ALTER KEYSPACE shop WITH replication = {'class': 'Netw$0Strategy'};`,
  )
  const [first] = getCompletions(snapshot, path, offset)
  expect(file.text.slice(first!.replace.start, first!.replace.end)).toBe('NetwStrategy')
})

test('the CREATE KEYSPACE snippet lists the datacenters of the workspace', () => {
  const { snapshot, path, offset } = openSchema(`${createShop}$0`)
  const create = getCompletions(snapshot, path, offset).find(({ label }) => label === 'CREATE KEYSPACE')
  expect(create?.insertText).toBe(
    "CREATE KEYSPACE ${1:name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${2:3}, 'dc2': ${3:3}\\};$0",
  )
})

test('signature help highlights the map entry at the cursor', () => {
  const { snapshot, path, offset } = openSchema(
    `${createShop}ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': $0};`,
  )
  const help = getCqlSignatureHelp(snapshot, path, offset)!
  const active = help.parameters[help.activeParameter]!
  expect(help.label.slice(active.start, active.end)).toBe("'dc2': n")
  expect(active.documentation).toContain('dc2')
  expect(getCqlSignatureHelp(snapshot, path, createShop.length + 3)).toBeUndefined()
})

test('no inlay hint repeats the lens of a keyspace', () => {
  const { snapshot, path, file } = openSchema(createShop.trim())
  const hints = getInlayHints(snapshot, path, { file, start: 0, end: file.text.length })
  expect(hints.map(({ text }) => text)).toEqual([])
})

test('the definition of a datacenter is in the rackdc files', () => {
  const { snapshot, path, offset } = openSchema(
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'd$0c2': 3};",
  )
  const definition = findDefinition(snapshot, path, offset)!
  expect(getSpanText(definition.originSpan)).toBe('dc2')
  expect(new Set(definition.targets.map(({ file }) => file.path))).toEqual(
    new Set([
      'dc2/db4/cassandra-rackdc.properties',
      'dc2/db5/cassandra-rackdc.properties',
      'dc2/db6/cassandra-rackdc.properties',
    ]),
  )
})

test('renaming a datacenter edits the schema and the rackdc files', () => {
  const { snapshot, path, offset } = openSchema(
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'd$0c2': 3};",
  )
  const { edits } = unwrap(runToCompletion(computeRename(snapshot, path, offset, 'dc9')))
  expect(edits.map(({ span, newText }) => `${getSpanText(span)} → ${newText}`)).toEqual(edits.map(() => 'dc2 → dc9'))
  expect(edits.length).toBe(4)
})

test('renaming a keyspace edits every statement that names it', () => {
  const { snapshot, path, offset } = openSchema(
    `${createShop}USE sh$0op;\nCREATE TABLE shop.carts (id int PRIMARY KEY);\nDROP TABLE shop.carts;`,
  )
  expect(unwrap(runToCompletion(computeRename(snapshot, path, offset, 'store'))).edits.length).toBe(4)
})

test('finds the keyspace of the statement at an offset', () => {
  const { snapshot, path, offset } = openSchema(`${createShop}USE shop;\nCREATE TABLE car$0ts (id int PRIMARY KEY);`)
  expect(findKeyspaceAtOffset(snapshot, path, offset)?.name).toBe('shop')
})

const script = parseCql({
  path: 'a.cql',
  text: "/* of\n   the shop */\ncreate   keyspace Shop with\n  replication={'class' : 'NetworkTopologyStrategy','dc1':3 } and durable_writes=true;\nUSE shop;\nCREATE TABLE carts (\n  id int PRIMARY KEY\n);\n",
})

test('the outline lists keyspaces and tables', () => {
  expect(getCqlSymbols(script).map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    'keyspace shop',
    'table shop.carts',
  ])
})

test('multi-line statements and comments can be folded', () => {
  expect(getCqlFoldingRanges(script).map(({ kind, span }) => `${kind} ${getSpanText(span).slice(0, 12)}`)).toEqual([
    'comment /* of\n   the',
    'region create   key',
    'region CREATE TABLE',
  ])
})

test('semantic tokens distinguish keyspaces, datacenters, properties, tables and types', () => {
  const tokens = getCqlSemanticTokens(script, '5.0').map(({ kind, span }) => `${kind} ${getSpanText(span)}`)
  expect(tokens).toContain('namespace Shop')
  expect(tokens).toContain("enumMember 'dc1'")
  expect(tokens).toContain('property durable_writes')
  expect(tokens).toContain('class carts')
  expect(tokens).toContain('type int')
})
