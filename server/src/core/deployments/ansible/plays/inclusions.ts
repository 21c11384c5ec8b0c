/** Evaluates which file or role each host includes, and the scope that the included tasks get. */

import { addToGroup } from '../../../collections/group-by.ts'
import { inputLimits, throwIfOverLimit } from '../../../source/limits.ts'
import type { Span } from '../../../source/span.ts'
import type { JinjaValue } from '../jinja/value.ts'
import { combineUncertainty, evaluateForHost, keepStepsSoFar, type TaskScope, type TaskTarget } from './playbook-run.ts'
import { concernsNodes } from './relevance.ts'
import { isKnownPath, iterateTask, mentionsPlatformFact, renderPath, withGaps } from './task-iterations.ts'
import { type AnsibleTask, getIncludedName } from './tasks.ts'

/** The hosts that include one file or role. */
interface Inclusion {
  /** Has placeholders if it is only known at run time. */
  readonly name: string
  readonly targets: readonly TaskTarget[]
}

/** Evaluates the name, loop and conditions of an include for each host. */
export function listInclusions(
  task: Pick<AnsibleTask, 'span' | 'loop' | 'module'>,
  name: JinjaValue | undefined,
  scope: TaskScope,
  targets: readonly TaskTarget[],
): readonly Inclusion[] {
  const isUnconditional = scope.conditions.length === 0 || scope.run.probe !== undefined
  if (name?.kind === 'text' && !task.loop && isUnconditional) return [{ name: name.text, targets }]

  const isPlatformOnly = [name, task.loop?.items].some(value => value && mentionsPlatformFact(value))
  // An inventory may give the variables in the name other values than a probe sees.
  if (name?.kind === 'template' && !isPlatformOnly) keepStepsSoFar(scope.run)

  const byName = new Map<string, { readonly index: number; readonly name: string; readonly target: TaskTarget }[]>()
  for (const target of targets) {
    const iterations = evaluateForHost(
      scope,
      target,
      { kind: 'include', span: task.span, inputs: [name, task.loop] },
      evaluation =>
        [...iterateTask(task, evaluation)].map(iteration => {
          const { value, gaps } = withGaps(iteration, task.span, () => renderPath(name, iteration))
          const uncertainty = combineUncertainty(
            iteration.uncertainty,
            isKnownPath(value) ? undefined : { gaps, isPlatformOnly },
          )
          return { name: value, uncertainty, locals: { values: iteration.variables.locals } }
        }),
    )

    for (const [index, { name: rendered, uncertainty, locals }] of iterations.entries()) {
      const included = { host: target.host, parameters: [locals, ...target.parameters], uncertainty }
      addToGroup(byName, `${index} ${rendered}`, { index, name: rendered, target: included })
    }
  }

  return [...byName.values()]
    .sort((a, b) => a[0]!.index - b[0]!.index)
    .map(group => ({ name: group[0]!.name, targets: group.map(({ target }) => target) }))
}

/** The conditions of an import are evaluated by each imported task instead. */
export function listIncludedNames(
  task: AnsibleTask,
  scope: TaskScope,
  targets: readonly TaskTarget[],
): readonly Inclusion[] {
  const conditions = task.module.startsWith('import_') ? [] : scope.conditions
  return listInclusions(task, getIncludedName(task), { ...scope, conditions }, targets)
}

/**
 * Returns the scope of the included tasks. They inherit the conditions of an import. An include evaluates its
 * conditions itself, and its variables become parameters.
 */
export function enterInclude({ module, variables, span }: AnsibleTask, scope: TaskScope): TaskScope {
  const entered: TaskScope = { ...descend(scope, span), nodeTasks: concernsNodes(span, scope) ? 'all' : 'none' }
  if (module.startsWith('import_')) return entered
  return {
    ...entered,
    conditions: [],
    variables: { ...scope.variables, parameters: [variables, ...scope.variables.parameters] },
  }
}

export function descend(scope: TaskScope, span: Span): TaskScope {
  throwIfOverLimit(inputLimits.ansibleIncludeDepth, scope.depth + 1, span)
  return { ...scope, depth: scope.depth + 1 }
}
