import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { describeReplacing } from '../../simulation/scenario/saved-state.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/topology-changing',
  scope: 'cluster',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'topology change in progress',
  description: joinParagraphs(
    joinSentences(
      'Reports a node that is joining, leaving, moving or replacing a dead node,',
      'according to saved output such as `nodetool status`.',
    ),
    'The finding is a warning if the node is down or is replacing a dead node. Otherwise, it is informational.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A topology change fails if you restart a node that is streaming data for it.',
      'If the joining, leaving or moving node dies, you must finish or abort that change before you start another.',
    ),
    joinSentences(
      'A replacement node serves no reads until the replacement ends.',
      'During that time, `nodetool status` may omit the dead node, so the cluster looks healthier than it is.',
    ),
  ),
  remedy: joinParagraphs(
    'Do not restart or add nodes until the topology change has finished. `nodetool netstats` shows the progress.',
    'The change has finished when `nodetool status` shows the node as `UN`, or no longer lists it.',
  ),
  sources: [
    'Cassandra: StorageService (Other bootstrapping/leaving/moving nodes detected)',
    'Measured: a replacement on 4.1.10, and an abandoned join on 6.0-alpha2',
  ],
  invalid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UJ  10.20.1.12  1 GiB   16      ?                 ...      r2
#^ info[live/topology-changing]: joining
`,
  moreInvalid: [
    `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
?J  10.20.1.12  ?       16      ?                 ...      r2
#^ warning[live/topology-changing]: down or unreachable
`,
  ],
  valid: { replace: 'UJ  10.20.1.12  1 GiB   16      ?     ', with: 'UN  10.20.1.12  12 GiB  16      100.0%' },
  *check(cluster) {
    for (const node of listObservedNodes(cluster)) {
      const { observed } = node
      const record = observed?.views.find(view => view.record.mode === observed.mode)?.record
      if (!observed || !record || observed.mode === 'normal') continue

      const common = { span: record.state?.span ?? record.span, entities: [node] }
      if (record.state && record.state.value !== 'up')
        yield {
          ...common,
          effect: 'breaks-later',
          headline: text`Node ${node} is still listed as ${observed.mode}, but it is down or unreachable`,
          detail: 'This unfinished topology change may block others.',
          help: 'Start the node again, or abort the change',
        }
      else if (observed.isReplacement)
        yield {
          ...common,
          effect: 'breaks-later',
          headline: text`Node ${node} ${describeReplacing(node)}, and serves no reads yet`,
          detail: `${observed.isReplacementUnsure ? 'If so, the' : 'The'} cluster has one node down, even if \`nodetool status\` shows none.`,
          help: 'Do not restart other nodes until the replacement has finished',
        }
      else
        yield {
          ...common,
          effect: 'informs',
          headline: text`Node ${node} is ${observed.mode} according to saved nodetool output`,
          detail: 'If you restart a node that is streaming data for this topology change, the change will fail.',
          help: 'Restart no node until this topology change has finished',
        }
    }
  },
})
