/** Names the user's edits and files in the sentences of a plan. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { formatNames } from '../../plans/output/name-lists.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { type Difference, getPath } from '../steps/differences.ts'

function nameEdit({ unit, change: { kind, key, option } }: Difference): string {
  if (unit.kind === 'keyspace') return `the replication of ${code(key)}`
  if (kind === 'node-added' || kind === 'node-removed') return `node ${key}`
  if (kind === 'version') return 'the Cassandra version'
  if (kind === 'setting' && key === 'seed_provider') return 'the seeds'
  if (kind !== 'client') return code(key)
  return option === undefined ? `client ${key}` : `the ${option} of client ${key.slice(0, -option.length - 1)}`
}

export const formatEdits = (differences: readonly Difference[]): string =>
  formatList(unique(differences.map(nameEdit)), 4)

/** Such as `schema.cql and the WireGuard files of db1 and db2`. */
export function formatFiles(differences: readonly Difference[]): string {
  const parts = [...groupBy(differences, ({ unit }) => unit.kind)].flatMap(([kind, group]) => {
    // A statement may be in a file that earlier steps must deploy, such as compose.yaml.
    const nameStatement = (other: Difference) =>
      isRendered(other.change.span.file) ? `${nameEdit(other)} in ${getPath(other)}` : getPath(other)
    if (kind === 'keyspace' || kind === 'file') return group.map(kind === 'file' ? getPath : nameStatement)

    const names = unique(group.map(({ unit, node }) => node?.name ?? unit.name))
    const files = kind === 'node' ? 'Cassandra files' : `WireGuard ${names.length > 1 ? 'files' : 'file'}`
    return names.length > 3 ? `your ${files}` : `the ${files} of ${formatNames(names)}`
  })
  return formatList(unique(parts), 6)
}
