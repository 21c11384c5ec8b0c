/**
 * Deploys a mistake on a new node, and follows the advice of `foretell check` as it is printed. Once the node is in the
 * ring, its file gets the same mistake again. `--edit-only` ignores the conditions of the advice, and must fail.
 */

import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runCommand } from '../cli/run-command.ts'
import { createClusterState } from '../plans/plan-fixtures.ts'
import { createNodeFiles, stopNode, waitUntil, withNodes } from './cassandra-node.ts'
import { countRows, executeCql } from './native-protocol.ts'
import {
  deployFiles,
  getNode,
  type PlanCluster,
  runNodetoolOn,
  startPlanCluster,
  startPlanNode,
  tryStartPlanNode,
  waitForRing,
  withConnection,
} from './plan-cluster.ts'
import { clientTable, getWorkspaceAddress, schemaPath } from './plan-workspaces.ts'

const version = process.argv.slice(2).find(word => !word.startsWith('--')) ?? '5.0.9'
const isEditOnly = process.argv.includes('--edit-only')
const seeds = [1, 2].map(getWorkspaceAddress)
const rowIds = [...Array(200).keys()]

interface Mistake {
  readonly number: number
  readonly file: string
  readonly right: string
  readonly wrong: string
}

const mistakes: readonly Mistake[] = [
  { number: 3, file: 'cassandra.yaml', right: `seeds: "${seeds}"`, wrong: `seeds: "${getWorkspaceAddress(3)}"` },
  { number: 4, file: 'cassandra-rackdc.properties', right: 'dc=east', wrong: 'dc=esat' },
  { number: 5, file: 'cassandra.yaml', right: 'cluster_name: orders', wrong: 'cluster_name: odrers' },
]

const files = new Map([
  ['foretell.yaml', `cassandra: "${version}"\n`],
  [
    schemaPath,
    `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2};
${clientTable}
CREATE TABLE shop.orders (id int PRIMARY KEY);
`,
  ],
])

function addNodeFiles(number: number): void {
  const name = `db${number}`
  const tokens = [BigInt(number - 3) * 3_600_000_000_000_000_000n]
  const node = { name, address: getWorkspaceAddress(number), datacenter: 'east', rack: 'r1', tokens }
  // Without the dynamic snitch, a replica answers reads at LOCAL_ONE itself, so that its missing rows show.
  for (const [file, text] of Object.entries(
    createNodeFiles(version, node, { seeds, settings: ['dynamic_snitch: false'] }),
  ))
    files.set(`${name}/${file}`, text.replace('auto_bootstrap: false\n', '').replace('name: lab', 'name: orders'))
}

const readWorkspace = () => createClusterState([...files].map(([path, text]) => ({ path, text })))

interface PrintedFinding {
  readonly file: string
  readonly help: string
  readonly severity: string
  readonly causedBy?: string
  readonly fixes: readonly { readonly edits: readonly PrintedEdit[] }[]
}

interface PrintedEdit {
  readonly file: string
  readonly range: Record<'start' | 'end', { readonly line: number; readonly column: number }>
  readonly newText: string
}

/** Runs `check`, and applies the first fix of the main finding in a file to the workspace. Returns the help. */
async function applyFirstFix(path: string): Promise<string> {
  const { output } = await runCommand(['check', '--format', 'json'], [...files])
  const findings: readonly PrintedFinding[] = JSON.parse(output).findings
  const finding = findings.find(({ file, severity, causedBy }) => file === path && severity !== 'info' && !causedBy)
  if (!finding?.fixes[0]) throw new Error(`${path} has no finding with a fix`)
  for (const { file, range, newText } of finding.fixes[0].edits.toReversed()) {
    const text = files.get(file)!
    const [start, end] = [range.start, range.end].map(
      ({ line, column }) => text.split(/(?<=\n)/, line - 1).join('').length + column - 1,
    )
    files.set(file, text.slice(0, start) + newText + text.slice(end))
  }
  return finding.help
}

/** What the operator knows about a node. */
interface History {
  /** The file with the mistake, as it was when the node last ran. */
  readonly lastRanWith: string | undefined
  readonly isInRing: boolean
}

/** Throws if the lab cannot tell whether the condition holds. */
function holds(condition: string, folder: string, { lastRanWith = '', isInRing }: History): boolean {
  if (condition === 'its data directory is empty') return readdirSync(join(folder, 'data/data')).length === 0
  if (/^db\d last ran in the ring of db[12]$/.test(condition)) return isInRing
  const value = /^db\d last ran with (\w+)$/.exec(condition)?.[1]
  if (value === undefined) throw new Error(`the lab does not understand the condition "${condition}"`)
  return lastRanWith.split(/\W/).includes(value)
}

