/** Follows a help with nothing but the printed text, and reads rows meanwhile at the level that the text allows. */

import { setTimeout } from 'node:timers/promises'
import { runCommand } from '../unit/cli/run-command.ts'
import { countRows } from './native-protocol.ts'
import {
  executeAsOperator,
  listLiveNodes,
  type PlanCluster,
  runNodetoolOn,
  waitForRing,
  withConnection,
} from './plan-cluster.ts'

interface Rows {
  readonly keyspace: string
  readonly ids: readonly number[]
}

type Level = 'LOCAL_ONE' | 'LOCAL_QUORUM'

/** Reads every row through every node. */
export async function countMisses(cluster: PlanCluster, { keyspace, ids }: Rows, level: Level) {
  const counts = { reads: 0, misses: 0 }
  for (const node of listLiveNodes(cluster))
    await withConnection(node, undefined, async connection => {
      for (const id of ids) {
        counts.reads++
        if (!(await countRows(connection, `${keyspace}.orders WHERE id = ${id}`, level))) counts.misses++
      }
    })
  return counts
}

/** A text without a condition on reads allows the drivers' default. Throws if a read misses a row. */
export async function readDuring(
  cluster: PlanCluster,
  rows: Rows,
  help: string,
  change: () => Promise<void>,
): Promise<void> {
  const level = /Read at LOCAL_QUORUM until the new replicas have their data|reads below a quorum can miss/.test(help)
    ? 'LOCAL_QUORUM'
    : 'LOCAL_ONE'
  // A quorum read repairs its row. The other half of the rows is left to the steps of the help.
  const half = { ...rows, ids: rows.ids.filter(id => id % 2 === 0) }
  let [isDone, total] = [false, 0]
  const read = async (): Promise<void> => {
    for (; !isDone; await setTimeout(200)) {
      const { reads, misses } = await countMisses(cluster, half, level)
      if (misses > 0) throw new Error(`${misses} of ${reads} reads at ${level} found no row`)
      total += reads
    }
  }
  const run = async (): Promise<void> => {
    try {
      await change()
    } finally {
      isDone = true
    }
  }
  await Promise.all([read(), run()])
  console.log(`  none of ${total} reads at ${level} missed a row meanwhile`)
}

/** Takes a node out of its own seed list, if the help says so. */
export function editSeeds(help: string, yaml: string, address: string): string {
  if (!/^Take db\d out of its own seed list\./.test(help)) throw new Error(`the lab does not understand "${help}"`)
  return yaml.replace(`,${address}`, '')
}

/** Raises the RF of a keyspace as `check` advises on its schema alone. */
export async function raiseAsPrinted(cluster: PlanCluster, rows: Rows, schema: string): Promise<void> {
  const print = async (command: string): Promise<string> =>
    (await runCommand(command.split(' '), [['schema.cql', schema]])).output
  const help = /help: (.+?)\n\n/s.exec(await print('check'))![1]!.replace(/\s+/g, ' ')
  console.log(`RF 2 to 3\n  help: ${help}`)
  if (!help.includes(`at least ${listLiveNodes(cluster).length} nodes`)) throw new Error('the help wants other nodes')
  const plan = await print(/`foretell (plan [^`]+)`/.exec(help)![1]!)
  await readDuring(cluster, rows, help, async () => {
    for (const [, label, text = '', next = ''] of plan.matchAll(/^ {2}(CQL|Run|Do|Restart) +(.+)(?=\n +(.+))/gm))
      if (label === 'CQL') {
        await executeAsOperator(cluster, text)
        await waitForRing(cluster)
        const { reads, misses } = await countMisses(cluster, rows, 'LOCAL_ONE')
        console.log(`  against the help, ${misses} of ${reads} reads at LOCAL_ONE miss a row`)
        if (misses === 0) throw new Error('the new replicas are not empty')
      } else if (text === 'On each node, one at a time:')
        for (const { name } of listLiveNodes(cluster)) await runNodetoolOn(cluster, name, next.split(' ').slice(1))
      else if (!text.startsWith('Resume the repairs.')) throw new Error(`the lab does not understand "${text}"`)
  })
  const { reads, misses } = await countMisses(cluster, rows, 'LOCAL_ONE')
  console.log(`  afterward, ${misses} of ${reads} reads at LOCAL_ONE miss a row`)
  if (misses > 0) throw new Error('rows are missing after the plan')
}
