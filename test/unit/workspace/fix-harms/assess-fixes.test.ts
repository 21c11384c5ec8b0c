/** Tests the harms that depend on the finding of a fix, or on the findings around it. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import type { RawFinding } from '../../../../server/src/core/findings/finding.ts'
import { listAdviceHarms } from '../../../../server/src/core/findings/finding.ts'
import { noFixes } from '../../../../server/src/core/findings/revise-finding.ts'
import { nodeSettingEntity } from '../../../../server/src/core/model/entity.ts'
import { assessFixes } from '../../../../server/src/core/workspace/fix-harms/assess-fixes.ts'
import { createContext, createFinding, type Edit, findSpans, formatHarms, load, toTextEdits } from './assess-edit.ts'
import { formatHosts } from './harm-fixtures.ts'

type Fields = Partial<RawFinding>

const hosts = formatHosts([
  { seeds: [1], datacenter: 'dc2', rack: 'r2', settings: { commitlog_sync: 'group', authorizer: '' } },
  { seeds: [1] },
])
const copy: Edit = ['db2', 'batch', 'group']
const error: Fields = { rule: 'test/fault', severity: 'error' }
const warning: Fields = { rule: 'test/fault' }
const drift: Fields = { rule: 'drift/setting' }

/** Each fault is a finding on the line of `key`, on the node with the same index. */
function copiesError(
  edit: Edit,
  key: string,
  fields: Fields,
  faults: readonly (readonly Fields[])[],
  fixture = hosts,
): boolean {
  const snapshot = load(fixture)
  const findings = faults.flatMap((own, i) =>
    own.map(fault => createFinding(snapshot, toTextEdits(snapshot, [`db${i + 1}`, key, '']), fault)),
  )
  const edits = [edit, ['db2', 'prod', '"prod"'] as const].flatMap(one => toTextEdits(snapshot, one))
  const harms = listAdviceHarms(assessFixes(createFinding(snapshot, edits, fields), createContext(snapshot, findings)))
  return formatHarms(harms) === 'certainly copies-error'
}

test.each<[string, Fields, Fields[][], boolean]>([
  ['an error', {}, [[warning, error]], true],
  ['an error of its own rule', error, [[error]], false],
  ['an error that its line has too', {}, [[error], [error]], false],
  ['an error, if its line has another', {}, [[error], [{ rule: 'test/other' }]], true],
  ['an error outside its cluster', {}, [[{ ...error, entities: [] }]], false],
  ['an error about a difference', {}, [[{ ...error, ...drift }]], true],
  ['a warning', {}, [[warning]], false],
  ['a warning, only to remove drift', drift, [[warning]], true],
  ['a warning, only because a value differs', { rule: 'snitch/differs' }, [[warning]], true],
  ['a warning, only because lists differ', { rule: 'seeds/lists-differ' }, [[warning]], true],
  ['a warning, if its line has one too', drift, [[warning], [warning]], false],
  ['a warning about a difference', drift, [[drift]], false],
  ['an info', drift, [[{ severity: 'info' }]], false],
])('whether a fix is withdrawn for copying a value with %s', (_, fields, faults, expected) => {
  expect(copiesError(copy, 'commitlog_sync', fields, faults)).toBe(expected)
})

test.each<[string, Edit, boolean]>([
  ['dc=', ['db2', 'dc1', 'dc2'], false],
  ['rack=', ['db2', 'r1', 'r2'], false],
  ['authorizer', ['db2', 'batch', 'batch\nauthorizer:'], false],
  ['num_tokens', ['db2', '16', '16 # As on db1'], false],
  ['commitlog_sync', ['db2', 'b', 'group'], false],
  ['commitlog_sync', ['db2', 'batch', 'periodic'], false],
  ['commitlog_sync', ['db2', 'batch', 'group\nauto_snapshot: true'], true],
])('whether an error on %s spreads with %j', (key, edit, expected) => {
  expect(copiesError(edit, key, {}, [[error]])).toBe(expected)
})

