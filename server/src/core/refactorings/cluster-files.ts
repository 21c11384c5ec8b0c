/** The files that belong to a cluster. Within these files, a name, address or key always refers to the same entity. */

import { memoize } from '../cache/memoize.ts'
import { type Cluster, listClustersWithNodes } from '../model/cluster/cluster.ts'
import { getNodeFilePaths } from '../model/node/node.ts'
import { listOriginFiles } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/**
 * Lists the files of the clusters that a file belongs to. Returns all files if the workspace has at most one cluster,
 * or if the file belongs to none.
 */
export function listFilesInSameClusters(snapshot: Snapshot, path: string): readonly ParsedFile[] {
  const allFiles = [...snapshot.parsed.values()]
  const clusters = listClustersWithNodes(snapshot)
  const owners = clusters.filter(cluster => getClusterPaths(cluster).has(path))
  if (clusters.length < 2 || owners.length === 0) return allFiles
  return allFiles.filter(({ file }) => owners.some(cluster => getClusterPaths(cluster).has(file.path)))
}

const getClusterPaths: (cluster: Cluster) => ReadonlySet<string> = memoize(
  ({ nodes, templates, config, keyspaces, mesh, clients }) => {
    const paths = new Set<string>(config.file ? [config.file.path] : [])
    for (const node of [...nodes, ...templates]) {
      for (const path of getNodeFilePaths(node)) paths.add(path)
      for (const path of node.deployment?.paths ?? []) paths.add(path)
    }
    for (const { statement } of keyspaces) for (const { path } of listOriginFiles(statement.file)) paths.add(path)
    for (const { file } of mesh?.interfaces ?? []) for (const { path } of listOriginFiles(file.file)) paths.add(path)
    for (const { options } of clients) for (const { file } of options.values()) paths.add(file.path)
    return paths
  },
)
