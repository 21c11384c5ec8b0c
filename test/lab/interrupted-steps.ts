/** Reads from the printed plans what the lab of interrupted streams does. Throws if a text no longer says it. */

import { describeUndo } from '../../server/src/core/plans/output/action-wording.ts'
import type { PlanStepAction } from '../../server/src/core/plans/procedure.ts'
import { requirePlan } from '../unit/plans/plan-fixtures.ts'
import { createInterruptedWorkspace } from './interrupted-cluster.ts'
import { notUnderstood } from './plan-actions.ts'
import { getWorkspaceAddress, type LabPlan } from './plan-workspaces.ts'

export interface PrintedSteps {
  readonly join: PlanStepAction
  /** The command line of the join's Verify, and the arguments of nodetool if that finds something. */
  readonly logSearch: string
  readonly joinRepair: readonly string[]
  readonly cleanup: PlanStepAction
  /** Ends with the command. */
  readonly decommission: readonly PlanStepAction[]
  /** Starts db3 in another datacenter, and gives that replicas. */
  readonly newDatacenter: readonly PlanStepAction[]
  readonly rebuild: PlanStepAction
  readonly rebuildRetry: readonly string[]
}

function read(text: string | undefined, pattern: RegExp): string {
  const match = pattern.exec(text ?? '')
  if (!match) throw notUnderstood('text', text ?? '')
  return match[1] ?? ''
}

export function readPrintedSteps(version: string): PrintedSteps {
  const listActions = ([procedure, request]: LabPlan, third?: 'dc1') =>
    requirePlan(procedure, request, createInterruptedWorkspace(version, third)).steps.flatMap(({ actions }) => actions)
  const hosts = [{ name: 'db3', address: getWorkspaceAddress(3), rack: 'r1' }]

  const [join, cleanup] = listActions(['add-node', { hosts }]) as [PlanStepAction, PlanStepAction]
  read(join.retry, /stop it as the undo of this step says, and start again/)
  read(describeUndo(join), /wait until it is no longer listed, and empty its directories/)
  read(join.verify, /at RF 1\. For those, decommission it as the Undo says, before any cleanup, and add it again/)

  const decommission = listActions(['decommission', { node: 'db3' }], 'dc1').filter(
    ({ purpose, data }) => purpose === 'forget-ranges' || data?.kind === 'decommission',
  )
  read(decommission.at(-1)!.retry, /start the node if it has stopped\..* clear the record again, and repeat/)
  read(describeUndo(decommission.at(-1)!), /still listed, keep its data, and start it\..* run `nodetool cleanup`/)

  const expansion = listActions(['add-datacenter', { datacenter: 'dc2', hosts }])
  const rebuild = expansion.find(({ data }) => data?.kind === 'rebuild')!
  const statements = read(rebuild.retry, /every node is up\. As a superuser, run (.+) in cqlsh\. Then rebuild/)

  return {
    join,
    logSearch: read(join.verify, /Search the logs .* with `([^`]+)`/),
    joinRepair: read(join.verify, /run `nodetool ([^`]+)` on it before any cleanup/).split(' '),
    cleanup,
    decommission,
    newDatacenter: expansion.filter(({ kind, data }) => kind === 'cql' || data?.kind === 'start-empty'),
    rebuild,
    rebuildRetry: statements.split(' and ').map(statement => statement.slice(1, -1)),
  }
}
