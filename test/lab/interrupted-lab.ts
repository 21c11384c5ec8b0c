/**
 * Interrupts the streams of plans on nodes with logins, follows the printed Verify, Retry and Undo, and reads each
 * replica alone. A control leaves the cure out, and must then lose rows. A text that says something else fails the run.
 */

import type { PlanStepAction } from '../../server/src/core/plans/procedure.ts'
import { listOwnUndo } from '../../server/src/core/plans/safety/step-actions.ts'
import { killNode, stopNode, waitUntil } from './cassandra-node.ts'
import {
  addBallast,
  countMissingRows,
  createInterruptedWorkspace,
  dropBallast,
  followOutput,
  searchLogs,
  startInterruptedCluster,
  waitForHalfway,
  writeRows,
  zipLogs,
} from './interrupted-cluster.ts'
import { type PrintedSteps, readPrintedSteps } from './interrupted-steps.ts'
import { parseAction } from './plan-actions.ts'
import {
  deployFiles,
  executeAsOperator,
  getNode,
  type PlanCluster,
  runNodetoolOn,
  startPlanNode,
  waitForRing,
} from './plan-cluster.ts'
import { type ExperimentReporter, readNodeOutput } from './restart-lab.ts'

interface Lab {
  readonly cluster: PlanCluster
  readonly steps: PrintedSteps
  readonly observe: ExperimentReporter
  /** The acknowledged rows, apart from those that a control may have lost. */
  ids: readonly number[]
}

export async function runInterruptedLab(version: string, observe: ExperimentReporter): Promise<void> {
  const cluster = await startInterruptedCluster(version)
  const lab: Lab = { cluster, steps: readPrintedSteps(version), observe, ids: await writeRows(cluster) }
  deployFiles(cluster, createInterruptedWorkspace(version, 'dc1'))

  // The streams of 3.11 end together, so none can be interrupted halfway.
  if (version.startsWith('3.')) return decommissionOnce(lab)

  await killJoin(lab, { isCured: true })
  await killDecommission(lab, { isCured: true })
  await freezeJoin(lab)
  await killDecommission(lab, { isCured: false })

  // Since 5.0, a node refuses to resume its join.
  if (version.startsWith('4.')) {
    await killJoin(lab, { isCured: false })
    await take(lab, lab.steps.decommission)
  }
  await killRebuildSource(lab)
}

const start = ({ cluster }: Lab, action: PlanStepAction): Promise<void> => parseAction(action)(cluster, async () => {})

async function take(lab: Lab, actions: readonly PlanStepAction[]): Promise<void> {
  for (const action of actions) {
    await start(lab, action)
    if (action.data) await waitForRing(lab.cluster)
  }
}

async function addRows(lab: Lab): Promise<void> {
  lab.ids = [...lab.ids, ...(await writeRows(lab.cluster))]
}

async function report(lab: Lab, subject: string, isCured: boolean): Promise<void> {
  const { reads, misses } = await countMissingRows(lab.cluster, lab.ids)
  const surprise = isCured ? 'rows are lost' : 'the control loses nothing'
  lab.observe(
    `${subject}${isCured ? '' : ', without the cure'}: ${misses} of ${reads} reads miss their row`,
    reads > 0 && isCured === (misses === 0) ? undefined : surprise,
  )
}

/** Rows that a control has lost for good must not count against the next run. */
async function startOver(lab: Lab): Promise<void> {
  lab.ids = await writeRows(lab.cluster)
}

async function decommissionOnce(lab: Lab): Promise<void> {
  await take(lab, [lab.steps.join, ...lab.steps.decommission])
  for (const statement of lab.steps.rebuildRetry) await executeAsOperator(lab.cluster, statement)
  await report(lab, 'the printed TRUNCATEs and a decommission', true)
}

/** Starts db3, sends it a signal halfway, and writes rows once both peers have forgotten it. */
async function interruptJoin(lab: Lab, signal: 'SIGKILL' | 'SIGSTOP') {
  const { cluster } = lab
  await addBallast(cluster)

  const previous = cluster.nodes.get('db3')
  const hasJoined = start(lab, lab.steps.join).then(
    () => true,
    () => false,
  )
  await waitUntil('db3 is launched', () => cluster.nodes.get('db3') !== previous)
  const node = getNode(cluster, 'db3')
  await waitForHalfway(cluster, () => readNodeOutput(node.folder))

  const peers = ['db1', 'db2'].map(name => followOutput(getNode(cluster, name)))
  node.process.kill(signal)
  await waitUntil('both peers forget db3', () => peers.every(readOutput => readOutput().includes('FatClient')))
  await addRows(lab)
  return { node, hasJoined }
}

