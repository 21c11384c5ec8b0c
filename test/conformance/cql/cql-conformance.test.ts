/**
 * Conformance tests for CQL validation against the parsers in Cassandra's jars and against running servers. See
 * README.md in this folder.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { allVersionSeries, type VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { tokenizeCql } from '../../../server/src/core/syntax/cql/lexer.ts'
import { parseCql } from '../../../server/src/core/syntax/cql/parser.ts'
import type { CqlKeyspaceStatement } from '../../../server/src/core/syntax/cql/syntax-tree.ts'
import { traceCqlStatement } from '../../../server/src/core/validation/cql/grammar/trace-statement.ts'
import type { CqlReplication } from '../../../server/src/core/validation/cql/replication.ts'
import {
  getEffectiveReplicationFactors,
  readReplication,
} from '../../../server/src/core/validation/cql/replication-map.ts'
import { validateKeyspaceStatement } from '../../../server/src/core/validation/cql/validate-keyspace.ts'
import { validateTableStatement } from '../../../server/src/core/validation/cql/validate-table.ts'
import { createDefaultCqlServerState, validateCqlText } from '../../unit/validation/validators.ts'
import { acceptsSyntax, acceptsTableOptions } from './predictions.ts'

const readRecording = (name: string) => JSON.parse(readFileSync(join(import.meta.dirname, name), 'utf8')) as unknown[]

type ParserResult = readonly [verdicts: string, statement: string]
type ServerResponse = readonly [
  series: VersionSeries,
  nodes: '1' | '3+3',
  statementNumber: number,
  statement: string,
  response: 'accepted' | 'refused',
  warnings: number,
  ...rest: (string | Record<string, string>)[],
]

test.each(allVersionSeries.map((series, i) => [series, i] as const))(
  'accepts and rejects the same statements as the parser of Cassandra %s',
  (series, i) => {
    const mismatches = (readRecording('syntax.json') as ParserResult[]).filter(([verdicts, statement]) => {
      return acceptsSyntax(statement, series) !== (verdicts[i] === 'a')
    })
    expect(mismatches.map(([verdicts, statement]) => `${verdicts[i]} ${JSON.stringify(statement)}`)).toEqual([])
  },
)

test.each(allVersionSeries.map((series, i) => [series, i] as const))(
  'completion and formatting read types, indexes, views, roles and grants as the parser of Cassandra %s does',
  (series, i) => {
    const mismatches = (readRecording('other-syntax.json') as ParserResult[]).filter(
      ([verdicts, text]) =>
        traceCqlStatement(text, tokenizeCql(text, 0, text.length), series).isValid !== (verdicts[i] === 'a'),
    )
    expect(mismatches).toEqual([])
  },
)

test.each(allVersionSeries.map((series, i) => [series, i] as const))(
  'accepts and rejects the same table options as the validators of Cassandra %s',
  (series, i) => {
    const mismatches = (readRecording('table-options.json') as ParserResult[]).filter(
      ([verdicts, statement]) => acceptsTableOptions(statement, series) !== (verdicts[i] !== 'r'),
    )
    expect(mismatches.map(([verdicts, statement]) => `${verdicts[i]} ${statement}`)).toEqual([])
  },
)

const datacentersByLayout = {
  '1': new Map([['dc1', 1]]),
  '3+3': new Map([
    ['dc1', 3],
    ['dc2', 3],
  ]),
} as const

/**
 * Returns the replication that a keyspace had on the servers before the numbered statement ran. The recording created
 * these keyspaces first.
 */
function getPriorReplication(statementNumber: number, name: string): CqlReplication | 'none' | undefined {
  const createSimpleStrategy = (factor: number) =>
    parseReplicationMap(`{'class': 'SimpleStrategy', 'replication_factor': ${factor}}`)
  const systemFactors: Record<string, number> = { system_auth: 1, system_distributed: 3, system_traces: 2 }
  if (name in systemFactors) return createSimpleStrategy(systemFactors[name]!)
  if (name.startsWith('system_')) return undefined
  if (statementNumber === 231) return createSimpleStrategy(1)
  if (statementNumber === 230 || statementNumber === 232 || statementNumber === 233) return createSimpleStrategy(2)
  if (statementNumber >= 212 && statementNumber <= 229)
    return parseReplicationMap("{'class': 'NetworkTopologyStrategy', 'dc1': 1}")
  if (statementNumber === 185 || statementNumber === 186 || statementNumber === 188) return createSimpleStrategy(1)
  return 'none'
}

