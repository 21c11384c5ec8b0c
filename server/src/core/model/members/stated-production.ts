/** A cluster that only foretell.yaml describes gets the tables and clients, as a schema alone would. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { toAssumedClient } from '../client/assumed-cluster.ts'
import type { Client, ExecutionProfile } from '../client/client.ts'
import { isDevelopmentClient } from '../client/client-gaps.ts'
import { fitClientToMaps, forgetLocalDatacenter } from '../client/undecided-datacenter.ts'
import { hasShownNodes } from '../cluster/cluster.ts'
import { isSetupForDevelopers } from '../cluster/single-node.ts'
import { listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'

/** Returns the index of that cluster, if every other one is for developers, and otherwise -1. */
export function findStatedProduction(groups: readonly (readonly Node[])[]): number {
  const [only, second] = groups.filter(nodes => !isSetupForDevelopers(nodes))
  return only && !second && !hasShownNodes({ nodes: only }) ? groups.indexOf(only) : -1
}

/** Lists the developers' scripts, apart from those whose keyspaces production creates in its own way. */
export function borrowSchemas(own: readonly ParsedCql[], ofDevelopers: readonly ParsedCql[]): readonly ParsedCql[] {
  const created = new Set(own.flatMap(listCreatedKeyspaces).map(({ text }) => text))
  return unique(ofDevelopers).filter(
    schema => !own.includes(schema) && !listCreatedKeyspaces(schema).some(({ text }) => created.has(text)),
  )
}

/** A client for a developer's machine may add requests, but replaces none. */
const toProductionClient = memoizeByKey((client: Client, key: string): Client => {
  const [isOfContainer, datacenters]: [boolean, string[]] = JSON.parse(key)
  const isElsewhere = ({ loadBalancing: { localDatacenter } }: ExecutionProfile): boolean =>
    localDatacenter.kind === 'known' && !datacenters.includes(localDatacenter.value)
  return isOfContainer || isDevelopmentClient(client)
    ? toAssumedClient(forgetLocalDatacenter(client, isElsewhere))
    : fitClientToMaps(client, datacenters)
})

/** `ofContainers` are those whose contact points lead to a container for developers. */
export function listProductionClients(
  nodes: readonly Node[],
  untied: readonly Client[],
  ofContainers: readonly Client[],
): readonly Client[] {
  const datacenters = unique(nodes.map(getNodeDatacenter))
  return [...untied, ...ofContainers].map(client =>
    toProductionClient(client, JSON.stringify([ofContainers.includes(client), datacenters])),
  )
}
