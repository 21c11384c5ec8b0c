/**
 * Runs each nodetool command that `foretell plan` prints for a typed setting, and its undo. A restart with the same
 * files decides what is right: afterward, the node must report the same value for every one of its settings.
 */

import { parseCassandraVersion } from '../../server/src/core/catalog/cassandra-version.ts'
import { findCommandForEdit } from '../../server/src/core/catalog/setting-needs.ts'
import { settingNeeds } from '../../server/src/core/catalog/setting-needs-table.ts'
import { commitAll, git } from '../e2e/repository.ts'
import { withNodes } from './cassandra-node.ts'
import { settingRounds } from './command-rounds.ts'
import { selectRows } from './native-protocol.ts'
import { notUnderstood } from './plan-actions.ts'
import { getNode, runNodetoolOn, startPlanNode, withConnection } from './plan-cluster.ts'
import { createReplicatedFiles, getWorkspaceAddress } from './plan-workspaces.ts'
import type { ExperimentReporter } from './restart-lab.ts'
import {
  askPlan,
  deployTyped,
  listNodeNames,
  readFiles,
  type Settings,
  saveFiles,
  startTypedCluster,
  type TypedCluster,
  typeSettings,
} from './typed-repository.ts'
import { followStep, type PrintedAction, takeActions } from './typed-steps.ts'

interface CommandLab extends TypedCluster {
  readonly observe: ExperimentReporter
}

type Report = ReadonlyMap<string, string>

/** The replication is included, because a start computes that of the system keyspaces from a setting. */
const readReport = ({ cluster }: TypedCluster): Promise<Report> =>
  withConnection(getNode(cluster, 'db1'), undefined, async connection => {
    const settings = await selectRows(connection, 'name, value FROM system_views.settings')
    const keyspaces = await selectRows(connection, 'keyspace_name, replication FROM system_schema.keyspaces')
    return new Map([...settings, ...keyspaces].map(row => Object.values(row)).map(([k, v]) => [`${k}`, normalize(v)]))
  })

const unitSizes: Readonly<Record<string, number>> = {
  ...{ us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 },
  ...{ B: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30 },
}

/** A node reports a value in the unit that it was given. Some objects print their address in memory. */
function normalize(value: unknown): string {
  const [, amount, unit = ''] = /^([\d.]+)([a-zA-Z]+)(?:\/s)?$/.exec(String(value)) ?? []
  const size = unitSizes[unit]
  return size === undefined ? JSON.stringify(value).replace(/@[\da-f]+/g, '') : String(Number(amount) * size)
}

function describeDifferences(actual: Report, expected: Report): string | undefined {
  const names = [...expected.keys()].filter(name => actual.get(name) !== expected.get(name))
  return names.map(name => `${name} is ${actual.get(name)} instead of ${expected.get(name)}`).join(', ') || undefined
}

/** Returns the actions of the plan's only step, after taking them. */
async function followCommands(lab: CommandLab): Promise<readonly PrintedAction[]> {
  const [step, ...others] = (await askPlan(lab.folder)).steps
  if (!step || others.length > 0 || step.actions.some(({ run }) => run === undefined))
    throw new Error(`the plan has more than commands: ${[step, ...others].map(other => other?.do).join('; ')}`)

  await followStep(lab, step)
  return step.actions
}

