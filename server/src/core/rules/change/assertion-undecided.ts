/** Reports an assertion that held, and that can no longer be checked because an edit removes nodes. */

import { settleAssertion } from '../../assertions/evaluate-assertion.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { listSimulatedClusters } from '../../model/cluster/complete-cluster.ts'
import { fileEntity } from '../../model/entity.ts'
import { parseAssertion } from '../../model/project-config/assertion.ts'
import { getClusterConfig } from '../../model/project-config/cluster-config.ts'
import { defineRule } from '../rule.ts'

const assertedCluster = `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM survives any 1 node`

export default defineRule({
  id: 'change/assertion-undecided',
  scope: 'change',
  effects: ['breaks-promise'],
  certainty: 'proven',
  versions: 'all',
  title: 'removed nodes that leave an assertion undecided',
  description:
    'Reports an assertion in foretell.yaml that held before an edit, and that cannot be checked once the edit has removed nodes.',
  rationale: joinSentences(
    'If a seed list still names a removed node, Foretell cannot tell how many nodes the cluster has.',
    'The remaining nodes may be too few for the assertion.',
  ),
  remedy: 'Keep the nodes, or take them out of every seed list so that Foretell can check the assertion again.',
  sources: ['Foretell: unknown facts are never guessed'],
  invalid: `${assertedCluster}
#   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[change/assertion-undecided]: db2
#- edit
#- removed: dc1/db2
`,
  valid: `${assertedCluster}
#- edit
#- dc1/db2/cassandra.yaml (patch)
concurrent_reads: 64
`,
  check: () => [],
  *checkRevisions(comparison) {
    const gone = comparison.removedClusters.map(before => ({ before, after: undefined, removed: before.nodes }))
    for (const { before, after, removed } of [...comparison.clusters, ...gone]) {
      if (removed.length === 0 || !before.config.file) continue
      const config =
        after?.config ?? getClusterConfig(comparison.after.configs.getConfig(before.config.file.path), before.name)
      for (const source of config.assertions) {
        const assertion = parseAssertion(source)
        if (assertion.kind === 'unreadable' || !before.config.assertions.some(({ value }) => value === source.value))
          continue
        if (settleAssertion(before, assertion, comparison.before).kind !== 'holds') continue
        const results = (after ? [after] : listSimulatedClusters(comparison.after)).map(cluster =>
          settleAssertion(cluster, assertion, comparison.after),
        )
        const undecided = results.find(result => result.kind === 'undecidable')
        if (!undecided || results.some(({ kind }) => kind === 'holds' || kind === 'failed')) continue
        yield {
          span: source.span,
          headline: msg`Assertion "${source.value}" may fail without [node|nodes] ${removed}`,
          detail: `It held before this change, and is now undecided because ${undecided.missing}.`,
          help: msg`Keep ${removed}, or take [it|them] out of every seed list and check again`,
          entities: [after ?? fileEntity(source.span.file)],
        }
      }
    }
  },
})
