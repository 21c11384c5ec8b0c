/** Lists what was left out of a foretell.yaml, so that a result without it is not mistaken for a complete one. */
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { ProjectConfig } from './project-config.ts'

/** Lists the invalid keys, values and assertions. A syntax error is listed like that of any other file. */
export function listOmittedConfigParts({ problems }: ProjectConfig): readonly NotAnalyzed[] {
  return problems.flatMap(problem => {
    if (!('detail' in problem)) return []
    const subject = problem.setting ? `An invalid entry for \`${problem.setting}\`` : 'An invalid entry'
    return notAnalyzedAt(problem.span, `${subject} was ignored.`)
  })
}
