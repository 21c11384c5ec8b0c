/** Promises that do not hold. */

import { judgeAssertion } from '../../assertions/promise-kept.ts'
import { parseAssertion } from '../../model/project-config/assertion.ts'
import { datacenterNamed, keyspaceNamed, useOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'assertions/failed',
  scope: 'cluster',
  effects: ['breaks-promise'],
  certainty: 'proven',
  releases: 'all',
  title: 'promise that does not hold',
  why: 'foretell.yaml promises what the cluster survives, and these files do not keep it: there is a loss within the promise after which requests fail.',
  remedy: 'Change factors, racks, levels or tunnels until it holds; or change the promise.',
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Cassandra: NetworkTopologyStrategy'],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop QUORUM from dc1 survives any 1 datacenter
#   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[assertions/failed]: dc2
`,
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM from dc1 survives any 1 rack
  - shop survives any 1 datacenter
`,
  *check(cluster) {
    for (const declared of cluster.declared.assertions) {
      const assertion = parseAssertion(declared)
      if (assertion.kind === 'unreadable') continue
      const verdict = judgeAssertion(cluster, assertion)
      if (verdict.kind !== 'failed') continue
      const keyspace = cluster.keyspaces.find(({ name }) => name === verdict.keyspace)
      // Only a single thing that is fatal is what the failure/* rules tell of, too.
      const explains = verdict.size <= 1 && verdict.keyspace !== undefined
      const named = verdict.keyspace === undefined ? undefined : keyspaceNamed(cluster, verdict.keyspace)
      yield {
        at: declared.span,
        message: `"${declared.value}" is not kept: ${verdict.because}.`,
        see: keyspace ? [{ at: keyspace.statement, message: `replication of ${keyspace.name}` }] : [],
        about: [named ?? cluster],
        concerns: [
          ...(explains && keyspace ? [useOf(keyspace)] : []),
          ...verdict.datacenters.map(name => datacenterNamed(cluster, name)),
          cluster,
        ],
      }
    }
  },
})
