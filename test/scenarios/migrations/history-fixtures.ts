/** Workspaces with a history of migrations. */
import { expandOccurrences } from '../../../server/src/core/findings/finding.ts'
import { baseName } from '../../../server/src/core/source/source-file.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { findAll } from '../../unit/rules/rule-results.ts'

export const orders = 'CREATE TABLE orders (id uuid, day date, note text, total int, PRIMARY KEY (id, day));'
export const view =
  'CREATE MATERIALIZED VIEW by_note AS SELECT * FROM orders WHERE note IS NOT NULL AND id IS NOT NULL AND day IS NOT NULL PRIMARY KEY (note, id, day);'

export const createKeyspaces = (...names: readonly string[]): string =>
  `#- ops/keyspaces.cql\n${names.map(name => `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n`).join('')}`

/** `getPath` receives the number of each script, starting with 1. */
export const writeHistory = (
  scripts: readonly string[],
  getPath = (n: number) => `migrations/V${n}__step.cql`,
): string => scripts.map((text, i) => `#- ${getPath(i + 1)}\n${text}\n`).join('')

/** Lists the errors and warnings in scripts and programs as `file: severity: headline`. */
export const listScriptProblems = (fixture: string): readonly string[] =>
  findAll(fixture)
    .flatMap(expandOccurrences)
    .filter(
      ({ severity, span }) => (severity === 'error' || severity === 'warning') && !span.file.path.endsWith('.yaml'),
    )
    .map(({ severity, span, headline }) => `${baseName(span.file.path)}: ${severity}: ${headline}`)

export const listGaps = (fixture: string): readonly string[] =>
  buildSnapshot(parseFixture(fixture)).coverage.notAnalyzed.map(
    ({ file, line, reason }) => `${baseName(file)}:${line}: ${reason}`,
  )
