/** The evidence that ties a CQL script to one of several clusters, from the strongest to the weakest. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, dirName, getCommonFolder, isInFolder, type SourceFile } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { Client } from '../client/client.ts'
import type { SchemaMatchCluster } from '../keyspace/schema-fit.ts'
import { getCqlSchemaPath, listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'
import { getDeclaringPath } from '../node/node-layout.ts'
import { selectNamed } from './cluster-names.ts'
import { type Command, listCommands } from './script-commands.ts'
import { listNamedScripts } from './script-use.ts'

type Clusters = readonly SchemaMatchCluster[]

/** Where the deployments send a script. `isExact` is false if a command addresses a group with several clusters. */
export interface ScriptTargets {
  readonly clusters: Clusters
  readonly isExact: boolean
}

/** `users` are the files that can run a script. They are searched when the first script is asked about. */
export function createTargetFinder(
  scripts: readonly ParsedCql[],
  users: readonly SourceFile[],
  clusters: Clusters,
): (script: ParsedCql) => ScriptTargets {
  const getByPath = lazy(() => {
    const paths = scripts.flatMap(({ file }) => (isRendered(file) ? [] : file.path))
    const byPath = new Map<string, Clusters[]>()
    for (const file of users.filter(mentionsCql).filter(user => listNamedScripts(user, paths).length > 0))
      for (const command of listCommands(file)) {
        const targets = lazy(() => findAddressedClusters(command, file, clusters))
        for (const path of listNamedScripts(command, paths)) addToGroup(byPath, path, targets())
      }
    return byPath
  })

  const listTargets = ({ file }: ParsedCql): readonly Clusters[] => {
    // `embedding` marks a statement from source code or notes. No command can name it, so it has no targets.
    if (!isRendered(file) || file.embedding) return getByPath().get(file.path) ?? []

    // The rest is CQL that a deployment contains or implies, such as the argument of `cqlsh -e`.
    const origin = resolveOrigin(file.declaration)
    const command = listCommands(origin.file).findLast(({ start }) => start <= origin.start)
    // What an operator's resource implies is for its own cluster, whoever else has that name.
    const managed = clusters.filter(({ nodes }) =>
      nodes.some(node => node.deployed?.operator && getDeclaringPath(node) === origin.file.path),
    )
    const candidates = managed.length > 0 && !command?.text.includes('cqlsh') ? managed : clusters
    return command ? [findAddressedClusters(command, origin.file, candidates)] : []
  }

  return memoize((script: ParsedCql) => {
    const targets = listTargets(script)
    return { clusters: unique(targets.flat()), isExact: targets.every(({ length }) => length < 2) }
  })
}

const mentionsCql = memoize(({ text }: SourceFile): boolean => /cql|initdb/i.test(text))

const listHostWords = memoize(
  ({ nodes }: SchemaMatchCluster): ReadonlySet<string> =>
    new Set(
      nodes.flatMap(({ name, deployed, knownAddresses, broadcastHostName }) => [
        ...[deployed?.name ?? name, broadcastHostName ?? name, ...knownAddresses, ...(deployed?.hostNames ?? [])],
        ...(deployed?.groups ?? []).map(({ value }) => value),
      ]),
    ),
)

/** A command names a host or a group, or else its play does. A name that several clusters have means the file's own. */
function findAddressedClusters({ text, start }: Command, file: SourceFile, clusters: Clusters): Clusters {
  const play = file.text.slice(0, start + text.length).split(/^[ -]{0,9}hosts:/m)
  const own = clusters.filter(({ nodes }) => nodes.some(node => getDeclaringPath(node) === file.path))
  const byWord = (source: string) =>
    (source.match(/[\w./-]+/g) ?? [])
      .map(word => clusters.filter(cluster => listHostWords(cluster).has(word)))
      .map(named =>
        named.some(cluster => own.includes(cluster)) ? named.filter(cluster => own.includes(cluster)) : named,
      )
      .filter(({ length }) => length > 0)
  const candidates = [...byWord(text), ...byWord(play.length > 1 ? play.at(-1)!.split('\n', 1)[0]! : '')]
  const fewest = Math.min(...candidates.map(({ length }) => length))
  if (candidates.length === 0) return own.length === 1 ? own : []
  return unique(candidates.filter(({ length }) => length === fewest).flat())
}

/**
 * Selects the clusters that a script's path names. The folders that contain all clusters name none of them, and the
 * name of a migration describes its change.
 */
export function selectByName(script: ParsedCql, candidates: Clusters, all: Clusters): Clusters {
  const path = getCqlSchemaPath(script)
  const root = getCommonFolder([path, ...all.map(({ nodes }) => getDeclaringPath(nodes[0]!))])
  const inFolders = selectNamed(dirName(path).slice(root.length), candidates)
  const isMigration = isNumberedScript(path) && (inFolders.length > 0 || listCreatedKeyspaces(script).length === 0)
  const inName = isMigration ? [] : selectNamed(baseName(path), candidates)
  return inName.length === 0 || (isNamedAfterKeyspace(script) && inFolders.length > 0) ? inFolders : inName
}

export function isNamedAfterKeyspace(script: ParsedCql): boolean {
  const keyspaces = listCreatedKeyspaces(script).map(({ text }) => ({ name: text }))
  return selectNamed(baseName(getCqlSchemaPath(script)), keyspaces).length > 0
}

/** Returns the folder of a client's service: `services/cart` for `services/cart/src/store.js`. */
const getServiceFolder = memoize(({ application, codeFile, span }: Client): string => {
  const folders = (application ?? dirName((codeFile ?? resolveOrigin(span).file).path)).split('/')
  const end = folders.findLastIndex((name, i) => i > 0 && /^(?:src|internal|pkg|lib|app|cmd|conf|config)$/.test(name))
  return folders.slice(0, end < 0 ? undefined : end).join('/')
})

const listServiceFolders = memoize((clients: readonly Client[]) => unique(clients.map(getServiceFolder)))

/** Selects the clusters that the clients of the script's own service connect to. */
export function selectByService(script: ParsedCql, candidates: Clusters): Clusters {
  const path = getCqlSchemaPath(script)
  const depths = candidates.map(({ clients }) =>
    Math.max(0, ...listServiceFolders(clients).map(folder => (isInFolder(path, folder) ? folder.length : 0))),
  )
  const best = Math.max(1, ...depths)
  return candidates.filter((_, i) => depths[i] === best)
}

/** Selects the clusters whose saved output shows, or whose clients use, one of these keyspaces. */
export function selectByKeyspace(names: readonly string[], candidates: Clusters): Clusters {
  return candidates.filter(
    ({ nodes, clients }) =>
      nodes[0]!.draft.observedCluster?.keyspaces.some(({ name }) => names.includes(name.value)) ||
      clients.some(({ keyspace }) => names.includes(knownValue(keyspace) ?? '')),
  )
}