/** Checks that the printed search of the logs finds a sign exactly if the node may lack writes. */
function verifyLogs({ cluster, steps, observe }: Lab, since: Date, isExpected: boolean): void {
  zipLogs(cluster)
  const { length } = searchLogs(cluster, steps.logSearch, since)
  observe(`the search of the zipped logs finds ${length} lines`, length > 0 === isExpected ? undefined : 'it is wrong')
}

async function killJoin(lab: Lab, { isCured }: { isCured: boolean }): Promise<void> {
  const { cluster, steps } = lab
  const { node, hasJoined } = await interruptJoin(lab, 'SIGKILL')
  if (await hasJoined) throw new Error('db3 joined before it was killed')
  await dropBallast(cluster)
  if ((await runNodetoolOn(cluster, 'db1', ['status'])).includes(node.address)) throw new Error('db3 is still listed')

  // The Retry empties the directories. The control starts the node as a service manager would.
  const since = new Date()
  if (isCured) await start(lab, steps.join)
  else await startPlanNode(cluster, 'db3')
  await waitForRing(cluster)
  verifyLogs(lab, since, !isCured)

  await take(lab, [steps.cleanup])
  await report(lab, 'a killed join', isCured)
  if (!isCured) await startOver(lab)
}

async function freezeJoin(lab: Lab): Promise<void> {
  const { cluster, steps } = lab
  const since = new Date()
  const { node, hasJoined } = await interruptJoin(lab, 'SIGSTOP')
  node.process.kill('SIGCONT')
  if (!(await hasJoined)) throw new Error('db3 did not join after it was frozen')
  await waitForRing(cluster)
  await dropBallast(cluster)

  await report(lab, 'a frozen join', false)
  verifyLogs(lab, since, true)

  await runNodetoolOn(cluster, 'db3', steps.joinRepair)
  const leave = listOwnUndo(steps.join).filter(({ purpose, data }) => purpose || data)
  await take(lab, [...leave, steps.join, steps.cleanup])
  await report(lab, 'a frozen join', true)
}

async function killDecommission(lab: Lab, { isCured }: { isCured: boolean }): Promise<void> {
  const { cluster, steps } = lab
  const forget = isCured ? steps.decommission.slice(0, -1) : []
  const command = steps.decommission.at(-1)!
  await addBallast(cluster)

  await take(lab, forget)
  const readOutput = followOutput(getNode(cluster, 'db3'))
  const attempt = start(lab, command).catch(() => {})
  await waitForHalfway(cluster, readOutput)
  await killNode(getNode(cluster, 'db3').process)
  await attempt

  // The Undo keeps the data of a node that is still listed, and cleans up the others.
  await startPlanNode(cluster, 'db3')
  await waitForRing(cluster)
  await dropBallast(cluster)
  await addRows(lab)
  await take(lab, [steps.cleanup])

  // A restart would bring the record back if only its newer table were cleared.
  await take(lab, forget)
  await startPlanNode(cluster, 'db3')
  await waitForRing(cluster)
  await take(lab, [command])

  await report(lab, 'a killed decommission with a cleanup and two restarts', isCured)
  if (!isCured) await startOver(lab)
}

async function killRebuildSource(lab: Lab): Promise<void> {
  const { cluster, steps } = lab
  await addBallast(cluster)
  await stopNode(getNode(cluster, 'db3').process)
  deployFiles(cluster, createInterruptedWorkspace(cluster.version, 'dc2'))
  await take(lab, steps.newDatacenter)
  await waitForRing(cluster)

  const readOutput = followOutput(getNode(cluster, 'db3'))
  const hasFailed = start(lab, steps.rebuild).then(
    () => false,
    () => true,
  )
  await waitForHalfway(cluster, readOutput)
  await killNode(getNode(cluster, 'db1').process)
  if (!(await hasFailed)) throw new Error('the rebuild succeeded without its source')

  await startPlanNode(cluster, 'db1')
  await waitForRing(cluster)
  await dropBallast(cluster)
  await addRows(lab)
  for (const statement of steps.rebuildRetry) await executeAsOperator(cluster, statement)
  await take(lab, [steps.rebuild])
  await report(lab, 'a rebuild whose source dies', true)
}
