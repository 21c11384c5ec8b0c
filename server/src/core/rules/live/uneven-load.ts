import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getNodeDatacenter } from '../../model/node/node.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

/** A size-tiered compaction that is due can explain less than this. */
const maxRatio = 2
/** The loads of nearly empty nodes differ by chance. */
const minBytes = 5 * 2 ** 30

const heading = `
#- status.txt
Datacenter: dc1
--  Address     Load     Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  200 GiB  16      100.0%            ...      r1
UN  10.20.1.12  210 GiB  16      100.0%            ...      r2`

export default defineRule({
  id: 'live/uneven-load',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'node that stores much more data than its peers',
  description: joinSentences(
    'Reports a node whose `Load` in saved nodetool output is more than twice the median of its datacenter.',
    'The rule allows for its share in the `Owns` column, or else for its number of tokens.',
    'It needs three nodes and a median of 5 GiB.',
  ),
  rationale: joinParagraphs(
    'That node runs out of disk space first. The usual causes are:',
    bulletList(
      'Compaction is throttled or has fallen behind.',
      'The node has a few very large partitions.',
      'It still has data that moved to new nodes, because `nodetool cleanup` has not run.',
    ),
  ),
  remedy: 'Compare `nodetool compactionstats` and `nodetool tablestats` on that node with those of a peer.',
  sources: ['Measured: the Load column of nodetool status, 3.11.19 to 6.0-alpha2'],
  invalid: `${heading}
UN  10.20.1.13  530 GiB  16      100.0%            ...      r3
#   ^^^^^^^^^^ warning[live/uneven-load]: 530 GiB
`,
  valid: { replace: '10.20.1.13  530', with: '10.20.1.13  260' },
  *check(datacenter) {
    const rows = listObservedNodes(datacenter.cluster).flatMap(node => {
      const { record } = node.observed?.views.find(view => view.record.loadBytes !== undefined) ?? {}
      const isPeer = record?.mode === 'normal' && getNodeDatacenter(node) === datacenter.name
      return isPeer ? { node, record, load: record.loadBytes! } : []
    })
    const hasOwnership = rows.every(({ record }) => record.ownership?.value)
    const getShare = ({ record }: (typeof rows)[number]): number =>
      (hasOwnership ? record.ownership : record.tokenCount)?.value || 1
    const sorted = rows.toSorted((a, b) => a.load / getShare(a) - b.load / getShare(b))
    const median = sorted[Math.floor(rows.length / 2)]
    if (!median || median.load < minBytes) return
    for (const row of rows) {
      const expected = (median.load / getShare(median)) * getShare(row)
      if (row.load <= maxRatio * Math.max(expected, median.load)) continue
      yield {
        span: row.record.address?.span ?? row.record.span,
        headline: text`Node ${row.node} has a load of ${formatBytes(row.load)}, where its peers suggest ${formatBytes(Math.round(expected))}`,
        detail: 'Its disk will be full first. Compaction may be behind, or a few partitions may be very large.',
        help: 'Compare `nodetool compactionstats` and `nodetool tablestats` on it with those of a peer',
        entities: [row.node],
      }
    }
  },
})
