import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { type Text, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Client } from '../../model/client/client.ts'
import {
  leavesDatacenterToChance,
  listContactDatacenters,
  usesEveryDatacenter,
} from '../../model/client/client-routing.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { defineRule } from '../rule.ts'
import { type ClientViolation, checkClients, locateSetting } from '../shared/client-checks.ts'

export default defineRule({
  id: 'client/remote-coordinators',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'client that does not keep to its own datacenter',
  description: joinSentences(
    'Reports a client that uses a local consistency level, but sends its requests to the nodes of every datacenter.',
    'Also reports one that leaves its local datacenter to the driver, and has contact points in several.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      "A local level counts the replicas in the coordinator's datacenter, wherever the client is.",
      'With round robin, one datacenter may confirm a write and another answer the next read, which then misses it.',
    ),
    'Round robin over all nodes is the default policy of gocql.',
    'The Python driver and Java driver 3 adopt the datacenter of the first contact point that they meet, wherever they run.',
  ),
  remedy: 'Use a datacenter-aware load balancing policy, and name the datacenter that is near the application.',
  sources: ['Cassandra: ConsistencyLevel', 'Java driver: BasicLoadBalancingPolicy.computeNodeDistance'],
  invalid: `
#- cluster: 2x3
#- app/db.py
from cassandra.cluster import Cluster
session = Cluster(['10.20.1.11', '10.20.1.12'], load_balancing_policy=RoundRobinPolicy()).connect()
session.default_consistency_level = ConsistencyLevel.LOCAL_QUORUM
#                                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[client/remote-coordinators]: DCAware
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- app/db.py
from cassandra.cluster import Cluster
cluster = Cluster(['10.20.1.11', '10.20.1.12', '10.20.2.11', '10.20.2.12'])
#                   ^^^^^^^^^^ warning[client/remote-coordinators]: sets no local datacenter
`,
    `
#- cluster: 2x3
#- app/db.py
from cassandra.cluster import Cluster
cluster = Cluster(['10.20.1.11', '10.20.1.12'], load_balancing_policy=RoundRobinPolicy())
#                   ^^^^^^^^^^ info[client/remote-coordinators]: LOCAL_ONE
`,
  ],
  valid: {
    replace: 'load_balancing_policy=RoundRobinPolicy(',
    with: "load_balancing_policy=DCAwareRoundRobinPolicy('dc1'",
  },
  check: cluster =>
    checkClients(cluster, function* ({ client, name }) {
      if (client.profiles.some(profile => leavesDatacenterToChance(cluster, client, profile)))
        return yield reportChance(cluster, client, name)

      const levels = client.profiles
        .filter(({ loadBalancing }) => usesEveryDatacenter(loadBalancing))
        .flatMap(({ consistency, serialConsistency }) => [consistency, serialConsistency])
        .flatMap(level => (level.kind === 'known' && isLocalLevel(level.value) ? level : []))
      const level = levels.find(({ span }) => span) ?? levels[0]
      if (!level || cluster.datacenters.length < 2) return
      const [contacted = 'NAME', second] = listContactDatacenters(cluster, client)
      yield {
        span: locateSetting(client, level),
        effect: level.span ? 'breaks-later' : 'informs',
        basis: [level],
        headline: text`${name} picks coordinators in every datacenter, so ${level.value} is not local`,
        detail: 'Its requests will cross datacenters, and a read may miss a write that another datacenter confirmed.',
        help: advisePolicy(client, second === undefined ? contacted : 'NAME'),
      }
    }),
})

function reportChance(cluster: Cluster, client: Client, name: Text): ClientViolation {
  const datacenters = formatList(listContactDatacenters(cluster, client))
  return {
    span: client.contactPoints[0]?.span ?? client.span,
    effect: client.isSetupJob ? 'informs' : 'breaks-later',
    headline: text`${name} sets no local datacenter, and has contact points in ${datacenters}`,
    detail:
      client.format === 'code'
        ? 'The driver adopts the datacenter of the first one that it meets, so an application can depend wholly on a remote datacenter.'
        : 'The driver cannot infer one from them, and will not open a session.',
    help: advisePolicy(client, 'NAME'),
  }
}

function advisePolicy({ format, driver }: Client, datacenter: string): string {
  if (format !== 'code') return "Set the local datacenter in the client's configuration"
  return `Use a datacenter-aware policy, such as ${code(driver!.localPolicy.replace(/\bDC\b/, () => datacenter))}`
}
