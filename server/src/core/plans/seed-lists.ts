/** Lists of seeds as a step leaves them, and how running nodes take them up. */
import { isCertainlySince } from '../catalog/release.ts'
import { findSeedsScalar } from '../model/node/identity-settings.ts'
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { parseCassandraYaml } from '../syntax/yaml/cassandra-yaml.ts'
import type { FileDrafts } from './file-drafts.ts'
import { getReloadSeedsCommand } from './operator-commands.ts'
import type { ClusterState, StepAction } from './procedure.ts'
import { buildRestartActions } from './rolling-restart.ts'

/** Writes every node's list anew; entries are as written, without blanks. */
export function writeSeeds(
  drafts: FileDrafts,
  { cluster }: ClusterState,
  update: (seeds: readonly string[]) => readonly string[],
): void {
  for (const path of new Set(cluster.nodes.flatMap(({ yaml }) => yaml?.file.path ?? []))) {
    const text = drafts.read(path)
    const scalar = findSeedsScalar(parseCassandraYaml({ path, text }))
    if (!scalar || scalar.placeholder) continue
    const seeds = scalar.text.split(',').flatMap(seed => seed.trim() || [])
    const newSeeds = update(seeds)
    if (newSeeds.join() === seeds.join()) continue
    const separator = scalar.text.includes(', ') ? ', ' : ','
    drafts.write(path, `${text.slice(0, scalar.span.start)}"${newSeeds.join(separator)}"${text.slice(scalar.span.end)}`)
  }
}

/** Nodes read the list at their start; from 4.0 on also when they are told to. */
export function buildSeedReloadActions(state: ClusterState): readonly StepAction[] {
  const { nodes, name } = state.cluster
  const command =
    nodes.every(({ version }) => isCertainlySince(version, '4.0')) && getReloadSeedsCommand(nodes[0]!.version.series)
  return command ? [{ kind: 'run', on: `each node of ${name}`, command }] : buildRestartActions(state, nodes)
}

/** Two of a datacenter's nodes, in different racks where there are: one may be down, and joining still works. */
export function chooseSeeds(nodes: readonly Node[]): readonly string[] {
  const [first, ...rest] = nodes
  const second = rest.find(node => knownValue(node.location.rack) !== knownValue(first!.location.rack)) ?? rest[0]
  return [first, second].flatMap(node => (node && knownValue(node.addresses.effectiveBroadcast)) ?? [])
}
