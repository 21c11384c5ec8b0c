/** Decides which cluster's keyspace or datacenter a name in a script or a client means. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { type Cluster, hasKnownNodes, listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { datacenterEntity, keyspaceEntity, type MissingEntity } from '../../model/entity.ts'
import { countCommonFolders } from '../../model/node/node-layout.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { NamedEntity } from './named-entity.ts'

export type NameResolver = (kind: 'keyspace' | 'datacenter', name: string) => NamedEntity

export function createNameResolver(snapshot: Snapshot, cluster: Cluster | undefined): NameResolver {
  if (!cluster || !hasKnownNodes(cluster)) return createScriptNameResolver(snapshot)
  return (kind, name) => (kind === 'keyspace' ? keyspaceEntity(cluster, name) : datacenterEntity(cluster, name))
}

/**
 * Creates a resolver for the names in a schema file. Names resolve in the cluster whose keyspaces the file defines, or
 * else in the only cluster or the only one with a schema in its folder, or else in no cluster.
 */
export function createSchemaNameResolver(snapshot: Snapshot, script: SourceFile): NameResolver {
  const definedKeyspace = snapshot.keyspaces.find(
    keyspace => keyspace.cluster && keyspace.statements.some(({ statement }) => statement.span.file === script),
  )
  const [nearest, tied] = keepBest(listClustersWithNodes(snapshot), ({ schemas }) =>
    schemas.some(({ file }) => dirName(file.path) === dirName(script.path)),
  )
  const isUnassigned =
    listClustersWithNodes(snapshot).length > 1 && snapshot.unassignedKeyspaces.some(({ file }) => file === script.path)
  const cluster = definedKeyspace?.cluster ?? (tied || isUnassigned ? undefined : nearest)
  return createNameResolver(snapshot, cluster)
}

/** Lists the keyspaces that a name in a file may mean. There are several if the file may belong to several clusters. */
export function resolveKeyspace(snapshot: Snapshot, file: SourceFile, name: string): readonly NamedEntity[] {
  const used = snapshot.clusters.filter(({ clients }) =>
    clients.some(({ span, codeFile }) => span.file.path === file.path || codeFile?.path === file.path),
  )
  if (used.length > 0) return unique(used.map(cluster => createNameResolver(snapshot, cluster)('keyspace', name)))

  const entity = createSchemaNameResolver(snapshot, file)('keyspace', name)
  if (entity.kind !== 'missing' || entity.cluster) return [entity]

  const nearest = keepBest(
    snapshot.keyspaces.filter(keyspace => keyspace.name === name),
    ({ nameSpan }) => countCommonFolders(getOriginPath(nameSpan), file.path),
  )
  return nearest.length > 0 ? nearest : [entity]
}

/** Without nodes, a name means the same in all scripts, so that a rename reaches `dev.cql` and `prod.cql`. */
function createScriptNameResolver(snapshot: Snapshot): NameResolver {
  return (kind, name) => {
    const keyspace = snapshot.keyspaces.find(
      candidate => kind === 'keyspace' && !candidate.cluster?.nodes.length && candidate.name === name,
    )
    return keyspace ?? (kind === 'keyspace' ? getMissingKeyspace : getMissingDatacenter)(snapshot, name)
  }
}

const createMissingFactory = (expectedKind: MissingEntity['expectedKind']) =>
  memoizeByKey(
    (_snapshot: Snapshot, name: string): MissingEntity => ({ kind: 'missing', expectedKind, name, cluster: undefined }),
  )
const getMissingKeyspace = createMissingFactory('keyspace')
const getMissingDatacenter = createMissingFactory('datacenter')
