/**
 * Follows the plans for a moved directory, an added disk and a raised RF on two nodes, and then their Undo. Rows are
 * written before each plan and before its Undo. The keyspace has RF 1, so no other replica can hide a lost row.
 */

import { rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { git } from '../e2e/repository.ts'
import { stopNode } from './cassandra-node.ts'
import { listDataFiles, toDiskSettings } from './directory-lab.ts'
import { getNode, insertOrders, runNodetoolOn, startPlanNode, waitForRing } from './plan-cluster.ts'
import { createReplicatedFiles, schemaPath } from './plan-workspaces.ts'
import { countMisses } from './printed-help.ts'
import type { ExperimentReporter } from './restart-lab.ts'
import {
  askPlan,
  getTypedFolder,
  readFiles,
  saveFiles,
  startTypedCluster,
  type TypedCluster,
  typeSettings,
  withSettings,
} from './typed-repository.ts'
import { followPlan, undoStep } from './typed-undo.ts'

interface UndoLab extends TypedCluster {
  readonly observe: ExperimentReporter
  /** The rows that have been acknowledged. */
  readonly ids: number[]
}

const nodes = ['db1', 'db2']
const rowsPerWrite = 100

const writeRows = async ({ cluster, ids }: UndoLab) =>
  ids.push(...(await insertOrders(cluster, ids.length, rowsPerWrite, 'ONE')))

const readRows = ({ cluster, ids }: UndoLab) => countMisses(cluster, { keyspace: 'shop', ids }, 'LOCAL_ONE')

/** Follows the plan of the typed edit, lets something happen, and takes the Undo of every step. */
async function goAndReturn(lab: UndoLab, name: string, between: () => Promise<void>): Promise<void> {
  await writeRows(lab)
  const plan = await followPlan(lab, (await askPlan(lab.folder)).steps)
  await between()

  for (const index of [...plan.steps.keys()].toReversed()) await undoStep(lab, plan, index)
  git(lab.folder, 'restore', '.')

  const { reads, misses } = await readRows(lab)
  lab.observe(
    `after the Undo of ${name}, ${misses} of ${reads} reads miss one of ${lab.ids.length} rows`,
    misses === 0 && reads === nodes.length * lab.ids.length ? undefined : 'rows are lost',
  )
}

/** Some new rows are in SSTables on the last disk, and others only in memory. */
async function undoDisks(lab: UndoLab, name: string, disks: readonly string[]): Promise<void> {
  for (const node of nodes) typeSettings(lab, toDiskSettings(node, disks), [node])

  await goAndReturn(lab, name, async () => {
    await writeRows(lab)
    for (const node of nodes) await runNodetoolOn(lab.cluster, node, ['flush', 'shop'])
    const { length } = listDataFiles(disks.at(-1)!)
    lab.observe(`${name} has ${length} data files`, length > 0 ? undefined : 'no row is at risk')
    await writeRows(lab)
  })
}

/** The lab's nodes store no hints, as after a long outage. */
async function undoRaise(lab: UndoLab): Promise<void> {
  const { cluster, folder } = lab
  const schema = readFiles(folder).find(({ path }) => path === schemaPath)!
  saveFiles(folder, [{ ...schema, text: schema.text.replace("'dc1': 1", "'dc1': 2") }])

  await goAndReturn(lab, 'a raised RF', async () => {
    await stopNode(getNode(cluster, 'db2').process)
    getNode(cluster, 'db2').status = 'DOWN'
    await waitForRing(cluster)
    await writeRows(lab)
    await startPlanNode(cluster, 'db2')
    await waitForRing(cluster)

    const { misses } = await readRows(lab)
    lab.observe(`node db2 has missed ${misses} writes`, misses === rowsPerWrite ? undefined : 'it should miss all')
  })
}

export async function runUndoLab(version: string, observe: ExperimentReporter): Promise<void> {
  rmSync(getTypedFolder('disks'), { recursive: true, force: true })
  const files = createReplicatedFiles(version, { nodes: nodes.length, rf: 1 }).map(file =>
    withSettings(file, toDiskSettings(dirname(file.path), ['old'])),
  )
  const lab: UndoLab = { ...(await startTypedCluster(version, files)), observe, ids: [] }

  await undoDisks(lab, 'a moved directory', ['new disk'])
  await undoDisks(lab, 'an added disk', ['old', 'extra'])
  await undoRaise(lab)
}
