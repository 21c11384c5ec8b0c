import { getSettingNeed } from '../../catalog/setting-needs.ts'
import { listOverriddenNodes } from '../../changes/deployment/operator-changes.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { findSavedStateConflicts } from '../../changes/saved-state.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { nameRulePage } from '../../format/commands.ts'
import { bulletList, joinParagraphs } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { claimedDatacenterEntity, nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { interruptedDecommissionAdvice } from '../../simulation/recovery/leaving-nodes.ts'
import { defineRule } from '../rule.ts'
import { describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

/** Not reported, because `auto_bootstrap` is meant to be removed once a datacenter is built. */
const exemptSettings: ReadonlySet<string> = new Set(['auto_bootstrap'])

export default defineRule({
  id: 'change/ignored-edit',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  title: 'edit with no effect on an existing node',
  description:
    'Reports an edit of a setting that a node uses only when it first joins the cluster, such as initial_token.',
  rationale: joinParagraphs(
    'The edit will not change existing nodes. A node chooses its tokens when it joins, so initial_token and the ' +
      'allocate_tokens_for_… settings affect only new nodes.',
    'In Cassandra 6.0, an existing node also ignores changes to its datacenter, rack and num_tokens.',
  ),
  remedy: joinParagraphs(
    'Decide which nodes need the new value:',
    bulletList(
      'Only future nodes: keep the edit.',
      `An existing node: keep the edit, decommission that node, and add it again as a new node. ${interruptedDecommissionAdvice}.`,
      'No node: revert the edit.',
    ),
  ),
  sources: [
    'Cassandra: StorageService (Using saved tokens)',
    'Measured: restarts of nodes with data, 3.11.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ info[change/ignored-edit]: will keep its tokens
`,
  valid: { replace: 'allocate_tokens_for_local_replication_factor: 3', with: 'auto_bootstrap: true' },
  *check(change) {
    for (const pair of change.nodes) {
      if (listOverriddenNodes(change).has(pair.after)) continue
      yield* checkRegisteredState(pair)
      for (const { name, after, side } of listSettingChanges(pair)) {
        if (side === 'before' || after === undefined || exemptSettings.has(name)) continue
        if (getSettingNeed(name).kind !== 'first-start') continue
        yield {
          span: getSettingSpan(pair.after, name),
          headline: text`${describeNodeCapitalized(pair.after)} will keep its tokens, so this edit of ${name} has no effect on it`,
          detail: `${name} affects only nodes that have not joined the cluster yet.`,
          help: 'Keep the edit only if future nodes need the new value',
          entities: [nodeSettingEntity(pair.after, name)],
          relatedEntities: [pair.after, claimedDatacenterEntity(pair.after)],
        }
      }
    }
  },
})

function* checkRegisteredState(pair: BeforeAfter<Node>) {
  for (const { fact, saved, configured, reaction, span } of findSavedStateConflicts(pair)) {
    if (reaction !== 'keeps') continue
    const savedText = fact === 'num_tokens' ? `${saved} tokens` : `${fact} ${saved}`
    yield {
      span: span ?? pair.after.span,
      headline: text`${describeNodeCapitalized(pair.after)} will keep the ${savedText} that it registered, and ignore the new value ${configured}`,
      detail: `A node registers this value when it joins. To change it, decommission the node and add it again as a new node. ${interruptedDecommissionAdvice}.`,
      help: text`Revert the edit, or see ${nameRulePage('change/ignored-edit')} for how to apply it`,
      entities: [nodeSettingEntity(pair.after, fact)],
      relatedEntities: [pair.after, claimedDatacenterEntity(pair.after)],
    }
  }
}
