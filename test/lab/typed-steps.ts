/**
 * Plays the reader of a plan for a typed edit: it deploys what the sentences of a step say, and takes its actions.
 * A sentence that it does not understand is an error.
 */

import { execFileSync } from 'node:child_process'
import { parse } from 'yaml'
import type { PlanReport } from '../../server/src/cli/formats/print-json.ts'
import type { PlanStepAction } from '../../server/src/core/plans/procedure.ts'
import { notUnderstood, parseAction, splitNames } from './plan-actions.ts'
import { waitForRing } from './plan-cluster.ts'
import {
  deployTyped,
  listNodeNames,
  type Settings,
  saveFiles,
  type TypedCluster,
  typeSettings,
} from './typed-repository.ts'

export type PrintedStep = PlanReport['steps'][number]
export type PrintedAction = PrintedStep['actions'][number]
type PrintedRestart = Extract<PrintedAction, { restart: unknown }>

/** What a lab does for a sentence that concerns more than its nodes, such as its application. */
export type Errand = readonly [RegExp, (captures: readonly string[]) => unknown]

export interface Reader extends TypedCluster {
  /** For edits and instructions. They come before the meanings in plan-actions.ts. */
  readonly errands?: readonly Errand[]
  /** For the text under "Verify". Each one that matches is run. */
  readonly checks?: readonly Errand[]
  /** Runs whenever a batch of restarted nodes is back in the ring. */
  readonly afterRestart?: () => Promise<void>
}

/** Returns whether the text had an errand. */
async function runErrands(errands: readonly Errand[] = [], text = ''): Promise<boolean> {
  const matching = errands.filter(([pattern]) => pattern.test(text))
  for (const [pattern, run] of matching) await run(pattern.exec(text)!.slice(1))
  return matching.length > 0
}

export async function followStep(reader: Reader, { edits, actions }: PrintedStep): Promise<void> {
  const deferred: Deployment[] = []
  for (const { where, changes } of edits) {
    if (where.startsWith('The ALTER below applies ')) continue
    if (saveMigration(reader, where, changes) || (await runErrands(reader.errands, where))) continue
    const deployment = changes.length > 0 ? makeEdit(reader, where, changes) : parseDeployment(reader, where)
    if (deployment.waitsForStop) deferred.push(deployment)
    else deployTyped(reader, deployment.nodes, deployment.exceptions)
  }

  await takeActions(reader, actions, deferred)
}

/** Returns whether the edit is a new migration. Later plans read the replication from it. */
function saveMigration({ folder }: Reader, where: string, lines: readonly string[]): boolean {
  const path = /^Create (\S+\.cql):$/.exec(where)?.[1]
  if (path === undefined) return false

  saveFiles(folder, [{ path, text: `${lines.join('\n')}\n` }])
  return true
}

export async function takeActions(
  reader: Reader,
  actions: readonly PrintedAction[],
  deferred: readonly Deployment[] = [],
): Promise<void> {
  for (const action of actions) {
    if ('restart' in action && action.do !== undefined) await restartWithWork(reader, action, deferred)
    else if (!(await runErrands(reader.errands, action.do)))
      await parseAction(toAction(action))(reader.cluster, reader.afterRestart ?? (async () => {}))

    await waitForRing(reader.cluster)
    await runErrands(reader.checks, action.verify)
  }
}

function toAction(action: PrintedAction): PlanStepAction {
  if (action.run) return { kind: 'run', on: action.on!, command: action.run }
  if ('restart' in action) return { kind: 'restart', batches: action.restart, method: action.how }
  return action.cql ? { kind: 'cql', statement: action.cql } : { kind: 'do', instruction: action.do! }
}

interface Deployment {
  readonly nodes: readonly string[]
  readonly exceptions?: Settings
  readonly waitsForStop?: boolean
}

const deploymentSentence =
  /^Deploy your files(?: to (db\d(?:(?:, | and )db\d)*))?(?:, but (.+?)| as they are, .+?)?\.( Do that for each node only after it stops\.)?$/

/** "As they are" is followed by the values that the user's files have anyway. */
function parseDeployment(reader: Reader, sentence: string): Deployment {
  const match = deploymentSentence.exec(sentence)
  if (!match) throw notUnderstood('deployment', sentence)

  const [, names, exceptions, timing] = match
  return {
    nodes: names === undefined ? listNodeNames(reader) : splitNames(names),
    exceptions: Object.fromEntries(exceptions === undefined ? [] : splitNames(exceptions).map(parseException)),
    waitsForStop: timing !== undefined,
  }
}

function parseException(text: string): readonly [string, unknown] {
  const removed = /^without `([\w.]+)`$/.exec(text)?.[1]
  if (removed !== undefined) return [removed, undefined]

  const [, name, value, section] = /^with `(\w+): ([^`]+)`(?: in `(\w+)`)?$/.exec(text) ?? []
  if (name === undefined) throw notUnderstood('value', text)
  return [section === undefined ? name : `${section}.${name}`, parse(value!)]
}

/** Types an edit that the user's files do not have yet. The plan says to deploy each before the commands. */
function makeEdit(reader: Reader, where: string, changes: readonly string[]): Deployment {
  const [, one, several] = /^In (?:(db\d)\/cassandra\.yaml|cassandra\.yaml of nodes (.+), such as )/.exec(where) ?? []
  const names = one ?? several
  if (names === undefined) throw notUnderstood('edit', where)

  const settings = changes.map(change => {
    const [, name, value] = /^(\w+): .+ → (.+)$/.exec(change) ?? []
    if (name === undefined) throw notUnderstood('change', change)
    return [name, parse(value!)]
  })
  typeSettings(reader, Object.fromEntries(settings), splitNames(names))
  return { nodes: splitNames(names) }
}

/** The lab's user owns all files, so `sudo` only has to run its command. */
export function runWork(command: string): void {
  execFileSync('bash', ['-c', `sudo() { "$@"; }; ${command}`], { stdio: 'inherit' })
}

/** The work is a shell command in the sentence between the stop and the start. */
async function restartWithWork(reader: Reader, { restart, how }: PrintedRestart, deferred: readonly Deployment[]) {
  const { cluster } = reader
  for (const name of restart.flat()) {
    for (const { text, command } of how) {
      const work = /`(sudo [^`]+)`/.exec(text)?.[1]
      if (work !== undefined) {
        for (const { nodes, exceptions } of deferred) if (nodes.includes(name)) deployTyped(reader, [name], exceptions)
        runWork(work)
      }

      for (const part of (command ?? text).split(' && '))
        await parseAction({ kind: 'run', on: `node ${name}`, command: part })(cluster, async () => {})
    }
    await waitForRing(cluster)
  }
}
