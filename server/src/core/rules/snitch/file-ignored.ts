/** A place that is written down and not used: the snitch reads another file, or none. */

import { isCertainlyBefore } from '../../catalog/release.ts'
import { addTo } from '../../collections/groups.ts'
import { say, sentences } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { locationSources, topologyPlace, topologyTable } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { fileThing } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import { entryFor, type ParsedProperties, type PropertyEntry } from '../../syntax/properties/properties.ts'
import { type Report, rule } from '../rule.ts'
import { isVariable } from './variable-words.ts'

export default rule({
  id: 'snitch/file-ignored',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'datacenter and rack that the snitch does not use',
  why: sentences(
    'Only GossipingPropertyFileSnitch takes dc and rack from cassandra-rackdc.properties.',
    'SimpleSnitch, which is also what a container image starts with, puts every node in datacenter1, rack1.',
    'Before 6.0 GossipingPropertyFileSnitch also believes cassandra-topology.properties about a node that has not',
    'gossiped yet, so that a stale entry places it wrongly after a restart.',
  ),
  remedy: sentences(
    'Nodes without data: set endpoint_snitch to GossipingPropertyFileSnitch.',
    'Nodes with data refuse to start in another datacenter or rack than before:',
    'write their present names into cassandra-rackdc.properties first.',
  ),
  sources: [
    'Cassandra: GossipingPropertyFileSnitch',
    'Cassandra: SimpleSnitch',
    'Cassandra: StartupChecks.checkDatacenter',
    'docker-library/cassandra: docker-entrypoint.sh',
  ],
  yieldsTo: [
    { rule: 'snitch/simple-in-multi-datacenter', sharing: 'node' },
    { rule: 'snitch/address-overridden', sharing: 'node' },
  ],
  bad: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
endpoint_snitch: SimpleSnitch
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=rack1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=rack1
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
#  ^^^ warning[snitch/file-ignored]: SimpleSnitch
rack=rack7
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    yield* ignoredRackdc(cluster)
    yield* contradictedTopology(cluster)
  },
})

/** Nodes whose rackdc file says something that their snitch does not read: one finding for each snitch. */
function* ignoredRackdc(cluster: Cluster): Generator<Report> {
  const bySnitch = new Map<string, { readonly node: Node; readonly entry: PropertyEntry }[]>()
  for (const node of cluster.nodes) {
    const snitch = knownValue(node.snitch)
    const entry = ignoredEntry(node)
    if (snitch !== undefined && entry) addTo(bySnitch, snitch, { node, entry })
  }
  for (const [snitch, places] of bySnitch) {
    const [first, ...rest] = places
    const nodes = places.map(({ node }) => node)
    const place = placeOf(first!.node.snitch)
    yield {
      at: first!.entry.valueSpan,
      message: isVariable(first!.entry.valueSpan)
        ? ofVariables(nodes, snitch)
        : sentences(
            say`${snitch} does not read the cassandra-rackdc.properties of ${nodes}.`,
            whereTheyAre(nodes),
            'New nodes: use GossipingPropertyFileSnitch.',
            'Nodes that hold data refuse to start in another place: write the present names into the file first.',
          ),
      see: [
        ...(place ? [{ at: place, message: 'the snitch' }] : []),
        ...rest.slice(0, 20).map(({ node, entry }) => ({ at: entry.valueSpan, message: say`${node} too` })),
      ],
      about: [cluster],
      concerns: places.flatMap(({ node }) => [node, fileThing(node.rackdc!.file)]),
    }
  }
}

/** The entry point writes them into a file that the shipped snitch does not read. */
function ofVariables(nodes: readonly Node[], snitch: string): string {
  return sentences(
    say`The datacenter and rack that ${nodes} [is|are] given have no effect: ${snitch} does not read them.`,
    whereTheyAre(nodes),
    'Add CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch; nodes that hold data refuse to start with it.',
  )
}

/** Its `dc`, where the file says more than the shipped one and something else than what counts. */
function ignoredEntry(node: Node): PropertyEntry | undefined {
  const snitch = knownValue(node.snitch)
  const source = snitch === undefined ? undefined : locationSources[snitch]
  if (!node.rackdc || !source || source === 'rackdc') return undefined
  const dc = entryFor(node.rackdc, 'dc')
  const rack = entryFor(node.rackdc, 'rack')
  if (!dc || !rack || dc.placeholder || rack.placeholder) return undefined
  const [datacenter, inRack] = [dc.value.trim(), rack.value.trim()]
  if (/^dc1\/(?:rack1|rac1|r1)$/i.test(`${datacenter}/${inRack}`)) return undefined
  const isSame = knownValue(node.location.datacenter) === datacenter && knownValue(node.location.rack) === inRack
  return isSame ? undefined : dc
}

function whereTheyAre(nodes: readonly Node[]): string | undefined {
  const places = new Set(nodes.map(({ location }) => placeName(location)))
  const [place] = places
  return places.size === 1 && place !== undefined ? say`To Cassandra ${nodes} [is|are] in ${place}.` : undefined
}

function placeName({ datacenter, rack }: Node['location']): string | undefined {
  return datacenter.kind === 'known' && rack.kind === 'known' ? `${datacenter.value}, ${rack.value}` : undefined
}

/** Before 6.0 GossipingPropertyFileSnitch asks a topology file beside it about peers that have not gossiped yet. */
function* contradictedTopology(cluster: Cluster): Generator<Report> {
  const byAddress = new Map<string, Node>()
  for (const node of cluster.nodes) {
    const address = knownValue(node.addresses.effectiveBroadcast)
    if (address !== undefined && node.location.from === 'rackdc') byAddress.set(address, node)
  }
  const seen = new Set<ParsedProperties>()
  for (const reader of cluster.nodes) {
    const { topology } = reader
    if (!topology || seen.has(topology) || reader.location.from !== 'rackdc') continue
    if (!isCertainlyBefore(reader.release, '6.0')) continue
    seen.add(topology)
    for (const [address, entry] of topologyTable(topology).byAddress) {
      const node = byAddress.get(address)
      const report = node && !entry.placeholder && staleEntry(reader, node, entry)
      if (report) yield report
    }
  }
}

function staleEntry(reader: Node, node: Node, entry: PropertyEntry): Report | undefined {
  const there = topologyPlace(entry)
  const own = placeName(node.location)
  if (own === undefined || own === `${there.datacenter}, ${there.rack}`) return undefined
  const { file } = reader.topology!
  const place = placeOf(node.location.datacenter)
  return {
    at: entry.valueSpan,
    message: sentences(
      say`${node} is in ${own}, but ${baseName(file.path)} says ${there.datacenter}, ${there.rack}.`,
      say`${reader} believes that until ${node} gossips. Delete the file.`,
    ),
    see: place ? [{ at: place, message: say`what ${node} says` }] : [],
    about: [fileThing(file)],
    concerns: [reader, node],
  }
}
