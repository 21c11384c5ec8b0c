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
import { settingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule, type Violation, type ViolationText } from '../rule.ts'
import { getJavaOptionName } from '../shared/java-option-name.ts'
import { describeReplacementObstacle } from '../shared/replacement-obstacles.ts'
import { describeNodeCapitalized } from './change-advice.ts'

export default defineRule({
  id: 'change/node-joining',
  scope: 'change',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  title: 'new node in an existing datacenter',
  description:
    'Reports new nodes that join an existing datacenter with auto_bootstrap enabled (the default), or that replace a dead node. A replacement that Cassandra will refuse, such as one that is its own seed, gets a warning.',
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
  moreInvalid: [
    `
#- cluster: 1x3
#- edit
#- dc1/db1/jvm-server.options
-Dcassandra.replace_address_first_boot=10.20.1.11
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[change/node-joining]: own seed list
`,
  ],
  supersededBy: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  valid: `
#- cluster: 1x4
#- edit
#- cluster: 1x4
`,
  *check(change) {
    const { before, after, added } = change
    const replacements = listEditedReplacements(change).filter(({ stage }) => stage === 'pending')
    yield* replacements.map(replacement => describeRefusal(replacement) ?? describeReplacement(replacement))

    // One whose target is wrong may be meant as a plain join.
    const heirs = new Set(
      replacements.flatMap(({ node, obstacle }) =>
        obstacle === 'inherited' || obstacle === 'target-unknown' ? [] : node,
      ),
    )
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

function describeRefusal(replacement: EditedReplacement): Violation | undefined {
  const { node, property, span, target } = replacement
  const refusal = target === undefined ? undefined : describeReplacementObstacle(replacement)
  if (!refusal) return undefined
  return {
    span,
    effect: 'breaks-later',
    headline: text`${describeNodeCapitalized(node)} will not start with -D${property}, because ${refusal.reason}`,
    detail: replacement.stopsRestart
      ? undefined
      : 'That holds for an empty node. One that has joined ignores the option.',
    help: refusal.help,
    entities: [node],
    relatedEntities: [settingEntity(node, getJavaOptionName(span))],
  }
}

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
