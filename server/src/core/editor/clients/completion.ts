/** Completion of datacenters, keyspaces and consistency levels in HOCON and Spring files. */

import { isConsistencyLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { pluralize } from '../../format/text-format.ts'
import { driverLevels } from '../../model/client-config/driver-settings.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedClientConfig } from '../../syntax/client-config.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { renderConsistencyLevelHover } from '../cql/hover.ts'
import type { CompletionItem } from '../editor-types.ts'
import { type ClientCursorContext, findClientCursorContext } from './cursor-context.ts'

export function getClientCompletions(
  snapshot: Snapshot,
  parsed: ParsedClientConfig,
  offset: number,
): readonly CompletionItem[] {
  const cursor = findClientCursorContext(parsed.file, offset)
  if (!cursor) return []

  const replace = cursor.word
  const createItem = (label: string, detail: string, insertText = label): CompletionItem => ({
    label,
    kind: 'name',
    detail,
    insertText,
    replace,
  })
  const completeInClusters = (list: (cluster: Cluster) => readonly CompletionItem[]) => [
    ...new Map(
      findClusters(snapshot, parsed, cursor)
        .flatMap(list)
        .map(item => [item.label, item]),
    ).values(),
  ]

  switch (cursor.key) {
    case 'localdatacenter':
    case 'preferredremotedcs':
      return completeInClusters(cluster =>
        cluster.datacenters.map(({ name, nodes }) =>
          createItem(name, `Datacenter of cluster ${cluster.name}, ${pluralize(nodes.length, 'node')}`),
        ),
      )
    case 'keyspacename':
    case 'sessionkeyspace':
      return completeInClusters(cluster =>
        cluster.keyspaces
          .filter(({ isSystem }) => !isSystem)
          .map(({ name }) => createItem(name, `Keyspace of cluster ${cluster.name}`, quoteKeyspace(name, replace))),
      )
    case 'consistency':
    case 'serialconsistency':
      return driverLevels
        .filter(isConsistencyLevel)
        .filter(level => isSerialLevel(level) === (cursor.key === 'serialconsistency'))
        .map(level => ({
          ...createItem(level, 'Consistency level'),
          kind: 'value',
          documentation: renderConsistencyLevelHover({ keyspaces: [] }, level),
        }))
    default:
      return []
  }
}

/** Returns the clusters that the file's clients lead to, or all clusters while there are none. */
function findClusters(snapshot: Snapshot, parsed: ParsedClientConfig, { finished }: ClientCursorContext) {
  const { path, text } = finished
  const { clusters } = parsed.problems.length > 0 ? snapshot.withTexts(new Map([[path, text]])) : snapshot
  const reached = clusters.filter(({ clients }) =>
    clients.some(({ options }) => [...options.values()].some(({ file }) => file.path === path)),
  )
  return reached.length > 0 ? reached : clusters
}

/** The driver reads the value as a CQL identifier, so a name with capitals needs double quotes inside the string. */
function quoteKeyspace(name: string, { file, start }: Span): string {
  if (name === name.toLowerCase()) return name
  const opener = file.text.charAt(start - 1)
  if (file.path.endsWith('.properties')) return opener === '"' ? name : `"${name}"`
  if (opener === '"') return `\\"${name}\\"`
  return opener === "'" ? `"${name}"` : `"\\"${name}\\""`
}
