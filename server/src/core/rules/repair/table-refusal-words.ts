/** What is wrong with an option of a table, as the server that refuses it would say it in plain words. */
import { takesTableOption } from '../../catalog/cql-table-options.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { sentences } from '../../format/say.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import type { CqlTableStatement } from '../../syntax/cql/file.ts'
import type { TableRefusal } from '../../validation/cql/table-statement.ts'
import { expectedWords } from '../../validation/cql/table-words.ts'

export function tableRefusalWords(
  refusal: TableRefusal,
  server: string,
  { name }: CqlTableStatement,
  line: ReleaseLine,
): string {
  const { kind, option, key, value, expected, instead } = refusal
  switch (kind) {
    case 'removed-option':
      return sentences(
        `${server} rejects \`${option}\`: it was removed in 4.0. Remove it`,
        instead === 'read_repair' ? 'and repair regularly.' : 'here, too.',
      )
    case 'option-from-another-release':
      return `${server} rejects \`${option}\`: a later release knows this option. Remove it.`
    case 'unknown-option':
      return `Cassandra rejects \`${option}\`: tables have no such option.`
    case 'bad-value': {
      const written = key === undefined ? `\`${option} = ${value}\`` : `\`'${key}': '${value}'\` in \`${option}\``
      return `${server} rejects ${written}: expected ${expected && expectedWords(expected)}.`
    }
    case 'unknown-map-option':
      return sentences(
        `${server} rejects \`'${key}'\` in \`${option}\`:`,
        `${refusal.known?.owner ?? 'it'} has no such option.`,
        takesTableOption(key!, line)
          ? `Write \`${key} = ${value}\` beside \`${option}\`.`
          : optionMeant(refusal) && `Write \`'${optionMeant(refusal)}'\`.`,
      )
    case 'no-primary-key':
      return `Cassandra rejects table ${name?.text ?? option}: it has no PRIMARY KEY.`
    case 'unknown-key-column':
      return `Cassandra rejects this table: its PRIMARY KEY names \`${option}\`, which is no column of it.`
    case 'clustering-order':
      return sentences(
        'Cassandra rejects this table: CLUSTERING ORDER BY must name the clustering columns in their order,',
        instead === undefined ? `and \`${option}\` is none.` : `\`${instead}\` before \`${option}\`.`,
      )
    case 'static-without-clustering':
      return `Cassandra rejects this table: \`${option}\` is static, yet the table has no clustering column.`
    case 'long-name':
      return `${server} rejects the table name ${option}: more than 48 characters.`
  }
}

/** The option of a map that is meant by one that the release does not know. */
export function optionMeant({ key, known, expected }: TableRefusal): string | undefined {
  if (expected?.kind === 'renamed') return expected.to
  return key !== undefined && known ? nearestName(key, known.options.keys()) : undefined
}
