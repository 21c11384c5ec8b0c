/** A line on which one node differs from the rest of its datacenter gets one finding, and the way back. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { applyBaseline } from '../../../../server/src/core/findings/stored/baseline.ts'
import { applyEdits } from '../../../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { buildTracedSnapshot } from '../../../support/check.ts'
import { exampleCluster } from '../../../support/example-cluster.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { wordFinding } from '../../../support/worded-finding.ts'
import { runCommand } from '../../cli/run-command.ts'

type Files = ReturnType<typeof parseFixture>['files']

const options =
  '-Xms8G\n-Xmx8G\n-XX:+AlwaysPreTouch\n-XX:MaxGCPauseMillis=300\n--add-opens java.base/java.util=ALL-UNNAMED\n'
const healthy = parseFixture(`#- cluster: 1x4
#- mesh: 4
#- foretell.yaml
cassandra: "4.1"
#- dc1/*/cassandra.yaml (patch)
write_request_timeout: 2000ms
hints_flush_period: 5s
data_file_directories:
  - /mnt/xvdf/data
client_encryption_options:
  require_client_auth: false
  keystore_password: shared7Phrase
${['db1', 'db2', 'db3', 'db4'].map(host => `#- dc1/${host}/jvm-server.options\n${options}`).join('')}`).files

const analyze = (files: Files) => buildTracedSnapshot({ ...parseFixture(''), files }).findings
const known = new Set(analyze(healthy).map(({ id }) => id))
const listAdded = (files: Files) => analyze(files).filter(({ id, causedBy }) => !known.has(id) && !causedBy)

function edit(name: string, from: string | RegExp, to: string, files = healthy, host = 'db3'): Files {
  const edited = files.map(file =>
    file.path === `dc1/${host}/${name}` ? { ...file, text: file.text.replace(from, to) } : file,
  )
  expect(edited).not.toEqual(files)
  return edited
}

const listLines = (files: Files) => files.map(({ text }) => text.split('\n').filter(Boolean).sort())

test.each<[string, string | RegExp, string, string]>([
  ['cassandra.yaml', 'hints_flush_period: 5s', 'hints_flush_period: 55s', 'info drift/odd-one-out'],
  ['cassandra.yaml', 'hints_flush_period: 5s\n', '', 'info drift/odd-one-out'],
  ['cassandra.yaml', /$/, 'max_hints_delivery_threads: 6\n', 'info drift/odd-one-out'],
  ['cassandra.yaml', '2000ms', '200ms', 'info drift/differs-in-datacenter'],
  ['cassandra.yaml', 'xvdf/data', 'xvdf/dta', 'warning drift/odd-one-out'],
  ['cassandra.yaml', '  - /mnt/xvdf/data\n', '', 'error settings/null-value'],
  ['cassandra.yaml', /^listen_address.*\n/m, '', 'warning drift/odd-one-out'],
  ['cassandra-rackdc.properties', /^dc.*\n/m, '', 'error snitch/missing-dc-or-rack'],
  ['jvm-server.options', '=300', '=30', 'info drift/odd-one-out'],
  ['jvm-server.options', '-XX:+AlwaysPreTouch\n', '', 'info drift/odd-one-out'],
  ['jvm-server.options', 'java.util', 'java.utl', 'warning drift/odd-one-out'],
  ['wg0.conf', 'MTU = 1420', 'MTU = 142', 'warning mtu/too-small'],
  ['wg0.conf', 'PersistentKeepalive = 25', 'PersistentKeepalive = 2', 'info drift/odd-one-out'],
  ['wg0.conf', /^AllowedIPs.*\n/m, '', 'error wireguard/peer-without-prefix'],
])('in %s, %s as "%s" gets one %s, whose first fix takes it back', (name, from, to, expected) => {
  const files = edit(name, from, to)
  const added = listAdded(files).filter(({ span, severity }) => span.file.path.endsWith(name) && severity !== 'hint')
  expect(added.map(({ severity, rule }) => `${severity} ${rule}`)).toEqual([expected])

  const { edits, safe } = listFixes(added[0]!)[0]!
  expect(safe).toBe(false)
  expect(listLines(files.map(file => ({ ...file, text: applyEdits(file, edits) })))).toEqual(listLines(healthy))
})

test.each<[string, string | RegExp, string]>([
  ['cassandra.yaml', 'hints_flush_period: 5s', 'hints_flush_period: 5000ms'],
  ['cassandra.yaml', 'xvdf/data', 'xvdf/data/'],
  ['cassandra.yaml', /^listen_address.*/m, 'listen_interface: wg0'],
  ['jvm-server.options', '-Xmx8G', '-Xmx8192m'],
  ['jvm-server.options', /$/, '-Dcassandra.replace_address_first_boot=10.20.1.99\n'],
  ['wg0.conf', 'MTU = 1420', 'MTU = 1420\nPostUp = sysctl -w net.ipv4.ip_forward=1'],
])('in %s, %s as "%s" is no drifted line', (name, from, to) => {
  expect(listAdded(edit(name, from, to)).filter(({ rule }) => rule === 'drift/odd-one-out')).toEqual([])
})

test.each([
  ['xvdf/data', 'xvdg/data'],
  ['xvdf/data', 'xvdf/data\n  - /mnt/xvdf/data2'],
  ['require_client_auth: false', 'require_client_auth: true'],
])('%s as "%s" gets an info without a fix', (from, to) => {
  const lone = listAdded(edit('cassandra.yaml', from, to)).filter(({ rule }) => rule === 'drift/odd-one-out')
  expect(lone.map(finding => [finding.severity, listFixes(finding)])).toEqual([['info', []]])
})

test('two nodes that differ from the rest are not alone', () => {
  const first = edit('cassandra.yaml', 'period: 5s', 'period: 6s')
  expect(listAdded(edit('cassandra.yaml', 'period: 5s', 'period: 7s', first, 'db4'))).toEqual([])
})

test('a datacenter may have its own value', () => {
  const own = { max_hints_delivery_threads: '6' }
  const text = exampleCluster('2x3', { 'dc2/db4': own, 'dc2/db5': own, 'dc2/db6': own })
  expect(analyze(parseFixture(text).files).filter(({ rule }) => rule.startsWith('drift/'))).toEqual([])
})

test('the fix of a directory keeps the condition for what the node has stored', () => {
  const [finding] = listAdded(edit('cassandra.yaml', 'xvdf/data', 'xvdf/dta'))
  expect(wordFinding(finding!).help).toContain('only if db3 last ran with')
})

describe('a node with choices of its own', () => {
  const files = [
    ['cassandra.yaml', 'shared7Phrase', 'own4Phrase'],
    ['cassandra.yaml', 'period: 5s', 'period: 8s'],
    ['jvm-server.options', '=300', '=200\n-Dtracer.account=own9Account'],
  ].reduce((edited, [name, from, to]) => edit(name!, from!, to!, edited), healthy)
  const run = async (...args: string[]) =>
    (
      await runCommand(
        ['check', ...args],
        files.map(({ path, text }) => [path, text]),
      )
    ).output

  test.each(['--verbose', '--format=json'])('shows no secret with %s', async option => {
    const output = await run(option)
    expect(output).toContain('MaxGCPauseMillis=200')
    expect(output).not.toMatch(/Phrase|own9Account/)
  })

  test('keeps them in a bulk fix', async () => {
    expect(await run('--fix', '--not-deployed', '--diff')).not.toMatch(/^-.*(?:hints_flush_period|MaxGCPauseMillis)/m)
  })
})

describe('a flag that an earlier release reported as drift/differs-in-datacenter', () => {
  const files = edit('jvm-server.options', '=300', '=200')

  test('stays suppressed', () => {
    const suppression = 'suppress:\n  - { rule: drift/differs-in-datacenter, reason: canary }\n'
    const config = files.map(file =>
      file.path === 'foretell.yaml' ? { ...file, text: file.text + suppression } : file,
    )
    expect(listAdded(config)).toEqual([])
  })

  test('stays in its baseline', () => {
    const text = JSON.stringify({ version: 2, findings: ['drift/differs-in-datacenter setting:prod/db3/JVM flags'] })
    expect(applyBaseline(listAdded(files), { path: 'baseline.json', text })).toEqual({ shown: [], unused: [] })
  })
})

test('a drifted line keeps its diagnostic after a keystroke on another line', () => {
  const files = edit('cassandra.yaml', 'period: 5s', 'period: 8s')
  const { path, text } = files.find(({ path }) => path === 'dc1/db3/cassandra.yaml')!
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  workspace.snapshot().getFileFindings(path)
  workspace.apply({ set: [{ path, text: `\n${text}` }] })
  expect(
    workspace
      .checkEdits()!
      .get(path)!
      .map(({ rule }) => rule),
  ).toContain('drift/odd-one-out')
})
