/**
 * Lists the procedures that can make an edit. It adds to those of a review the ones whose steps a review cannot tell
 * apart, or that it has nothing to say about.
 */

import { listAnyFactorChanges } from '../changes/changed-factors.ts'
import { matchInterfaces } from '../changes/changed-interfaces.ts'
import type { ChangedCluster } from '../changes/comparison.ts'
import { findRotationPlan, listHostChanges } from '../changes/host-changes.ts'
import { listClusterChanges } from '../changes/list-changes.ts'
import { findMissingOption, findPendingReplacement } from '../changes/replacements.ts'
import { listTunnelEdits } from '../changes/tunnel-edits.ts'
import { unique } from '../collections/lists.ts'
import { formatIpAddress } from '../ip/ip-network.ts'
import { hasShownNodes, type Keyspace } from '../model/cluster/cluster.ts'
import { formatCassandraVersion } from '../rules/shared/upgrade-requirements.ts'
import { knownValue } from '../source/fact.ts'
import {
  type CandidateProcedure,
  createCandidate,
  listCandidateProcedures,
  withEndpoint,
} from './candidate-procedures.ts'
import { findKeyspace, findRfByDatacenter, getRfIn } from './replication-edits.ts'

export function listPlannableProcedures(change: ChangedCluster): readonly CandidateProcedure[] {
  const own = [...listReplicationCandidates(change), ...listReleaseCandidates(change), ...listSeedCandidates(change)]
  const reviewed = listCandidateProcedures(change).filter(({ name }) => !own.some(other => other.name === name))
  return [...reviewed.map(candidate => completeRequest(candidate, change)), ...own, ...listMeshCandidates(change)]
}

/** A plan has the steps that rest on an assumption too, and gives a new datacenter the RF that the edit does. */
function completeRequest({ name, request }: CandidateProcedure, { before, after }: ChangedCluster): CandidateProcedure {
  if (name !== 'add-datacenter') return { name, request }

  const datacenter = request.datacenter!
  const keyspaces = after.keyspaces.filter(
    keyspace => getRfIn(keyspace, datacenter) > 0 && findKeyspace(before, keyspace.name),
  )
  const factors = keyspaces.map(keyspace => getRfIn(keyspace, datacenter))
  const selection = { keyspace: keyspaces.map(keyspace => keyspace.name).join(), to: joinFactors(factors) }
  const hasSelection = keyspaces.some(({ isSystem }) => !isSystem)
  return { name, request: { ...request, ignoresAssumptions: false, ...(hasSelection && selection) } }
}

const joinFactors = (rfs: readonly number[]): string => (unique(rfs).length === 1 ? rfs.slice(0, 1) : rfs).join()

function listReplicationCandidates({ before, after, keyspaces }: ChangedCluster): readonly CandidateProcedure[] {
  const toStrategyChange = (keyspace: Keyspace) => {
    const factors = [...(findRfByDatacenter(keyspace)?.values() ?? [])].filter(rf => rf > 0)
    const to = String(Math.min(...factors))
    return factors.length > 0 ? [createCandidate('change-strategy', { keyspace: keyspace.name, to })] : []
  }
  const isRunning = (name: string) => !hasShownNodes(after) || before.datacenters.some(other => other.name === name)

  const changed = keyspaces.pairs.flatMap(pair => {
    if (pair.before.replication.kind === 'simple' && pair.after.replication.kind !== 'simple')
      return toStrategyChange(pair.after)

    const factors = listAnyFactorChanges(pair).filter(
      ({ datacenter, after: rf, before: old }) =>
        rf > 0 && (datacenter === undefined || old > 0 || isRunning(datacenter)),
    )
    if (factors.length === 0) return []
    const datacenter = factors.map(factor => factor.datacenter).join()
    const to = joinFactors(factors.map(factor => factor.after))
    return createCandidate('change-factor', { keyspace: pair.after.name, ...(datacenter && { datacenter }), to })
  })
  return [...keyspaces.added.filter(({ isSystem }) => isSystem).flatMap(toStrategyChange), ...changed]
}

/** Also covers a patch release. */
function listReleaseCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const releases = listClusterChanges(change).filter(({ kind }) => kind === 'release')
  const versions = unique(releases.flatMap(({ nodes }) => nodes.map(({ version }) => formatCassandraVersion(version))))
  return versions.slice(0, 1).map(to => createCandidate('upgrade', { to }))
}

function listSeedCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const edited = listClusterChanges(change).find(({ kind, key }) => kind === 'setting' && key === 'seed_provider')
  const seeds = edited && knownValue(edited.nodes[0]!.seeds)
  return seeds?.length ? [createCandidate('change-seeds', { to: seeds.map(({ value }) => value.text).join() })] : []
}

function listMeshCandidates(change: ChangedCluster): readonly CandidateProcedure[] {
  const match = matchInterfaces(change)
  const hostChanges = listHostChanges(match)

  const hosts = hostChanges.flatMap(({ kind, after }) => {
    const address = kind === 'added' && !after?.node && after?.addresses[0]?.address
    return address ? withEndpoint({ name: after.host.name, address: formatIpAddress(address) }, change.after) : []
  })

  // Foretell's placeholder stands for a new key too.
  const edits = listTunnelEdits(match)
  const rekeyed = [
    ...hostChanges.flatMap(host => findRotationPlan(host)?.options.node ?? []),
    ...edits.flatMap(({ change: { option }, peer }) =>
      option === 'PublicKey' && peer?.after?.section.publicKey.kind === 'unknown'
        ? (peer.before?.remote?.host.name ?? [])
        : [],
    ),
  ]

  // Another machine in the place of a node has another key too.
  const isReplaced = (name: string) =>
    change.nodes.some(
      pair =>
        pair.before.name === name && (findMissingOption(change, pair) || findPendingReplacement(change, pair.after)),
    )

  const [mtu] = edits.flatMap(({ change: { option }, interfaces }) =>
    option === 'MTU' ? (knownValue(interfaces.after.file.interface.mtu) ?? []) : [],
  )
  return [
    ...(hosts[0] ? [createCandidate('add-site', { datacenter: hosts[0].name, hosts })] : []),
    ...unique(rekeyed)
      .filter(node => !isReplaced(node))
      .map(node => createCandidate('rotate-key', { node })),
    ...(mtu === undefined ? [] : [createCandidate('change-mtu', { to: String(mtu) })]),
  ]
}
