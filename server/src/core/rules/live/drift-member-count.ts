import { noFailure } from '../../analysis/network/reachability.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { text, type Wording } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { compareMemberCounts } from '../../model/observed/cluster-membership.ts'
import { listOutputDifferences } from '../../model/observed/differences.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { adviseOnDownNodes } from '../../simulation/recovery/down-node-advice.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { defineRule } from '../rule.ts'
import { reportDifference } from '../shared/output-differences.ts'

const compose = `
#- compose.yaml
services:
  db1:
    image: cassandra:5.0
    environment: { CASSANDRA_CLUSTER_NAME: orders, CASSANDRA_SEEDS: db1 }
  db2:
    image: cassandra:5.0
    environment: { CASSANDRA_CLUSTER_NAME: orders, CASSANDRA_SEEDS: db1 }
#- status.txt (just saved)
$ docker compose exec db2 nodetool status
Datacenter: datacenter1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack`

export default defineRule({
  id: 'live/drift-member-count',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'ring with another number of members than the deployment',
  description: joinParagraphs(
    'Reports saved nodetool output that lists more or fewer members than the files declare pods or containers.',
    'The output must have the cluster name of the files, or a command line that names one of their pods or containers.',
  ),
  rationale: joinSentences(
    'A pod that starts with an empty volume joins as a new member, and its old self stays in the ring as a down node.',
    'A pod that is missing from the ring has not started, or has formed a cluster of its own.',
  ),
  remedy: bulletList(
    `If a down member and its volume are gone for good, and live nodes have replicas of all its data, remove it with \`nodetool removenode HOST_ID\`. Then run ${formatRepair()}.`,
    'If a pod is missing, save `nodetool status` from every pod, and compare the outputs.',
  ),
  sources: ['Measured: nodetool status lists every member, up or down, 3.11.19 to 6.0-alpha2'],
  invalid: `${compose}
UN  172.18.0.2  12 GiB  16      100.0%            ...      rack1
UN  172.18.0.3  12 GiB  16      100.0%            ...      rack1
DN  172.18.0.9  12 GiB  16      100.0%            ...      rack1
#   ^^^^^^^^^^ warning[live/drift-member-count]: removenode
`,
  moreInvalid: [
    `${compose}
UN  172.18.0.2  12 GiB  16      100.0%            ...      rack1
#   ^^^^^^^^^^ info[live/drift-member-count]: 3 members
UN  172.18.0.3  12 GiB  16      100.0%            ...      rack1
UN  172.18.0.4  12 GiB  16      100.0%            ...      rack1
`,
    `${compose}
UN  172.18.0.3  90 KiB  16      100.0%            ...      rack1
#   ^^^^^^^^^^ warning[live/drift-member-count]: only 1
`,
  ],
  valid: `${compose}
UN  172.18.0.2  12 GiB  16      100.0%            ...      rack1
DN  172.18.0.3  12 GiB  16      100.0%            ...      rack1
`,
  *check(cluster) {
    for (const { datacenter, declared, members, leftovers } of compareMemberCounts(cluster)) {
      const place = datacenter === undefined ? 'The ring' : `Datacenter ${datacenter}`
      const { span, views } = (leftovers[0] ?? members[0]!).observed!
      const common = {
        span: views[0]?.record.address?.span ?? span,
        related: [{ span: declared[0]!.span, message: 'declared here' }],
        entities: [cluster.datacenters.find(({ name }) => name === datacenter) ?? cluster],
      }
      const counts = msg`${members.length} [member|members], but the files declare ${declared.length}`

      const difference = listOutputDifferences(cluster, 'count').find(({ count }) => count.datacenter === datacenter)

      if (leftovers.length > 0)
        yield {
          ...common,
          headline: text`Down [member|members] ${leftovers} [is|are] probably left over from earlier pods or containers`,
          detail: `${place} has ${counts}, and as many are up. The others still own ranges, which lack a replica.`,
          // A plan needs every member to match a node of the files.
          help: adviseOnLeftovers(cluster, leftovers),
        }
      else if (difference && members.length > declared.length)
        yield reportDifference(cluster, difference, {
          ...common,
          effect: difference.isFound ? 'breaks-later' : 'informs',
          headline: `${place} has ${counts}`,
          help: 'Add the missing nodes to the files. If some have left since, save the output again',
        })
      else if (difference)
        yield reportDifference(cluster, difference, {
          ...common,
          headline: `${place} has only ${counts}`,
          detail: 'The others have not started, or have formed clusters of their own with separate data.',
          help: 'Save `nodetool status` again from every pod or container, and check the outputs together',
        })
    }
  },
})

function adviseOnLeftovers(cluster: Cluster, nodes: readonly Node[]): Wording {
  const scenario = buildScenario(cluster)
  const options = { nodes, removes: true, omitsNames: true }
  return adviseOnDownNodes(scenario, addDownNodes(scenario, noFailure), options).fallback
}
