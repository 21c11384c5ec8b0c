import { listSkippedBootstraps } from '../../changes/skipped-bootstraps.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { generalDecommissionAdvice } from '../../simulation/recovery/leaving-nodes.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/bootstrap-skipped',
  scope: 'change',
  effects: ['loses-data', 'breaks-later'],
  certainty: 'proven',
  title: 'new node that joins a datacenter without its data',
  description: joinParagraphs(
    joinSentences(
      'Reports a new node with `auto_bootstrap: false` in a datacenter that has replicas,',
      'even if the other nodes have had that setting for a long time.',
    ),
    joinSentences(
      'The finding is a warning if the node has an `initial_token`, because it may be restored from a backup.',
      'Datacenters with `state: new` or `state: joining` in foretell.yaml are skipped.',
    ),
  ),
  rationale: joinSentences(
    'The node takes over token ranges at once and streams none of their data, so reads can miss existing rows.',
    'A later `nodetool cleanup` deletes the old copies of those ranges.',
  ),
  remedy: joinParagraphs(
    'Remove `auto_bootstrap: false` before the new nodes start, and start them one at a time.',
    joinSentences(
      'If they have already joined, do not run `nodetool cleanup`.',
      'Decommission them one at a time, which returns their ranges to the old owners, and add them again.',
    ),
    generalDecommissionAdvice,
  ),
  sources: ['Cassandra: StorageService.shouldBootstrap', 'cassandra.yaml: auto_bootstrap'],
  invalid: `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
auto_bootstrap: false
#               ^^^^^ error[change/bootstrap-skipped]: db4
`,
  moreInvalid: [
    `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
num_tokens: 1
initial_token: 42
auto_bootstrap: false
#               ^^^^^ warning[change/bootstrap-skipped]: db4
`,
  ],
  valid: `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
`,
  *check(change) {
    for (const [datacenter, skipped] of groupBy(listSkippedBootstraps(change), ({ datacenter }) => datacenter)) {
      const nodes = skipped.map(({ node }) => node)
      const mayBeRestored = nodes.every(({ tokens }) => tokens.kind === 'known' && tokens.value.length > 0)
      yield {
        span: skipped[0]!.span,
        effect: mayBeRestored ? 'breaks-later' : 'loses-data',
        headline: text`[Node|Nodes] ${nodes} will join datacenter ${datacenter} without data, because auto_bootstrap is false`,
        detail: 'Reads can miss existing rows, and a cleanup would delete the old copies.',
        help: 'Set auto_bootstrap to true before the new nodes start; if they have joined, do not run `nodetool cleanup`',
        entities: [datacenterEntity(change.after, datacenter)],
        relatedEntities: nodes,
      }
    }
  },
})
