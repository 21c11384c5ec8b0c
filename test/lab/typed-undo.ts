/** Plays a reader who follows the printed Undo of a step. A sentence that it does not understand is an error. */

import { dirname } from 'node:path'
import type { PlanClusterState } from '../../server/src/core/plans/procedure.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { stopNode } from './cassandra-node.ts'
import { notUnderstood } from './plan-actions.ts'
import { deployFiles, getNode, runNodetoolOn, startPlanNode, waitForRing } from './plan-cluster.ts'
import { listWorkspaceFiles } from './plan-workspaces.ts'
import { followStep, type PrintedAction, type PrintedStep, type Reader, runWork, takeActions } from './typed-steps.ts'

export interface FollowedPlan {
  readonly steps: readonly PrintedStep[]
  /** What the hosts had at the start, and after each step. */
  readonly deployed: readonly PlanClusterState[]
}

export async function followPlan(reader: Reader, steps: readonly PrintedStep[]): Promise<FollowedPlan> {
  const deployed = [reader.cluster.files]
  for (const step of steps) {
    await followStep(reader, step)
    deployed.push(reader.cluster.files)
  }
  return { steps, deployed }
}

const stopFirst = 'On one node at a time, drain and stop Cassandra if it runs. '
const restoreSentence = /^Deploy the files as they were (?:before this step|after step (\d+))\. (.+)$/
const moveSentence = /^Move the files from .+: `(sudo [^`]+)`\. Then start the node\.$/

export async function undoStep(reader: Reader, { steps, deployed }: FollowedPlan, index: number): Promise<void> {
  const { actions, undo, irreversible } = steps[index]!
  if (irreversible || undo.length === 0) throw new Error(`step ${index + 1} has no Undo`)
  const restarts = actions.filter(action => 'restart' in action)

  for (const action of undo) {
    const text = action.do ?? ''
    const stops = text.startsWith(stopFirst)
    const [, number, rest] = restoreSentence.exec(stops ? text.slice(stopFirst.length) : text) ?? []
    const files = deployed[number === undefined ? index : Number(number)]!
    const work = moveSentence.exec(rest ?? '')?.[1]

    if (rest === undefined) await takeActions(reader, [action as PrintedAction])
    else if (stops && work !== undefined) await moveBack(reader, files, work)
    else if (!stops && rest === 'Repeat the restart, but drain only running nodes.') {
      deployFiles(reader.cluster, files)
      await takeActions({ ...reader, checks: [] }, restarts)
    } else throw notUnderstood('undo', text)
  }
}

/** The nodes of a lab share one machine, so each has its own paths, and the command shows whose it is. */
async function moveBack({ cluster }: Reader, files: PlanClusterState, work: string): Promise<void> {
  const name = [...cluster.nodes.keys()].find(node => work.includes(`/${node}/`))!
  await runNodetoolOn(cluster, name, ['drain'])
  await stopNode(getNode(cluster, name).process)

  const others = listWorkspaceFiles(cluster.files).filter(({ path }) => dirname(path) !== name)
  const own = listWorkspaceFiles(files).filter(({ path }) => dirname(path) === name)
  deployFiles(cluster, createClusterState([...others, ...own]))
  runWork(work)

  await startPlanNode(cluster, name)
  await waitForRing(cluster)
}
