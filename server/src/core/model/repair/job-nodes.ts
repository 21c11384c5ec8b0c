/** Decides on which nodes a scheduled repair runs. */
import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { dirName } from '../../source/source-file.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { listNodeHostNames } from '../cluster/seed-targets.ts'
import type { Node } from '../node/node.ts'
import { getNodeCassandraYamlPath } from '../node/node-layout.ts'
import type { RepairJob } from './repair-job.ts'

const indexNodes = memoize(({ nodes }: Cluster) => {
  const [byName, byFolder] = [new Map<string, Node[]>(), new Map<string, Node[]>()]
  // Unless each node has its own files, a crontab beside some of them may be meant for all.
  const hasFolders = nodes.every(({ deployed, yaml }) => yaml && !deployed)
  for (const node of nodes) {
    for (const name of new Set([node.name.toLowerCase(), ...listNodeHostNames(node), ...node.knownAddresses]))
      addToGroup(byName, name, node)
    if (!hasFolders) continue
    for (let folder = dirName(getNodeCassandraYamlPath(node)); folder !== ''; folder = dirName(folder))
      addToGroup(byFolder, folder, node)
  }
  return { byName, byFolder }
})

/**
 * Returns `any-one` for a name that several nodes share, `unclear` for hosts that are named but not understood, and
 * undefined if the job may run on every node.
 */
export function findJobNodes(
  { command, place }: RepairJob,
  cluster: Cluster,
): readonly Node[] | 'any-one' | 'unclear' | undefined {
  const { byName, byFolder } = indexNodes(cluster)
  const resolve = (name: string) => byName.get(name.toLowerCase()) ?? byName.get(name.split('.')[0]!.toLowerCase())
  if (command?.host !== undefined && !/^(?:localhost|127\.0\.0\.1|::1)$/.test(command.host)) {
    const nodes = resolve(command.host)
    return nodes && nodes.length > 1 ? 'any-one' : (nodes ?? 'unclear')
  }
  if (!place) return undefined
  if ('names' in place) {
    const named = unique(place.names.map(resolve).flatMap(nodes => (nodes?.length === 1 ? nodes : [])))
    return named.length === 1 ? named : 'unclear'
  }
  let { folder } = place
  while (folder !== '' && !byFolder.has(folder)) folder = dirName(folder)
  return byFolder.get(folder)
}
