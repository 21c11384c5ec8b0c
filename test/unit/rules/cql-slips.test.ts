/** A slip in CQL is reported once. Its first fix gives the statement that was meant, or there is none. */

import { describe, expect, test } from 'vitest'
import { type Finding, formatHelp, isErrorOrWarning, listFixes } from '../../../server/src/core/findings/finding.ts'
import { ruleById } from '../../../server/src/core/findings/rule-by-id.ts'
import { renderRulePage } from '../../../server/src/core/help/rule-page.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { runCommand } from '../cli/run-command.ts'
import { ambiguousSlips, correctedSlips, slipSchema, writeSlip } from './cql-slip-cases.ts'

/** Lists the errors and warnings that are no consequence of another. */
function listCauses(files: Readonly<Record<string, string>>, version = '5.0') {
  const fixture = parseFixture(`#- cluster: 1x3\n#- cassandra: ${version}\n`)
  const own = Object.entries(files).map(([path, text]) => ({ path, text }))
  const { findings } = buildSnapshot({ ...fixture, files: [...fixture.files, ...own] })
  return findings.filter(finding => isErrorOrWarning(finding) && !finding.causedBy)
}

const isInScript = ({ span }: Finding) => span.file.path.endsWith('.cql')

const next = 'SELECT name FROM shop.users WHERE id = 2;'
const inScript = (statement: string) => ({ 'schema.cql': `${slipSchema}${statement}\n${next}\n` })

test.each(Object.entries(correctedSlips))('one fix corrects: %s', (_, marked) => {
  const causes = listCauses(inScript(writeSlip(marked, 'wrong')))
  const results = causes.map(({ span, fixes }) =>
    applyEdits(span.file, listFixes({ fixes })[0]?.edits ?? []).slice(slipSchema.length),
  )
  expect(results).toEqual([`${writeSlip(marked, 'right')}\n${next}\n`])
  expect(listCauses(inScript(writeSlip(marked, 'right'))).map(({ headline }) => headline)).toEqual([])
})

test.each(ambiguousSlips)('no fix guesses: %s', (statement, text) => {
  const causes = listCauses(inScript(statement))
  expect(causes.map(wordFinding).map(({ headline, help }) => `${headline} ${help}`)).toEqual([
    expect.stringContaining(text),
  ])
  expect(listFixes(causes[0]!)).toEqual([])
})

test('a fix does not copy the values that it quotes', () => {
  const [finding] = listCauses(inScript('UPDATE shop.users SET name = "hunter2", nick = ‘hunter3’ WHERE id = 1;'))
  expect(listFixes(finding!)[0]!.edits.map(({ newText }) => newText)).toEqual(["'", "'", "'", "'"])
})

test.each(['# Old rows\nDELETE FROM shop.users WHERE id = 1;', 'DELETE FROM shop.users # old\nWHERE id = 1;'])(
  '--fix lets no query run: %s',
  statement => expect(listCauses(inScript(statement)).map(finding => listFixes(finding)[0]?.safe)).toEqual([false]),
)

test('the rest of a string with a stray quote is not printed as a name', () => {
  const causes = listCauses(inScript("INSERT INTO shop.users (id, name) VALUES (1, 'a, 'top-secret', 'b);"))
  expect(causes.map(wordFinding).map(({ headline, help }) => `${headline} ${help}`)).toEqual([
    expect.not.stringContaining('secret'),
  ])
})

test('a statement in source code gets the help of its habit', () => {
  const code =
    'from cassandra.cluster import Cluster\nsession.execute("CREATE TABLE shop.t (id int PRIMARY KEY, e-mail text)")'
  const causes = listCauses({ 'schema.cql': slipSchema, 'app.py': code })
  expect(formatHelp(causes.find(({ rule }) => rule === 'client/query-rejected')!)).toBe('Write `e_mail`')
})

test('quotes are corrected although the statement has another mistake', () => {
  const [finding] = listCauses(inScript('UPDATE shop.users SET name = "Mira" WHERE id = 1 OR id = 2;'))
  expect(applyEdits(finding!.span.file, listFixes(finding!)[0]!.edits)).toContain("name = 'Mira' WHERE id = 1 OR")
})

test.each(['3.11', '4.1'])('a repeated column and a second key are each one error in %s', version => {
  for (const rest of ['a int, a int', 'PRIMARY KEY (id)'])
    expect(
      listCauses({ 'schema.cql': `CREATE TABLE shop.t (id int PRIMARY KEY, ${rest});` }, version).filter(isInScript),
    ).toHaveLength(1)
})

test('a type from SQL is reported at its column, and not in the queries', () => {
  const causes = listCauses({
    'schema.cql': `${slipSchema}CREATE TABLE shop.t (id int PRIMARY KEY, at datetime);`,
    'rows.cql': "INSERT INTO shop.t (id, at) VALUES (1, '2026-01-31');",
  })
  expect(causes.map(({ headline }) => headline)).toEqual(['No script creates type datetime'])
})

