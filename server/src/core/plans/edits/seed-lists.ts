/** Edits to seed lists, and the actions that make running nodes load them. */

import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { listSeedTexts } from '../../changes/setting-changes.ts'
import { unique } from '../../collections/lists.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { findSeedsScalar } from '../../model/node/identity-settings.ts'
import type { Node, SeedEntry } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import { listDatacenterNodes } from '../commands/data-commands.ts'
import { getReloadSeedsCommand } from '../commands/operator-commands.ts'
import type { PlanClusterState, PlanStepAction } from '../procedure.ts'
import { findTypedNode } from '../requests/typed-edit.ts'
import { buildRestartActions } from '../steps/rolling-restart.ts'
import type { PlanFileDrafts } from './file-drafts.ts'

/** Rewrites the seed list of every node. `update` receives the entries as written, without surrounding spaces. */
export function writeSeeds(
  drafts: PlanFileDrafts,
  { cluster }: PlanClusterState,
  update: (seeds: readonly string[]) => readonly string[],
): void {
  for (const path of new Set(cluster.nodes.flatMap(({ yaml }) => yaml?.file.path ?? [])))
    writeSeedsOfFile(drafts, path, update)
}

export function writeSeedsOfFile(
  drafts: PlanFileDrafts,
  path: string,
  update: (seeds: readonly string[]) => readonly string[],
): void {
  const text = drafts.read(path)
  const scalar = findSeedsScalar(parseCassandraYaml({ path, text }))
  if (!scalar || scalar.placeholder) return

  const seeds = scalar.text.split(',').flatMap(seed => seed.trim() || [])
  const newSeeds = update(seeds)
  if (newSeeds.join() === seeds.join()) return
  const separator = scalar.text.includes(', ') ? ', ' : ','
  drafts.write(path, `${text.slice(0, scalar.span.start)}"${newSeeds.join(separator)}"${text.slice(scalar.span.end)}`)
}

/** Returns the seed list that the user has typed, if it is new, the same for all nodes, and has only these members. */
export function findTypedSeeds({ typed }: PlanClusterState, members: readonly Node[]): readonly string[] | undefined {
  const lists = (typed?.change.nodes ?? []).map(listSeedTexts)
  const seeds = lists[0]?.after
  const names = new Set(members.flatMap(listSeedNames))
  const isUsable =
    lists.every(list => list?.after.join() === seeds?.join()) &&
    lists.some(list => list?.before.join() !== seeds?.join())
  return isUsable && seeds?.length && seeds.every(seed => names.has(normalizeIpAddress(seed) ?? seed))
    ? seeds
    : undefined
}

/**
 * Gives every node seeds in a new datacenter. Those that the user has typed are final. Only a named procedure goes on
 * to add some to a list that has none there.
 */
export function draftDatacenterSeeds(drafts: PlanFileDrafts, state: PlanClusterState, datacenter: string): void {
  const nodes = listDatacenterNodes(state.cluster, datacenter)
  const names = new Set(nodes.flatMap(listSeedNames))
  const isLocal = ({ address, host }: SeedEntry): boolean => names.has(address ?? host)
  const listSeeds = (node: Node | undefined) => node && knownValue(node.seeds)?.map(({ value }) => value)

  const typedLists = state.cluster.nodes.map(({ name }) => listSeeds(findTypedNode(state, name)))
  const typedLocal = typedLists.find(seeds => seeds?.some(isLocal))?.filter(isLocal)
  const added = typedLocal?.map(({ text }) => text) ?? chooseSeeds(nodes)

  for (const [index, node] of state.cluster.nodes.entries()) {
    const typed = typedLists[index]
    const isFinal = typed !== undefined && typedLocal !== undefined && (state.typed!.isLastStage || typed.some(isLocal))
    if (node.yaml && (isFinal || !listSeeds(node)?.some(isLocal)))
      writeSeedsOfFile(drafts, node.yaml.file.path, seeds =>
        isFinal ? typed.map(({ text }) => text) : unique([...seeds, ...added]),
      )
  }
}

/**
 * Builds the actions that apply new seed lists. Nodes read the list at startup, and in 4.0 and later also on `nodetool
 * reloadseeds`.
 */
export function buildSeedReloadActions(state: PlanClusterState): readonly PlanStepAction[] {
  const { nodes } = state.cluster
  const command =
    nodes.every(({ version }) => isVersionCertainlySince(version, '4.0')) &&
    getReloadSeedsCommand(nodes[0]!.version.series)
  return command
    ? [{ kind: 'run', purpose: 'reload-seeds', on: 'each node', command }]
    : buildRestartActions(state, nodes)
}

/**
 * Chooses two nodes of a datacenter as seeds, from different racks if possible, so that nodes can still join while one
 * seed is down.
 */
export function chooseSeeds(nodes: readonly Node[]): readonly string[] {
  const [first, ...rest] = nodes
  const second = rest.find(node => knownValue(node.location.rack) !== knownValue(first!.location.rack)) ?? rest[0]
  return [first, second].flatMap(
    node => (node && (knownValue(node.addresses.effectiveBroadcast) ?? listSeedNames(node)[0])) ?? [],
  )
}

/** Lists the addresses and host names by which a seed list can name this node alone. */
export function listSeedNames({ knownAddresses, deployed, deployment }: Node): readonly string[] {
  const isShared = (name: string) => deployment?.sharedHostNames.includes(name)
  // Other pods resolve the name of a pod only together with its service.
  const isResolvable = (name: string) => deployment?.kind !== 'kubernetes' || name.includes('.')
  return [...knownAddresses, ...(deployed?.hostNames ?? []).filter(name => isResolvable(name) && !isShared(name))]
}
