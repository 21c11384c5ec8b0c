/** Reports contact points that all depend on one node or on one datacenter. */

import { joinSentences, msg } from '../../format/message-template.ts'
import {
  listContactDatacenters,
  listFailoverDatacenters,
  listLocalDatacenters,
} from '../../model/client/client-routing.ts'
import { findContactNodes, listContactNodes } from '../../model/client/contact-nodes.ts'
import { defineRule } from '../rule.ts'
import { formatDatacenters } from '../workload-messages.ts'
import { type ClientSubject, type ClientViolation, checkClients } from './client-messages.ts'

export default defineRule({
  id: 'client/fragile-contact-points',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'contact points that can all be down at once',
  description: joinSentences(
    'Reports a client that will be unable to start if one node or one datacenter is down.',
    'There are three cases.',
    '(1) The client has only one contact point.',
    '(2) The client has no contact point in its local datacenter.',
    '(3) The client is configured to fail over to a remote datacenter, but has no remote contact point.',
  ),
  rationale: joinSentences(
    'The driver needs one contact point to open a session, and then discovers the other nodes. A running',
    'application survives the failure of its contact points, but it cannot restart until one of them is back.',
  ),
  remedy: joinSentences(
    'List two or three nodes of the local datacenter, in different racks.',
    'If the client is configured to fail over to another datacenter, also list a node of that datacenter.',
    'The driver logs a warning about that remote node, but still works.',
  ),
  errorMessages: [
    'Could not reach any contact point',
    'You specified … as the local DC, but some contact points are from a different DC',
  ],
  sources: ['Java driver: ContactPoints.merge', 'Java driver: OptionalLocalDcHelper.checkLocalDatacenterCompatibility'],
  appliesTo: 'multi-node',
  invalid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11
#                   ^^^^^^^^^^ warning[client/fragile-contact-points]: db1
    local-datacenter: dc1
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.2.11,10.20.2.12
#                   ^^^^^^^^^^ warning[client/fragile-contact-points]: dc2
    local-datacenter: dc1
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
#                          ^^^^^^^^^^^^^^^ info[client/fragile-contact-points]: fail over
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = TWO
  advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 2
}
`,
  ],
  valid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
`,
  check: cluster => checkClients(cluster, checkContactPoints),
})

function* checkContactPoints({ cluster, client, name }: ClientSubject): Generator<ClientViolation> {
  const { contactPoints, span, profiles } = client
  const isResolved = contactPoints.every(point => findContactNodes(cluster.nodes, client, point).length > 0)
  if (client.hasUnknownContactPoints || client.usesPublishedPorts || !isResolved) return
  const nodes = listContactNodes(cluster.nodes, client)
  const [local, second] = listLocalDatacenters(cluster, client, profiles[0])
  const contacted = listContactDatacenters(cluster, client)
  const isLocated =
    local !== undefined && second === undefined && nodes.every(node => node.location.datacenter.kind === 'known')
  const spare =
    cluster.datacenters.find(datacenter => datacenter.name === local)?.nodes.filter(node => !nodes.includes(node)) ?? []
  if (isLocated && !contacted.includes(local))
    yield {
      span,
      effect: 'breaks-later',
      basis: [...contactPoints, profiles[0].loadBalancing.localDatacenter],
      message: joinSentences(
        `${name} has contact points only in ${formatDatacenters(contacted)}, but its local datacenter is ${local}.`,
        'It will not start while those nodes are down or unreachable.',
        msg`Add [node|nodes] ${spare.slice(0, 2)}, or correct the local datacenter.`,
      ),
    }
  else if (nodes.length === 1 && spare.length > 0)
    yield {
      span,
      effect: 'breaks-later',
      basis: contactPoints,
      message: joinSentences(
        msg`${name} has only node ${nodes[0]} as a contact point, so it will not start while that node is down.`,
        msg`Add [node|nodes] ${spare.slice(0, 2)}.`,
      ),
    }
  else if (isLocated && contacted.length === 1 && listFailoverDatacenters(cluster, client, profiles[0]).length > 0)
    yield {
      span,
      effect: 'informs',
      message: joinSentences(
        `${name} can fail over, but all its contact points are in datacenter ${local}.`,
        `An instance that restarts while ${local} is down will not connect. Add a node of another datacenter.`,
      ),
    }
}