test.each([
  ['4.1', 'UPDATE shop.users SET name = toJson(1) WHERE id = 1;', 'only SELECT can call toJson'],
  ['5.0', 'SELECT fromJson(name) FROM shop.users;', 'SELECT cannot call fromJson'],
  ['4.0', 'SELECT floor(seen, 1h) FROM shop.users;', 'floor was added in 4.1'],
  ['4.1', 'SELECT mask_null(name) FROM shop.users;', 'mask_null was added in 5.0'],
])('%s lacks the function in %s', (version, statement, text) => {
  const headlines = listCauses(inScript(statement), version)
    .filter(isInScript)
    .map(({ headline }) => headline)
  expect(headlines).toEqual([expect.stringContaining(text)])
})

test.each(['# A heading\nThese notes are no statement.', '#!/usr/bin/env cqlsh\nTRUNCATE shop.users;'])(
  'a # that is no comment is not reported: %s',
  text => expect(listCauses(inScript(text))).toEqual([]),
)

test.each([
  ['cql/risky-data-model', '--'],
  ['replication/single-copy', '--'],
  ['mtu/above-underlay', '#'],
])('the page of %s shows a suppression that starts with %s', (id, sign) => {
  expect(renderRulePage(ruleById.get(id)!)).toContain(`\`${sign} foretell: ignore ${id}`)
})

test('--select cql includes the table options', async () => {
  const files = { 'schema.cql': "CREATE TABLE shop.t (id int PRIMARY KEY) WITH compression = {'class': ''};" }
  expect((await runCommand(['check', '--select', 'cql'], new Map(Object.entries(files)))).output).toContain(
    "{'enabled': false}",
  )
})

describe('a name in another case', () => {
  const create = (name: string) =>
    `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n`
  const isAboutName = ({ rule }: Finding) => rule === 'client/keyspace-not-created'

  test.each([
    [{ 'schema.cql': `${create('"NewsFeed"')}USE NewsFeed;\nCREATE TABLE stories (id int PRIMARY KEY);` }, 'NewsFeed'],
    [{ 'V1__a.cql': create('"NewsFeed"'), 'V2__b.cql': 'CREATE TABLE NewsFeed.t (id int PRIMARY KEY);' }, 'NewsFeed'],
    [
      {
        'V1__a.cql': `${create('feed')}CREATE TABLE feed."Stories" (id int PRIMARY KEY);`,
        'V2__b.cql': 'ALTER TABLE feed.Stories ADD url text;',
      },
      'stories',
    ],
  ])('is reported once in %o', (files, name) => {
    const causes = listCauses(files)
    expect(causes.map(({ headline }) => headline)).toEqual([expect.stringContaining(name)])
    expect(listFixes(causes[0]!)[0]!.title).toMatch(/^Replace with "[A-Z]/)
  })

  test('matters to the Python driver, but not to the Java driver', () => {
    const schema = { 'schema.cql': create('NewsFeed') }
    const python = 'from cassandra.cluster import Cluster\nsession = Cluster(["10.20.1.11"]).connect("NewsFeed")\n'
    const java = `import com.datastax.oss.driver.api.core.CqlSession;
class App { CqlSession s = CqlSession.builder().withLocalDatacenter("dc1").withKeyspace("NewsFeed").build(); }`

    const [finding, other] = listCauses({ ...schema, 'app.py': python }).filter(isAboutName)
    expect(applyEdits(finding!.span.file, listFixes(finding!)[0]!.edits)).toContain('connect("newsfeed")')
    expect(other).toBeUndefined()
    expect(listCauses({ ...schema, 'App.java': java }).filter(isAboutName)).toEqual([])
  })
})

describe('one index name', () => {
  const index = (condition: string, target: string) => `CREATE INDEX ${condition}by_value ON shop.${target};\n`
  const listSeverities = (statements: string) => listCauses(inScript(statements)).map(({ severity }) => severity)
  const queries = "SELECT id FROM shop.users WHERE age = 1;\nSELECT id FROM shop.events WHERE note = 'a';"

  test.each([
    ['', 'error'],
    ['IF NOT EXISTS ', 'warning'],
  ])('on two tables is one finding, with the condition "%s"', (condition, severity) => {
    const statements = index(condition, 'users (age)') + index(condition, 'events (note)') + queries
    expect(listSeverities(statements)).toEqual([severity])
  })

  test('is free again after a DROP', () => {
    const statements = `${index('', 'users (age)')}DROP INDEX shop.by_value;\n${index('', 'events (note)')}`
    expect(listCauses(inScript(statements)).filter(({ rule }) => rule === 'cql/schema-rejected')).toEqual([])
  })
})

test.each([
  ['PostUp = iptables -t nat -A POSTROUTING \\\n  -o eth0 \\\n  -j MASQUERADE', true],
  ['PostUp = iptables -t nat -A POSTROUTING -o eth0\n  -j MASQUERADE', true],
  ['PostUp = sysctl -w net.ipv4.ip_forward=1\niptables -A FORWARD -j ACCEPT', false],
])('a hook on several lines is joined, and not commented out: %s', (hook, hasFix) => {
  const start = '[Interface]\nPrivateKey = foretellExampleKeyOfDb1///////////////////A=\nAddress = 10.20.1.11/24\n'
  const finding = listCauses({ 'wg0.conf': `${start}${hook}\n` }).find(({ rule }) => rule === 'wireguard/refused-line')
  expect(formatHelp(finding!)).toContain('Join this line to the PostUp above')
  expect(listFixes(finding!).map(({ edits }) => applyEdits(finding!.span.file, edits))).toEqual(
    hasFix ? [`${start}PostUp = iptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE\n`] : [],
  )
})
