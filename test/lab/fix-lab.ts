/**
 * Adds a third node with a mistake to two healthy ones, and follows the advice of `foretell check` as it is printed.
 * Every node must then return all rows. `--edit-only` ignores the conditions of the advice, and must fail.
 * While there are three nodes, it also raises an RF from 2 to 3.
 */

import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runCommand } from '../unit/cli/run-command.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles, stopNode, waitUntil, withNodes } from './cassandra-node.ts'
import { countRows, executeCql } from './native-protocol.ts'
import {
  deployFiles,
  executeAsOperator,
  getNode,
  listLiveNodes,
  type PlanCluster,
  runNodetoolOn,
  startPlanCluster,
  startPlanNode,
  tryStartPlanNode,
  waitForRing,
  withConnection,
} from './plan-cluster.ts'
import { clientTable, getWorkspaceAddress, schemaPath } from './plan-workspaces.ts'
import { editSeeds, raiseAsPrinted, readDuring } from './printed-help.ts'

const version = process.argv.slice(2).find(word => !word.startsWith('--')) ?? '5.0.9'
const isEditOnly = process.argv.includes('--edit-only')
const seeds = [1, 2].map(getWorkspaceAddress)
const rowIds = [...Array(200).keys()]

/** The rows that each keyspace must have. */
const expectedRows = new Map<string, readonly number[]>()
/** A client writes these rows to a node in a ring of its own. */
const strayIds = [200, 201, 202]

interface Mistake {
  readonly number: number
  readonly file: string
  readonly right: string
  readonly wrong: string
  /** What becomes of a new node. */
  readonly outcome: 'joins' | 'joins-empty' | 'own-ring' | 'refuses'
}

const [yaml, rackdc] = ['cassandra.yaml', 'cassandra-rackdc.properties']

const mistakes: readonly Mistake[] = [
  { number: 3, file: rackdc, right: 'rack=r1', wrong: 'rack=R1', outcome: 'joins' },
  { number: 4, file: yaml, right: `${seeds}`, wrong: `${seeds},${getWorkspaceAddress(4)}`, outcome: 'joins-empty' },
  { number: 5, file: rackdc, right: 'dc=east', wrong: 'dc=esat', outcome: 'joins' },
]

const mistakesAtRfOne: readonly Mistake[] = [
  { number: 6, file: yaml, right: 'auto_bootstrap: true', wrong: 'auto_bootstrap: false', outcome: 'joins-empty' },
  { number: 7, file: yaml, right: `${seeds}`, wrong: getWorkspaceAddress(7), outcome: 'own-ring' },
  { number: 8, file: yaml, right: 'cluster_name: orders', wrong: 'cluster_name: odrers', outcome: 'refuses' },
  { number: 9, file: yaml, right: `${seeds}`, wrong: `${seeds},${getWorkspaceAddress(9)}`, outcome: 'joins-empty' },
]

