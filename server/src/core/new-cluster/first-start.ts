/**
 * The one list for the first start of a cluster: what to make sure of, and then the work in its order. The terminal,
 * the editor and the README of a new cluster show it.
 */

import { groupBy } from '../collections/group-by.ts'
import type { Finding } from '../findings/finding.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { type Line, listChecks } from '../reports/nodes/first-start-checklist.ts'
import { listClusterFaults } from '../simulation/verdict/cluster-faults.ts'
import { blameFault, offerSuppression } from '../simulation/wording/fault-messages.ts'
import { redactMessage } from '../source/redact-secrets.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import { isShownBy, listRisks } from '../workspace/first-start/start-risks.ts'
import { findUndeployedScope } from '../workspace/first-start/undeployed-scope.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { UndeployedStatement } from '../workspace/workspace-options.ts'
import { type FormatPath, formatPlace, listNodeOrder, listStartSteps } from './first-start-steps.ts'

export interface FirstStart {
  /** Sentences that must be true before the first node starts. */
  readonly checklist: readonly string[]
  /** The work, in its order: from the files on the hosts to the schema. */
  readonly steps: readonly string[]
  /** The names of the nodes. Empty if Kubernetes starts them. */
  readonly order: readonly string[]
  /** Set if a fault that no error shows forbids the start. The only step then says so. */
  readonly isBlocked?: true
}

export const checklistHeading = 'Your files cannot show the following, so make sure of it before the first start:'

export const stepsHeading = 'Then start the cluster in this order:'

const toSentences = (lines: readonly Line[]): readonly string[] =>
  lines.flatMap(line => (line ? redactMessage(line) : []))

/** `paths` are those of all files in the workspace. */
export function listFirstStart(cluster: Cluster, paths: readonly string[], formatPath: FormatPath): FirstStart {
  const { network, nodes } = listStartSteps(cluster, paths, formatPath)
  return {
    checklist: toSentences(listChecks(cluster)),
    steps: [...network, ...nodes].map(({ text }) => text),
    order: listNodeOrder(cluster).map(({ name }) => name),
  }
}

/** Returns undefined while the cluster has an error, even one that the user did not ask to see. */
export function describeFirstStart(
  snapshot: Snapshot,
  statement: UndeployedStatement | undefined,
  formatPath: FormatPath,
): FirstStart | undefined {
  const scope = findUndeployedScope(snapshot, statement)
  const cluster = scope?.cluster
  if (!scope || !cluster?.nodes.length) return undefined

  const hasError = snapshot.findings.some(
    ({ severity, occurrences }) =>
      severity === 'error' && occurrences.some(({ span }) => scope.findObstacle(getOriginPath(span)) !== 'foreign'),
  )
  if (hasError) return undefined

  const risks = listRisks(snapshot, scope)
  const start = listFirstStart(cluster, [...snapshot.parsed.keys()], formatPath)
  const checklist = [...toSentences(describeRisks(risks, formatPath)), ...start.checklist]

  // A baseline may hide a fault, and a warning may stand for one.
  const fault = listClusterFaults(cluster, snapshot.faults.standing).find(
    fault => !risks.some(risk => isShownBy(fault, risk)),
  )
  if (!fault) return { ...start, checklist }

  const refusal = `Do not start the cluster yet, because ${blameFault(fault)}. ${offerSuppression(fault)}.`
  return { checklist, steps: toSentences([refusal]), order: [], isBlocked: true }
}

const describeRisks = (risks: readonly Finding[], formatPath: FormatPath): readonly string[] =>
  [...groupBy(risks, ({ rule }) => rule).values()].map(([first, ...others]) => {
    const more = others.length > 0 ? `, with ${others.length} more like it,` : ''
    return `The finding at ${formatPlace(first!.span, formatPath)}${more} can stop the start, so fix it unless you know that it does not apply: ${first!.headline}.`
  })
