/** Lists the procedures that an edit may be part of, each with the request that would generate its plan. */

import { isSeriesBefore } from '../catalog/cassandra-version.ts'
import { listResizedDatacenters } from '../changes/changed-factors.ts'
import type { ChangedCluster } from '../changes/comparison.ts'
import { findMissingOption, findPendingReplacement, listEditedReplacements } from '../changes/replacements.ts'
import { omitUndefined } from '../collections/omit-undefined.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { isNameBeingAdded } from '../model/cluster/marked-new.ts'
import { getClientEncryption, getInternodeEncryption } from '../model/node/encryption.ts'
import { getNodeDatacenter, type Node } from '../model/node/node.ts'
import { getBooleanSetting, getClassSetting, getNumberSetting, getStringSetting } from '../model/node/setting.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { isContainer } from './deployed/platform.ts'
import { sortNaturally } from './name-lists.ts'
import type { NewHost, PlanRequest } from './procedure.ts'
import { findKeyspace, findRfByDatacenter, getRfIn } from './replication-edits.ts'

export interface CandidateProcedure {
  /** The name of the procedure. */
  readonly name: string
  readonly request: PlanRequest
}

export function listCandidateProcedures(change: ChangedCluster): readonly CandidateProcedure[] {
  return [
    ...listDatacenterCandidates(change),
    ...listNodeCandidates(change),
    ...listReplicationCandidates(change),
    ...listSettingCandidates(change),
  ]
}

export const createCandidate = (name: string, request: Partial<PlanRequest>): CandidateProcedure => ({
  name,
  request: { hosts: [], ...request },
})

const listDatacenterNames = ({ datacenters }: Cluster) => datacenters.map(({ name }) => name as string)

function listDatacenterCandidates({ before, after, added, removed }: ChangedCluster): readonly CandidateProcedure[] {
  const [oldNames, newNames] = [new Set(listDatacenterNames(before)), new Set(listDatacenterNames(after))]
  const losesAllReplicas = (name: string) =>
    before.keyspaces.some(keyspace => (findRfByDatacenter(keyspace)?.get(name) ?? 0) > 0 && !keyspace.isSystem) &&
    !after.keyspaces.some(keyspace => (findRfByDatacenter(keyspace)?.get(name) ?? 0) > 0 && !keyspace.isSystem)

  // The edit decides which keyspaces the new datacenter gets.
  const selectKeyspaces = (datacenter: string): Partial<PlanRequest> => {
    const names = after.keyspaces.filter(
      keyspace => !keyspace.isSystem && getRfIn(keyspace, datacenter) > 0 && findKeyspace(before, keyspace.name),
    )
    return {
      datacenter,
      ignoresAssumptions: true,
      ...(names.length > 0 ? { keyspace: names.map(({ name }) => name).join(',') } : {}),
    }
  }

  return [
    ...[...newNames]
      .filter(name => !oldNames.has(name))
      .map(datacenter =>
        createCandidate('add-datacenter', {
          ...selectKeyspaces(datacenter),
          hosts: listNewHosts(datacenter, added, after),
        }),
      ),
    // Later steps of the same procedure, in which the nodes already exist and the cluster starts to rely on them.
    ...[...newNames]
      .filter(name => oldNames.has(name) && isNameBeingAdded(before, name))
      .map(datacenter => createCandidate('add-datacenter', selectKeyspaces(datacenter))),
    ...[...oldNames]
      .filter(name =>
        newNames.has(name) ? losesAllReplicas(name) : removed.some(node => getNodeDatacenter(node) === name),
      )
      .map(datacenter => createCandidate('remove-datacenter', { datacenter })),
  ]
}

function listNewHosts(datacenter: string, nodes: readonly Node[], cluster: Cluster): readonly NewHost[] {
  return sortNaturally(nodes).flatMap(node => {
    // A container may get its address only when it starts.
    const address = knownValue(node.addresses.effectiveBroadcast) ?? (isContainer(node) ? '' : undefined)
    const rack = knownValue(node.location.rack)
    if (getNodeDatacenter(node) !== datacenter || address === undefined) return []
    return withEndpoint({ name: node.name, address, ...omitUndefined({ rack }) }, cluster)
  })
}

/** Adds the address at which the peers of a new host call it. */
export function withEndpoint(host: NewHost, { mesh }: Cluster): NewHost {
  const peers = mesh?.interfaces.flatMap(iface => iface.peers) ?? []
  const endpoint = peers.find(peer => peer.remote?.host.name === host.name && peer.endpoint)?.endpoint?.host
  return { ...host, ...omitUndefined({ endpoint }) }
}

function listNodeCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const { before, after, removed, nodes: nodePairs } = change
  const replacements = listEditedReplacements(change).filter(({ stage, dead }) => stage === 'pending' && dead)
  const added = change.added.filter(
    node => !replacements.some(other => other.node === node && other.obstacle !== 'inherited'),
  )
  const [oldNames, newNames] = [new Set(listDatacenterNames(before)), new Set(listDatacenterNames(after))]
  const grown = [...newNames].filter(
    name =>
      oldNames.has(name) && !isNameBeingAdded(before, name) && added.some(node => getNodeDatacenter(node) === name),
  )
  const decommissioned = removed.filter(node => newNames.has(getNodeDatacenter(node) ?? ''))
  return [
    ...grown.map(datacenter =>
      createCandidate('add-node', { datacenter, hosts: listNewHosts(datacenter, added, after) }),
    ),
    ...decommissioned.map(({ name, observed }) =>
      createCandidate(observed?.state === 'down' ? 'remove-node' : 'decommission', { node: name }),
    ),
    ...replacements.flatMap(({ node, dead, obstacle }) => {
      const to = knownValue(node.addresses.effectiveBroadcast)
      return obstacle === 'inherited'
        ? []
        : createCandidate('replace-node', { node: dead!.name, ...omitUndefined({ to }) })
    }),
    ...nodePairs.flatMap(pair => {
      const [from, to] = [pair.before, pair.after].map(node => knownValue(node.addresses.effectiveBroadcast))
      const keepsDisk = !findPendingReplacement(change, pair.after) && !findMissingOption(change, pair)
      return from !== undefined && to !== undefined && from !== to && keepsDisk
        ? [createCandidate('change-address', { node: pair.before.name, to })]
        : []
    }),
  ]
}

/** One plan changes the RF of a keyspace in all its datacenters. */
function listReplicationCandidates({ keyspaces }: ChangedCluster): readonly CandidateProcedure[] {
  return keyspaces.pairs
    .filter(({ after }) => !after.isSystem)
    .flatMap(pair => {
      const changes = listResizedDatacenters(pair)
      if (changes.length === 0) return []
      return createCandidate('change-factor', {
        keyspace: pair.after.name,
        datacenter: changes.map(({ datacenter }) => datacenter).join(),
        to: changes.map(({ after }) => after).join(),
      })
    })
}

/**
 * Returns the old and new value of a fact on the first node where it changed, or undefined if it changed on no node.
 */
function findChangedValue<T>(
  { nodes }: ChangedCluster,
  getFact: (node: Node) => Fact<T>,
): { readonly from: T; readonly to: T } | undefined {
  for (const pair of nodes) {
    const [from, to] = [knownValue(getFact(pair.before)), knownValue(getFact(pair.after))]
    if (from !== undefined && to !== undefined && from !== to) return { from, to }
  }
  return undefined
}

function listSettingCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const { nodes } = change
  const internode = findChangedValue(change, getInternodeEncryption)
  const clients = findChangedValue(change, getClientEncryption)
  const authenticator = findChangedValue(change, node => getClassSetting(node, 'authenticator'))
  const authorizer = findChangedValue(change, node => getClassSetting(node, 'authorizer'))
  const port = findChangedValue(change, node => getNumberSetting(node, 'native_transport_port'))
  const snitch = findChangedValue(change, node => node.snitch)
  const upgraded = nodes.find(
    ({ before, after }) => after.version.stated && isSeriesBefore(before.version.series, after.version.series),
  )
  const seeds = findReplacedSeeds(nodes)

  // Some edits are later steps of a procedure. A new storage_compatibility_mode continues an upgrade to the version
  // that the nodes already have, and a change of `optional` alone is a step toward their present encryption mode.
  const mode = findChangedValue(change, node => getStringSetting(node, 'storage_compatibility_mode'))
  const optional = findChangedValue(change, node =>
    getBooleanSetting(node, 'server_encryption_options.optional', false),
  )
  const [first] = nodes
  const outboundEncryption = first && knownValue(getInternodeEncryption(first.after))
  const targetSeries = upgraded?.after.version.series ?? (mode && first?.after.version.series)
  const enablesAuth = authenticator?.from === 'AllowAllAuthenticator' || authorizer?.from === 'AllowAllAuthorizer'

  return [
    ...(internode ? [createCandidate('internode-encryption', { to: internode.to })] : []),
    ...(optional && !internode && outboundEncryption
      ? [createCandidate('internode-encryption', { to: outboundEncryption })]
      : []),
    // Going from `on` to `optional` is a step toward `off`, and going from `off` to `optional` is one toward `on`.
    ...(clients
      ? [createCandidate('client-encryption', { to: clients.to === 'off' || clients.from === 'on' ? 'off' : 'on' })]
      : []),
    ...(enablesAuth ? [createCandidate('login', {})] : []),
    ...(port ? [createCandidate('change-client-port', { to: String(port.to) })] : []),
    ...(snitch ? [createCandidate('change-snitch', { to: snitch.to })] : []),
    ...(targetSeries ? [createCandidate('upgrade', { to: targetSeries })] : []),
    ...(seeds ? [createCandidate('change-seeds', { to: seeds })] : []),
  ]
}

/** Returns the new seed list if it has no seed in common with the old list. */
function findReplacedSeeds(nodes: ChangedCluster['nodes']): string | undefined {
  for (const { before, after } of nodes) {
    const [oldSeeds, newSeeds] = [before, after].map(({ seeds }) => knownValue(seeds)?.map(({ value }) => value.text))
    if (oldSeeds && newSeeds && newSeeds.length > 0 && !oldSeeds.some(seed => newSeeds.includes(seed)))
      return newSeeds.join(',')
  }
  return undefined
}
