/** Lists the errors in the options and keys of a script's tables, for the two rules that report them. */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { statementEntity } from '../../model/entity.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import { lacksAutoRepair } from '../../model/repair/auto-repair.ts'
import type { CqlTableStatement } from '../../syntax/cql/syntax-tree.ts'
import { validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'
import { findCqlProperty } from '../../validation/cql/replication-map.ts'
import { type CqlTableError, validateTableStatement } from '../../validation/cql/validate-table.ts'
import type { Violation } from '../rule.ts'
import { formatCassandraWithVersion } from './replication-maps.ts'
import { describeTableError } from './table-error-messages.ts'

interface TableError {
  readonly error: CqlTableError
  readonly table: CqlTableStatement
  readonly violation: Violation
}

export const isAboutPrimaryKey = ({ kind }: CqlTableError): boolean =>
  ['no-primary-key', 'unknown-key-column', 'clustering-order', 'static-without-clustering'].includes(kind)

/** `auto_repair` came with a patch release, and the validation knows only series. */
function listPatchErrors({ properties }: CqlTableStatement, version: CassandraVersion): readonly CqlTableError[] {
  const property = lacksAutoRepair(version) && findCqlProperty(properties, 'auto_repair')
  return property
    ? [{ kind: 'option-from-another-release', span: property.name.span, option: 'auto_repair', property }]
    : []
}

/** An error counts only if every possible version has it. */
export const listTableErrors = memoize(({ parsed, version }: FileSubject): readonly TableError[] =>
  (parsed.kind === 'cql' ? parsed.statements : []).flatMap(statement => {
    if (!/^(?:create|alter)-(?:table|view)$/.test(statement.kind)) return []
    const table = statement as CqlTableStatement
    if (version.candidates.every(series => validateCqlSyntax(table, series).accepted === false)) return []
    const errorsInOtherSeries = version.candidates
      .filter(series => series !== version.series)
      .map(series => validateTableStatement(table, series))
    const errors = validateTableStatement(table, version.series).filter(error =>
      errorsInOtherSeries.every(others => others.some(({ span }) => span.start === error.span.start)),
    )
    return [...errors, ...listPatchErrors(table, version)].map(error => ({
      error,
      table,
      violation: {
        span: error.span,
        ...describeTableError(error, formatCassandraWithVersion(version), table, version.series),
        ...(table.name ? { entities: [statementEntity(parsed, `table ${table.name.text} ${error.option}`)] } : {}),
      },
    }))
  }),
)
