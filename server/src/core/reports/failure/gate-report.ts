/** The result of `simulate --fail-on-outage` for all clusters that a failure concerns. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { ScenarioOptions } from '../../simulation/scenario/scenario.ts'
import { type GateInput, listGateObstacles } from '../../simulation/verdict/outage-gate.ts'
import { hasDoubtfulNetwork } from '../../simulation/verdict/overruled-tunnels.ts'
import { describeMeshFaults, offerSuppression } from '../../simulation/wording/fault-messages.ts'
import {
  describeGateProblems,
  describeObstacle,
  listFailureHints,
  listPassNotes,
} from '../../simulation/wording/gate-messages.ts'
import { describeOtherFiles } from '../../simulation/wording/other-files.ts'
import { declareMovedTraffic, type TrafficDeclaration } from '../../simulation/wording/traffic-workloads.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildReportListBlock, type ReportBlock, type ReportStatusLine } from '../document.ts'

export interface OutageGate {
  readonly passed: boolean
  /** Full sentences. Empty if the check passed. */
  readonly reasons: readonly string[]
  /** The keyspaces whose requests were checked. */
  readonly keyspaces: readonly string[]
  /** What a pass takes from the command line or leaves out, or how to narrow a check that failed. */
  readonly notes: readonly string[]
  /** For each cluster whose applications work once their traffic moves: how to declare that it does. */
  readonly declarations?: readonly TrafficDeclaration[]
}

export interface GatedFailure extends GateInput {
  /** The nodes and gateways that the question takes down. */
  readonly restarted: readonly string[]
  /** Why the files let no promise pass for this failure, in full sentences. */
  readonly refusals: readonly string[]
}

/** With `isIncomplete`, the command fails whatever the verdict is, so the gate must not pass either. */
export function buildOutageGate(
  inputs: readonly GatedFailure[],
  options: ScenarioOptions,
  isIncomplete: boolean,
  { getFileState }: Partial<Pick<Snapshot, 'getFileState'>> = {},
): OutageGate {
  const checked = inputs.map(input => ({ input, obstacles: listGateObstacles(input, options) }))
  const isSafe =
    checked.length > 0 &&
    checked.every(
      ({ input, obstacles }) => input.assessment.result === 'ok' && obstacles.length + input.refusals.length === 0,
    )
  const passed = isSafe && !isIncomplete

  // If several clusters have assumed nodes, one reason names them all.
  const completed = inputs.map(({ subject }) => subject.scenario).filter(({ cluster }) => cluster.hasAssumedNodes)
  const names = completed.map(({ cluster }) => cluster.name)
  const reasons = [
    ...(inputs.length === 0 ? ['No cluster was found.'] : []),
    ...checked.flatMap(({ input, obstacles }) => {
      const prefix = inputs.length > 1 ? `Cluster ${input.subject.scenario.cluster.name}: ` : ''
      const own = obstacles
        .filter(({ kind }) => kind !== 'assumed-nodes' || completed.length < 2)
        // The declaration covers the assumed clients too.
        .filter(({ kind }) => kind !== 'assumed-switch' || !input.assessment.trafficMovesTo)
      const problems = describeGateProblems(input, own)
      const dependsOnStates = input.assessment.result !== 'ok' || own.some(obstacle => 'nodes' in obstacle)
      const sources =
        dependsOnStates && !options.allUp
          ? describeOtherFiles(input.subject.scenario.cluster, file => getFileState?.(file)?.ageSeconds)
          : []
      return [...input.refusals, ...problems, ...sources, ...offerTunnelFault(input)].map(reason => prefix + reason)
    }),
    ...(completed.length > 1
      ? [msg`Clusters ${names}: ${describeObstacle({ kind: 'assumed-nodes' }, completed[0]!)}`]
      : []),
    ...(isSafe && isIncomplete ? ['Some input was not analyzed.'] : []),
  ]

  const keyspaces = inputs.flatMap(({ subject }) => subject.expected.requests.map(({ keyspace }) => keyspace))
  const notes = inputs.flatMap(input => (passed ? listPassNotes(input, options) : listFailureHints(input)))
  const declarations = inputs.flatMap(input => declareMovedTraffic(input) ?? [])
  return {
    passed,
    reasons,
    keyspaces: unique(keyspaces),
    notes: unique(notes.filter(note => note !== false)),
    ...(declarations.length > 0 && { declarations }),
  }
}

/** The first line agrees with the exit status. */
export function buildOutageGateBlocks({
  passed,
  reasons,
  notes,
  declarations = [],
}: OutageGate): readonly ReportBlock[] {
  const line: ReportStatusLine = passed
    ? { status: 'OK', text: 'Outage check passed.' }
    : { status: 'FAIL', text: 'Outage check failed.' }
  return [
    { kind: 'statuses', lines: [line], items: [...reasons, ...notes] },
    ...declarations.flatMap(({ help, workloads }) => [
      { kind: 'paragraph', text: help } as const,
      ...buildReportListBlock('workloads:', workloads),
    ]),
  ]
}

/** A tunnel is simulated from its files, so its fault can fail the check of a node whose restart it does not block. */
function offerTunnelFault({ subject, assessment, refusals }: GatedFailure): readonly string[] {
  if (assessment.result === 'ok' || refusals.length > 0 || !hasDoubtfulNetwork(subject.scenario.cluster)) return []
  const faults = subject.listFaults().filter(({ reach }) => reach.kind === 'tunnel')
  return faults[0] ? [`${describeMeshFaults(faults)} ${offerSuppression(faults[0])}.`] : []
}
