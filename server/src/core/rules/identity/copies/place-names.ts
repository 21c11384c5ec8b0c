/** What the names of hosts, folders and racks say about where a host is. */

import { memoize, memoizeWithKey } from '../../../cache/memoize.ts'
import { keepBest } from '../../../collections/lists.ts'
import { parseIpAddress } from '../../../ip/ip-network.ts'
import { type Cluster, unnamedDatacenter } from '../../../model/cluster/cluster.ts'
import { locateHost } from '../../../model/cluster/merge-copies.ts'
import { listMapFactors } from '../../../model/keyspace/map-replicas.ts'
import { splitHostName } from '../../../model/mesh/host-labels.ts'
import type { Node } from '../../../model/node/node.ts'
import { isGenericFolder } from '../../../model/node/node-draft.ts'
import { getNodeCassandraYamlPath } from '../../../model/node/node-layout.ts'
import { getCommonFolder } from '../../../source/source-file.ts'

/** Maps each datacenter that a keyspace or a node names to its highest RF. Those of the keyspaces come first. */
export const getWantedDatacenters = memoize(({ keyspaces, datacenters }: Cluster): ReadonlyMap<string, number> => {
  const wanted = new Map<string, number>()
  for (const [name, factor = 0] of keyspaces.flatMap(listMapFactors))
    if (name !== unnamedDatacenter) wanted.set(name, Math.max(factor, wanted.get(name) ?? 0))
  for (const { name } of datacenters) wanted.set(name, wanted.get(name) ?? 0)
  return wanted
})

const toPhrase = (text: string): string => ` ${splitHostName(text).join(' ')} `

/** Finds the one name that a text has in full, or else in part, as `far2` has `faro` and `west-1` has `us-west`. */
export function findNameIn(text: string, names: readonly string[]): string | undefined {
  const phrase = toPhrase(text)
  const inFull = keepBest(
    names.filter(name => phrase.includes(toPhrase(name))),
    ({ length }) => length,
  )

  const words = splitHostName(text).filter(word => /^[a-z]{3}/.test(word) && !isGenericFolder(word))
  const isAbbreviated = (name: string) => words.some(word => toPhrase(name).includes(` ${word}`))
  const [only, rival] = inFull.length > 0 ? inFull : names.filter(isAbbreviated)
  return rival === undefined ? only : undefined
}

const getSharedLength = memoize(({ nodes }: Cluster) => getCommonFolder(nodes.map(getNodeCassandraYamlPath)).length)

/** Returns the part of a node's path that sets it apart. The path of a deployed node is the same for all. */
export const getOwnPath = (cluster: Cluster, node: Node): string =>
  node.deployed ? node.name : getNodeCassandraYamlPath(node).slice(getSharedLength(cluster))

export const findPathDatacenter = (cluster: Cluster, node: Node): string | undefined =>
  findNameOnce(node, getOwnPath(cluster, node), [...getWantedDatacenters(cluster).keys()])

/** An edit leaves most nodes as they were. */
const findNameOnce = memoizeWithKey(
  (_: Node, path: string, names: readonly string[]) => findNameIn(path, names),
  (node, path, names) => [node, `${path}\n${names.join()}`],
)

/** Returns the name as people write it in a comment: `db2` for `faro/db2.example.com`. */
export function getShortName(node: Node): string {
  const name = node.deployed ? node.name : locateHost(node).name
  return parseIpAddress(name) ? name : name.split('.')[0]!
}

/** Checks for a name such as `db2` or `db-b`, which gives the hosts an order. */
export const isNumbered = memoize((node: Node): boolean => /\d|[-_][a-z]$/i.test(getShortName(node)))
