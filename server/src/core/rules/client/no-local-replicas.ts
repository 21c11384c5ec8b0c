import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { mentionPlan } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTextParagraphs, joinTexts, text } from '../../format/text.ts'
import { listLocalDatacenters } from '../../model/client/client-routing.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import { defineRule } from '../rule.ts'
import { checkProfiles, hasReplicasIn, locateSetting } from '../shared/client-checks.ts'
import { adviseOnFirstReplicas } from '../shared/replica-advice.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'

export default defineRule({
  id: 'client/no-local-replicas',
  scope: 'cluster',
  effects: ['never-works', 'informs'],
  certainty: 'proven',
  affects: 'simulated',
  title: "no replicas in the client's local datacenter",
  description: "Reports a client whose keyspace has no replicas in the client's local datacenter.",
  rationale: joinParagraphs(
    joinSentences(
      "Requests at LOCAL_ONE and LOCAL_QUORUM always fail, because they need replicas in the client's datacenter.",
      'Driver failover does not help.',
      'The driver tries two local nodes, and gives up before it tries a remote node.',
    ),
    'At other consistency levels, every request waits for replicas in another datacenter.',
  ),
  remedy: joinTextParagraphs(
    "Set the client's `local-datacenter` to a datacenter that has replicas.",
    joinTexts(
      text`To add local replicas instead, follow ${mentionPlan('change-factor', '--keyspace KEYSPACE --dc DATACENTER --to RF')}.`,
      'Keep the client out of that datacenter until the plan has filled the new replicas, or its reads will miss data.',
    ),
  ),
  errorMessages: ['Not enough replicas available for query at consistency …'],
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Java driver: DefaultRetryPolicy.onUnavailable'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'keyspace', minSeverity: 'error' },
  ],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.2.11:9042", "10.20.2.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc2
#                                                ^^^ error[client/no-local-replicas]: LOCAL_QUORUM
  basic.request.consistency = LOCAL_QUORUM
}
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.2.11:9042", "10.20.2.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc2
#                                                ^^^ info[client/no-local-replicas]: default level LOCAL_ONE
}
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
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
      const { consistency, loadBalancing } = profile
      const [local, second] = listLocalDatacenters(cluster, client, profile)
      if (!target || local === undefined || second !== undefined || consistency.kind !== 'known') return
      const { keyspace, replication } = target
      if (hasReplicasIn(replication, local)) return
      const fails = isLocalLevel(consistency.value)
      const others = cluster.datacenters.filter(datacenter => hasReplicasIn(replication, datacenter.name))
      const intro = others.length > 0 ? msg`Move the client to a datacenter with replicas (${others}), or ` : ''
      const help = adviseOnFirstReplicas(keyspace, [local], intro)
      yield {
        span: locateSetting(client, loadBalancing.localDatacenter, client.keyspace),
        effect: fails && consistency.span ? 'never-works' : 'informs',
        basis: [loadBalancing.localDatacenter, client.keyspace, consistency],
        headline: text`${name} uses datacenter ${local}, where keyspace ${keyspace.name} has no replicas`,
        detail: fails
          ? `Every request at ${consistency.span ? '' : 'the default level '}${consistency.value} will fail.`
          : 'Every request will wait for another datacenter.',
        help: mayStoreIn(keyspace, local)
          ? help
          : `Move the client to a datacenter with replicas, because foretell.yaml keeps the keyspace out of ${local}`,
        related: [{ span: keyspace.statement, message: `replication of keyspace ${keyspace.name}` }],
        entities: [keyspace, datacenterEntity(cluster, local)],
      }
    }),
})
