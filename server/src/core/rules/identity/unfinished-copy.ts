/**
 * Reports a host whose files still have lines of the host that they were copied from.
 *
 * A location alone is reported only if correcting it removes other findings, which `workspace/causes` tests.
 */

import { groupBy } from '../../collections/group-by.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listCopies } from './copies/find-copies.ts'
import { reportCopy } from './copies/report-copies.ts'
import { listStaleLocations } from './copies/stale-locations.ts'
import { reportStaleNames } from './copies/stale-names.ts'

export default defineRule({
  id: 'identity/unfinished-copy',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'host that still has lines of the host it was copied from',
  description: joinParagraphs(
    joinSentences(
      'Reports a host that still has the addresses or the WireGuard key of another host,',
      'or that lists itself as a peer in place of that host.',
      'Until every host has an address of its own, the rules that count or compare hosts wait.',
    ),
    "A path or a host name gets a warning if it has another host's name, where at least two hosts have their own.",
    'A location gets a warning if correcting it removes other errors or warnings, and the files point to another value:',
    bulletList(
      'For `dc`, the path of the host or its address block belongs to another datacenter.',
      'For `rack`, another datacenter is finished, and this one skips a rack or has a subnet for each.',
      "For a client's local datacenter, its path and all of its contact points name another.",
      'For the `default` of PropertyFileSnitch, the file lists an address that no node has, or puts the subnet elsewhere.',
    ),
  ),
  rationale: joinSentences(
    'Two hosts with one address or key cannot both join the cluster.',
    'A copied line also causes findings in files that are correct, whose advice would adapt the cluster to the mistake.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Set listen_address to the address of the host. The quick fix then changes its other addresses and its peers.',
      'Foretell never makes up a key or an endpoint, so you must enter those.',
    ),
    'If a reported location is intended, suppress the warning. Foretell then lists what the cluster needs.',
  ),
  sources: ['Cassandra: StorageService.checkForEndpointCollision (A node with address … already exists)'],
  invalid: `
#- cluster: 1x3
#- dc1/db2/cassandra.yaml (patch)
listen_address: 10.20.1.12
rpc_address: 10.20.1.12
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.13
rpc_address: 10.20.1.12
#            ^^^^^^^^^^ 💡 error[identity/unfinished-copy]: db2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- dc2/db5/cassandra-rackdc.properties
dc=dc2
rack=r1
#    ^^ 💡 warning[identity/unfinished-copy]: r2
`,
  ],
  valid: { replace: '13\nrpc_address: 10.20.1.12', with: '13\nrpc_address: 10.20.1.13' },
  *check(cluster) {
    yield* reportStaleNames(cluster)

    const copies = listCopies(cluster).filter(({ isTypo }) => !isTypo)
    if (copies.length === 0) return

    const suspects = listStaleLocations(cluster).filter(({ key }) => key !== 'default')
    const locations = groupBy(suspects, ({ node }) => node)
    for (const copy of copies) yield reportCopy(copy, locations.get(copy.node) ?? [])
  },
})
