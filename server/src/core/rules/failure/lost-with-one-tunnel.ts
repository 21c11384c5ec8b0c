import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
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

/** Fixture files for one tunnel that carries all traffic between dc1 and dc2. */
const twoGateways = `
#- gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32, 10.20.2.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- gw2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.99.0.2/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.99.0.1/32, 10.20.1.0/24
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25`

export default defineRule({
  id: 'failure/lost-with-one-tunnel',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'requests that fail when one WireGuard tunnel is down',
  description: joinParagraphs(
    'Reports client requests that fail when a single WireGuard tunnel between two gateways is down.',
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'When the tunnel is down, requests that need a replica on its other side fail,',
    'although every node is up.',
    'Two gateways have only one tunnel between them, and WireGuard never tries another route.',
  ),
  remedy: joinSentences(
    'Connect every node directly to every other node (a full mesh).',
    'If the tunnel runs between datacenters, you can use a local consistency level instead.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['WireGuard: AllowedIPs (cryptokey routing)', 'Cassandra: ConsistencyLevel.blockFor'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'failure/lost-with-one-node', sharing: 'use' },
    supersededByFailedAssertion,
  ],
  invalid: `
#- cluster: 2x3
${twoGateways}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc1] }
#                                                ^^^^^^^^^^^ warning[failure/lost-with-one-tunnel]: between gw1 and gw2
`,
  moreInvalid: [
    // A single datacenter has nodes on both sides of the tunnel.
    `
#- cluster: 2x3
${twoGateways}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 6};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1] }
#               ^^^^ info[failure/lost-with-one-tunnel]: LOCAL_QUORUM is assumed
#- dc2/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc2/db5/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc2/db6/cassandra-rackdc.properties
dc=dc1
rack=r3
`,
  ],
  valid: { replace: 'EACH_QUORUM', with: 'LOCAL_QUORUM' },
  *check(keyspace) {
    if (!keyspace.cluster?.mesh) return

    for (const uses of groupBySmallestFailure(evaluateWorkloadUses(keyspace), 'tunnel')) {
      const { workload, use, failures: failuresByKind } = uses[0]!
      const failures = uses.flatMap(tolerance => tolerance.failures[0]!.critical)
      const tunnels = unique(failures.flatMap(({ units }) => units))

      const firstFailure = failures[0]!
      const splitsDatacenter = firstFailure.short.datacenter === firstFailure.datacenter
      const tunnel = tunnels.length === 1 ? 'This tunnel' : `Tunnel ${firstFailure.units[0]}`
      const gateways = unique(
        failuresByKind
          .filter(({ kind }) => kind === 'gateway')
          .flatMap(({ critical }) => critical.flatMap(({ units }) => units)),
      )

      yield {
        ...locateWorkloadUse(uses[0]!),
        restsOn: uses[0],
        headline: `${nameWorkloadUse(workload, use)} fails when ${tunnels.length === 1 ? `tunnel ${tunnels[0]}` : 'one tunnel'} is down`,
        detail: joinSentences(
          `If ${describeTunnels(tunnels)} goes down, data will be unavailable${formatAffectedClientClause(uses)}.`,
          splitsDatacenter && `${tunnel} connects two parts of datacenter ${firstFailure.datacenter}.`,
          describeUnreachableReplicas(firstFailure),
          gateways.length > 0 && `The same happens if ${describeGateways(gateways)} goes down.`,
          describeAssumptions(uses),
        ),
        help: 'Add direct tunnels between all nodes',
        ...getFailureEntities(keyspace, uses, failures),
      }
    }
  },
})

/** Describes tunnels with names such as `gw1/gw2`. A single tunnel is described by its two ends. */
function describeTunnels(tunnels: readonly string[]): string {
  const ends = tunnels.flatMap(name => name.split('/'))
  if (tunnels.length === 1 && ends.length === 2) return msg`the WireGuard tunnel between ${ends}`
  return msg`[WireGuard tunnel|one of the WireGuard tunnels] ${tunnels}`
}

function describeGateways(gateways: readonly string[]): string {
  return gateways.length > 2 ? msg`one of the gateways ${gateways}` : `gateway ${gateways.join(' or ')}`
}
