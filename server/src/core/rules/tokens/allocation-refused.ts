/** Token allocation needs as many racks as the factor it is told, or one. */

import { linesSince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import { allocationFactorKey, allocationFactorOf } from '../../model/node/allocation-factor.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessOutOfRange, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'tokens/allocation-refused',
  scope: 'datacenter',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: linesSince('4.0'),
  title: 'token allocation for more replicas than there are racks',
  why: 'With allocate_tokens_for_local_replication_factor Cassandra spreads tokens rack by rack. With two racks and a factor of three it gives up: the next node that joins is refused.',
  remedy: 'Set the factor to the number of racks where the keyspaces allow it, or add a rack.',
  sources: ['Cassandra: TokenAllocation (the number of racks … is lower than its replication factor)'],
  yieldsTo: [...untilNamesAreRight, unlessOutOfRange],
  bad: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ 💡 warning[tokens/allocation-refused]: 2 racks
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ 💡 error[tokens/allocation-refused]: for db3, and it does not join
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- foretell.yaml
nodes: { db3: { state: new } }
`,
  ],
  good: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
`,
  *check(datacenter) {
    const { racks, racksUnknown, cluster, name, nodes } = datacenter
    if (racksUnknown || racks.length < 2 || !isComplete(cluster)) return
    const allocating = nodes.filter(node => {
      const factor = allocationFactorOf(node)
      return factor !== undefined && racks.length < factor
    })
    const first = allocating.find(node => node.declared.state === 'new') ?? allocating[0]
    if (!first) return
    const written = numberSetting(first, allocationFactorKey)
    const factor = knownValue(written)!
    const refused = refusedNow(
      nodes,
      racks.map(rack => rack.nodes),
    )
    yield {
      at: (written.kind === 'known' && written.span) || first.span,
      effect: refused ? 'never-works' : 'breaks-later',
      message: sentences(
        say`${name} has ${racks.length} racks, fewer than ${factor}: no tokens are found for`,
        say`${refused ?? 'the next node in one of them'}, and it does not join.`,
        say`Set ${allocationFactorKey} to ${racks.length}, if no keyspace has more copies there, or add a rack.`,
      ),
      see: racks.slice(0, 5).flatMap(rack => {
        const place = rack.nodes[0]!.location.rack
        return place.kind === 'known' && place.span ? [{ at: place.span, message: `rack ${rack.name}` }] : []
      }),
      about: [datacenter],
      concerns: allocating.slice(0, 50).flatMap(node => [node, settingOf(node, allocationFactorKey)]),
      fixes: () => {
        const copies = cluster.keyspaces.map(keyspace => factorsOf(keyspace)?.get(name)?.total ?? 0)
        if (copies.some(count => count > racks.length)) return []
        const places = placesOf(allocating, node => placeOf(numberSetting(node, allocationFactorKey)))
        return [
          {
            title: `Write ${racks.length}`,
            safe: false,
            edits: places.map(place => ({ at: place.at, newText: String(racks.length) })),
          },
        ]
      },
    }
  },
})

/** Nodes that are refused in any order of joining; undefined when only a later one will be. */
function refusedNow(nodes: readonly Node[], racks: readonly (readonly Node[])[]): readonly Node[] | undefined {
  const fresh = nodes.filter(node => node.declared.state === 'new')
  if (fresh.length === 0) return undefined
  if (fresh.length === nodes.length) return racks.filter(rack => rack.length >= 2).length >= 2 ? fresh : undefined
  const late = fresh.filter(node =>
    racks.some(rack => rack.includes(node) && rack.some(other => other.declared.state !== 'new')),
  )
  return late.length > 0 ? late : undefined
}
