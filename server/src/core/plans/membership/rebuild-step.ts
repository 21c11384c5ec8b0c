/** The step that copies the existing data to a new datacenter. */

import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findRebuildSource } from '../../simulation/recovery/rebuild-source.ts'
import { buildRebuildAction, buildRepairAction } from '../commands/data-commands.ts'
import { getPlatform } from '../deployed/platform.ts'
import { createPlanFileDrafts, writeProjectConfig } from '../edits/file-drafts.ts'
import type { PlanStep, PlanStepAction } from '../procedure.ts'
import { chooseUndefinedSystemFactors, type FactorsByKeyspace } from '../replication/replication-steps.ts'
import { listUndoActions } from '../safety/step-actions.ts'
import type { NewDatacenter } from './new-datacenter.ts'
import { listForgetRangesActions } from './streamed-ranges.ts'

export const chooseSystemFactors = (cluster: Cluster): FactorsByKeyspace =>
  chooseUndefinedSystemFactors(cluster, replicatedSystemKeyspaces, cluster.datacenters)

/** One rebuild is enough if one datacenter has every keyspace. Otherwise, each keyspace names its own source. */
function buildRebuildActions(
  { start, datacenter, replicated, sources }: NewDatacenter,
  cluster: Cluster,
): readonly PlanStepAction[] {
  const common = findRebuildSource(start, [...replicated.values()], sources)
  if (common !== undefined) return [buildRebuildAction(cluster, datacenter, common)]
  return [...replicated].map(([name, factors]) =>
    buildRebuildAction(cluster, datacenter, findRebuildSource(start, [factors], sources)!, name),
  )
}

/**
 * Nodes that start empty in this plan have streamed nothing, so only a later attempt needs their record cleared.
 * K8ssandra rebuilds each new datacenter once by itself, and existing nodes may have been rebuilt too.
 */
function listCopyActions(params: NewDatacenter, cluster: Cluster): readonly PlanStepAction[] {
  const forget = listForgetRangesActions('received', cluster.version.series)
  const rebuilds = buildRebuildActions(params, cluster)
  if (params.hosts.length < params.nodeNames.length || getPlatform(cluster) === 'k8ssandra')
    return [...forget, ...rebuilds]
  return rebuilds.map(action => ({ ...action, undo: [...listUndoActions([action]), ...forget] }))
}

export const createRebuildStep = (params: NewDatacenter): PlanStep => ({
  title: `Rebuild datacenter ${params.datacenter}`,
  guarantee: 'as before',
  preconditions: () => [{ description: `Clients must not read from datacenter ${params.datacenter} yet.` }],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeProjectConfig(drafts, state, ['datacenters', params.datacenter, 'state'], undefined)
    return drafts.contents
  },
  actions: ({ cluster }) => [
    ...listCopyActions(params, cluster),
    // The strategy of these keyspaces has changed, so their old data may be on other nodes. Traces expire anyway.
    ...[...chooseSystemFactors(cluster).keys()]
      .filter(name => name !== 'system_traces')
      .map(name => buildRepairAction(cluster, name)),
    { kind: 'do', instruction: `After that, you can send clients to datacenter ${params.datacenter}.` },
  ],
  outOfOrder: joinSentences(
    `Clients that read from datacenter ${params.datacenter}`,
    `before the rebuild is done will miss existing data.`,
  ),
})
