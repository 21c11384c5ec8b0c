/** Messages for the errors with which Cassandra rejects a table statement. */
import { acceptsTableOption } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlTableStatement } from '../../syntax/cql/syntax-tree.ts'
import { describeExpectedTableOption } from '../../validation/cql/table-messages.ts'
import type { CqlTableError } from '../../validation/cql/validate-table.ts'

export function describeTableError(
  error: CqlTableError,
  serverName: string,
  { name }: CqlTableStatement,
  series: VersionSeries,
): string {
  const { kind, option, key, value, expected, replacement } = error
  switch (kind) {
    case 'removed-option':
      return joinSentences(
        `${serverName} will reject the table option ${code(option)}, which was removed in 4.0.`,
        replacement === 'read_repair' ? 'Remove the option, and run repair regularly.' : 'Remove the option.',
      )
    case 'option-from-another-release':
      return `${serverName} will reject the table option ${code(option)}, which needs a later version. Remove it.`
    case 'unknown-option':
      return `Cassandra will reject the unknown table option ${code(option)}.`
    case 'bad-value': {
      const assignment = key === undefined ? `\`${option} = ${value}\`` : `\`'${key}': '${value}'\` in \`${option}\``
      return `${serverName} will reject ${assignment}. Expected ${expected && describeExpectedTableOption(expected)}.`
    }
    case 'unknown-map-option':
      return joinSentences(
        `${serverName} will reject \`'${key}'\` in ${code(option)},`,
        `because ${error.knownOptions?.owner ?? 'it'} has no such option.`,
        acceptsTableOption(key!, series)
          ? `Set \`${key} = ${value}\` as a table option, outside ${code(option)}.`
          : suggestTableMapOption(error) && `Did you mean \`'${suggestTableMapOption(error)}'\`?`,
      )
    case 'no-primary-key':
      return `Cassandra will reject table ${code(name?.text ?? option)} because it has no PRIMARY KEY.`
    case 'unknown-key-column':
      return `Cassandra will reject this table because its PRIMARY KEY names the unknown column ${code(option)}.`
    case 'clustering-order':
      return joinSentences(
        'Cassandra will reject this table because CLUSTERING ORDER BY must list the clustering columns in order.',
        replacement === undefined
          ? `The PRIMARY KEY has no clustering column at the position of ${code(option)}.`
          : `Expected ${code(replacement)} at the position of ${code(option)}.`,
      )
    case 'static-without-clustering':
      return `Cassandra will reject this table because it has a static column (${code(option)}) but no clustering key.`
    case 'long-name':
      return `${serverName} will reject the table name ${code(option)} because it is longer than 48 characters.`
  }
}

/** Suggests the intended key for a map option that the Cassandra version does not recognize. */
export function suggestTableMapOption({ key, knownOptions, expected }: CqlTableError): string | undefined {
  if (expected?.kind === 'renamed') return expected.to
  return key !== undefined && knownOptions ? findClosestName(key, knownOptions.options.keys()) : undefined
}
