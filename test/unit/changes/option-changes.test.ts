/**
 * Tests that changes outside cassandra.yaml, such as a different heap size or MTU, are listed and not reported as
 * having no effect.
 */

import { expect, test } from 'vitest'
import { getEffect } from '../../../server/src/core/change-review/change-effect.ts'
import { renderChangeMarkdown } from '../../../server/src/core/change-review/change-markdown.ts'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { findLeaks, plantSecrets } from '../../scenarios/secrets/planted-secrets.ts'
import { runCommand } from '../cli/run-command.ts'
import { loadTwoDatacenters } from '../plans/plan-fixtures.ts'

const { snapshot } = loadTwoDatacenters()
const findPath = (suffix: string) => [...snapshot.parsed.keys()].find(path => path.endsWith(suffix))!
const [wireGuard, schema] = [findPath('db1/wg0.conf'), findPath('.cql')]
const options = wireGuard.replace('wg0.conf', 'jvm-server.options')

/** Lists the changes between two revisions of a file that differ in the appended lines. */
function listChanges(path: string, before: string, after: string): readonly string[] {
  const withLines = (lines: string) =>
    snapshot.withTexts(
      new Map([[path, `${snapshot.parsed.get(path)?.file.text ?? '-Dcassandra.ring_delay_ms=30000'}\n${lines}\n`]]),
    )
  return buildChangeReport(withLines(before), withLines(after), undefined).changes.map(
    change => `${getEffect(change)} ${change.key}: ${change.before} → ${change.after}`,
  )
}

test('the Markdown of a lower RF has the steps of its procedure and the lost tolerance', () => {
  const text = snapshot.parsed.get(schema)!.file.text.replace(/(shop .*'frankfurt': )3/, '$12')
  const report = buildChangeReport(snapshot, snapshot.withTexts(new Map([[schema, text]])), undefined)
  const markdown = renderChangeMarkdown(report, path => path)
  expect(markdown.match(/^- \[.\]/gm)).toEqual(['- [x]', '- [x]', '- [ ]'])
  expect(markdown).toContain(
    '- LOCAL_QUORUM on keyspace `shop` will tolerate 0 node, rack or tunnel failures instead of 1, for clients in frankfurt.',
  )
})

const createTable = (rest: string) => `CREATE TABLE shop.notes (id int PRIMARY KEY) ${rest};`
const createPeer = (lines: string) => `[Peer]\nPublicKey = xTIBA5rboUvnH4htodjb6e697QjLERt1NAB4mZqp8Dg=\n${lines}`

test.each([
  [options, '-Xmx8G', '-Xmx16G', 'restart -Xmx: 8 GiB → 16 GiB'],
  [options, '-XX:+UseNUMA', '-XX:-UseNUMA', 'restart -XX:UseNUMA: on → off'],
  [options, '-Dstore.password=one', '-Dstore.password=two', 'restart -Dstore.password: undefined → undefined'],
  [
    schema,
    createTable(''),
    createTable('WITH gc_grace_seconds = 432000'),
    'live shop.notes gc_grace_seconds: 864000 → 432000',
  ],
  [wireGuard, '[Interface]\nTable = 7', '[Interface]\nTable = 8', 'restart wg0 Table: 7 → 8'],
  [wireGuard, '', '[Interface]\nPostUp = login hunter2', 'restart wg0 PostUp: undefined → undefined'],
  [wireGuard, '', createPeer('AllowedIPs = 10.9.0.1/32'), 'ordered wg0 peer 10.9.0.1/32: undefined → set'],
])('%s: %j → %j', (path, before, after, expected) => {
  expect(listChanges(path, before, after)).toEqual([expected])
})

test.each([
  [options, '-Xms8G\n-Xmx8G', '-Xmx8192m\n-Xms8g'],
  [schema, createTable(''), createTable('WITH gc_grace_seconds = 864000')],
  [
    schema,
    createTable("WITH caching = {'keys': 'ALL', 'rows_per_partition': '9'}"),
    createTable("WITH caching={'rows_per_partition':9,'keys':'ALL'}"),
  ],
  [
    wireGuard,
    createPeer('AllowedIPs = 10.9.0.1/32, 10.9.0.2/32'),
    createPeer('AllowedIPs=10.9.0.2\nAllowedIPs=10.9.0.1'),
  ],
])('%s: %j is equivalent to %j', (path, before, after) => {
  expect(listChanges(path, before, after)).toEqual([])
})

test.each(['json', 'markdown', 'pretty'])(
  'the %s format shows no secret that an edit adds or removes',
  async format => {
    const { files, secrets } = plantSecrets()
    const removeSecrets = (text: string) =>
      text
        .split('\n')
        .filter(line => findLeaks(line, secrets).length === 0)
        .join('\n')
    const revisions = [...files].flatMap(([path, text]) => [
      [`with/${path}`, text] as const,
      [`without/${path}`, removeSecrets(text)] as const,
    ])
    for (const folders of [
      ['with', 'without'],
      ['without', 'with'],
    ]) {
      const { output } = await runCommand(['diff', '--format', format, '--base', ...folders], revisions)
      expect(output).toContain('-D')
      expect(findLeaks(output, secrets)).toEqual([])
    }
  },
)
