/** Reports an assertion in foretell.yaml that fails. */

import { evaluateAssertion } from '../../assertions/evaluate-assertion.ts'
import { datacenterEntity, keyspaceEntity, workloadEntity } from '../../model/entity.ts'
import { parseAssertion } from '../../model/project-config/assertion.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'assertions/failed',
  scope: 'cluster',
  effects: ['breaks-promise'],
  certainty: 'proven',
  versions: 'all',
  title: 'promise that does not hold',
  rationale:
    'foretell.yaml promises what the cluster survives, and these files do not keep it: there is a loss within the promise after which requests fail.',
  remedy: 'Change factors, racks, levels or tunnels until it holds; or change the promise.',
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Cassandra: NetworkTopologyStrategy'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop QUORUM from dc1 survives any 1 datacenter
#   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[assertions/failed]: dc2
`,
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM from dc1 survives any 1 rack
  - shop survives any 1 datacenter
`,
  *check(cluster) {
    for (const source of cluster.config.assertions) {
      const assertion = parseAssertion(source)
      if (assertion.kind === 'unreadable') continue
      const result = evaluateAssertion(cluster, assertion)
      if (result.kind !== 'failed') continue
      const keyspace = cluster.keyspaces.find(({ name }) => name === result.keyspace)
      // The failure/* rules only report single points of failure, so only those can be duplicates of this finding.
      const supersedesFailureRules = result.size <= 1 && result.keyspace !== undefined
      const entity = result.keyspace === undefined ? undefined : keyspaceEntity(cluster, result.keyspace)
      yield {
        span: source.span,
        message: `"${source.value}" is not kept: ${result.reason}.`,
        related: keyspace ? [{ span: keyspace.statement, message: `replication of ${keyspace.name}` }] : [],
        entities: [entity ?? cluster],
        relatedEntities: [
          ...(supersedesFailureRules && keyspace ? [workloadEntity(keyspace)] : []),
          ...result.datacenters.map(name => datacenterEntity(cluster, name)),
          cluster,
        ],
      }
    }
  },
})
