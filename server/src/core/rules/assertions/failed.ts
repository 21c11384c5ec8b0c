import type { AssertionResult } from '../../assertions/assertion-result.ts'
import { evaluateAssertion } from '../../assertions/evaluate-assertion.ts'
import { joinSentences } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { datacenterEntity, keyspaceEntity, workloadEntity } from '../../model/entity.ts'
import { parseAssertion } from '../../project-config/assertion.ts'
import { defineRule, type MissedGoal } from '../rule.ts'

export default defineRule({
  id: 'assertions/failed',
  scope: 'cluster',
  effects: ['breaks-promise'],
  certainty: 'proven',
  title: 'failed assertion in foretell.yaml',
  description: joinSentences(
    'An assertion in foretell.yaml names outages that the cluster must survive,',
    'such as `shop survives any 1 datacenter`, or the only datacenters that may store a keyspace.',
    'The rule reports an assertion that is not true, with the fewest failures that break it.',
  ),
  rationale: joinSentences(
    'foretell.yaml lists what the cluster must guarantee.',
    'The cluster will not survive one of these outages, or it stores data where it must not.',
  ),
  remedy: joinSentences(
    'Change the replication, racks, consistency levels or tunnels until the assertion passes.',
    'Alternatively, change the assertion in foretell.yaml.',
  ),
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
  valid: {
    replace: '- shop QUORUM from dc1 survives any 1 datacenter',
    with: '- shop LOCAL_QUORUM from dc1 survives any 1 rack\n  - shop survives any 1 datacenter',
  },
  *check(cluster) {
    for (const source of cluster.config.assertions) {
      const assertion = parseAssertion(source)
      if (assertion.kind === 'unreadable') continue
      const result = evaluateAssertion(cluster, assertion)
      if (result.kind !== 'failed') continue
      const keyspace = cluster.keyspaces.find(({ name }) => name === result.keyspace)
      const fixable = result.hasNoRemedy ? undefined : keyspace
      const entity = result.keyspace === undefined ? undefined : keyspaceEntity(cluster, result.keyspace)
      const datacenters = result.datacenters.map(name => datacenterEntity(cluster, name))
      yield {
        span: source.span,
        headline: `Assertion "${source.value}" failed${result.outage === undefined ? '' : ` ${result.outage}`}`,
        detail: `${capitalize(result.effect ?? result.reason)}.`,
        help: result.help ?? 'Change the cluster so that the assertion holds, or change the assertion',
        related: keyspace ? [{ span: keyspace.statement, message: `replication of keyspace ${keyspace.name}` }] : [],
        goal: fixable && toGoal({ keyspace: fixable, assertion }, result.dependency),
        // A further datacenter with replicas is a new finding for `diff` and for a baseline.
        entities: [entity ?? cluster, ...(assertion.kind === 'stored only in' ? datacenters : [])],
        relatedEntities: [...listSupersededWorkloads(result, fixable), ...datacenters, cluster],
      }
    }
  },
})

/** No remedy replaces a view. */
const toGoal = (goal: MissedGoal, dependency: string | undefined): MissedGoal | undefined =>
  dependency === 'views' ? undefined : goal

/** The failure/* rules only report single points of failure, so only those can be duplicates of this finding. */
const listSupersededWorkloads = (
  { size, dependency }: Extract<AssertionResult, { kind: 'failed' }>,
  keyspace: Keyspace | undefined,
) => (keyspace && size <= 1 && !dependency ? [workloadEntity(keyspace)] : [])
