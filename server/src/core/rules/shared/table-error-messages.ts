/** Messages for the errors with which Cassandra rejects a table statement. */

import { acceptsTableOption } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { code } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlTableStatement } from '../../syntax/cql/syntax-tree.ts'
import { describeExpectedTableOption } from '../../validation/cql/table-messages.ts'
import type { CqlTableError } from '../../validation/cql/validate-table.ts'
import type { ViolationText } from '../rule.ts'
import { adviseOnClusteringOrder } from './clustering-order.ts'

export function describeTableError(
  error: CqlTableError,
  serverName: string,
  table: CqlTableStatement,
  series: VersionSeries,
): ViolationText {
  const { kind, option, key, value, expected, replacement } = error

  switch (kind) {
    case 'removed-option':
      return {
        headline: `${serverName} will reject the table option ${option}, which was removed in 4.0`,
        help:
          replacement === 'read_repair'
            ? `Remove the option, and regularly run ${formatRepair()}`
            : 'Remove the option',
      }
    case 'option-from-another-release':
      return {
        headline: `${serverName} will reject the table option ${option}, which needs a later version`,
        help: 'Remove the option',
      }
    case 'unknown-option':
      return {
        headline: `Cassandra will reject the unknown table option ${option}`,
        help: 'Correct the name of the option, or remove it',
      }
    case 'bad-value':
      return {
        headline: `${serverName} will reject ${key === undefined ? `${option} = ${value}` : `'${key}': '${value}' in ${option}`}`,
        help: expected ? `Use ${describeExpectedTableOption(expected)}` : 'Correct the value',
      }
    case 'unknown-map-option': {
      const suggestion = suggestTableMapOption(error)
      const correction = suggestion ? `Replace the key with \`'${suggestion}'\`` : 'Correct the key, or remove it'
      return {
        headline: `${serverName} will reject '${key}' in ${option}, because ${error.knownOptions?.owner ?? 'it'} has no such option`,
        // The key may be a table option in the wrong place, such as `gc_grace_seconds` in the `compaction` map.
        help: acceptsTableOption(key!, series)
          ? `Set \`${key} = ${value}\` as a table option, outside ${code(option)}`
          : correction,
      }
    }
    case 'no-primary-key':
      return {
        headline: `Cassandra will reject table ${table.name?.text ?? option} because it has no PRIMARY KEY`,
        help: 'Add a PRIMARY KEY',
      }
    case 'unknown-key-column':
      return {
        headline: `Cassandra will reject this table because its PRIMARY KEY names the unknown column ${option}`,
        help: `Correct the name, or define column ${code(option)}`,
      }
    case 'clustering-order':
      return {
        headline:
          'Cassandra will reject this table because CLUSTERING ORDER BY must list the clustering columns in order',
        help: adviseOnClusteringOrder(table).help,
      }
    case 'static-without-clustering':
      return {
        headline: `Cassandra will reject this table because it has a static column (${option}) but no clustering key`,
        help: 'Remove STATIC, or add a clustering column to the PRIMARY KEY',
      }
    case 'long-name':
      return {
        headline: `${serverName} will reject the table name ${option} because it is longer than 48 characters`,
        help: 'Shorten the name',
      }
  }
}

/** Suggests the intended key for a map option that the Cassandra version does not recognize. */
export function suggestTableMapOption({ key, knownOptions, expected }: CqlTableError): string | undefined {
  if (expected?.kind === 'renamed') return expected.to
  return key !== undefined && knownOptions ? findClosestName(key, knownOptions.options.keys()) : undefined
}
