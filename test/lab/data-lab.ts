/**
 * Carries out the plans that can lose data, one after another on four real nodes: it replaces a dead node, lowers a
 * replication factor and removes a datacenter. Before each plan, some replicas miss writes, so that rows are missing
 * afterward unless the plan's repairs and rebuilds work.
 */

import { killNode, waitUntil } from './cassandra-node.ts'
import { countRows, executeCql, type WireLevel } from './native-protocol.ts'
import { getNode, runNodetoolOn, startPlanCluster, waitForRing, withConnection } from './plan-cluster.ts'
import { executePlan, type PlanLab } from './plan-execution.ts'
import { createShrinkingWorkspace, type LabPlan, shrinkingPlans } from './plan-workspaces.ts'
import type { ExperimentReporter } from './restart-lab.ts'

type Keyspace = 'shop' | 'archive'

interface DataLab extends PlanLab {
  /** The number of acknowledged rows in the table `orders` of each keyspace. */
  readonly written: Record<Keyspace, number>
}

/** Each row is a partition. This many reach every token range of the small ring. */
const rowsPerWrite = 40

async function writeRows(lab: DataLab, coordinator: string, keyspace: Keyspace, level: WireLevel): Promise<void> {
  const firstId = lab.written[keyspace]
  await waitUntil(`${coordinator} accepts writes`, () =>
    withConnection(getNode(lab.cluster, coordinator), undefined, async connection => {
      for (let id = firstId; id < firstId + rowsPerWrite; id++)
        await executeCql(connection, `INSERT INTO ${keyspace}.orders (id) VALUES (${id})`, level)
      return true
    }),
  )
  lab.written[keyspace] += rowsPerWrite
}

/** Reads at LOCAL_ONE, so that no other replica can hide missing rows or repair them. */
const countOrders = ({ cluster }: DataLab, coordinator: string, keyspace: Keyspace) =>
  waitUntil(`${coordinator} answers reads`, () =>
    withConnection(getNode(cluster, coordinator), undefined, connection =>
      countRows(connection, `${keyspace}.orders`, 'LOCAL_ONE'),
    ),
  )

/** Checks that the outage worked. */
async function observeStale(lab: DataLab, node: string, keyspace: Keyspace): Promise<void> {
  const missing = lab.written[keyspace] - (await countOrders(lab, node, keyspace))
  lab.observe(
    `before the plan, ${node} misses ${missing} rows of ${keyspace}`,
    missing >= rowsPerWrite ? undefined : 'the plan would not need to repair them',
  )
}

async function observeComplete(lab: DataLab, keyspace: Keyspace): Promise<void> {
  const found = await Promise.all(['db1', 'db2'].map(node => countOrders(lab, node, keyspace)))
  lab.observe(
    `db1 and db2 each return all ${lab.written[keyspace]} rows of ${keyspace}`,
    found.every(count => count === lab.written[keyspace]) ? undefined : `they return ${found.join(' and ')}`,
  )
}

/** Runs `work` while the nodes are marked down. Disabling gossip does that in less time than a restart. */
async function whileDown({ cluster }: DataLab, names: readonly string[], work: () => Promise<void>): Promise<void> {
  const setStatus = async (status: 'UP' | 'DOWN', command: string) => {
    await Promise.all(names.map(name => runNodetoolOn(cluster, name, [command])))
    for (const name of names) getNode(cluster, name).status = status
    await waitForRing(cluster)
  }
  await setStatus('DOWN', 'disablegossip')
  await work()
  await setStatus('UP', 'enablegossip')
}

/** Writes rows that db2 and the nodes of dc2 have, but db1 does not. */
async function writeWithoutDb1(lab: DataLab): Promise<void> {
  await whileDown(lab, ['db1'], () => writeRows(lab, 'db2', 'shop', 'QUORUM'))
  await observeStale(lab, 'db1', 'shop')
}

/** The new db2 streams from db1, its closest replica. Only the repair brings it the rows that db1 missed. */
async function replaceNode(lab: DataLab, plan: LabPlan): Promise<void> {
  await writeWithoutDb1(lab)
  const node = getNode(lab.cluster, 'db2')
  await killNode(node.process)
  node.status = 'DOWN'
  await waitForRing(lab.cluster)
  await executePlan(lab, plan)
  await observeComplete(lab, 'shop')
}

/** Afterward, db1 is the only replica in dc1 for half of the rows that it missed. */
async function lowerFactor(lab: DataLab): Promise<void> {
  await writeWithoutDb1(lab)
  await executePlan(lab, shrinkingPlans.lowerFactor)
  await observeComplete(lab, 'shop')
}

/** Each node of dc2 gets rows that no other node has, so a rebuild misses some whichever source it picks. */
async function removeDatacenter(lab: DataLab): Promise<void> {
  await whileDown(lab, ['db1', 'db2'], async () => {
    for (const [up, down] of [['db3', 'db4'] as const, ['db4', 'db3'] as const])
      await whileDown(lab, [down], async () => {
        for (const keyspace of ['shop', 'archive'] as const) await writeRows(lab, up, keyspace, 'LOCAL_ONE')
      })
  })
  await observeStale(lab, 'db1', 'shop')
  for (const node of ['db3', 'db4']) await observeStale(lab, node, 'archive')
  // The clients need the copy as soon as they move. The repair that follows would hide an incomplete one.
  await executePlan(lab, shrinkingPlans.removeDatacenter, {
    'Move the clients': { after: () => observeComplete(lab, 'archive') },
  })
  for (const keyspace of ['shop', 'archive'] as const) await observeComplete(lab, keyspace)
}

export interface DataLabOptions extends Pick<PlanLab, 'skippedOperation'> {
  /** Omits the replacement at the same address, which can fail because of a race in Cassandra's gossip. */
  readonly isSmall: boolean
}

export async function runDataLab(version: string, observe: ExperimentReporter, options: DataLabOptions): Promise<void> {
  const cluster = await startPlanCluster(version, createShrinkingWorkspace(version))
  const lab: DataLab = {
    cluster,
    observe,
    skippedOperation: options.skippedOperation,
    written: { shop: 0, archive: 0 },
  }
  for (const keyspace of ['shop', 'archive'] as const) await writeRows(lab, 'db3', keyspace, 'ALL')
  if (!options.isSmall) await replaceNode(lab, shrinkingPlans.replaceNode)
  await replaceNode(lab, shrinkingPlans.replaceAtNewAddress)
  await lowerFactor(lab)
  await removeDatacenter(lab)
}
