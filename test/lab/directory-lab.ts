/**
 * Follows the plans for typed edits of `data_file_directories` on two nodes: a directory is moved, another is added
 * before it, and the first is given up. After each plan, both nodes must return every row at LOCAL_ONE.
 */

import { existsSync, readdirSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { commitAll } from '../e2e/repository.ts'
import { insertOrders, runNodetoolOn } from './plan-cluster.ts'
import { createReplicatedFiles } from './plan-workspaces.ts'
import { countMisses } from './printed-help.ts'
import type { ExperimentReporter } from './restart-lab.ts'
import { askPlan, getTypedFolder, startTypedCluster, typeSettings, withSettings } from './typed-repository.ts'
import { followStep } from './typed-steps.ts'

const nodes = ['db1', 'db2']
const rowsPerWrite = 100

/** The disks of each node after an edit. One name needs quotes in a shell. */
const edits = {
  moved: ['new disk'],
  added: ['extra', 'new disk'],
  'given up': ['extra'],
}

const getDirectory = (node: string, disk: string) => join(getTypedFolder('disks'), node, disk, 'data')

export const toDiskSettings = (node: string, disks: readonly string[]) => ({
  data_file_directories: disks.map(disk => getDirectory(node, disk)),
})

/** Lists the data files of keyspace shop, with those of its snapshots. */
export const listDataFiles = (disk: string): readonly string[] =>
  nodes
    .map(node => join(getDirectory(node, disk), 'shop'))
    .filter(folder => existsSync(folder))
    .flatMap(folder => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(path => join(folder, path)))
    .filter(path => path.endsWith('-Data.db'))

export async function runDirectoryLab(version: string, observe: ExperimentReporter): Promise<void> {
  rmSync(getTypedFolder('disks'), { recursive: true, force: true })
  const files = createReplicatedFiles(version, { nodes: nodes.length, rf: 2 })
  const typed = await startTypedCluster(
    version,
    files.map(file => withSettings(file, toDiskSettings(dirname(file.path), ['old']))),
  )
  const { cluster, folder } = typed

  // The first rows are in SSTables and in a snapshot. Those before each edit are only in memory and the commit log.
  const ids = [...(await insertOrders(cluster, 0, rowsPerWrite, 'ALL'))]
  for (const node of nodes) await runNodetoolOn(cluster, node, ['snapshot', '-t', 'backup', 'shop'])

  for (const [name, disks] of Object.entries(edits)) {
    ids.push(...(await insertOrders(cluster, ids.length, rowsPerWrite, 'ALL')))
    for (const node of nodes) typeSettings(typed, toDiskSettings(node, disks), [node])
    for (const step of (await askPlan(folder)).steps) await followStep(typed, step)
    commitAll(folder)

    const { reads, misses } = await countMisses(cluster, { keyspace: 'shop', ids }, 'LOCAL_ONE')
    observe(
      `a directory is ${name}: ${misses} of ${reads} reads miss one of ${ids.length} rows`,
      misses === 0 && reads === nodes.length * ids.length ? undefined : 'rows are lost',
    )
    if (name === 'moved') observeSnapshot(disks[0]!, observe)
  }
}

/** A snapshot is made of hard links. As copies, its files would need their space again. */
function observeSnapshot(disk: string, observe: ExperimentReporter): void {
  const files = listDataFiles(disk).filter(path => path.includes('/snapshots/backup/'))
  const copies = files.filter(path => statSync(path).nlink < 2)
  observe(
    `the ${files.length} moved files of a snapshot need no space of their own`,
    files.length > 0 && copies.length === 0 ? undefined : `${copies.length} are copies`,
  )
}