test.each([
  ['another file', 'rack=', true],
  ['another line of the same file', 'num_tokens', false],
])('whether a setting has the error that names it in %s', (_, text, expected) => {
  const snapshot = load(hosts)
  const entities = [nodeSettingEntity(snapshot.nodes[0]!, 'commitlog_sync')]
  const fault = createFinding(snapshot, toTextEdits(snapshot, ['db1', text, '']), { ...error, entities })
  expect(createContext(snapshot, [fault]).errorLines.has(findSpans(snapshot, 'db1', 'group')[0]!)).toBe(expected)
})

test.each<[Edit, boolean]>([
  [copy, true],
  [['db2', 'r1', 'r2'], false],
])('whether %j stays safe', (edit, safe) => {
  const snapshot = load(hosts)
  const context = createContext(snapshot)
  const { fixes } = assessFixes(createFinding(snapshot, toTextEdits(snapshot, edit)), context)
  expect(runToCompletion(fixes(context.names))[0]!.safe).toBe(safe)
})

test.each([
  ['DROP TABLE shop.a;', 'deletes-data table a'],
  ['DROP INDEX shop.a;', ''],
])('a new name lets %s run', (script, harms) => {
  const snapshot = load(`#- V1_a.cql\n${script}\n`)
  const finding = createFinding(snapshot, toTextEdits(snapshot, ['V1', 'DROP', 'DROP']), { newName: 'V1__a.cql' })
  expect(formatHarms(listAdviceHarms(assessFixes(finding, createContext(snapshot))))).toBe(harms)
})

test('a help without a fix has the harm of the value that it changes', () => {
  const snapshot = load(hosts)
  const changesStored = [{ nodes: snapshot.nodes.slice(1), property: 'rack' } as const]
  const finding = createFinding(snapshot, toTextEdits(snapshot, copy), { fixes: noFixes, changesStored })
  expect(formatHarms(listAdviceHarms(assessFixes(finding, createContext(snapshot))))).toBe(
    'changes-stored-value db2 from r1 to undefined',
  )
})

test.each([
  [50, ''],
  [51, 'may-change-identity'],
])('the help of one of %i fixes that each need the file parsed again', (count, harms) => {
  const keys = Array.from({ length: count }, (_, i) => `seed_${i}:`)
  const snapshot = load(`${hosts}#- hosts/db2/cassandra.yaml (patch)\n${keys.join(' 1\n')} 1\n`)
  const harmless = createFinding(snapshot, toTextEdits(snapshot, copy))
  const findings = [
    harmless,
    { ...harmless, fixes: noFixes },
    ...keys.map(key =>
      createFinding(snapshot, [...toTextEdits(snapshot, ['db2', key, `# ${key}`]), ...toTextEdits(snapshot, copy)]),
    ),
  ]
  const context = createContext(snapshot, findings)
  expect(findings.slice(0, 3).map(finding => formatHarms(listAdviceHarms(assessFixes(finding, context))))).toEqual([
    '',
    '',
    harms,
  ])
})

test.each([
  ['above the setting', 'prod', true],
  ['with the error', 'group', false],
  ['that is edited', 'batch', false],
])('whether an error spreads despite a very long line %s', (_, value, expected) => {
  const fixture = hosts.replaceAll(value, `${value} # ${'x'.repeat(10_000)}`)
  expect(copiesError(copy, 'commitlog_sync', {}, [[error]], fixture)).toBe(expected)
})

test('an error spreads to the longest line that counts as one setting', () => {
  const value = 'x'.repeat(10_000 - 'commitlog_sync: \n'.length)
  expect(copiesError(['db2', value, 'group'], 'commitlog_sync', {}, [[error]], hosts.replace('batch', value))).toBe(
    true,
  )
})

test('each fix in a script is assessed, however many mention seeds', () => {
  const tables = Array.from({ length: 51 }, (_, i) => `TABLE shop.seed_${i};`)
  const snapshot = load(`#- schema.cql\nCREATE TABLE shop.a (id int PRIMARY KEY);\nDORP ${tables.join('\nDORP ')}\n`)
  const findings = tables.map(table =>
    createFinding(snapshot, toTextEdits(snapshot, ['schema', `DORP ${table}`, `DROP ${table}`])),
  )
  const harms = listAdviceHarms(assessFixes(findings[0]!, createContext(snapshot, findings)))
  expect(formatHarms(harms)).toBe('deletes-data table seed_0')
})
