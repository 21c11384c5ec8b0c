/**
 * Replaces a dead seed at a new address with `foretell plan replace-node --write`, and commits after each step. Each
 * step is taken from the plan that was printed last. No node may start at the dead address, and no row may be lost.
 */

import { commitAll } from '../e2e/repository.ts'
import { killNode } from './cassandra-node.ts'
import { getNode, insertOrders, listLiveNodes, runNodetoolOn, waitForRing } from './plan-cluster.ts'
import { createReplicatedFiles, getWorkspaceAddress } from './plan-workspaces.ts'
import { countMisses } from './printed-help.ts'
import type { ExperimentReporter } from './restart-lab.ts'
import { askPlan, deployTyped, startTypedCluster } from './typed-repository.ts'
import { takeActions } from './typed-steps.ts'

const request = ['replace-node', '--node', 'db2', '--to', getWorkspaceAddress(5), '--write']
const rowsPerWrite = 200

export async function runDeadSeedLab(version: string, observe: ExperimentReporter): Promise<void> {
  const typed = await startTypedCluster(version, createReplicatedFiles(version, { nodes: 3, rf: 2 }))
  const { cluster, folder } = typed

  const early = await insertOrders(cluster, 0, rowsPerWrite, 'ALL')
  const dead = getNode(cluster, 'db2')
  await killNode(dead.process)
  dead.status = 'DOWN'
  await waitForRing(cluster)
  const ids = [...early, ...(await insertOrders(cluster, rowsPerWrite, rowsPerWrite, 'ONE'))]

  for (let next = 0, count = 1; next < count; ) {
    const { steps, message } = await askPlan(folder, request)
    const written = Number(/^Wrote the edits of step (\d+) /.exec(message)![1]) - 1
    if (written < next) throw new Error(`step ${written + 1} was written again`)
    commitAll(folder)

    // A step without edits is not written. It must be finished before the written one is deployed.
    for (count = steps.length; next <= written; next++) {
      if (next === written) deployTyped(typed)
      await takeActions(typed, steps[next]!.actions)
      const isStarted = listLiveNodes(cluster).some(({ address }) => address === dead.address)
      observe(`replace-node --write: ${steps[next]!.do}`, isStarted ? 'it starts the dead host' : undefined)
    }
  }

  const { reads, misses } = await countMisses(cluster, { keyspace: 'shop', ids }, 'LOCAL_ONE')
  observe(
    `after the replacement, ${misses} of ${reads} reads miss one of ${ids.length} rows`,
    misses === 0 && reads === 3 * ids.length ? undefined : 'rows are lost',
  )

  const seeds = await runNodetoolOn(cluster, 'db1', ['getseeds'])
  const isReplaced = seeds.includes(getNode(cluster, 'db2').address) && !seeds.includes(dead.address)
  observe('the new node is a seed in place of the dead one', isReplaced ? undefined : seeds)
}
