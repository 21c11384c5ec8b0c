/** Reports an edit that has no effect because the node keeps the values that it saved when it joined the cluster. */
import { getSettingActivation } from '../../catalog/setting-activation.ts'
import type { Pair } from '../../changes/match-by-keys.ts'
import { findSavedStateConflicts } from '../../changes/saved-state.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { joinSentences } from '../../format/message-template.ts'
import { datacenterLocationEntity, nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule } from '../rule.ts'
import { describeNodeCapitalized, getSettingSpan } from './change-messages.ts'

/** Not reported, because `auto_bootstrap` is meant to be removed once a datacenter is built. */
const exemptSettings: ReadonlySet<string> = new Set(['auto_bootstrap'])

export default defineRule({
  id: 'change/ignored-edit',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'edit that a node which has joined never takes up',
  rationale:
    'Tokens are taken when a node joins, and saved. initial_token and allocate_tokens_for_… say something to new nodes only; 6.0 keeps the registered datacenter, rack and number of tokens, too.',
  remedy: 'Leave the line for nodes that join later, or take it back. To change a node, let it leave and join anew.',
  sources: [
    'Cassandra: StorageService (Using saved tokens)',
    'Measured: restarts of nodes with data, 3.11.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ info[change/ignored-edit]: keeps its tokens
`,
  valid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
auto_bootstrap: true
`,
  *check({ nodes }) {
    for (const pair of nodes) {
      yield* checkRegisteredState(pair)
      for (const { name, after, side } of listSettingChanges(pair)) {
        if (side === 'before' || after === undefined || exemptSettings.has(name)) continue
        if (getSettingActivation(pair.after.version.series, name).when !== 'ignored') continue
        yield {
          span: getSettingSpan(pair.after, name),
          message: `${describeNodeCapitalized(pair.after)} keeps its tokens: ${name} is for nodes that have yet to join.`,
          entities: [nodeSettingEntity(pair.after, name)],
          relatedEntities: [pair.after, datacenterLocationEntity(pair.after)],
        }
      }
    }
  },
})

function* checkRegisteredState(pair: Pair<Node>) {
  for (const { fact, saved, configured, reaction, span } of findSavedStateConflicts(pair)) {
    if (reaction !== 'keeps') continue
    const savedText = fact === 'num_tokens' ? `${saved} tokens` : `${fact} ${saved}`
    yield {
      span: span ?? pair.after.span,
      message: joinSentences(
        `${describeNodeCapitalized(pair.after)} keeps ${savedText}: what it registered when it joined counts, not ${configured}.`,
        'To change it, let it leave and join anew.',
      ),
      entities: [nodeSettingEntity(pair.after, fact)],
      relatedEntities: [pair.after, datacenterLocationEntity(pair.after)],
    }
  }
}
