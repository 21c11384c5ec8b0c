/**
 * Lists the procedures that an edit needs, each with the request that generates its plan, and the changes that it puts
 * in order. `diff` recognizes their steps, and `plan` prints them.
 */

import { memoize } from '../../cache/memoize.ts'
import type { RevisionChange } from '../../changes/change.ts'
import { hasKnownReplication, listAnyFactorChanges } from '../../changes/changed-factors.ts'
import { matchInterfaces } from '../../changes/changed-interfaces.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { findRotationPlan, listHostChanges } from '../../changes/host-changes.ts'
import { listClusterChanges } from '../../changes/list-changes.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { findMissingOption, findPendingReplacement, listEditedReplacements } from '../../changes/replacements.ts'
import { listTunnelEdits } from '../../changes/tunnel-edits.ts'
import { listUnsettledKeyspaces, refuseUnknownKeyspaces } from '../../changes/unknown-replication.ts'
import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { type Cluster, hasShownNodes, type Keyspace } from '../../model/cluster/cluster.ts'
import { isNameBeingAdded } from '../../model/cluster/marked-new.ts'
import { getClientEncryption, getInternodeEncryption } from '../../model/node/encryption.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { getBooleanSetting, getClassSetting, getNumberSetting, getStringSetting } from '../../model/node/setting.ts'
import { formatCassandraVersion } from '../../rules/shared/upgrade-requirements.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import { isContainer } from '../deployed/platform.ts'
import { sortNaturally } from '../output/name-lists.ts'
import type { NewHost, PlanRequest } from '../procedure.ts'
import { findKeyspace, findRfByDatacenter, getRfIn, isMappedTo } from '../replication/replication-edits.ts'
import {
  type Claim,
  ofAddress,
  ofClients,
  ofJoining,
  ofKey,
  ofKeyspaces,
  ofLeaving,
  ofMachine,
  ofResource,
  ofSettings,
  ofSystemKeyspaces,
  ofVersion,
} from './claims.ts'

export interface CandidateProcedure {
  /** The name of the procedure. */
  readonly name: string
  readonly request: PlanRequest
  readonly claims: Claim
  /** Every node of the cluster restarts. */
  readonly restartsNodes?: boolean
  /** The value that the files lack for it, and how to supply that. What it claims then has no steps. */
  readonly refusal?: string | undefined
}

/** Each procedure may rely on those before it. */
const safeOrder: readonly string[] = [
  // Every other procedure needs all nodes up.
  ...['replace-node', 'remove-node'],
  // A new node copies the settings of the others, and streams only from nodes of its own version.
  ...['change-snitch', 'upgrade', 'rotate-key', 'change-address', 'internode-encryption'],
  ...['client-encryption', 'change-client-port', 'login'],
  // Nodes come before their replicas, and replicas go before their nodes.
  ...['change-strategy', 'add-datacenter', 'add-node', 'change-factor', 'remove-datacenter', 'decommission'],
]

/** They are in a safe order. */
export const listCandidateProcedures: (change: ChangedCluster) => readonly CandidateProcedure[] = memoize(change =>
  [
    ...listDatacenterCandidates(change),
    ...listNodeCandidates(change),
    ...listReplicationCandidates(change),
    ...listSettingCandidates(change),
    ...listKeyCandidates(change),
  ].toSorted((a, b) => safeOrder.indexOf(a.name) - safeOrder.indexOf(b.name)),
)

const isUnknownMove = ({ need }: RevisionChange): boolean => need.kind === 'manual' && need.lacksValue === true

const createCandidate = (
  name: string,
  request: Partial<PlanRequest>,
  ...claims: readonly Claim[]
): CandidateProcedure => ({
  name,
  request: { hosts: [], ...request },
  claims: (change, node) => !isUnknownMove(change) && claims.some(claim => claim(change, node)),
})

const listDatacenterNames = ({ datacenters }: Cluster) => datacenters.map(({ name }) => name as string)

/** A keyspace whose new replication is no known map may still have replicas there. */
function losesAllData({ before, after, keyspaces }: ChangedCluster, datacenter: string): boolean {
  const listHeld = (cluster: Cluster) =>
    cluster.keyspaces.filter(keyspace => isMappedTo(keyspace, datacenter) && !keyspace.isSystem)
  const held = keyspaces.pairs.filter(pair => listHeld(before).includes(pair.before))
  return held.length > 0 && listHeld(after).length === 0 && held.every(pair => getRfIn(pair.after, datacenter) === 0)
}

function listDatacenterCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const { before, after, added, removed, keyspaces } = change
  const [oldNames, newNames] = [new Set(listDatacenterNames(before)), new Set(listDatacenterNames(after))]
  const inDatacenter = (name: string) =>
    ofKeyspaces(
      keyspaces.pairs.filter(pair => getRfIn(pair.before, name) !== getRfIn(pair.after, name)).map(pair => pair.after),
    )

  // A datacenter that is marked as new has its nodes already, and the edit is a later step.
  const joining = [...newNames].filter(name => !oldNames.has(name) || isNameBeingAdded(before, name))
  const leaving = [...oldNames].filter(name =>
    newNames.has(name) ? losesAllData(change, name) : removed.some(node => getNodeDatacenter(node) === name),
  )
  return [
    ...joining.map(datacenter => {
      const hosts = listNewHosts(datacenter, added, after)
      const request = { datacenter, hosts, ...selectKeyspaces(change, datacenter) }
      const candidate = createCandidate(
        'add-datacenter',
        request,
        ofJoining(hosts),
        ofResource(datacenter),
        inDatacenter(datacenter),
        ofSystemKeyspaces,
      )
      return { ...candidate, refusal: refuseUnknownKeyspaces(listUnsettledKeyspaces(change)) }
    }),
    ...(keyspaces.pairs.some(pair => mayBeMisspelled(pair, after)) ? [] : leaving).map(datacenter => {
      const nodes = removed.filter(node => getNodeDatacenter(node) === datacenter)
      return createCandidate(
        'remove-datacenter',
        { datacenter },
        ofLeaving(nodes),
        ofResource(datacenter),
        inDatacenter(datacenter),
        ofClients('local-datacenter'),
      )
    }),
  ]
}

/** The edit decides which keyspaces a new datacenter gets, and their RFs. */
function selectKeyspaces({ before, after }: ChangedCluster, datacenter: string): Partial<PlanRequest> {
  const keyspaces = after.keyspaces.filter(
    keyspace => isMappedTo(keyspace, datacenter) && findKeyspace(before, keyspace.name),
  )
  const to = joinFactors(keyspaces.map(keyspace => getRfIn(keyspace, datacenter)!))
  return keyspaces.every(({ isSystem }) => isSystem) ? {} : { keyspace: keyspaces.map(({ name }) => name).join(), to }
}

const joinFactors = (rfs: readonly number[]): string => (unique(rfs).length === 1 ? rfs.slice(0, 1) : rfs).join()

/** Replicas that leave a datacenter for a name without nodes are more likely a slip than the end of that datacenter. */
function mayBeMisspelled({ before, after }: BeforeAfter<Keyspace>, cluster: Cluster): boolean {
  const listOnly = (keyspace: Keyspace, other: Keyspace) =>
    [...(findRfByDatacenter(keyspace)?.keys() ?? [])].filter(
      name => isMappedTo(keyspace, name) && getRfIn(other, name) === 0,
    )
  const hasNodes = (name: string) => cluster.datacenters.some(other => other.name === name && other.nodes.length > 0)
  return listOnly(before, after).length > 0 && !listOnly(after, before).every(hasNodes)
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
function withEndpoint(host: NewHost, { mesh }: Cluster): NewHost {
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
  const remaining = new Set(after.nodes.map(getNodeDatacenter))
  const decommissioned = removed.filter(node => remaining.has(getNodeDatacenter(node)))
  return [
    ...grown.map(datacenter => {
      const hosts = listNewHosts(datacenter, added, after)
      return createCandidate('add-node', { datacenter, hosts }, ofJoining(hosts))
    }),
    ...decommissioned.map(node =>
      createCandidate(
        node.observed?.state === 'down' ? 'remove-node' : 'decommission',
        { node: node.name },
        ofLeaving([node]),
      ),
    ),
    ...replacements.flatMap(({ node, dead, obstacle }) => {
      const [from, to] = [dead!, node].map(({ addresses }) => knownValue(addresses.effectiveBroadcast))
      const request = { node: dead!.name, ...(to !== undefined && to !== from && { to }) }
      return obstacle === 'inherited' ? [] : createCandidate('replace-node', request, ofMachine(node), ofAddress(node))
    }),
    ...nodePairs.flatMap(pair => {
      const [from, to] = [pair.before, pair.after].map(node => knownValue(node.addresses.effectiveBroadcast))
      const keepsDisk = !findPendingReplacement(change, pair.after) && !findMissingOption(change, pair)
      return from !== undefined && to !== undefined && from !== to && keepsDisk
        ? [createCandidate('change-address', { node: pair.before.name, to }, ofAddress(pair.after))]
        : []
    }),
  ]
}

/** One plan changes the RF of a keyspace in all its datacenters. */
function listReplicationCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const { before, after, keyspaces } = change
  const toStrategyChange = (keyspace: Keyspace) => {
    const factors = [...(findRfByDatacenter(keyspace)?.values() ?? [])].filter(rf => rf > 0)
    const request = { keyspace: keyspace.name, to: String(Math.min(...factors)) }
    return factors.length > 0 ? [createCandidate('change-strategy', request, ofKeyspaces([keyspace]))] : []
  }
  const isRunning = (name: string) => !hasShownNodes(after) || before.datacenters.some(other => other.name === name)

  const changed = keyspaces.pairs.flatMap(pair => {
    if (![pair.before, pair.after].every(hasKnownReplication) || mayBeMisspelled(pair, after)) return []
    if (pair.before.replication.kind === 'simple' && pair.after.replication.kind !== 'simple')
      return toStrategyChange(pair.after)

    // A datacenter that is being removed keeps one replica of the roles for its own nodes.
    const factors = listAnyFactorChanges(pair).filter(
      ({ datacenter, after: rf, before: old }) =>
        rf > 0 &&
        (datacenter === undefined || ((old > 0 || isRunning(datacenter)) && !losesAllData(change, datacenter))),
    )
    if (factors.length === 0) return []
    const datacenter = factors.map(factor => factor.datacenter).join()
    const request = {
      keyspace: pair.after.name,
      ...(datacenter && { datacenter }),
      to: joinFactors(factors.map(factor => factor.after)),
    }
    return createCandidate('change-factor', request, ofKeyspaces([pair.after]))
  })
  return [...keyspaces.added.filter(({ isSystem }) => isSystem).flatMap(toStrategyChange), ...changed]
}

