/**
 * Changes a real cluster whose saved output is committed beside its files: it adds a node, replaces a dead seed and
 * raises a replication factor. The output is saved again only where a plan says so.
 */

import type { PlanClusterState } from '../../server/src/core/plans/procedure.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { killNode } from './cassandra-node.ts'
import { getNode, type PlanCluster, saveOutput, startPlanCluster, waitForRing } from './plan-cluster.ts'
import { executePlan, type PlanLab } from './plan-execution.ts'
import { createGrowingWorkspace, getWorkspaceAddress, type LabPlan } from './plan-workspaces.ts'
import type { ExperimentReporter } from './restart-lab.ts'

const outputPath = 'nodetool.txt'

/** The repository as it is committed: the deployed files, and the output that was saved last. */
function readRepository({ files, savedOutput }: PlanCluster): PlanClusterState {
  const configuration = [...files.snapshot.parsed.values()].map(({ file: { path, text } }) => ({ path, text }))
  return createClusterState([
    ...configuration.filter(({ path }) => path !== outputPath),
    { path: outputPath, text: savedOutput! },
  ])
}

/** Checks the repository. `isCurrent` says whether its output shows the cluster as it is now. */
function observeCheck({ cluster, observe }: PlanLab, when: string, isCurrent: boolean): void {
  const { snapshot, cluster: model } = readRepository(cluster)
  const unexpected = snapshot.findings.filter(
    ({ rule, severity }) => severity === 'error' || (isCurrent && rule.startsWith('live/drift')),
  )
  const problems = [
    ...(model.nodes.some(({ observed }) => observed) ? [] : ['the output was not read']),
    ...unexpected.map(({ rule, headline }) => `${rule}: ${headline}`),
  ]
  observe(`check ${when}`, problems.join('; ') || undefined)
}

async function changeCluster(lab: PlanLab, plan: LabPlan): Promise<void> {
  const { cluster } = lab
  const savedOutput = cluster.savedOutput

  cluster.files = readRepository(cluster)
  await executePlan(lab, plan)

  observeCheck({ ...lab, cluster: { ...cluster, savedOutput } }, `after ${plan[0]}, with the old output`, false)
  observeCheck(lab, `after ${plan[0]}, with the output that it asks for`, true)
}

export async function runOldOutputLab(version: string, observe: ExperimentReporter): Promise<void> {
  const cluster = await startPlanCluster(version, createGrowingWorkspace(version))
  const lab = { cluster, observe }
  await saveOutput(cluster)
  observeCheck(lab, 'at the start', true)

  const hosts = [{ name: 'db3', address: getWorkspaceAddress(3), rack: 'r1' }]
  await changeCluster(lab, ['add-node', { datacenter: 'dc1', hosts }])

  // The saved output still shows the seed as up.
  const seed = getNode(cluster, 'db2')
  await killNode(seed.process)
  seed.status = 'DOWN'
  await waitForRing(cluster)
  await changeCluster(lab, ['replace-node', { node: 'db2', to: getWorkspaceAddress(5) }])

  await changeCluster(lab, ['change-factor', { keyspace: 'shop', datacenter: 'dc1', to: '3' }])
}
