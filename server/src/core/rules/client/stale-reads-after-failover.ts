import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { nameRulePage } from '../../format/commands.ts'
import { formatDuration } from '../../format/duration.ts'
import { bulletList, joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import { listFailoverDatacenters, listLocalDatacenters } from '../../model/client/client-routing.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { checkProfiles, hasReplicasIn, locateSetting } from '../shared/client-checks.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'client/stale-reads-after-failover',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  traits: ['next-weakness'],
  title: 'stale reads after a driver failover',
  description: 'Reports a client that fails over to another datacenter at LOCAL_ONE or LOCAL_QUORUM.',
  rationale: joinParagraphs(
    'The client may read stale data at two times:',
    bulletList(
      joinSentences(
        'After the failover: the other datacenter may not have the latest writes yet.',
        'A write at a local consistency level waits only for local replicas.',
      ),
      joinSentences(
        'After the outage: the driver returns to the local nodes as soon as they accept connections.',
        'They may still lack the writes that they missed.',
      ),
    ),
  ),
  remedy: joinParagraphs(
    'When the local datacenter comes back, keep clients away until its nodes are up to date:',
    numberedList(
      joinSentences(
        'Start the nodes that were down with `-Dcassandra.start_native_transport=false`.',
        'This keeps their client port closed.',
      ),
      'Wait until all hints are delivered.',
      `If the outage was longer than the hint window (\`max_hint_window\`), run ${formatRepair({ on: 'these nodes' })}.`,
      'Run `nodetool enablebinary` on these nodes to let clients connect.',
    ),
    joinSentences(
      'Reads may still be stale while clients use the remote datacenter.',
      "To disable failover, remove `allow-for-local-consistency-levels` from the driver's configuration.",
    ),
  ),
  sources: ['Java driver: BasicLoadBalancingPolicy.onUp', 'cassandra.yaml: max_hint_window'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = LOCAL_QUORUM
  advanced.load-balancing-policy.dc-failover {
    max-nodes-per-remote-dc = 2
    allow-for-local-consistency-levels = true
#                                        ^^^^ info[client/stale-reads-after-failover]: 3 hours
  }
}
`,
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = LOCAL_QUORUM
}
`,
  check: cluster =>
    checkProfiles(cluster, function* ({ client, profile, target, name }) {
      const level = knownValue(profile.consistency)
      const [local] = listLocalDatacenters(cluster, client, profile)
      const remote = listFailoverDatacenters(cluster, client, profile).filter(
        datacenter => !target || hasReplicasIn(target.replication, datacenter),
      )
      if (level === undefined || !isLocalLevel(level) || local === undefined || remote.length === 0) return
      const { allowsLocalLevels, localDatacenter } = profile.loadBalancing
      if (localDatacenter.kind === 'absent' && remote.includes(local)) return
      const windows = cluster.nodes.flatMap(node => knownValue(getNumberSetting(node, 'max_hint_window')) ?? [])
      const window = windows.length > 0 && ` (${formatDuration(windows.reduce((a, b) => Math.min(a, b)))})`
      yield {
        span: locateSetting(client, allowsLocalLevels, profile.consistency),
        effect: 'informs',
        headline: text`${name} may read stale data at ${level} after it fails over to ${formatDatacenters(remote, 3)}`,
        detail: joinSentences(
          `It may do so again when it returns to ${local}.`,
          `After an outage, keep the client port of the nodes in ${local} closed until all hints are delivered.`,
          msg`If the outage was longer than the hint window${window}, first run ${formatRepair({ on: 'those nodes' })}.`,
        ),
        help: text`After an outage, follow the steps in ${nameRulePage('client/stale-reads-after-failover')}`,
      }
    }),
})