/** Takes the printed undo of each action, and returns how many had a command. Then types the edit again. */
async function undoCommands(lab: CommandLab, actions: readonly PrintedAction[]): Promise<number> {
  const edited = readFiles(lab.folder)
  git(lab.folder, 'restore', '.')
  deployTyped(lab)

  const commands = actions.toReversed().flatMap(({ undo = '', on }) => {
    const match =
      /^Deploy the files as they were before this step\. Then (?:run `([^`]+)`|restart the nodes one at a time)\.$/.exec(
        undo,
      )
    if (!match) throw notUnderstood('undo', undo)
    return match[1] === undefined ? [] : { run: match[1], on: on! }
  })
  await takeActions(lab, commands)

  saveFiles(lab.folder, edited)
  return commands.length
}

/** Returns the output in one line, without the log that nodetool prints when it has no configuration. */
async function runGetter({ cluster }: TypedCluster, node: string, verify: string): Promise<string> {
  const [, command] = /^`nodetool ([^`]+)` shows the change\./.exec(verify)!
  const output = await runNodetoolOn(cluster, node, command!.split(' '))
  return output
    .replace(/^.* DEBUG .*/gm, '')
    .replace(/\s+/g, ' ')
    .trim()
}

/** A node shows a limit of 0 in words, or as the largest long. */
const noLimit = `|unlimited|disabled|${2n ** 63n - 1n}`

function getShownValue(command: string): RegExp {
  const argument = command.split(' ').at(-1)!
  if (/^(?:en|dis)able/.test(argument)) return argument.startsWith('en') ? /(?<!not )running/ : /not running/
  return new RegExp(`(?<![\\d.])${argument}(?:\\.0+)?(?![\\d.])${argument === '0' ? noLimit : ''}`)
}

/** Returns the commands that the plan printed. */
async function runRound(lab: CommandLab, name: string, settings: Settings): Promise<readonly string[]> {
  const { cluster, observe } = lab
  const before = await readReport(lab)
  typeSettings(lab, settings)

  const actions = await followCommands(lab)
  const afterCommands = await readReport(lab)
  for (const { run, verify } of actions) {
    if (verify === undefined) continue
    const shown = await runGetter(lab, 'db1', verify)
    observe(`${run}: ${shown}`, getShownValue(run!).test(shown) ? undefined : 'that is not its value')
  }

  // Without a command, the undo is a restart. That would hide what the other commands have done.
  const undone = await undoCommands(lab, actions)
  const afterUndo = await readReport(lab)
  const restorable = new Map([...before].filter(([setting]) => !isUnsetByRestart(setting, before, settings)))
  observe(`${name}: ${undone} undo commands restore every setting`, describeDifferences(afterUndo, restorable))

  deployTyped(lab)
  await startPlanNode(cluster, 'db1')
  const afterRestart = await readReport(lab)
  observe(
    `${name}: after ${actions.length} commands, all ${afterRestart.size} values are as after a restart`,
    describeDifferences(afterCommands, afterRestart),
  )

  commitAll(lab.folder)
  return actions.map(({ run }) => run!)
}

/** No command can unset a value, which `column_index_size` is by default since 5.0. */
const isUnsetByRestart = (name: string, before: Report, settings: Settings): boolean =>
  before.get(name) === 'null' && Object.keys(settings).some(typed => name.startsWith(typed))

async function runSettings(version: string, observe: ExperimentReporter): Promise<void> {
  const lab = { ...(await startTypedCluster(version, createReplicatedFiles(version, { nodes: 1, rf: 1 }))), observe }
  const printed: string[] = []
  for (const [name, settings] of Object.entries(settingRounds)) printed.push(...(await runRound(lab, name, settings)))

  const { series } = parseCassandraVersion(version)!
  const commands = Object.keys(settingNeeds)
    .filter(name => name !== 'seed_provider')
    .flatMap(name => findCommandForEdit(series, name) ?? [])
    .flatMap(({ set, off }) => (off === undefined ? set : [set, off]))
  const missing = commands.filter(name => !printed.some(run => run.replace(/ \d+$/, '') === `nodetool ${name}`))
  observe(
    `all ${commands.length} commands that a plan can print have run, ${printed.length} times`,
    missing.join() || undefined,
  )
}

/** Each node must show its seeds, without itself. */
async function observeSeeds(lab: CommandLab, moment: string, verify: string, seeds: readonly number[]): Promise<void> {
  for (const node of listNodeNames(lab)) {
    const output = await runGetter(lab, node, verify)
    const shown = [...output.matchAll(/\.4(\d):/g)].map(([, number]) => `db${number}`).toSorted()
    const expected = seeds.map(number => `db${number}`).filter(seed => seed !== node)
    lab.observe(`${moment}, ${node} has the seeds [${shown}]`, `${shown}` === `${expected}` ? undefined : output)
  }
}

const seedsSetting = 'seed_provider.0.parameters.0.seeds'

async function runSeeds(version: string, observe: ExperimentReporter): Promise<void> {
  const lab = { ...(await startTypedCluster(version, createReplicatedFiles(version, { nodes: 3, rf: 3 }))), observe }

  typeSettings(lab, { [seedsSetting]: [1, 2].map(getWorkspaceAddress).join() })
  const actions = await followCommands(lab)
  await observeSeeds(lab, `after ${actions[0]!.run}`, actions[0]!.verify!, [1, 2])
  await undoCommands(lab, actions)
  await observeSeeds(lab, 'after its undo', actions[0]!.verify!, [1, 2, 3])

  // A reload keeps the old list on a node that becomes the only seed.
  typeSettings(lab, { [seedsSetting]: getWorkspaceAddress(1) })
  for (const step of (await askPlan(lab.folder)).steps) await followStep(lab, step)
  await observeSeeds(lab, 'after the plan for one seed', actions[0]!.verify!, [1])
}

export async function runCommandLab(version: string, observe: ExperimentReporter): Promise<void> {
  for (const run of [runSettings, runSeeds]) await withNodes(() => run(version, observe))
}
