/** Consequences fold under their cause, on every surface, and only while the cause is shown. */

import { describe, expect, test } from 'vitest'
import { type Finding, isErrorOrWarning, listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyBaseline, serializeBaseline } from '../../../server/src/core/findings/stored/baseline.ts'
import { createCauseLookup, foldConsequences } from '../../../server/src/core/findings/views/consequences.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { buildTracedSnapshot } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'

const listFailures = (text: string) =>
  buildTracedSnapshot(parseFixture(text)).findings.filter(
    finding => isErrorOrWarning(finding) && finding.effect !== 'exposes',
  )
const describeFinding = ({ severity, rule, span }: Finding) => `${severity} ${rule} ${span.file.path}`
const listTitles = (finding: Finding | undefined) =>
  listFixes(finding!).map(({ title, safe }) => `${title}${safe ? ' (safe)' : ''}`)

const odd = 'dc1/db1/cassandra.yaml'
const copiedAddress = exampleCluster('1x3', { 'dc1/db1': { listen_address: '10.20.1.13' } })

describe('a suspected cause that causes findings elsewhere', () => {
  const findings = listFailures(copiedAddress)
  const [cause] = findings.filter(({ isInferred }) => isInferred)
  const consequences = findings.filter(finding => finding !== cause)

  test('gets the finding, which is shown with the highest severity', () => {
    expect(describeFinding(cause!)).toBe(`warning drift/odd-one-out ${odd}`)
    expect(consequences.map(describeFinding)).toContain('error identity/duplicate-address dc1/db3/cassandra.yaml')
    expect(foldConsequences(findings).map(describeFinding)).toEqual([`error drift/odd-one-out ${odd}`])
    expect(listTitles(cause)).toEqual(['Set listen_address to 10.20.1.11'])
  })

  test('folds nothing where it is not shown', () => {
    expect(foldConsequences(consequences)).toEqual(consequences)
    expect(consequences.flatMap(finding => createCauseLookup(consequences)(finding) ?? [])).toEqual([])
  })

  test('stays hidden by a baseline of its consequences, and is not written to one', () => {
    const text = serializeBaseline(findings)
    expect(text).toBe(serializeBaseline(consequences))
    expect(applyBaseline(findings, { path: 'baseline.json', text })).toEqual({ shown: [], unused: [] })
  })

  test('can be suppressed, which gives the other findings back', () => {
    const config = '#- foretell.yaml\nsuppress:\n  - { rule: drift/odd-one-out, reason: moving }\n'
    const { findings: shown } = buildTracedSnapshot(parseFixture(copiedAddress + config))
    expect(shown.filter(({ causedBy, rule }) => causedBy || /^(?:drift|suppressions)\//.test(rule))).toEqual([])
    expect(shown.map(({ rule }) => rule)).toContain('identity/duplicate-address')
  })

  test('keeps its one diagnostic after a keystroke on another line', () => {
    const { files } = parseFixture(copiedAddress)
    const workspace = createWorkspace()
    workspace.apply({ set: files })
    const before = workspace.snapshot().getFileFindings(odd).map(describeFinding)
    workspace.apply({ set: [{ path: odd, text: `\n${files.find(({ path }) => path === odd)!.text}` }] })
    expect(before).toContain(`error drift/odd-one-out ${odd}`)
    expect(workspace.checkEdits()!.get(odd)!.map(describeFinding)).toEqual(before)
  })
})

test('two unrelated mistakes are two causes', () => {
  const text = exampleCluster('1x4', { 'dc1/db1': { listen_address: '10.20.1.13' }, 'dc1/db4': { num_tokens: 'many' } })
  expect(foldConsequences(listFailures(text)).map(({ span }) => span.file.path)).toEqual([
    odd,
    'dc1/db4/cassandra.yaml',
  ])
})

test("the other nodes' value comes first, and --fix no longer guesses", () => {
  const [finding] = listFailures(exampleCluster('1x3', { 'dc1/db1': { commitlog_sync_period: '10' } }))
  expect(applyEdits(finding!.span.file, listFixes(finding!)[0]!.edits)).toContain('commitlog_sync_period: 10s\n')
  expect(listFixes(finding!).some(({ safe }) => safe)).toBe(false)
})

test('a value that Cassandra stores is restored only with its condition', () => {
  const [finding] = foldConsequences(
    listFailures(exampleCluster('2x3', { 'dc1/db1': { endpoint_snitch: 'SimpleSnitch' } })),
  )
  expect(listTitles(finding)[0]).toBe(
    'Set endpoint_snitch to GossipingPropertyFileSnitch (only if db1 last ran with dc1 and r1, or its data directory is empty)',
  )
})

test('a secret of another node is never copied', () => {
  const options = (password: string) => ({
    server_encryption_options: `\n  internode_encryption: all\n  keystore_password: ${password}`,
  })
  const text = exampleCluster('1x3', {
    'dc1/db1': options('cassandra'),
    'dc1/db2': options('hunter22'),
    'dc1/db3': options('hunter22'),
  })
  const { findings } = buildTracedSnapshot(parseFixture(text))
  const texts = findings
    .map(wordFinding)
    .flatMap(({ message, fixes }) => [
      message,
      ...listFixes({ fixes }).flatMap(({ edits }) => edits.map(edit => edit.newText)),
    ])
  expect(texts.length).toBeGreaterThan(0)
  expect(texts.join('\n')).not.toContain('hunter22')
})

test('a lower RF that would fail with one node down is not offered', () => {
  const schema =
    "#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
  const goals = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM }\n'
  const finding = listFailures(exampleCluster('1x2', {}, schema + goals)).find(
    ({ rule }) => rule === 'replication/factor-exceeds-nodes',
  )
  expect(listTitles(finding)).toEqual([])
})

test.each([
  ["'dc1': 5, 'dc2': 2", ['Set the replication factor to 3 (moves replicas; only if not deployed yet)']],
  ["'dc1': 1, 'dc2': 5", ['Set the replication factor to 3 (moves replicas; only if not deployed yet)']],
  [
    "'dc1': 5, 'DC2': 3",
    [
      'Set the replication factor to 3 (moves replicas; only if not deployed yet)',
      "Change the datacenter name to 'dc2'",
    ],
  ],
  ["'dc1': 3, 'DC2': 5", ["Change the datacenter name to 'dc2'"]],
])('with two mistakes in %s, the light bulb has a fix for each that is reported', (factors, titles) => {
  const schema = `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
  const fixes = foldConsequences(listFailures(exampleCluster('2x3', {}, schema))).flatMap(({ fixes }) =>
    listFixes({ fixes }, 'all'),
  )
  expect(fixes.map(({ title }) => title)).toEqual(titles)
})

test.each([
  [{ concurrent_writes: '64' }, { concurrent_writes: '128' }],
  [{ cdc_enabled: 'false' }, { cdc_enabled: 'true' }],
  [{ authenticator: 'AllowAllAuthenticator' }, { authenticator: 'PasswordAuthenticator' }],
])('%o is not copied to a node with %o', (usual, own) => {
  const text = exampleCluster('1x3', { 'dc1/db1': own, 'dc1/db2': usual, 'dc1/db3': usual })
  expect(listFailures(text).filter(({ isInferred, fixes }) => isInferred || listFixes({ fixes }).length > 0)).toEqual(
    [],
  )
})

test('a line that is commented out on one node is restored', () => {
  const text = exampleCluster('1x3', {}, '#- dc1/db3/cassandra-rackdc.properties\ndc=dc1\n# rack=r3\n')
  const [finding, ...others] = foldConsequences(listFailures(text))
  expect(others).toEqual([])
  expect(applyEdits(finding!.span.file, listFixes(finding!)[0]!.edits)).toContain('dc=dc1\nrack=r3\n')
})

test('an unsafe fix that reveals a warning is in the light bulb, but not in reports', () => {
  const services = ['a', 'b', 'c'].map(
    name => `  ${name}:\n    image: cassandra:5.0\n    environment: { CASSANDRA_SEEDS: a }\n`,
  )
  const [finding] = listFailures(`#- compose.yaml\nservices:\n${services.join('').replace('  b:\n    ', '  b:\n\t')}`)
  expect(listTitles(finding)).toEqual([])
  expect(listFixes(finding!, 'all').map(({ title }) => title)).toEqual(['Correct the indentation'])
})

test('the first node with encryption is not told to follow the others', () => {
  const encrypt = (scope: string) => ({ server_encryption_options: `\n  internode_encryption: ${scope}` })
  const findings = listFailures(
    exampleCluster('1x3', { 'dc1/db1': encrypt('all'), 'dc1/db2': encrypt('none'), 'dc1/db3': encrypt('none') }),
  )
  expect(findings).not.toEqual([])
  expect(findings.flatMap(listTitles).join()).not.toContain('to none')
})

test('a fix that only stops nodes from being compared explains nothing', () => {
  // Giving db2's address to the third node too must not count as a fix.
  const text = exampleCluster('1x3', { 'dc1/db2': { listen_address: '10.20.1.11', rpc_address: '10.20.1.11' } })
  expect(foldConsequences(listFailures(text)).map(describeFinding)).toEqual([
    'error identity/unfinished-copy dc1/db2/cassandra.yaml',
  ])
})
