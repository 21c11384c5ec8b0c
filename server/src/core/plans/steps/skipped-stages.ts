/** The stages that a plan leaves out because the files have them. Files do not show what the nodes have loaded. */

import { toSimpleClassName } from '../../catalog/bundled-classes.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getRawNodeSetting } from '../../model/node/setting.ts'
import { findPrintedSetting, listSettingsOutputs } from '../../model/observed/observed-settings.ts'
import { knownValue } from '../../source/fact.ts'
import { hasEdits, type PlannedStep } from '../plan.ts'
import type { PlanPrecondition, PlanStep } from '../procedure.ts'

/** The base is deployed, so a restart or a reload that only applies an edit which it has already is left out. */
export const changesNothing = ({ edit }: PlanStep, step: PlannedStep): boolean =>
  edit !== undefined &&
  !hasEdits(step) &&
  step.actions.every(({ kind, purpose }) => kind === 'restart' || purpose === 'reload-seeds')

function runsWithSetting(node: Node, name: string): boolean {
  const outputs = listSettingsOutputs(node.observed)
  const [running] = outputs.flatMap(output => findPrintedSetting(output, name)?.value.value ?? [])
  const written = knownValue(getRawNodeSetting(node, name))
  return running !== undefined && written !== undefined && toSimpleClassName(running) === toSimpleClassName(written)
}

/** Turns the Verify of a skipped restart into a check before the next step. It also proves the stages before it. */
export function checkSkippedStage(
  { provingSetting, ifUnproven = 'If a node fails this check, first restart it with its present files.' }: PlanStep,
  { title, actions }: PlannedStep,
  { nodes }: Cluster,
): PlanPrecondition | undefined {
  const verify = actions.find(({ kind }) => kind === 'restart')?.verify
  const isProven = provingSetting !== undefined && nodes.every(node => runsWithSetting(node, provingSetting))
  if (verify === undefined || isProven) return undefined

  const description = joinSentences(
    `The files already have the stage "${title}", so check that every node runs with it.`,
    verify,
    ifUnproven,
  )
  return { description }
}
