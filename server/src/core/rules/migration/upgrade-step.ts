/**
 * Reports the steps that a planned upgrade needs in addition to file changes, in the order in which to perform them.
 */
import { isSeriesBefore, isSince } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { findJavaSupport } from '../jvm/java-support-table.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/upgrade-step',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'manual steps of a major upgrade',
  description: joinSentences(
    'Reports the manual steps of an upgrade to a new major version.',
    'You need these steps in addition to any changes in the configuration files.',
    'The target version is `upgradeTo` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'An upgrade takes more than new binaries and edited files. It may need another Java version, and new storage',
    'formats are enabled in stages. Since Cassandra 6.0, you must also initialize the Cluster Metadata Service (CMS).',
  ),
  remedy: 'Add the steps to your upgrade plan, in the order given.',
  sources: [
    'Cassandra: StorageCompatibilityMode (Use this during rolling upgrades to a new major Cassandra version)',
    'Cassandra: CMSAdmin (Upgrade from gossip and initialize CMS)',
    'Cassandra: GossipProcessor',
    'cassandra.in.sh (Cassandra … requires Java …)',
  ],
  supersededBy: [{ rule: 'migration/path-not-supported', sharing: 'cluster' }],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "4.1"
upgradeTo: "5.0"
#- dc1/db1/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[migration/upgrade-step]: UPGRADING
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const target = cluster.config.upgradeTo?.series
    const first = cluster.nodes.find(({ version }) => version.stated)
    if (target === undefined || !first || !isSeriesBefore(first.version.series, target)) return
    // An upgrade within 4.x needs only file changes.
    if (first.version.series[0] === target[0]) return
    const message = joinSentences(
      describeJavaStep(first, target),
      describeCompatibilityStep(first, target),
      describeMetadataStep(cluster, first, target) ??
        `Until all nodes run Cassandra ${target}, do not change the schema, run repair or add nodes.`,
      isSince(target, '5.0') &&
        joinSentences(
          'As the last step of the upgrade,',
          'set storage_compatibility_mode to `UPGRADING` on all nodes, and then to `NONE`.',
          `Once you set \`UPGRADING\`, you cannot roll back to ${first.version.series}.`,
        ),
    )
    yield { span: first.span, message, entities: [cluster] }
  },
})

/**
 * Describes the Java upgrade, if one is needed. It comes first, to a version that both Cassandra versions accept if
 * there is one.
 */
function describeJavaStep({ version, config }: Node, target: VersionSeries): string | undefined {
  const support = findJavaSupport(target)
  const currentJavas =
    config.java === undefined ? (findJavaSupport(version.series)?.defaultVersions ?? [8]) : [config.java]
  const tooOld = currentJavas.find(java => support?.accepts(java) === false)
  return tooOld === undefined
    ? undefined
    : joinSentences(
        `Java ${tooOld} is too old for Cassandra ${target}, which needs ${support!.description}.`,
        'Upgrade Java before Cassandra.',
      )
}

/**
 * Describes the compatibility mode to set during the upgrade. By default, 5.0 writes data that 4.x can read, but 6.0
 * does not stay compatible.
 */
function describeCompatibilityStep(node: Node, target: VersionSeries): string | undefined {
  if (!isSince(target, '6.0')) return undefined
  const mode = isSeriesBefore(node.version.series, '5.0') ? 'CASSANDRA_4' : 'CASSANDRA_5'
  return joinSentences(
    `Set \`storage_compatibility_mode: ${mode}\` on each node when you upgrade it,`,
    'or the old version will not be able to read its files.',
  )
}

/**
 * Describes how to set up the cluster metadata service (CMS) of 6.0 and later. The service starts with a single member
 * and is unavailable while that node is down.
 */
function describeMetadataStep({ datacenters }: Cluster, { version }: Node, target: VersionSeries): string | undefined {
  if (!isSeriesBefore(version.series, '6.0') || !isSince(target, '6.0')) return undefined
  const factors = datacenters.map(({ name, nodes }) => `${name}:${Math.min(3, nodes.length)}`)
  const factorArguments = factors.length > 0 && factors.length < 6 ? ` ${factors.join(' ')}` : ''
  return joinSentences(
    `When all nodes run ${target}, run \`nodetool cms initialize\` on one of them`,
    `and then \`nodetool cms reconfigure${factorArguments}\`.`,
    'Until then, do not change the schema, run repair or add nodes.',
  )
}
