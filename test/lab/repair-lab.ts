/**
 * Raises an RF on four nodes with nothing but the help that `foretell check` prints. Every node must then return all
 * rows at LOCAL_ONE. A twin of each keyspace is repaired on one node only, and must miss rows.
 * Nothing is read during a change, because a read at a quorum repairs its row.
 */

import { runCommand } from '../unit/cli/run-command.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles, withNodes } from './cassandra-node.ts'
import { executeCql } from './native-protocol.ts'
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
import { countMisses } from './printed-help.ts'

const version = process.argv[2] ?? '5.0.9'
const names = ['db1', 'db2', 'db3', 'db4']
const ids = [...Array(200).keys()]

interface Start {
  readonly strategy: 'NetworkTopologyStrategy' | 'SimpleStrategy'
  readonly rf: number
}

const starts: readonly Start[] = [
  { strategy: 'NetworkTopologyStrategy', rf: 1 },
  { strategy: 'SimpleStrategy', rf: 1 },
  { strategy: 'SimpleStrategy', rf: 2 },
]

const formatKeyspace = (verb: 'CREATE' | 'ALTER', name: string, { strategy, rf }: Start): string =>
  `${verb} KEYSPACE ${name} WITH replication = {'class': '${strategy}', '${strategy === 'SimpleStrategy' ? 'replication_factor' : 'east'}': ${rf}};`

/** Each node owns a quarter of the ring. Neighbors share a rack, so the two strategies choose different replicas. */
const nodeFiles = names.flatMap((name, index) => {
  const seeds = names.map((_, other) => getWorkspaceAddress(other + 1))
  const tokens = [BigInt(index - 2) * (1n << 62n) + 1n]
  const node = { name, address: seeds[index]!, datacenter: 'east', rack: ['r1', 'r1', 'r2', 'r3'][index]!, tokens }

  // Without the dynamic snitch, a replica answers reads at LOCAL_ONE itself, so that its missing rows show.
  const files = createNodeFiles(version, node, { seeds, settings: ['dynamic_snitch: false'] })
  return Object.entries(files).map(([file, text]) => [`${name}/${file}`, text] as const)
})

const listFiles = (schema: readonly string[]) => [
  ...nodeFiles,
  ['foretell.yaml', `cassandra: "${version}"\n`] as const,
  [schemaPath, schema.join('\n')] as const,
]

async function printHelp(statement: string): Promise<string> {
  const { output } = await runCommand(['check', '--format', 'json'], listFiles([statement]))
  const findings: readonly { file: string; severity: string; help: string }[] = JSON.parse(output).findings
  const finding = findings.find(({ file, severity }) => file === schemaPath && severity === 'warning')
  if (!finding) throw new Error(`there is no warning about ${statement}`)
  return finding.help
}

/** What a help tells the operator to do. The commands are the arguments of nodetool. */
interface Recipe {
  rf?: number
  takesSteps?: boolean
  before?: string
  after?: string | undefined
  last?: string
}

const onEveryNode = 'run `nodetool ([^`]+)` on every node, one at a time'

const sentences: readonly (readonly [RegExp, (captured: string, recipe: Recipe) => Recipe])[] = [
  [/^Raise the replication factor of \w+ to (\d)$/, rf => ({ rf: Number(rf) })],
  [/^Move \w+ to NetworkTopologyStrategy with RF (\d)$/, rf => ({ rf: Number(rf) })],
  [/^New replicas are empty, so raise the RF by 1 at a time$/, () => ({ takesSteps: true })],
  [new RegExp(`^Before the change, ${onEveryNode}$`), before => ({ before })],
  [new RegExp(`[Aa]fter (?:the change|each step), ${onEveryNode}$`), after => ({ after })],
  [/[Aa]fter (?:the change|each step), repeat that repair on every node$/, (_, { before }) => ({ after: before })],
  [new RegExp(`^As the last step, ${onEveryNode}$`), last => ({ last })],
  // The lab reads nothing meanwhile, and does not use the plan.
  [/^(?:Reads? at|Switch reads to|This command prints the steps:) /, () => ({})],
]

function readRecipe(help: string): Recipe {
  const recipe: Recipe = {}
  for (const sentence of help.split('. ')) {
    const [pattern, read] = sentences.find(([other]) => other.test(sentence)) ?? []
    if (!pattern || !read) throw new Error(`the lab does not understand "${sentence}"`)
    Object.assign(recipe, read(pattern.exec(sentence)![1] ?? '', recipe))
  }
  return recipe
}

async function createKeyspace(cluster: PlanCluster, keyspace: string, start: Start): Promise<void> {
  await executeAsOperator(cluster, formatKeyspace('CREATE', keyspace, start))
  await executeAsOperator(cluster, `CREATE TABLE ${keyspace}.orders (id int PRIMARY KEY);`)
  await waitForRing(cluster)

  await withConnection(getNode(cluster, 'db1'), undefined, async connection => {
    for (const id of ids) await executeCql(connection, `INSERT INTO ${keyspace}.orders (id) VALUES (${id})`, 'ALL')
  })
}

/** Follows the help for a new keyspace, but runs its commands only on `nodes`. Returns how many reads miss a row. */
async function followHelp(cluster: PlanCluster, keyspace: string, start: Start, nodes: readonly string[]) {
  await createKeyspace(cluster, keyspace, start)
  const help = await printHelp(formatKeyspace('CREATE', keyspace, start))
  const { rf: target = 0, takesSteps, before, after, last } = readRecipe(help)
  if (target <= start.rf) throw new Error(`the help "${help}" does not raise the RF`)
  if (nodes.length > 1) console.log(`${start.strategy} with RF ${start.rf}\n  help: ${help}`)

  const run = async (command: string | undefined): Promise<void> => {
    if (command) for (const name of nodes) await runNodetoolOn(cluster, name, command.split(' '))
  }
  await run(before)
  for (let rf = takesSteps ? start.rf + 1 : target; rf <= target; rf++) {
    await executeAsOperator(cluster, formatKeyspace('ALTER', keyspace, { strategy: 'NetworkTopologyStrategy', rf }))
    await waitForRing(cluster)
    await run(after)
  }
  await run(last)

  const { reads, misses } = await countMisses(cluster, { keyspace, ids }, 'LOCAL_ONE')
  console.log(`  with the commands on ${nodes.join(', ')}, ${misses} of ${reads} reads at LOCAL_ONE miss a row`)
  return misses
}

await withNodes(async () => {
  const schema = [formatKeyspace('CREATE', 'shop', { strategy: 'NetworkTopologyStrategy', rf: 3 }), clientTable]
  const files = listFiles(schema).map(([path, text]) => ({ path, text }))
  const cluster = await startPlanCluster(version, createClusterState(files))

  for (const [index, start] of starts.entries()) {
    if ((await followHelp(cluster, `advised${index}`, start, names)) > 0) throw new Error('the help loses rows')
    if ((await followHelp(cluster, `twin${index}`, start, ['db1'])) === 0) throw new Error('one repair was enough')
  }
})
console.log(`repairs on ${version}: passed`)
