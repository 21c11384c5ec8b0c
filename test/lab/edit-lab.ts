/**
 * Types a higher RF and a copied host in one edit, and does only what `foretell plan` prints for it. Every node must
 * then return all rows at LOCAL_ONE. Nothing is read during the change, because a read at a quorum repairs its row.
 */

import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { PlanReport } from '../../server/src/cli/print-json.ts'
import type { PlanStepAction } from '../../server/src/core/plans/procedure.ts'
import { createRepository } from '../e2e/repository.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles, withNodes, writeFiles } from './cassandra-node.ts'
import { executeCql } from './native-protocol.ts'
import { parseAction } from './plan-actions.ts'
import {
  deployFiles,
  getNode,
  type PlanCluster,
  startPlanCluster,
  waitForRing,
  withConnection,
} from './plan-cluster.ts'
import { clientTable, getWorkspaceAddress, schemaPath } from './plan-workspaces.ts'
import { countMisses } from './printed-help.ts'

const version = process.argv[2] ?? '5.0.9'
const folder = join(process.cwd(), '.cache/lab/edit')
const rows = { keyspace: 'shop', ids: [...Array(200).keys()] }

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

function save(files: ReturnType<typeof listFiles>): void {
  for (const { path, text } of files) writeFiles(join(folder, dirname(path)), { [path.split('/').at(-1)!]: text })
}

function toAction(action: PlanReport['steps'][number]['actions'][number]): PlanStepAction {
  if (action.run) return { kind: 'run', on: action.on!, command: action.run }
  return action.cql ? { kind: 'cql', statement: action.cql } : { kind: 'do', instruction: action.do! }
}

async function followPlan(cluster: PlanCluster): Promise<void> {
  const cli = join(process.cwd(), 'dist/cli.cjs')
  const output = execFileSync(process.execPath, [cli, 'plan', '--format', 'json'], { cwd: folder, encoding: 'utf8' })
  const { title, summary, steps }: PlanReport = JSON.parse(output)
  console.log([title, ...summary.map(({ kind, text }) => `  ${kind}: ${text}`)].join('\n'))
  if (summary[0]!.kind !== 'good') throw new Error('the plan has no check mark')

  for (const step of steps) {
    console.log(step.do)
    if (step.do.startsWith('Bootstrap')) deployFiles(cluster, createClusterState(listFiles(3, 3)))
    for (const action of step.actions.map(toAction)) {
      await parseAction(action)(cluster, async () => {})
      await waitForRing(cluster)
    }
  }
}

rmSync(folder, { recursive: true, force: true })
save(listFiles(2, 1))
createRepository(folder)
save(listFiles(3, 3))

await withNodes(async () => {
  const cluster = await startPlanCluster(version, createClusterState(listFiles(2, 1)))
  await withConnection(getNode(cluster, 'db1'), undefined, async connection => {
    for (const id of rows.ids) await executeCql(connection, `INSERT INTO shop.orders (id) VALUES (${id})`, 'ALL')
  })
  await followPlan(cluster)

  const { reads, misses } = await countMisses(cluster, rows, 'LOCAL_ONE')
  console.log(`${misses} of ${reads} reads at LOCAL_ONE miss a row`)
  if (misses > 0 || reads !== 3 * rows.ids.length) throw new Error('the plan of the edit loses rows')
})
console.log(`the plan of an edit on ${version}: passed`)
