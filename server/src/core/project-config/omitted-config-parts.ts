/** Lists what was left out of a foretell.yaml, so that a result without it is not mistaken for a complete one. */
import { type Aspect, allAspects, type NotAnalyzed, notAnalyzedAt } from '../source/not-analyzed.ts'
import type { ProjectConfig } from './project-config.ts'

/** What the top-level keys can change. The others, and misspelled ones, can change anything. */
const aspectsByKey = new Map<string, readonly Aspect[]>([
  ['workloads', ['clients']],
  ['network', ['network']],
  ...[
    'assertions',
    'baseline',
    'clockSkew',
    'cores',
    'java',
    'longestOutage',
    'memory',
    'repair',
    'rules',
    'suppress',
    'upgradeTo',
    'wireguardTools',
  ].map(key => [key, ['settings']] as const),
])

/** Lists the invalid keys, values and assertions. A syntax error is listed like that of any other file. */
export function listOmittedConfigParts({ problems }: ProjectConfig): readonly NotAnalyzed[] {
  return problems.flatMap(problem => {
    if (!('wording' in problem)) return []
    const subject = problem.setting ? `An invalid entry for \`${problem.setting}\`` : 'An invalid entry'
    return notAnalyzedAt(
      problem.span,
      `${subject} was ignored.`,
      aspectsByKey.get(problem.setting?.split('.')[0] ?? '') ?? allAspects,
    )
  })
}
