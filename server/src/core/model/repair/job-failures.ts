/** Decides whether a scheduled repair fails each time it runs in a cluster. */
import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { countNodesByDatacenter } from '../keyspace/keyspace-validation.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { findJobNodes } from './job-nodes.ts'
import type { RepairRejection } from './repair-command.ts'
import type { RepairJob } from './repair-job.ts'

export type RepairFailure =
  | RepairRejection
  | { readonly kind: 'cut-by-cron'; readonly percentSign: Span }
  | { readonly kind: 'newer-option'; readonly option: string; readonly since: VersionSeries }
  | { readonly kind: 'local-datacenter-omitted' }
  | { readonly kind: 'unknown-datacenter'; readonly name: string }
  | { readonly kind: 'misspelled-keyspace'; readonly name: string; readonly meant: string }

export function findRepairFailure(job: RepairJob, cluster: Cluster): RepairFailure | undefined {
  const { command, cutAt } = job
  if (cutAt) return { kind: 'cut-by-cron', percentSign: cutAt }
  if (!command || command.rejection) return command?.rejection
  const targets = findJobNodes(job, cluster)
  const nodes = typeof targets === 'object' ? targets : cluster.nodes
  const newer = command.newerOptions.find(({ since }) =>
    nodes.every(({ version }) => isCertainlyBefore(version, since)),
  )
  if (newer && nodes.length > 0) return { kind: 'newer-option', ...newer }
  const datacenters = typeof command.datacenters === 'object' ? command.datacenters : []
  const isOmitted = (node: Node) => !datacenters.includes(getNodeDatacenter(node) ?? datacenters[0]!)
  if (datacenters.length > 0 && nodes === targets && nodes.every(isOmitted)) return { kind: 'local-datacenter-omitted' }
  const name = datacenters.find(other => countNodesByDatacenter(cluster)?.has(other) === false)
  return name !== undefined && nodes.length > 0 ? { kind: 'unknown-datacenter', name } : findMisspelling(job, cluster)
}

/** An application may create a keyspace that no file has, so only a near miss of a known name counts. */
function findMisspelling({ command }: RepairJob, { keyspaces, repairJobs = [] }: Cluster): RepairFailure | undefined {
  const name = command?.keyspace
  const names = keyspaces.flatMap(keyspace => (keyspace.isSystem ? [] : keyspace.name))
  if (name === undefined || keyspaces.some(keyspace => keyspace.name === name)) return undefined
  const meant = findClosestName(name, names)
  const isSibling = repairJobs.some(other => other.command?.keyspace === meant)
  return meant === undefined || isSibling ? undefined : { kind: 'misspelled-keyspace', name, meant }
}