type Step = (cluster: PlanCluster, name: string, history: History) => unknown

const startWithEdit: Step = (cluster, name) => {
  deployFiles(cluster, readWorkspace())
  return startPlanNode(cluster, name)
}

/** The steps that the help may name, in any order. */
const steps: Readonly<Record<string, Step>> = {
  // No client has used the node.
  'back up any rows that clients wrote to it': () => undefined,
  'remove it from the ring if it has joined (`nodetool decommission`)': (cluster, name, { isInRing }) =>
    isInRing && runNodetoolOn(cluster, name, ['decommission']),
  'stop it': (cluster, name) => stopNode(getNode(cluster, name).process),
  'empty its data, commitlog and hints directories': (cluster, name) => {
    for (const directory of ['data', 'commitlog', 'hints'])
      rmSync(join(getNode(cluster, name).folder, 'data', directory), { recursive: true, force: true })
  },
  'start it again with the corrected files': startWithEdit,
}

/** Returns whether the edit alone was enough. */
async function followAdvice(cluster: PlanCluster, name: string, help: string, history: History): Promise<boolean> {
  const [, conditions, otherwise] = /\(only if ([^)]+)\)\. If [^,]+, (.+)$/.exec(help) ?? []
  if (!conditions || !otherwise) throw new Error(`the lab does not understand the help "${help}"`)
  const isEnough =
    isEditOnly || conditions.split(', or ').some(text => holds(text, getNode(cluster, name).folder, history))
  let rest = isEnough ? 'start it again with the corrected files' : otherwise
  while (rest !== '') {
    const text = Object.keys(steps).find(step => rest.startsWith(step))
    if (text === undefined) throw new Error(`the lab does not understand the step "${rest}"`)
    await steps[text]!(cluster, name, history)
    rest = rest.slice(text.length).replace(/^, (?:and )?/, '')
  }
  return isEnough
}

async function assertAllRows(cluster: PlanCluster, name: string): Promise<void> {
  await waitForRing(cluster)
  const found = await waitUntil(`${name} answers`, () =>
    withConnection(getNode(cluster, name), undefined, async connection => {
      let count = 0
      for (const id of rowIds) count += await countRows(connection, `shop.orders WHERE id = ${id}`, 'LOCAL_ONE')
      return count
    }),
  )
  console.log(`  ${name} is in the ring, and finds ${found} of ${rowIds.length} rows`)
  if (found < rowIds.length) throw new Error(`rows are missing on ${name}`)
}

async function deployAndCorrect(cluster: PlanCluster, { number, file, right, wrong }: Mistake, isNew: boolean) {
  const [name, path] = [`db${number}`, `db${number}/${file}`]
  const intended = files.get(path)!
  files.set(path, intended.replace(right, wrong))
  deployFiles(cluster, readWorkspace())
  const isRunning = await tryStartPlanNode(cluster, name)
  console.log(`${isNew ? 'A new' : 'The healthy'} ${name} with ${wrong} ${isRunning ? 'starts' : 'does not start'}`)
  const hasOtherSeeds = files.get(`${name}/cassandra.yaml`)!.includes(`${seeds}`)
  const history = {
    lastRanWith: isRunning ? files.get(path) : isNew ? undefined : intended,
    isInRing: !isNew || (isRunning && hasOtherSeeds),
  }
  if (isRunning && history.isInRing) await waitForRing(cluster)
  const help = await applyFirstFix(path)
  console.log(`  help: ${help}`)
  if (files.get(path) !== intended) throw new Error(`the fix does not restore ${path}: ${files.get(path)}`)
  const keepsData = await followAdvice(cluster, name, help, history)
  if (!isNew && !keepsData) throw new Error(`the advice has emptied the healthy node ${name}`)
  await assertAllRows(cluster, name)
}

await withNodes(async () => {
  for (const number of [1, 2]) addNodeFiles(number)
  const cluster = await startPlanCluster(version, readWorkspace())
  await withConnection(getNode(cluster, 'db1'), undefined, async connection => {
    for (const id of rowIds) await executeCql(connection, `INSERT INTO shop.orders (id) VALUES (${id})`, 'ALL')
  })
  for (const mistake of mistakes) {
    addNodeFiles(mistake.number)
    for (const isNew of [true, false]) await deployAndCorrect(cluster, mistake, isNew)
  }
})
console.log(`fixes on ${version}: passed`)
