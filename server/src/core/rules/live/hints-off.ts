/** Reports a running node without files whose hinted handoff is disabled. Other rules cover nodes that have files. */

import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { findObservedSetting, listSettingsOutputs } from '../../model/observed/observed-settings.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/hints-off',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'running node that stores no hints',
  description: joinSentences(
    'Reports a running node that stores no hints, according to saved output such as `nodetool statushandoff`.',
    'The rule applies only if your files have no cassandra.yaml for that node.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If another replica is down, even for a short restart, it misses the writes that this node coordinates.',
      'Without hints, only a repair restores them.',
    ),
    'Operators often run `nodetool disablehandoff` during an incident and forget to undo it.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Run `nodetool enablehandoff` on the node.',
      'Check that its cassandra.yaml does not disable hints.',
      `Run ${formatRepair({ on: 'each node that was down while hints were disabled' })}.`,
    ),
  ),
  sources: ['cassandra.yaml: hinted_handoff_enabled'],
  invalid: `
#- cluster.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2

 name                   | value
------------------------+------------
 hinted_handoff_enabled |      false
#                              ^^^^^ warning[live/hints-off]: 10.20.1.11
         listen_address | 10.20.1.11

(2 rows)
`,
  valid: `
#- settings.txt
 name                   | value
------------------------+------------
 hinted_handoff_enabled |       true
         listen_address | 10.20.1.11

(2 rows)
`,
  *check(cluster) {
    for (const node of listObservedNodes(cluster)) {
      const outputs = listSettingsOutputs(node.observed)
      const setting = node.yaml ? undefined : findObservedSetting(outputs, 'hinted_handoff_enabled')
      if (setting?.value !== false || !setting.span) continue
      yield {
        span: setting.span,
        headline: text`Node ${node} stores no hints, so a replica that is down will miss writes`,
        detail: 'This affects the writes that the node coordinates. Only a repair restores them.',
        help: 'Run `nodetool enablehandoff` on this node before you restart other nodes',
        entities: [node],
      }
    }
  },
})
