/** Which files speak of a cluster: there a name, an address or a key means the same thing. */

import { memo } from '../../cache/memo.ts'
import { pathsBehind } from '../../deployments/paths-behind.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { pathsOfNode } from '../../model/node/node.ts'
import { filesBehind } from '../../source/rendered-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** Files of the clusters that a file speaks of; of a workspace with one cluster, and around other files, all. */
export function filesWith(snapshot: Snapshot, path: string): readonly ParsedFile[] {
  const all = [...snapshot.parsed.values()]
  const own = snapshot.clusters.filter(cluster => pathsOfCluster(cluster).has(path))
  if (snapshot.clusters.length < 2 || own.length === 0) return all
  return all.filter(({ file }) => own.some(cluster => pathsOfCluster(cluster).has(file.path)))
}

const pathsOfCluster: (cluster: Cluster) => ReadonlySet<string> = memo(
  ({ nodes, templates, declared, keyspaces, mesh }) => {
    const paths = new Set<string>(declared.file ? [declared.file.path] : [])
    for (const node of [...nodes, ...templates]) {
      for (const path of pathsOfNode(node)) paths.add(path)
      for (const path of node.deployment ? pathsBehind(node.deployment) : []) paths.add(path)
    }
    for (const { statement } of keyspaces) for (const { path } of filesBehind(statement.file)) paths.add(path)
    for (const { file } of mesh?.ends ?? []) for (const { path } of filesBehind(file.file)) paths.add(path)
    return paths
  },
)
