/**
 * Types TLS between datacenters, with two nodes in one and a third in the other. Follows the plan, and then the Undo
 * of its last two stages, whose files no revision has. After each restart, every node writes at EACH_QUORUM. Each node
 * is a replica, so such a write needs connections with and without TLS.
 */

import { executeCql } from './native-protocol.ts'
import { getNode, listLiveNodes, type PlanCluster, withConnection } from './plan-cluster.ts'
import { createTwoSiteFiles } from './plan-workspaces.ts'
import { countMisses } from './printed-help.ts'
import { type ExperimentReporter, readNodeOutput, storePassword } from './restart-lab.ts'
import { askPlan, patience, startTypedCluster, typeSettings, withSettings } from './typed-repository.ts'
import type { Errand } from './typed-steps.ts'
import { followPlan, undoStep } from './typed-undo.ts'

const rowsPerWrite = 10

const options = {
  internode_encryption: 'dc',
  optional: false,
  keystore: '/etc/cassandra/node.jks',
  keystore_password: storePassword,
  truststore: '/etc/cassandra/trust.jks',
  truststore_password: storePassword,
}

interface Writes {
  readonly ids: number[]
  readonly failures: string[]
}

async function writeEverywhere(cluster: PlanCluster, { ids, failures }: Writes): Promise<void> {
  for (const node of listLiveNodes(cluster))
    await withConnection(node, undefined, async connection => {
      for (let count = 0; count < rowsPerWrite; count++) {
        const id = ids.length + failures.length
        await executeCql(connection, `INSERT INTO shop.orders (id) VALUES (${id})`, 'EACH_QUORUM').then(
          () => ids.push(id),
          error => failures.push(String(error)),
        )
      }
    })
}

/** All peers of node db3 are in the other datacenter. */
function observeLog(cluster: PlanCluster, observe: ExperimentReporter, marker: string, expected: string): void {
  const lines = readNodeOutput(getNode(cluster, 'db3').folder)
    .split('\n')
    .filter(line => line.includes(marker))
  const wrong = lines.find(line => !line.includes(expected))
  observe(`"${marker}" shows "${expected}"`, lines.length === 0 ? 'the log lacks that line' : wrong)
}

export async function runTlsStagesLab(version: string, observe: ExperimentReporter): Promise<void> {
  const files = createTwoSiteFiles(version).map(file => withSettings(file, patience))
  const typed = await startTypedCluster(version, files)
  const { cluster, folder } = typed

  const writes: Writes = { ids: [], failures: [] }
  const observeWrites = (moment: string) => {
    const { ids, failures } = writes
    observe(
      `${moment}, ${failures.length} of ${ids.length + failures.length} writes at EACH_QUORUM have failed`,
      failures[0],
    )
  }
  const checks: readonly Errand[] = [
    [/"([^"]+)" (?:lines )?must show "([^"]+)"/, ([marker, text]) => observeLog(cluster, observe, marker!, text!)],
    [/still logs "([^"]+)"/, ([text]) => observeLog(cluster, observe, 'Listening on address', text!)],
  ]
  const reader = { ...typed, checks, afterRestart: () => writeEverywhere(cluster, writes) }

  await writeEverywhere(cluster, writes)
  typeSettings(typed, { server_encryption_options: options })
  const plan = await followPlan(reader, (await askPlan(folder)).steps)
  observeWrites(`after ${plan.steps.length} stages`)

  for (const index of [2, 1]) {
    await undoStep(reader, plan, index)
    observeWrites(`after the Undo of stage ${index + 1}`)
  }

  const { reads, misses } = await countMisses(cluster, { keyspace: 'shop', ids: writes.ids }, 'LOCAL_ONE')
  observe(`${misses} of ${reads} reads miss a row`, misses === 0 && reads > 0 ? undefined : 'rows are lost')
}
