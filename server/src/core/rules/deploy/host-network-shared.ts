import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { isContainerAddress } from './container-address-data.ts'

export default defineRule({
  id: 'deploy/host-network-shared',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: true,
  title: 'two containers on the same port of the host network',
  description: joinParagraphs(
    'Reports two nodes of one Compose project that use `network_mode: host` with the same address and storage port.',
    joinSentences(
      'The rule skips services that have a Compose profile or a swarm placement,',
      'because they may run on different hosts.',
    ),
  ),
  rationale: joinSentences(
    'Only the first node can open the ports for internode traffic, clients and JMX.',
    'Containers on the host network share the addresses and ports of the host.',
  ),
  remedy: 'Remove `network_mode: host`, or run one node on each host.',
  errorMessages: ['… is in use by another process.'],
  sources: ['cassandra.yaml: listen_address, storage_port', 'Docker documentation: Host network driver'],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    network_mode: host
    environment: { CASSANDRA_SEEDS: 10.20.1.11 }
  db2:
    image: cassandra:4.1
    network_mode: host
#                 ^^^^ warning[deploy/host-network-shared]: port 7000
    environment: { CASSANDRA_SEEDS: 10.20.1.11 }
`,
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
  db2:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
`,
  *check(cluster) {
    const firstByEndpoint = new Map<string, Node>()
    for (const node of cluster.nodes) {
      const service = node.deployed?.container?.composeService
      if (!service?.hostNetworkSpan || service.mayStartSeparately) continue
      const address = isContainerAddress(node.addresses.listen) ? 'host' : knownValue(node.addresses.listen)
      const port = knownValue(node.storagePort)
      if (address === undefined || port === undefined) continue
      const endpoint = `${node.deployment?.scope} ${address} ${port}`
      const first = firstByEndpoint.get(endpoint)
      if (!first) {
        firstByEndpoint.set(endpoint, node)
        continue
      }
      yield {
        span: service.hostNetworkSpan,
        headline: text`Nodes ${first} and ${node} cannot run on the same host, because both need port ${port}`,
        detail: 'Both use the host network and listen on the same address.',
        help: 'Remove `network_mode: host`, or run one node on each host',
        entities: [node],
        relatedEntities: [first],
        cause: endpoint,
      }
    }
  },
})
