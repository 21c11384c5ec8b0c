/**
 * Reports nodes that are added to an existing datacenter. They take over data from the other nodes and must join one at
 * a time.
 */

import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import { listOverriddenNodes } from '../../changes/deployment/operator-changes.ts'
import { findEditedSize } from '../../changes/list-changes.ts'
import { type EditedReplacement, listEditedReplacements } from '../../changes/replacements.ts'
import { findDisabledBootstrap } from '../../changes/skipped-bootstraps.ts'
import { joinParagraphs, numberedList } from '../../format/message-template.ts'
import { formatCleanup, formatRepair, onThatNode } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule, type Violation, type ViolationText } from '../rule.ts'

export default defineRule({
  id: 'change/node-joining',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  title: 'new node in an existing datacenter',
  description:
    'Reports new nodes that join an existing datacenter with auto_bootstrap enabled (the default), or that replace a dead node.',
  rationale: joinParagraphs(
    'A new node streams its share of the data during its bootstrap. The existing nodes keep their old copy of that ' +
      'data until you run a cleanup.',
    'In Cassandra 3.11 to 5.0, a second new node will not start until the first one has finished its bootstrap.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Start the new nodes one at a time, and wait until all have joined.',
      `Run ${formatCleanup({ on: 'every node of the datacenter' })}. The node that joined last needs none.`,
    ),
    'K8ssandra and cass-operator start the nodes themselves, and by default also run the cleanup.',
  ),
  errorMessages: ['Other bootstrapping/leaving/moving nodes detected'],
  sources: [
    'Cassandra: StorageService (Other bootstrapping/leaving/moving nodes detected)',
    'Apache Cassandra documentation: adding nodes (nodetool cleanup)',
  ],
  invalid: `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[change/node-joining]: cleanup
`,
  valid: `
#- cluster: 1x4
#- edit
#- cluster: 1x4
`,
  *check(change) {
    const { before, after, added } = change
    // One that cannot start is reported as that, and may be meant as a plain join.
    const replacements = listEditedReplacements(change).filter(
      ({ stage, obstacle }) => stage === 'pending' && obstacle !== 'inherited' && obstacle !== 'target-unknown',
    )
    yield* replacements.map(describeReplacement)

    const heirs = new Set(replacements.map(({ node }) => node))
    for (const datacenter of after.datacenters) {
      if (!before.datacenters.some(({ name }) => name === datacenter.name)) continue
      const joining = datacenter.nodes.filter(
        node =>
          added.includes(node) &&
          !heirs.has(node) &&
          !listOverriddenNodes(change).has(node) &&
          !findDisabledBootstrap(node),
      )
      if (joining.length === 0) continue
      yield {
        span: findEditedSize(change, joining[0]!) ?? joining[0]!.span,
        ...describeJoin(datacenter.name, joining),
        entities: [datacenter],
        relatedEntities: joining,
      }
    }
  },
})

function describeReplacement({ node, span, target, dead }: EditedReplacement): Violation {
  const place = dead && dead.name !== node.name ? `node ${dead.name}` : target && `the node at ${target}`
  return {
    span,
    headline: text`Node ${node} will replace ${place ?? 'a dead node'}, and stream its data from the other replicas`,
    detail: 'Cassandra refuses to replace a node that is up.',
    help: text`Keep the old node stopped, and start the new one with empty data directories. When it has joined, run ${formatRepair(onThatNode)}, and remove the option`,
    entities: [node],
  }
}

function describeJoin(datacenter: string, joining: readonly Node[]): ViolationText {
  const headline = text`[Node|Nodes] ${joining} will join datacenter ${datacenter} and take over part of its data`
  if (joining.every(isOperatorManaged))
    return {
      headline,
      detail: 'The Kubernetes operator starts new nodes itself, and by default runs a cleanup afterward.',
      help: 'Let the operator finish, and check with `nodetool status` that the new nodes are UN',
    }
  return {
    headline,
    help:
      joining.length > 1
        ? `Start the nodes one at a time. When all have joined, run ${formatCleanup({ on: 'every node of the datacenter but the last' })}`
        : `When the node has joined, run ${formatCleanup({ on: 'the other nodes of the datacenter' })}`,
  }
}
