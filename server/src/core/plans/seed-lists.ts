/** Lists of seeds as a step leaves them, and how running nodes take them up. */
import { isCertainlySince } from '../catalog/release.ts'
import { seedsScalar } from '../model/node/identity-settings.ts'
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { parseCassandraYaml } from '../syntax/yaml/cassandra-yaml.ts'
import type { Drafts } from './file-drafts.ts'
import { reloadSeeds } from './operator-commands.ts'
import type { Action, Situation } from './procedure.ts'
import { restartOf } from './rolling-restart.ts'

/** Writes every node's list anew; entries are as written, without blanks. */
export function writeSeeds(
  drafts: Drafts,
  { cluster }: Situation,
  changed: (seeds: readonly string[]) => readonly string[],
): void {
  for (const path of new Set(cluster.nodes.flatMap(({ yaml }) => yaml?.file.path ?? []))) {
    const text = drafts.textOf(path)
    const scalar = seedsScalar(parseCassandraYaml({ path, text }))
    if (!scalar || scalar.placeholder) continue
    const seeds = scalar.text.split(',').flatMap(seed => seed.trim() || [])
    const next = changed(seeds)
    if (next.join() === seeds.join()) continue
    const separator = scalar.text.includes(', ') ? ', ' : ','
    drafts.write(path, `${text.slice(0, scalar.span.start)}"${next.join(separator)}"${text.slice(scalar.span.end)}`)
  }
}

/** Nodes read the list at their start; from 4.0 on also when they are told to. */
export function takeUpSeeds(now: Situation): readonly Action[] {
  const { nodes, name } = now.cluster
  const command = nodes.every(({ release }) => isCertainlySince(release, '4.0')) && reloadSeeds(nodes[0]!.release.line)
  return command ? [{ kind: 'run', on: `each node of ${name}`, command }] : restartOf(now, nodes)
}

/** Two of a datacenter's nodes, in different racks where there are: one may be down, and joining still works. */
export function seedsAmong(nodes: readonly Node[]): readonly string[] {
  const [first, ...rest] = nodes
  const second = rest.find(node => knownValue(node.location.rack) !== knownValue(first!.location.rack)) ?? rest[0]
  return [first, second].flatMap(node => (node && knownValue(node.addresses.effectiveBroadcast)) ?? [])
}
