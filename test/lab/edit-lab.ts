/**
 * Types a higher RF and a copied host in one edit, and does only what `foretell plan` prints for it. Every node must
 * then return all rows at LOCAL_ONE. Nothing is read during the change, because a read at a quorum repairs its row.
 */

import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles, withNodes } from './cassandra-node.ts'
import { deployFiles, insertOrders } from './plan-cluster.ts'
import { clientTable, getWorkspaceAddress, schemaPath } from './plan-workspaces.ts'
import { countMisses } from './printed-help.ts'
import { askPlan, saveFiles, startTypedCluster, type TypedCluster } from './typed-repository.ts'
import { takeActions } from './typed-steps.ts'

const version = process.argv[2] ?? '5.0.9'

/** Two nodes at RF 1 become three at RF 3, so most replicas are new. */
function listFiles(nodes: number, rf: number) {
  const seeds = [1, 2].map(getWorkspaceAddress)
  const nodeFiles = [1, 2, 3].slice(0, nodes).flatMap(number => {
    const tokens = [BigInt(number - 2) * (1n << 62n)]
    const node = { name: `db${number}`, address: getWorkspaceAddress(number), datacenter: 'dc1', rack: 'r1', tokens }
    // Without the dynamic snitch, a replica answers reads at LOCAL_ONE itself, so that its missing rows show.
    const files = createNodeFiles(version, node, { seeds, settings: ['dynamic_snitch: false'] })
    return Object.entries(files).map(([name, text]) => ({
      path: `${node.name}/${name}`,
      text: text.replace('auto_bootstrap: false\n', ''),
    }))
  })
  const schema = [
    `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};`,
    clientTable,
    'CREATE TABLE shop.orders (id int PRIMARY KEY);',
  ]
  return [
    ...nodeFiles,
    { path: 'foretell.yaml', text: `cassandra: "${version}"\n` },
    { path: schemaPath, text: `${schema.join('\n')}\n` },
  ]
}

async function followPlan(typed: TypedCluster): Promise<void> {
  const { title, summary, steps } = await askPlan(typed.folder)
  console.log([title, ...summary.map(({ kind, text }) => `  ${kind}: ${text}`)].join('\n'))
  if (summary[0]!.kind !== 'good') throw new Error('the plan has no check mark')

  for (const step of steps) {
    console.log(step.do)
    if (step.do.startsWith('Bootstrap')) deployFiles(typed.cluster, createClusterState(listFiles(3, 3)))
    await takeActions(typed, step.actions)
  }
}

await withNodes(async () => {
  const typed = await startTypedCluster(version, listFiles(2, 1))
  const ids = await insertOrders(typed.cluster, 0, 200, 'ALL')
  saveFiles(typed.folder, listFiles(3, 3))
  await followPlan(typed)

  const { reads, misses } = await countMisses(typed.cluster, { keyspace: 'shop', ids }, 'LOCAL_ONE')
  console.log(`${misses} of ${reads} reads at LOCAL_ONE miss a row`)
  if (misses > 0 || reads !== 3 * ids.length) throw new Error('the plan of the edit loses rows')
})
console.log(`the plan of an edit on ${version}: passed`)
