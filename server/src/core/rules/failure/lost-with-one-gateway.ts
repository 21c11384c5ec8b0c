import { filterUsedGroupRoutes } from '../../analysis/network/route-table.ts'
import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { evaluateWorkloadUses } from '../../simulation/tolerance/workload-tolerance.ts'
import { defineRule } from '../rule.ts'
import { supersededByFailedAssertion, supersededByLocationName } from '../shared/supersessions.ts'
import {
  getFailureEntities,
  groupBySmallestFailure,
  locateWorkloadUse,
  nameWorkloadUse,
} from '../shared/workload-findings.ts'
import { describeAssumptions, describeUnreachableReplicas, formatAffectedClientClause } from './failure-messages.ts'

/** Fixture files for three nodes that reach each other only through `hub`. */
const hubAndSpokes = `
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.0/24
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.0/24
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
#- dc1/db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.20.1.13/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.0/24
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
#- hub/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb4///////////////////A=
Address = 10.20.1.14/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25`

export default defineRule({
  id: 'failure/lost-with-one-gateway',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'requests that fail when one WireGuard gateway is down',
  description: joinParagraphs(
    joinSentences(
      'Reports client requests that fail when a single WireGuard gateway is down.',
      'A gateway is a host that forwards traffic for other hosts.',
    ),
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'When a gateway is down, the hosts behind it are unreachable,',
    'even if a second gateway could reach them.',
    'WireGuard selects one peer by AllowedIPs and never tries another route.',
  ),
  remedy: joinSentences(
    'Add direct tunnels between the nodes.',
    'Alternatively, when a gateway fails, move its AllowedIPs ranges to a standby gateway.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['WireGuard: AllowedIPs (cryptokey routing)', 'Measured: traffic is still routed to a peer that is down'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'failure/lost-with-one-node', sharing: 'use' },
    { rule: 'failure/lost-with-one-tunnel', sharing: 'use' },
    supersededByFailedAssertion,
  ],
  invalid: `
#- cluster: 1x3
${hubAndSpokes}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
#                           ^^^^^^^^^^^^ warning[failure/lost-with-one-gateway]: hub
`,
  moreInvalid: [
    `
#- cluster: 1x3
${hubAndSpokes}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1] }
#               ^^^^ info[failure/lost-with-one-gateway]: LOCAL_QUORUM is assumed
`,
  ],
  valid: `
#- cluster: 1x3
#- mesh: 3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  *check(keyspace) {
    if (!keyspace.cluster?.mesh) return
    for (const uses of groupBySmallestFailure(evaluateWorkloadUses(keyspace), 'gateway')) {
      const { workload, use } = uses[0]!
      const failures = uses.flatMap(tolerance => tolerance.failures[0]!.critical)
      const gateways = unique(failures.flatMap(({ units }) => units))
      const routedNodes = listNodesRoutedThrough(keyspace.cluster, gateways[0]!)
      yield {
        ...locateWorkloadUse(uses[0]!),
        restsOn: uses[0],
        headline: `${nameWorkloadUse(workload, use)} fails when gateway ${gateways[0]} is down`,
        detail: joinSentences(
          `Data will be unavailable${formatAffectedClientClause(uses)},`,
          `because the gateway carries the traffic of ${formatList(routedNodes, 4)}.`,
          describeUnreachableReplicas(failures[0]!),
          gateways.length > 1 && msg`The same applies to [gateway|gateways] ${gateways.slice(1)}.`,
          describeAssumptions(uses),
        ),
        help: 'Add direct tunnels between the nodes',
        ...getFailureEntities(keyspace, uses, failures),
      }
    }
  },
})

/** Lists the names of the nodes that send or receive traffic through a gateway. */
function listNodesRoutedThrough(
  cluster: Parameters<typeof getClusterAnalysisInput>[0],
  gateway: string,
): readonly string[] {
  const { topology, network } = getClusterAnalysisInput(cluster)
  const gatewayIndex = network?.hosts.indexOf(gateway) ?? -1
  if (!network || gatewayIndex < 0) return []
  const usesGateway = network.chains.map(({ via }) => via.includes(gatewayIndex))
  const nodes = new Set<number>()
  for (const { to } of filterUsedGroupRoutes(network.routes, route => usesGateway[route] === true))
    for (const node of to) nodes.add(node)
  return [...nodes].sort((a, b) => a - b).map(node => topology.nodes[node]!.name)
}
