import { isSeriesBefore } from '../../catalog/cassandra-version.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { namePlan, text } from '../../format/text.ts'
import { defineRule } from '../rule.ts'
import { listUpgradeSteps } from '../shared/upgrade-requirements.ts'

export default defineRule({
  id: 'migration/upgrade-step',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  title: 'manual steps of a major upgrade',
  description: joinSentences(
    'Reports the manual steps that a major upgrade needs in addition to configuration changes.',
    'The target version is `upgradeTo` in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'New binaries and edited files are not enough for a major upgrade:',
    bulletList(
      'You may need another Java version.',
      'You must enable new storage formats in stages.',
      'For Cassandra 6.0 and later, you must initialize the Cluster Metadata Service (CMS).',
    ),
  ),
  remedy: 'Add the reported steps to your upgrade plan, in the same order.',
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
    const target = cluster.config.upgradeTo
    const first = cluster.nodes.find(({ version }) => version.stated)
    if (!target || !first || !isSeriesBefore(first.version.series, target.series)) return
    // An upgrade within 4.x needs nothing beyond an ordinary rolling upgrade.
    if (first.version.series[0] === target.series[0]) return
    yield {
      span: first.span,
      headline: `The upgrade to Cassandra ${target.series} needs manual steps`,
      detail: joinSentences(...listUpgradeSteps(cluster, target).map((step, i) => `(${i + 1}) ${step}`)),
      help: text`Follow ${namePlan('upgrade', { to: target.series })}`,
      entities: [cluster],
    }
  },
})
