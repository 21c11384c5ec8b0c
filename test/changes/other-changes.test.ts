/** Edits outside of cassandra.yaml are listed, too: no cluster is said not to notice another heap or MTU. */

import { expect, test } from 'vitest'
import { changeReport } from '../../server/src/core/change-review/change-report.ts'
import { runCommand } from '../cli/run-command.ts'
import { twoDatacenters } from '../plans/plan-of.ts'
import { leaksIn, plantedSecrets } from '../secrets/planted-secrets.ts'

const { snapshot } = twoDatacenters()
const pathOf = (end: string) => [...snapshot.parsed.keys()].find(path => path.endsWith(end))!
const [wireGuard, schema] = [pathOf('db1/wg0.conf'), pathOf('.cql')]
const options = wireGuard.replace('wg0.conf', 'jvm-server.options')

/** Lines at the end of a file, before and after. */
function changesOf(path: string, before: string, after: string): readonly string[] {
  const withLines = (lines: string) =>
    snapshot.withTexts(
      new Map([[path, `${snapshot.parsed.get(path)?.file.text ?? '-Dcassandra.ring_delay_ms=30000'}\n${lines}\n`]]),
    )
  return changeReport(withLines(before), withLines(after), undefined).changes.map(
    change => `${change.takesEffect} ${change.key}: ${change.before} → ${change.after}`,
  )
}

const table = (rest: string) => `CREATE TABLE shop.notes (id int PRIMARY KEY) ${rest};`
const peer = (lines: string) => `[Peer]\nPublicKey = xTIBA5rboUvnH4htodjb6e697QjLERt1NAB4mZqp8Dg=\n${lines}`

test.each([
  [options, '-Xmx8G', '-Xmx16G', 'restart -Xmx: 8 GiB → 16 GiB'],
  [options, '-XX:+UseNUMA', '-XX:-UseNUMA', 'restart -XX:UseNUMA: on → off'],
  [options, '-Dstore.password=one', '-Dstore.password=two', 'restart -Dstore.password: undefined → undefined'],
  [schema, table(''), table('WITH gc_grace_seconds = 432000'), 'live shop.notes gc_grace_seconds: 864000 → 432000'],
  [wireGuard, '[Interface]\nTable = 7', '[Interface]\nTable = 8', 'restart wg0 Table: 7 → 8'],
  [wireGuard, '', '[Interface]\nPostUp = login hunter2', 'restart wg0 PostUp: undefined → undefined'],
  [wireGuard, '', peer('AllowedIPs = 10.9.0.1/32'), 'ordered wg0 peer 10.9.0.1/32: undefined → set'],
])('%s: %j → %j', (path, before, after, said) => {
  expect(changesOf(path, before, after)).toEqual([said])
})

test.each([
  [options, '-Xms8G\n-Xmx8G', '-Xmx8192m\n-Xms8g'],
  [schema, table(''), table('WITH gc_grace_seconds = 864000')],
  [
    schema,
    table("WITH caching = {'keys': 'ALL', 'rows_per_partition': '9'}"),
    table("WITH caching={'rows_per_partition':9,'keys':'ALL'}"),
  ],
  [wireGuard, peer('AllowedIPs = 10.9.0.1/32, 10.9.0.2/32'), peer('AllowedIPs=10.9.0.2\nAllowedIPs=10.9.0.1')],
])('%s: %j is %j', (path, before, after) => {
  expect(changesOf(path, before, after)).toEqual([])
})

test.each(['json', 'markdown', 'pretty'])('%s shows no secret that an edit brings or takes away', async format => {
  const { files, secrets } = plantedSecrets()
  const without = (text: string) =>
    text
      .split('\n')
      .filter(line => leaksIn(line, secrets).length === 0)
      .join('\n')
  const both = [...files].flatMap(([path, text]) => [
    [`with/${path}`, text] as const,
    [`without/${path}`, without(text)] as const,
  ])
  for (const folders of [
    ['with', 'without'],
    ['without', 'with'],
  ]) {
    const { output } = await runCommand(['diff', '--format', format, '--base', ...folders], both)
    expect(output).toContain('-D')
    expect(leaksIn(output, secrets)).toEqual([])
  }
})
