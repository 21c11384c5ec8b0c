/** What a planned upgrade needs beside its files, in the order in which it is done. */
import { isBefore, isSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { sentences } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { javaOfRelease } from '../jvm/java-of-release-table.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'migration/upgrade-step',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'steps of an upgrade that no file shows',
  why: 'An upgrade is more than a new binary and a changed file: another Java, formats that are switched on in steps, and from 6.0 on a service for the metadata of the cluster that somebody starts.',
  remedy: 'Put the steps into the plan of the upgrade, in this order.',
  sources: [
    'Cassandra: StorageCompatibilityMode (Use this during rolling upgrades to a new major Cassandra version)',
    'Cassandra: CMSAdmin (Upgrade from gossip and initialize CMS)',
    'Cassandra: GossipProcessor',
    'cassandra.in.sh (Cassandra … requires Java …)',
  ],
  yieldsTo: [{ rule: 'migration/path-not-supported', sharing: 'cluster' }],
  bad: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "4.1"
upgradeTo: "5.0"
#- dc1/db1/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[migration/upgrade-step]: UPGRADING
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    const target = cluster.declared.upgradeTo?.line
    const first = cluster.nodes.find(({ release }) => release.stated)
    if (target === undefined || !first || !isBefore(first.release.line, target)) return
    // Within 4.x nothing but the files changes.
    if (first.release.line[0] === target[0]) return
    const message = sentences(
      javaStep(first, target),
      keptMode(first, target),
      metadataStep(cluster, first, target) ??
        `Until all nodes run ${target}, change no schema, repair nothing and add no node.`,
      isSince(target, '5.0') &&
        sentences(
          'Last set `storage_compatibility_mode` to UPGRADING on all nodes, then to NONE:',
          `from then on there is no way back to ${first.release.line}.`,
        ),
    )
    yield { at: first.span, message, about: [cluster] }
  },
})

/** Another Java comes first: one that both releases take, where there is one. */
function javaStep({ release, declared }: Node, target: ReleaseLine): string | undefined {
  const wanted = javaOfRelease(target)
  const now = declared.java === undefined ? (javaOfRelease(release.line)?.usual ?? [8]) : [declared.java]
  const tooOld = now.find(java => wanted?.takes(java) === false)
  return tooOld === undefined
    ? undefined
    : `Java ${tooOld} is too old for ${target}, which needs ${wanted!.words}: change that first.`
}

/** 5.0 writes what 4.x can read until it is told otherwise; 6.0 does not. */
function keptMode(node: Node, target: ReleaseLine): string | undefined {
  if (!isSince(target, '6.0')) return undefined
  const mode = isBefore(node.release.line, '5.0') ? 'CASSANDRA_4' : 'CASSANDRA_5'
  return sentences(
    `Give each node \`storage_compatibility_mode: ${mode}\` with the new release,`,
    'or the old one cannot read its files.',
  )
}

/** From 6.0 on a service keeps the cluster's metadata: it begins with one member, and is down with it. */
function metadataStep({ datacenters }: Cluster, { release }: Node, target: ReleaseLine): string | undefined {
  if (!isBefore(release.line, '6.0') || !isSince(target, '6.0')) return undefined
  const copies = datacenters.map(({ name, nodes }) => `${name}:${Math.min(3, nodes.length)}`)
  return sentences(
    `When all nodes run ${target}, run \`nodetool cms initialize\` on one of them`,
    `and then \`nodetool cms reconfigure${copies.length > 0 && copies.length < 6 ? ` ${copies.join(' ')}` : ''}\`;`,
    'until then change no schema, repair nothing and add no node.',
  )
}
