/** Checks the law for interrupted streams on what a plan prints, apart from the data-safety check that plans use. */
import { expect } from 'vitest'
import { isSince } from '../../../../server/src/core/catalog/cassandra-version.ts'
import type { Plan } from '../../../../server/src/core/plans/plan.ts'
import type { PlanStepAction } from '../../../../server/src/core/plans/procedure.ts'
import {
  isStreaming,
  listRestartedNodes,
  listUndoActions,
} from '../../../../server/src/core/plans/safety/step-actions.ts'

/** For a cluster with four nodes in dc1 and two in dc2, and a keyspace `events` that only dc2 has. */
export const streamingRequests: readonly (readonly [procedure: string, options: string])[] = [
  ['add-node', '--dc dc1 --new n1=10.20.1.9,r1'],
  ['replace-node', '--node a4'],
  ['replace-node', '--node a4 --to 10.20.1.9'],
  ['decommission', '--node a4'],
  ['remove-node', '--node a4'],
  ['add-datacenter', '--dc dc9 --new n1=10.20.9.1,r1 --new n2=10.20.9.2,r1'],
  ['change-factor', '--keyspace events --dc dc1 --to 2'],
  ['remove-datacenter', '--dc dc2'],
  ['remove-datacenter', '--dc dc2 --dead --accept-data-loss'],
]

const listStatements = (actions: readonly PlanStepAction[]) =>
  actions.flatMap(action => (action.kind === 'cql' ? action.statement : []))

export function expectSafeStreams({ start, steps }: Plan): void {
  const { series } = start.cluster.version
  const listTruncates = (table: string) =>
    (isSince(series, '4.0') ? [table, `${table}_v2`] : [table]).map(name => `TRUNCATE system.${name};`)

  for (const actions of steps.flatMap(({ actions }) => [actions, listUndoActions(actions)]))
    for (const [index, action] of actions.entries()) {
      // In a container, the Retry follows the command that starts it.
      const retry = actions.slice(index).find(other => other.retry)?.retry
      if (isStreaming(action)) expect(retry).toMatch(/^If (?!.*resume)/)
      if (listRestartedNodes([action]).length > 0) expect(action.retry).toContain('restart no other node')

      if (action.data?.kind === 'decommission')
        expect(listStatements(actions.slice(0, index))).toEqual(
          expect.arrayContaining(listTruncates('transferred_ranges')),
        )
      if (action.data?.kind === 'rebuild')
        for (const statement of listTruncates('available_ranges')) expect(retry).toContain(statement)
    }

  const joined = steps.findIndex(({ actions }) => actions.some(({ data }) => data?.kind === 'bootstrap'))
  if (joined >= 0 && !isSince(series, '6.0')) {
    expect(steps[joined]!.actions.map(({ verify }) => verify).join()).toMatch(/previous bootstrap failure.*FatClient/)
    const cleanup = steps.findLast(({ actions }) => actions.some(({ data }) => data?.kind === 'cleanup'))!
    expect(cleanup.preconditions.map(({ description }) => description).join()).toContain('including the logs')
  }
  expect(steps.flatMap(({ result }) => result.dataRisks).join()).not.toMatch(/retry|skips|aborts|interrupted|cleanup/)
}