function parseReplicationMap(map: string): CqlReplication {
  const statement = parseCql({ path: 'a.cql', text: `CREATE KEYSPACE a WITH replication = ${map};` })
    .statements[0] as CqlKeyspaceStatement
  return readReplication(statement.properties[0], '4.0')!
}

/**
 * Matches rejections that depend on state that only a running server has: other keyspaces, the session or
 * cassandra.yaml.
 */
const serverStateErrorPattern =
  /doesn't exist|does not exist|No keyspace has been specified|Memtable configuration "nope"|accord\.enabled/

function predictResponse([series, nodes, statementNumber, text]: ServerResponse):
  | { answer: string; warnings: number; factors?: Record<string, number> }
  | undefined {
  const syntax = validateCqlText(text, series)
  if (syntax.accepted === false) return { answer: 'refused', warnings: 0 }
  const statement = parseCql({ path: 'a.cql', text }).statements[0]
  if (!syntax.accepted || !statement) return undefined
  if (statement.kind === 'create-keyspace' || statement.kind === 'alter-keyspace') {
    const datacenters = datacentersByLayout[nodes]
    const { errors, warnings, replication } = validateKeyspaceStatement(
      statement,
      createDefaultCqlServerState(
        series,
        datacenters,
        getPriorReplication(statementNumber, statement.name!.text) as CqlReplication,
      ),
    )
    if (errors.length > 0) return { answer: 'refused', warnings: 0 }
    const factors = replication && getEffectiveReplicationFactors(replication, datacenters.keys(), series)
    return { answer: 'accepted', warnings: warnings.length, ...(factors ? { factors: getTotalFactors(factors) } : {}) }
  }
  if (statement.kind === 'create-table' || statement.kind === 'alter-table') {
    if (validateTableStatement(statement, series).length > 0) return { answer: 'refused', warnings: 0 }
    // Cassandra 3.11 warns twice about each of these options. No rule depends on that.
    const deprecated = statement.properties.filter(
      ({ name, value }) =>
        name.value.endsWith('read_repair_chance') && value?.kind === 'constant' && Number(value.text) !== 0,
    )
    return { answer: 'accepted', warnings: deprecated.length * 2 }
  }
  return undefined
}

const getTotalFactors = (factors: ReadonlyMap<string, { total: number }>) =>
  Object.fromEntries([...factors].map(([name, { total }]) => [name, total]).sort())

test('accepts, rejects and warns about the same statements as running servers', () => {
  const responses = readRecording('answers.json') as ServerResponse[]
  const mismatches: unknown[] = []
  let compared = 0
  for (const row of responses) {
    const message = row.find((part, i) => i > 5 && typeof part === 'string') as string | undefined
    const predicted = predictResponse(row)
    if (!predicted || (message && serverStateErrorPattern.test(message))) continue
    compared++
    const [series, nodes, statementNumber, statement, answer, warnings] = row
    if (predicted.answer !== answer || predicted.warnings !== warnings)
      mismatches.push([series, nodes, statementNumber, statement, answer, warnings, message, predicted])
  }
  expect(mismatches).toEqual([])
  expect(compared).toBeGreaterThan(1300)
})

test('computes the same replication maps as the servers stored', () => {
  const mismatches: unknown[] = []
  for (const row of readRecording('answers.json') as ServerResponse[]) {
    const stored = row.find((part, i) => i > 5 && typeof part === 'object') as Record<string, string> | undefined
    if (stored?.class !== 'NetworkTopologyStrategy') continue
    const { class: _, ...options } = stored
    const expected = Object.fromEntries(
      Object.entries(options)
        .map(([name, factor]) => [name, Number(factor)])
        .sort(),
    )
    const predicted = predictResponse(row)?.factors
    if (predicted && JSON.stringify(predicted) !== JSON.stringify(expected))
      mismatches.push([row[0], row[1], row[2], row[3], expected, predicted])
  }
  expect(mismatches).toEqual([])
})