/** Foretell's placeholder stands for a new key too. Another machine in the place of a node has its own procedure. */
function listKeyCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const match = matchInterfaces(change)
  const rekeyed = [
    ...listHostChanges(match).flatMap(host => findRotationPlan(host)?.options.node ?? []),
    ...listTunnelEdits(match).flatMap(({ change: { option }, peer }) =>
      option === 'PublicKey' && peer?.after?.section.publicKey.kind === 'unknown'
        ? (peer.before?.remote?.host.name ?? [])
        : [],
    ),
  ]
  const isReplaced = (name: string) =>
    change.nodes.some(
      pair =>
        pair.before.name === name && (findMissingOption(change, pair) || findPendingReplacement(change, pair.after)),
    )
  return unique(rekeyed)
    .filter(node => !isReplaced(node))
    .map(node => createCandidate('rotate-key', { node }, ofKey(node)))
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

  // Some edits are steps of a procedure. A new storage_compatibility_mode continues an upgrade to the version that the
  // nodes already have. Nodes that start to accept TLS are on their way to using it, unless they use it already.
  const mode = findChangedValue(change, node => getStringSetting(node, 'storage_compatibility_mode'))
  const optional = findChangedValue(change, node =>
    getBooleanSetting(node, 'server_encryption_options.optional', false),
  )
  const [upgraded] = listClusterChanges(change).flatMap(({ kind, nodes }) => (kind === 'version' ? nodes : []))
  const version = upgraded ? formatCassandraVersion(upgraded.version) : mode && nodes[0]?.after.version.series
  const outbound = nodes[0] && knownValue(getInternodeEncryption(nodes[0].after))
  const tlsMode = internode?.to ?? (optional && (optional.to ? outbound === 'none' && 'all' : outbound))
  const enablesAuth = authenticator?.from === 'AllowAllAuthenticator' || authorizer?.from === 'AllowAllAuthorizer'

  // Going from `on` to `optional` is a step toward `off`, and going from `off` to `optional` is one toward `on`.
  const clientMode = clients && (clients.to === 'off' || clients.from === 'on' ? 'off' : 'on')
  const candidates = [
    tlsMode && createCandidate('internode-encryption', { to: tlsMode }, ofSettings('server_encryption_options')),
    clientMode &&
      createCandidate(
        'client-encryption',
        { to: clientMode },
        ofSettings('client_encryption_options'),
        ofClients('TLS'),
      ),
    enablesAuth && createCandidate('login', {}, ofSettings('authenticator', 'authorizer'), ofClients('credentials')),
    port &&
      createCandidate(
        'change-client-port',
        { to: String(port.to) },
        ofSettings('native_transport_port'),
        ofClients('contact-points'),
      ),
    snitch && createCandidate('change-snitch', { to: snitch.to }, ofSettings('endpoint_snitch')),
    version && createCandidate('upgrade', { to: version }, ofVersion, ofSettings('storage_compatibility_mode')),
  ]
  return candidates.flatMap(candidate => (candidate ? { ...candidate, restartsNodes: true } : []))
}
