/** A loss that clients did not notice before the edit, and will after it. */
import { replicationText } from '../../changes/list-changes.ts'
import { type ResilienceChange, resilienceChanges } from '../../changes/resilience-changes.ts'
import { sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import { requestsOfKeyspace } from '../../simulation/workload-requests.ts'
import { rule } from '../rule.ts'

const unitNames = { nodes: 'node', racks: 'rack', datacenters: 'datacenter', tunnels: 'tunnel', gateways: 'gateway' }

export default rule({
  id: 'change/tolerance-lost',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'loss that is survived no more',
  why: 'What clients asked went on while one node, rack or datacenter was down. After the edit it fails for a part of the data.',
  remedy:
    'Take the edit back, or make sure that nobody counts on it: `foretell resilience` shows what each keyspace survives.',
  sources: ['Foretell: simulation of every loss before and after the edit', 'Cassandra: ConsistencyLevel'],
  // What else is new and speaks of the keyspace says why.
  yieldsTo: [
    { rule: 'failure/*', sharing: 'keyspace' },
    { rule: 'replication/*', sharing: 'keyspace', ifAtLeast: 'warning' },
    { rule: 'consistency/*', sharing: 'keyspace', ifAtLeast: 'warning' },
    { rule: 'change/datacenter-dropped', sharing: 'keyspace' },
  ],
  // The failure rules are off, and the edit is still reported.
  bad: `
#- cluster: 1x3
#- foretell.yaml
rules: { failure: "off" }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
--^^^^^^^^^^^^^^^^^^... warning[change/tolerance-lost]: LOCAL_QUORUM
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(change) {
    const lost = resilienceChanges(change).filter(({ before, after }) => survivesOne(before) && !survivesOne(after))
    for (const { before, after: keyspace } of change.keyspaces.pairs) {
      // What the mesh or the places of nodes do to it, rules about these say.
      if (replicationText(before) === replicationText(keyspace)) continue
      const own = lost.filter(one => one.keyspace === keyspace.name)
      const asked = requestsOfKeyspace(keyspace).filter(request => own.some(one => isOf(one, request)))
      const met = own.filter(one => asked.some(request => isOf(one, request)))
      if (met.length === 0) continue
      const levels = [...new Set(met.map(({ level }) => level))]
      const units = [...new Set(met.map(({ unit }) => `any one ${unitNames[unit]}`))]
      yield {
        at: keyspace.statement,
        message: sentences(
          `Clients of ${keyspace.name} at ${list(levels)} notice the loss of ${list(units)} from now on:`,
          'before this edit it was survived.',
        ),
        about: [keyspace],
      }
    }
  },
})

const survivesOne = (smallestFatal: number | null) => smallestFatal === null || smallestFatal > 1

function isOf(
  { operation, level, clientDatacenter }: ResilienceChange,
  request: ReturnType<typeof requestsOfKeyspace>[number],
): boolean {
  return request.operation === operation && request.level === level && request.client === clientDatacenter
}
