/** Prepares the findings about single lines, which come too late for the phases that the others have passed. */

import type { Task } from '../../control-flow/task.ts'
import type { RawFinding } from '../../findings/finding.ts'
import { mapFindingToSource } from '../../findings/phases/map-to-source.ts'
import type { Fix, FixContext } from '../../rules/rule.ts'
import { assessFixes } from '../fix-harms/assess-fixes.ts'
import { mapFixesToSources } from '../source-fixes/source-fixes.ts'
import type { CauseContext } from './cause-context.ts'

/** Moves a finding of this phase, with its fixes, into the files that the user edits. */
export const mapToSources = (raw: RawFinding, { snapshot, harms }: CauseContext): readonly RawFinding[] =>
  mapFixesToSources([assessFixes(raw, harms)], snapshot).flatMap(finding => mapFindingToSource(finding, true))

export function* getFirstFix({ fixes }: RawFinding, context: FixContext): Task<Fix | undefined> {
  return (yield* fixes(context))[0]
}
