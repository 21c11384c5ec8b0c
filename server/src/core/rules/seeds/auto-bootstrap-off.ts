/** auto_bootstrap: false is for the first nodes of a datacenter, not for a file that stays. */

import { memo } from '../../cache/memo.ts'
import { say, sentences } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { seedMap, seedNodes } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/auto-bootstrap-off',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'node that joins without its data',
  why: sentences(
    'With auto_bootstrap: false a new node takes over its part of the data without copying it,',
    'and answers reads with nothing. It may not replace a dead node.',
  ),
  remedy: sentences(
    'Remove the line.',
    'Keep it only while a new datacenter is built, which nodetool rebuild then fills:',
    'declare that datacenter as joining in foretell.yaml.',
  ),
  sources: [
    'Cassandra: StorageService.shouldBootstrap',
    'Cassandra: StorageService (Replacing a node without bootstrapping …)',
  ],
  yieldsTo: [unlessLoopback],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
auto_bootstrap: false
#               ^^^^^ 💡 warning[seeds/auto-bootstrap-off]: db3
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    const places = placesWithoutBootstrap(cluster)
    const [first, ...rest] = places
    if (!first) return
    const nodes = places.flatMap(place => place.nodes)
    yield {
      at: first.at,
      message: sentences(
        say`\`auto_bootstrap: false\`: a node that joins with the file of ${nodes} copies no data`,
        'and answers reads with nothing. Remove the line.',
      ),
      see: rest.slice(0, 20).map(place => ({ at: place.at, message: say`${place.nodes} too` })),
      about: [cluster],
      concerns: nodes.flatMap(node => [node, settingOf(node, 'auto_bootstrap')]),
      fixes: () => [
        { title: 'Write true', safe: false, edits: places.map(place => ({ at: place.at, newText: 'true' })) },
      ],
    }
  },
})

const autoBootstrap: (node: Node) => Fact<boolean> = memo(node => booleanSetting(node, 'auto_bootstrap'))

interface Place {
  readonly at: Span
  readonly nodes: Node[]
}

/** Where the line stands, but for datacenters that are being built and for nodes that copy nothing anyway. */
function placesWithoutBootstrap(cluster: Cluster): readonly Place[] {
  const building = new Set<string>(
    cluster.datacenters
      .filter(
        ({ declared, nodes }) =>
          declared?.state !== undefined || nodes.every(node => node.declared.state !== undefined),
      )
      .map(({ name }) => name),
  )
  const places: Place[] = []
  for (const [node, seeds] of seedMap(cluster).listOf) {
    const setting = autoBootstrap(node)
    if (setting.kind !== 'known' || !setting.span || setting.value) continue
    if (building.has(knownValue(node.location.datacenter) ?? '')) continue
    // Its own seed: it would not stream anyway. A host name may be itself.
    if (seedNodes(seeds).has(node) || seeds.some(seed => seed.target === 'name')) continue
    const there = places.find(place => place.at.file === setting.span!.file)
    if (there) there.nodes.push(node)
    else places.push({ at: setting.span, nodes: [node] })
  }
  return places
}
