/**
 * Gives a datacenter of two nodes its first replicas, with nothing but the commands that `foretell diff` prints. The
 * system keyspaces keep their default replication, so a rebuild that names no keyspace must abort.
 */

import { runCommand } from '../unit/cli/run-command.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles } from './cassandra-node.ts'
import { countRows, executeCql } from './native-protocol.ts'
import {
  executeAsOperator,
  getNode,
  type PlanCluster,
  runNodetoolOn,
  startPlanCluster,
  waitForRing,
  withConnection,
} from './plan-cluster.ts'
import { clientTable, getWorkspaceAddress, schemaPath } from './plan-workspaces.ts'
import type { ExperimentReporter } from './restart-lab.ts'

const [oldNodes, newNodes] = [
  ['db1', 'db2'],
  ['db3', 'db4'],
]
const keyspaces = ['carts', 'visits']
const ids = [...Array(100).keys()]

const formatKeyspace = (verb: 'CREATE' | 'ALTER', name: string, factors: string): string =>
  `${verb} KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};`
const alters = keyspaces.map(name => formatKeyspace('ALTER', name, "'dc1': 2, 'dc2': 2"))

/** The new nodes are neighbors on the ring, so both replicas of one range of system_traces are in their datacenter. */
function createFiles(version: string): readonly (readonly [string, string])[] {
  const names = [...oldNodes, ...newNodes]
  const seeds = names.map((_, index) => getWorkspaceAddress(index + 1))
  const nodeFiles = names.flatMap((name, index) => {
    const datacenter = oldNodes.includes(name) ? 'dc1' : 'dc2'
    const node = {
      name,
      address: seeds[index]!,
      datacenter,
      rack: 'r1',
      tokens: [BigInt(index - 2) * (1n << 62n) + 1n],
    }
    // Without the dynamic snitch, a replica answers reads at LOCAL_ONE itself, so that its missing rows show.
    const files = createNodeFiles(version, node, { seeds, settings: ['dynamic_snitch: false'] })
    return Object.entries(files).map(([file, text]) => [`${name}/${file}`, text] as const)
  })

  const schema = [
    formatKeyspace('CREATE', 'shop', "'dc1': 2, 'dc2': 2"),
    clientTable,
    ...keyspaces.flatMap(name => [
      formatKeyspace('CREATE', name, "'dc1': 2"),
      `CREATE TABLE ${name}.orders (id int PRIMARY KEY);`,
    ]),
  ]
  return [...nodeFiles, ['foretell.yaml', `cassandra: "${version}"\n`], [schemaPath, schema.join('\n')]]
}

/** Lists the arguments of nodetool that the review prints for the nodes of the new datacenter. */
async function listPrintedRebuilds(files: ReturnType<typeof createFiles>): Promise<readonly string[]> {
  const revisions = files.flatMap(([path, text]) => [[`old/${path}`, text] as const, [`new/${path}`, text] as const])
  const edit = ['new/schema_001.cql', alters.join('\n')] as const
  const { output } = await runCommand(['diff', '--format', 'json', '--base', 'old', 'new'], [...revisions, edit])
  const findings: readonly { help: string }[] = JSON.parse(output).findings.new
  return findings.flatMap(({ help }) => /`nodetool (rebuild [^`]+)` on each node there/.exec(help)?.[1] ?? [])
}

async function countMissingRows(cluster: PlanCluster): Promise<number> {
  let missing = 0
  for (const name of newNodes)
    await withConnection(getNode(cluster, name), undefined, async connection => {
      for (const keyspace of keyspaces)
        for (const id of ids)
          missing += 1 - (await countRows(connection, `${keyspace}.orders WHERE id = ${id}`, 'LOCAL_ONE'))
    })
  return missing
}

export async function runRebuildLab(version: string, observe: ExperimentReporter): Promise<void> {
  const files = createFiles(version)
  const cluster = await startPlanCluster(version, createClusterState(files.map(([path, text]) => ({ path, text }))))
  await withConnection(getNode(cluster, 'db1'), undefined, async connection => {
    for (const keyspace of keyspaces)
      for (const id of ids) await executeCql(connection, `INSERT INTO ${keyspace}.orders (id) VALUES (${id})`, 'ALL')
  })
  for (const statement of alters) await executeAsOperator(cluster, statement)
  await waitForRing(cluster)

  const failure = await runNodetoolOn(cluster, 'db3', ['rebuild', '--', 'dc1']).then(
    () => 'it succeeded',
    ({ stdout, stderr }) => `${stdout}${stderr}`,
  )
  const aborts = /Unable to find sufficient sources/.test(failure)
  observe('a rebuild of all keyspaces aborts', aborts ? undefined : failure)
  const before = await countMissingRows(cluster)
  observe(`${before} reads then miss their row`, before > 0 ? undefined : 'the new replicas are not empty')

  const rebuilds = await listPrintedRebuilds(files)
  for (const command of rebuilds) for (const name of newNodes) await runNodetoolOn(cluster, name, command.split(' '))
  const after = await countMissingRows(cluster)
  observe(`after ${rebuilds.join(' and ')}, no read misses its row`, after > 0 ? `${after} do` : undefined)
}
