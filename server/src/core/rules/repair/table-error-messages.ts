/** Messages for the errors with which Cassandra rejects a table statement. */
import { acceptsTableOption } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlTableStatement } from '../../syntax/cql/syntax-tree.ts'
import { describeExpectedOption } from '../../validation/cql/table-messages.ts'
import type { TableError } from '../../validation/cql/validate-table.ts'

export function describeTableError(
  error: TableError,
  serverName: string,
  { name }: CqlTableStatement,
  series: VersionSeries,
): string {
  const { kind, option, key, value, expected, replacement } = error
  switch (kind) {
    case 'removed-option':
      return joinSentences(
        `${serverName} rejects \`${option}\`: it was removed in 4.0. Remove it`,
        replacement === 'read_repair' ? 'and repair regularly.' : 'here, too.',
      )
    case 'option-from-another-release':
      return `${serverName} rejects \`${option}\`: a later release knows this option. Remove it.`
    case 'unknown-option':
      return `Cassandra rejects \`${option}\`: tables have no such option.`
    case 'bad-value': {
      const assignment = key === undefined ? `\`${option} = ${value}\`` : `\`'${key}': '${value}'\` in \`${option}\``
      return `${serverName} rejects ${assignment}: expected ${expected && describeExpectedOption(expected)}.`
    }
    case 'unknown-map-option':
      return joinSentences(
        `${serverName} rejects \`'${key}'\` in \`${option}\`:`,
        `${error.knownOptions?.owner ?? 'it'} has no such option.`,
        acceptsTableOption(key!, series)
          ? `Write \`${key} = ${value}\` beside \`${option}\`.`
          : suggestMapOption(error) && `Write \`'${suggestMapOption(error)}'\`.`,
      )
    case 'no-primary-key':
      return `Cassandra rejects table ${name?.text ?? option}: it has no PRIMARY KEY.`
    case 'unknown-key-column':
      return `Cassandra rejects this table: its PRIMARY KEY names \`${option}\`, which is no column of it.`
    case 'clustering-order':
      return joinSentences(
        'Cassandra rejects this table: CLUSTERING ORDER BY must name the clustering columns in their order,',
        replacement === undefined ? `and \`${option}\` is none.` : `\`${replacement}\` before \`${option}\`.`,
      )
    case 'static-without-clustering':
      return `Cassandra rejects this table: \`${option}\` is static, yet the table has no clustering column.`
    case 'long-name':
      return `${serverName} rejects the table name ${option}: more than 48 characters.`
  }
}

/** Suggests the intended key for a map option that the Cassandra version does not recognize. */
export function suggestMapOption({ key, knownOptions, expected }: TableError): string | undefined {
  if (expected?.kind === 'renamed') return expected.to
  return key !== undefined && knownOptions ? findClosestName(key, knownOptions.options.keys()) : undefined
}