const formatKeyspace = (name: string, rf: number): readonly string[] => [
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'east': ${rf}};`,
  `CREATE TABLE ${name}.orders (id int PRIMARY KEY);`,
]

const files = new Map([
  ['foretell.yaml', `cassandra: "${version}"\n`],
  [schemaPath, [...formatKeyspace('shop', 2), clientTable, ...formatKeyspace('ledger', 3)].join('\n')],
])

function addNodeFiles(number: number): void {
  const name = `db${number}`
  const tokens = [BigInt(Math.min(number, 3) - 2) * 6_000_000_000_000_000_000n + BigInt(number)]
  const node = { name, address: getWorkspaceAddress(number), datacenter: 'east', rack: 'r1', tokens }
  // Without the dynamic snitch, a replica answers reads at LOCAL_ONE itself, so that its missing rows show.
  for (const [file, text] of Object.entries(
    createNodeFiles(version, node, { seeds, settings: ['dynamic_snitch: false'] }),
  ))
    files.set(
      `${name}/${file}`,
      text.replace('bootstrap: false', 'bootstrap: true').replace('name: lab', 'name: orders'),
    )
}

const readWorkspace = () => createClusterState([...files].map(([path, text]) => ({ path, text })))

interface PrintedFinding {
  readonly rule: string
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

/** Runs `check`, and makes the edit of the main finding in a file. Returns the help. */
async function applyAdvisedEdit(path: string, address: string): Promise<string> {
  const { output } = await runCommand(['check', '--format', 'json'], [...files])
  const findings: readonly PrintedFinding[] = JSON.parse(output).findings
  const finding = findings.find(({ file, severity, causedBy }) => file === path && severity !== 'info' && !causedBy)
  if (!finding?.fixes[0]) throw new Error(`${path} has no finding with a fix`)
  // The quick fix would hide a help that does not say which seed list to use.
  if (finding.rule === 'seeds/lists-differ') {
    files.set(path, editSeeds(finding.help, files.get(path)!, address))
    return finding.help
  }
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
  readonly hasOwnRing: boolean
  backup?: readonly number[]
}

/** Throws if the lab cannot tell whether the condition holds. */
function holds(condition: string, folder: string, { lastRanWith = '', isInRing }: History): boolean {
  if (condition === 'its data directory is empty') return readdirSync(join(folder, 'data/data')).length === 0
  if (/^db\d last ran in the ring of db[12]$/.test(condition)) return isInRing
  const value = /^db\d last ran with (\w+)$/.exec(condition)?.[1]
  if (value === undefined) throw new Error(`the lab does not understand the condition "${condition}"`)
  return lastRanWith.split(/\W/).includes(value)
}

const writeRows = (cluster: PlanCluster, name: string, keyspace: string, ids: readonly number[]): Promise<void> =>
  withConnection(getNode(cluster, name), undefined, async connection => {
    for (const id of ids) await executeCql(connection, `INSERT INTO ${keyspace}.orders (id) VALUES (${id})`, 'QUORUM')
  })

/** Returns the ids that a node finds at LOCAL_ONE. */
const readRows = (cluster: PlanCluster, name: string, keyspace: string, ids: readonly number[]): Promise<number[]> =>
  waitUntil(`${name} answers`, () =>
    withConnection(getNode(cluster, name), undefined, async connection => {
      const found: number[] = []
      for (const id of ids)
        if (await countRows(connection, `${keyspace}.orders WHERE id = ${id}`, 'LOCAL_ONE')) found.push(id)
      return found
    }),
  )

async function leaveRing(cluster: PlanCluster, name: string, command: string): Promise<void> {
  await runNodetoolOn(cluster, name, command.split(' '))
  getNode(cluster, name).status = 'LEFT'
  await waitForRing(cluster)
}

/** `argument` is what the pattern of the step has captured. */
type Step = (cluster: PlanCluster, name: string, history: History, argument: string) => unknown

const startStep = 'start it again with the corrected files'

/** The steps that the help may name, in any order. */
const steps: readonly (readonly [RegExp, Step])[] = [
  [
    /^run `nodetool ([^`]+)` on it(?: before any cleanup\. Until then, reads below a quorum can miss rows)?/,
    (cluster, name, _, command) => runNodetoolOn(cluster, name, command.split(' ')),
  ],
  [
    /^remove it from the ring if it has joined \(`nodetool ([^`]+)`\)/,
    (cluster, name, { isInRing }, command) => isInRing && leaveRing(cluster, name, command),
  ],
  [
    /^go on only if `nodetool status` on (db\d) does not list it/,
    async (cluster, name, _, witness) => {
      const status = await runNodetoolOn(cluster, witness, ['status'])
      if (status.includes(getNode(cluster, name).address))
        throw new Error(`the advice ends, because ${witness} lists ${name}`)
    },
  ],
  [
    /^back up any rows that clients wrote to it/,
    async (cluster, name, history) => {
      history.backup = history.hasOwnRing ? await readRows(cluster, name, 'shop', strayIds) : []
    },
  ],
  [/^write those rows again/, (cluster, name, { backup }) => writeRows(cluster, name, 'shop', backup!)],
  // `applyAdvisedEdit` has done this.
  [/^take it out of its own seed list until it has joined \(list db[12] there\)/, () => undefined],
  [/^stop it/, (cluster, name) => stopNode(getNode(cluster, name).process)],
  [
    /^empty its data, commitlog and hints directories/,
    (cluster, name) => {
      for (const directory of ['data', 'commitlog', 'hints'])
        rmSync(join(getNode(cluster, name).folder, 'data', directory), { recursive: true, force: true })
    },
  ],
  [
    new RegExp(`^${startStep}`),
    async (cluster, name) => {
      deployFiles(cluster, readWorkspace())
      await startPlanNode(cluster, name)
      await waitForRing(cluster)
    },
  ],
]

/** Returns the part of a help that applies to the node. */
function chooseSteps(help: string, folder: string, history: History): string {
  if (isEditOnly) return startStep
  const recovery = /\. If db\d has already joined without its data, (?:[^:]+ before any cleanup: )?(.+)$/.exec(
    help,
  )?.[1]
  if (recovery) return recovery
  const [, conditions, otherwise] = /Make that change only if (.+?)\. If [^,]+, (.+)$/.exec(help) ?? []
  if (!conditions || !otherwise) throw new Error(`the lab does not understand the help "${help}"`)
  return conditions.split(', or ').some(text => holds(text, folder, history)) ? startStep : otherwise
}

async function takeSteps(cluster: PlanCluster, name: string, text: string, history: History): Promise<void> {
  // The steps are taken in the order of the text, so their numbers add nothing.
  for (let rest = text.replace(/\(\d+\) /g, ''); rest !== ''; ) {
    const [pattern, step] = steps.find(([other]) => other.test(rest)) ?? []
    if (!pattern || !step) throw new Error(`the lab does not understand the step "${rest}"`)
    await step(cluster, name, history, pattern.exec(rest)![1] ?? '')
    rest = rest.replace(pattern, '').replace(/^, (?:and )?/, '')
  }
}

async function findsAllRows(cluster: PlanCluster, name: string): Promise<boolean> {
  const counts = []
  for (const [keyspace, ids] of expectedRows)
    counts.push({ keyspace, all: ids.length, found: (await readRows(cluster, name, keyspace, ids)).length })
  console.log(
    `  ${name} finds ${counts.map(({ keyspace, all, found }) => `${found} of ${all} rows of ${keyspace}`).join(', ')}`,
  )
  return counts.every(({ all, found }) => found === all)
}

async function writeStrayRows(cluster: PlanCluster, name: string): Promise<void> {
  await withConnection(getNode(cluster, name), undefined, async connection => {
    for (const statement of formatKeyspace('shop', 1)) await executeCql(connection, statement)
  })
  await writeRows(cluster, name, 'shop', strayIds)
  expectedRows.set('shop', [...rowIds, ...strayIds])
}

async function deployMistake(
  cluster: PlanCluster,
  { number, file, right, wrong, outcome }: Mistake,
  isNew: boolean,
): Promise<History> {
  const [name, path] = [`db${number}`, `db${number}/${file}`]
  const intended = files.get(path)!
  files.set(path, intended.replace(right, wrong))
  deployFiles(cluster, readWorkspace())
  const isRunning = await tryStartPlanNode(cluster, name)
  console.log(`${isNew ? 'A new' : 'The healthy'} ${name} with ${wrong} ${isRunning ? 'starts' : 'does not start'}`)
  const hasOwnRing = isNew && outcome === 'own-ring'
  if (hasOwnRing) await writeStrayRows(cluster, name)
  else if (isRunning) await waitForRing(cluster)
  if (outcome === 'joins-empty' && (await findsAllRows(cluster, name))) throw new Error(`${name} lacks no rows`)
  const ranBefore = isNew ? undefined : intended
  return {
    lastRanWith: isRunning ? files.get(path) : ranBefore,
    isInRing: !isNew || (isRunning && !hasOwnRing),
    hasOwnRing,
  }
}

async function deployAndCorrect(cluster: PlanCluster, mistake: Mistake, isNew: boolean): Promise<void> {
  const [name, path] = [`db${mistake.number}`, `db${mistake.number}/${mistake.file}`]
  const intended = files.get(path)!
  const history = await deployMistake(cluster, mistake, isNew)
  const help = await applyAdvisedEdit(path, getWorkspaceAddress(mistake.number))
  console.log(`  help: ${help}`)
  if (files.get(path) !== intended) throw new Error(`the fix does not restore ${path}: ${files.get(path)}`)
  const chosen = chooseSteps(help, getNode(cluster, name).folder, history)
  if (!isNew && chosen !== startStep) throw new Error(`the advice would empty the healthy node ${name}`)
  const change = () => takeSteps(cluster, name, chosen, history)
  const staysUp = !chosen.includes(startStep)
  await (staysUp ? readDuring(cluster, { keyspace: 'shop', ids: rowIds }, help, change) : change())
  // After a cleanup, the old owners no longer have the rows that the node should have received.
  if (isNew) await Promise.all(['db1', 'db2'].map(other => runNodetoolOn(cluster, other, ['cleanup'])))
  for (const node of listLiveNodes(cluster))
    if (!(await findsAllRows(cluster, node.name))) throw new Error(`rows are missing on ${node.name}`)
}

/** The node leaves at the end, so that the next one is the third again. */
async function tryThirdNode(cluster: PlanCluster, mistake: Mistake): Promise<void> {
  const name = `db${mistake.number}`
  addNodeFiles(mistake.number)
  await deployAndCorrect(cluster, mistake, true)
  if (mistake.outcome !== 'joins-empty') await deployAndCorrect(cluster, mistake, false)
  if (mistake === mistakes[0]) await raiseFactor(cluster)
  await leaveRing(cluster, name, 'decommission --force')
  await stopNode(getNode(cluster, name).process)
  for (const file of [yaml, rackdc]) files.delete(`${name}/${file}`)
}

async function raiseFactor(cluster: PlanCluster): Promise<void> {
  const statements = formatKeyspace('carts', 2)
  for (const statement of statements) await executeAsOperator(cluster, statement)
  await waitForRing(cluster)
  await writeRows(cluster, 'db1', 'carts', rowIds)
  await raiseAsPrinted(cluster, { keyspace: 'carts', ids: rowIds }, statements.join('\n'))
}

async function fillKeyspace(cluster: PlanCluster, keyspace: string): Promise<void> {
  await writeRows(cluster, 'db1', keyspace, rowIds)
  expectedRows.set(keyspace, rowIds)
}

await withNodes(async () => {
  for (const number of [1, 2]) addNodeFiles(number)
  const cluster = await startPlanCluster(version, readWorkspace())
  for (const keyspace of ['shop', 'ledger']) await fillKeyspace(cluster, keyspace)
  for (const mistake of mistakes) await tryThirdNode(cluster, mistake)
  const statements = formatKeyspace('scratch', 1)
  files.set(schemaPath, [files.get(schemaPath), ...statements].join('\n'))
  for (const statement of statements) await executeAsOperator(cluster, statement)
  await waitForRing(cluster)
  await fillKeyspace(cluster, 'scratch')
  for (const mistake of mistakesAtRfOne) await tryThirdNode(cluster, mistake)
})
console.log(`fixes on ${version}: passed`)
