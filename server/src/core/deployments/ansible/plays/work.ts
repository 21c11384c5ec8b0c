/** The work of all playbook runs on a repository. A result from the cache counts as much as when it was computed. */

import { type InputLimit, inputLimits } from '../../../source/limits.ts'

export interface AnsibleWork {
  /** One for each task on each host. */
  evaluations: number
  steps: number
}

export function findExceededWorkLimit({ evaluations, steps }: AnsibleWork): InputLimit | undefined {
  if (evaluations > inputLimits.ansibleWork.max) return inputLimits.ansibleWork
  return steps > inputLimits.ansibleEvaluationSteps.max ? inputLimits.ansibleEvaluationSteps : undefined
}

export const addWork = (a: AnsibleWork, b: AnsibleWork): AnsibleWork => ({
  evaluations: a.evaluations + b.evaluations,
  steps: a.steps + b.steps,
})
