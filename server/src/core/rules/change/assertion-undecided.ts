import { settleAssertion } from '../../assertions/evaluate-assertion.ts'
import type { ModelComparison } from '../../changes/comparison.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listSimulatedClusters } from '../../model/cluster/complete-cluster.ts'
import { fileEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { parseAssertion } from '../../project-config/assertion.ts'
import { getClusterConfig } from '../../project-config/cluster-config.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'change/assertion-undecided',
  scope: 'change',
  effects: ['breaks-promise'],
  certainty: 'proven',
  title: 'removed nodes that leave an assertion undecided',
  description:
    'Reports an assertion in foretell.yaml that held before an edit, and that cannot be checked once the edit has removed nodes.',
  rationale: joinSentences(
    'If a seed list still names a removed node, Foretell cannot tell how many nodes the cluster has.',
    'The remaining nodes may be too few for the assertion.',
  ),
  remedy: 'Keep the nodes, or take them out of every seed list so that Foretell can check the assertion again.',
  sources: ['Foretell: unknown facts are never guessed'],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM survives any 1 node
#   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[change/assertion-undecided]: db2
#- edit
#- removed: dc1/db2
`,
  valid: { replace: '#- removed: dc1/db2', with: '#- dc1/db2/cassandra.yaml (patch)\nconcurrent_reads: 64' },
  check: () => [],
  checkRevisions: comparison =>
    [...comparison.clusters, ...comparison.removedClusters.map(before => ({ before, removed: before.nodes }))].flatMap(
      removal => [...checkRemoval(removal, comparison)],
    ),
})

interface Removal {
  readonly before: Cluster
  /** Absent if no node is left. */
  readonly after?: Cluster
  readonly removed: readonly Node[]
}

function* checkRemoval({ before, after, removed }: Removal, revisions: ModelComparison): Iterable<Violation> {
  const { file, assertions } = before.config
  if (removed.length === 0 || !file) return
  const config = after?.config ?? getClusterConfig(revisions.after.configs.getConfig(file.path), before.name)
  const remaining = after ? [after] : listSimulatedClusters(revisions.after)
  for (const source of config.assertions.filter(({ value }) => assertions.some(old => old.value === value))) {
    const assertion = parseAssertion(source)
    if (assertion.kind === 'unreadable' || settleAssertion(before, assertion, revisions.before).kind !== 'holds')
      continue
    const results = remaining.map(cluster => settleAssertion(cluster, assertion, revisions.after))
    const undecided = results.find(result => result.kind === 'undecidable')
    if (!undecided || undecided.isDisputed || results.some(({ kind }) => kind === 'holds' || kind === 'failed'))
      continue
    yield {
      span: source.span,
      headline: msg`Assertion "${source.value}" may fail without [node|nodes] ${removed}`,
      detail: `It held before this change, and is now undecided because ${undecided.missing}.`,
      help: msg`Keep ${removed}, or take [it|them] out of every seed list and check again`,
      entities: [after ?? fileEntity(source.span.file)],
    }
  }
}
