/** Test helpers that print a plan as the terminal shows it with --verbose. */
import { printPlan } from '../../../server/src/cli/terminal/print-plan.ts'
import { createTerminalLayout } from '../../../server/src/cli/terminal/terminal-text.ts'
import { ok, type Result } from '../../../server/src/core/control-flow/result.ts'
import { buildPlanPage } from '../../../server/src/core/plans/output/plan-page.ts'
import type { PlanClusterState } from '../../../server/src/core/plans/procedure.ts'
import { parsePlanRequest } from '../../../server/src/core/plans/requests/plan-request.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { unwrap } from '../../support/unwrap.ts'
import { requestPlan } from './plan-fixtures.ts'

/** Wide enough that no sentence is wrapped. */
const layout = { ...createTerminalLayout({ colors: false, columns: 100 }), width: 10_000 }

export function tryPlanText(state: PlanClusterState, name: string, options = ''): Result<string> {
  const plan = requestPlan(name, unwrap(parsePlanRequest(options)), state)
  return plan.ok ? ok(printPlan(buildPlanPage(plan.value, { isVerbose: true }), layout)) : plan
}

export const planText = (state: PlanClusterState, name: string, options = ''): string =>
  unwrap(tryPlanText(state, name, options))

/** Splits a text into files, each of which starts with a line `#- PATH`. */
export function parseFixtureFiles(text: string): readonly SourceFile[] {
  return text
    .split(/^#- /m)
    .slice(1)
    .map(part => ({ path: part.slice(0, part.indexOf('\n')), text: part.slice(part.indexOf('\n') + 1) }))
}
