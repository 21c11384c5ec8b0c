import { listAnyFactorChanges } from '../../changes/changed-factors.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { listOverriddenNodes } from '../../changes/deployment/operator-changes.ts'
import { collectNodeLoads } from '../../changes/disk-facts.ts'
import { type DiskForecast, type DiskVerdict, describeDiskUse, forecastPeakUse } from '../../changes/disk-forecast.ts'
import { findEditedSize } from '../../changes/list-changes.ts'
import { joinParagraphs } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getNodeDatacenter } from '../../model/node/node.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type FindingEffect } from '../rule.ts'

const problems: Partial<Record<DiskVerdict, readonly [effect: FindingEffect, headline: string]>> = {
  overfull: ['never-works', 'The data will not fit'],
  tight: ['breaks-later', 'The data will leave little room for compaction'],
  refused: ['breaks-later', 'The operator will refuse to scale down for lack of space'],
  'may-overfill': ['informs', 'The data may not fit'],
}

export default defineRule({
  id: 'change/disk-overfilled',
  scope: 'change',
  effects: ['never-works', 'breaks-later', 'informs'],
  certainty: 'proven',
  title: 'more data than the volumes can hold',
  description: joinParagraphs(
    'Reports new or removed nodes, or a higher replication factor, if the data will then fill more than 70 % of a volume. ' +
      'It is an error if the data cannot fit, and an info if that depends on the size of each keyspace.',
    'The load comes from saved `nodetool status` output or from `load` in foretell.yaml. The size of the volume comes ' +
      'from `disk` in foretell.yaml or from the volume claim. The forecast assumes that your files define every keyspace.',
  ),
  rationale: joinParagraphs(
    'The remaining nodes take over the data of a node that leaves, and each new replica is a full copy. ' +
      'The first node of a new rack can get a full copy too, even if more nodes follow. If a disk fills up, streaming fails and the node can no longer flush writes.',
    'Compaction writes its result before it deletes its input. Size-tiered compaction can need half of the disk, and ' +
      'leveled compaction much less. cass-operator scales down only if each pod has room for all data of the pod that leaves.',
  ),
  remedy:
    'Enlarge the volumes or add nodes before you apply the edit. If a volume is larger than its claim, set `disk` in foretell.yaml.',
  errorMessages: ['Not enough free space available to decommission'],
  sources: ['Cassandra: StorageService.decommission', 'cass-operator: EnsurePodsCanAbsorbDecommData'],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
datacenters:
  dc1: { load: 400GiB, disk: 500GiB }
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 2};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[change/disk-overfilled]: about 600 GiB
`,
  moreInvalid: [
    `
#- cluster: 1x4
#- foretell.yaml
datacenters:
  dc1: { load: 300GiB, disk: 500GiB }
#- dc1/db4/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[change/disk-overfilled]: compaction
#- edit
#- removed: dc1/db4
`,
    `
#- cluster: 1x3
#- foretell.yaml
datacenters:
  dc1: { load: 300GiB, disk: 500GiB }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE KEYSPACE logs WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 2};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[change/disk-overfilled]: to as much as 600 GiB
`,
  ],
  valid: { replace: 'dc1: { load: 400GiB, disk: 500GiB }', with: 'dc1: { load: 100GiB, disk: 500GiB }' },
  *check(change) {
    if (change.removed.length + change.added.length === 0 && listRaisedKeyspaces(change).length === 0) return
    // The old revision has the load before the change, unless the same edit is the first to state it.
    const loads = new Map([...collectNodeLoads(change.after), ...collectNodeLoads(change.before)])
    if (loads.size === 0) return
    for (const forecast of forecastPeakUse(change, loads)) {
      const { node, datacenter, verdict, use } = forecast
      const problem = problems[verdict]
      if (!problem || !use?.disk || listOverriddenNodes(change).has(node)) continue
      const [effect, headline] = problem
      yield {
        span: locateCause(change, forecast),
        effect,
        headline: `${headline} on the ${formatBytes(use.disk)} volumes of datacenter ${datacenter.name}`,
        detail: describeDiskUse(forecast, use),
        help:
          verdict === 'may-overfill'
            ? 'Check the size of the keyspace with `nodetool tablestats` before you apply this edit'
            : `Enlarge the volumes before you apply this edit${describeAlternative(change, forecast)}`,
        entities: [datacenter],
      }
    }
  },
})

/** A new strategy can add replicas too. */
const listRaisedKeyspaces = ({ keyspaces }: ChangedCluster) =>
  keyspaces.pairs.filter(
    pair =>
      !pair.after.isSystem &&
      (pair.before.replication.kind !== pair.after.replication.kind ||
        listAnyFactorChanges(pair).some(({ before, after }) => after > before)),
  )

function describeAlternative({ added, removed }: ChangedCluster, { node }: DiskForecast): string {
  if (added.includes(node)) return ''
  return removed.length > 0 ? ', or keep the nodes' : ', or add nodes first'
}

function locateCause(change: ChangedCluster, { node, datacenter }: DiskForecast): Span {
  const [raised] = listRaisedKeyspaces(change)
  const local = change.removed.find(node => getNodeDatacenter(node) === datacenter.name)
  if (!local && raised) return raised.after.replication.span
  const cause = local ?? (change.added.includes(node) ? node : (change.removed[0] ?? change.added[0]!))
  return findEditedSize(change, cause) ?? cause.span
}
