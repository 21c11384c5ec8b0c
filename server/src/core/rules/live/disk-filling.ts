import { findDiskBytes, findObservedLoad } from '../../changes/disk-facts.ts'
import { tightShare } from '../../changes/disk-forecast.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { defineRule } from '../rule.ts'

const heading = `
#- foretell.yaml
datacenters:
  dc1: { disk: 1TiB }
#- status.txt
Datacenter: dc1
--  Address     Load     Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  600 GiB  16      100.0%            ...      r1
UN  10.20.1.12  610 GiB  16      100.0%            ...      r2`

export default defineRule({
  id: 'live/disk-filling',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'node whose data fills over 70 % of its disk',
  description: joinSentences(
    'Reports nodes whose `Load` in saved nodetool output is above 70 % of their data volume.',
    'The size comes from `disk` in foretell.yaml, or from a volume claim in Kubernetes.',
  ),
  rationale: joinSentences(
    'Compaction writes new files before it deletes the old ones, so it stops when space runs out.',
    '`Load` leaves out snapshots and the commit log, so the disk is at least this full.',
  ),
  remedy: 'Check `df -h` and `nodetool listsnapshots` on the node. Then enlarge the volume, or add nodes.',
  sources: ['Measured: the Load column of nodetool status, 3.11.19 to 6.0-alpha2'],
  invalid: `${heading}
UN  10.20.1.13  910 GiB  16      100.0%            ...      r3
#   ^^^^^^^^^^ warning[live/disk-filling]: 89 %
`,
  valid: { replace: '10.20.1.13  910', with: '10.20.1.13  620' },
  *check(cluster) {
    if (!cluster.observed) return
    for (const datacenter of getRunningCluster(cluster).datacenters) {
      const full = datacenter.nodes
        .flatMap(node => {
          const load = findObservedLoad(node) ?? 0
          const disk = findDiskBytes(node, datacenter, load)
          return disk && load / disk > tightShare ? { node, load, disk } : []
        })
        .sort((a, b) => b.load / b.disk - a.load / a.disk)
      if (!full[0]) continue
      const { node, load, disk } = full[0]
      const { record } = node.observed!.views.find(view => view.record.loadBytes !== undefined)!
      const others = full.slice(1).map(other => other.node)
      yield {
        span: record.address?.span ?? record.span,
        headline: text`The data of node ${node} fills ${Math.round((100 * load) / disk)} % of its disk`,
        detail: joinSentences(
          `It has ${formatBytes(load)} on a volume of ${formatBytes(disk)}, without snapshots and the commit log.`,
          `Above ${tightShare * 100} %, compaction may run out of space.`,
          others.length > 0 && msg`[Node|Nodes] ${others} [is|are] above that too.`,
        ),
        help: 'Check `df -h` on it, and enlarge the volume or add nodes',
        entities: [cluster.datacenters.find(({ name }) => name === datacenter.name) ?? cluster],
        relatedEntities: full.map(other => other.node.declared ?? other.node),
      }
    }
  },
})
