/** Evaluates the loop, conditions and arguments of a task for one host. */

import { memoize } from '../../../cache/memoize.ts'
import { baseName, dirName } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import { createAnsibleHostContext } from '../inventory/host-variables.ts'
import { createExhaustionGap, describeUnsupported, toUncertainGap } from '../jinja/coverage-gaps.ts'
import { evaluateJinjaCondition } from '../jinja/evaluation.ts'
import type { JinjaEvaluationContext } from '../jinja/evaluation-context.ts'
import { parseJinjaExpression } from '../jinja/expression-parser.ts'
import {
  createJinjaDict,
  createJinjaInteger,
  createJinjaString,
  isJinjaTruthy,
  type JinjaStringValue,
  type JinjaValue,
  jinjaUnknownValue,
} from '../jinja/value.ts'
import { renderJinjaText, renderJinjaValue } from '../jinja/value-rendering.ts'
import { combineUncertainty, getSearchPath, type HostEvaluation, type Uncertainty } from './playbook-run.ts'
import { findFile, findMatchingFiles, workspaceRoot } from './repository.ts'
import type { AnsibleLoop, AnsibleTask } from './tasks.ts'

/** One execution of a task: the only one, or that for one loop item. */
export interface TaskIteration extends HostEvaluation {
  readonly context: JinjaEvaluationContext
  readonly uncertainty: Uncertainty | undefined
}

/**
 * Yields the iterations of a task whose conditions may be true. `facts` holds what earlier iterations have set. A loop
 * over unknown items has one uncertain iteration with an unknown item.
 */
export function* iterateTask(
  task: Pick<AnsibleTask, 'span' | 'loop' | 'module'>,
  evaluation: HostEvaluation,
  facts: ReadonlyMap<string, JinjaValue> = new Map(),
): Generator<TaskIteration> {
  const { scope, target } = evaluation
  const { loop } = task
  const listed = loop && withGaps(evaluation, task.span, () => listLoopItems(loop, task, evaluation))
  const isLoopKnown = !listed || listed.value !== undefined
  const inherited = [
    isLoopKnown ? undefined : { gaps: listed.gaps, isPlatformOnly: false },
    scope.unsupported.length === 0 ? undefined : { gaps: scope.unsupported, isPlatformOnly: false },
  ].reduce(combineUncertainty, target.uncertainty)
  for (const [index, item] of (listed?.value ?? [jinjaUnknownValue]).entries()) {
    const locals = new Map(facts)
    if (loop) locals.set(loop.variable, item)
    if (loop?.indexVariable) locals.set(loop.indexVariable, isLoopKnown ? createJinjaInteger(index) : jinjaUnknownValue)
    const variables = { ...evaluation.variables, locals }
    const iteration = { ...evaluation, variables, context: createAnsibleHostContext(variables), uncertainty: inherited }
    const result = scope.run.probe ? undefined : evaluateConditions(iteration, task.span)
    if (result !== false) yield { ...iteration, uncertainty: combineUncertainty(inherited, result) }
  }
}

export interface WithGaps<T> {
  readonly value: T
  readonly gaps: readonly SkippedInput[]
}

/** Runs an evaluation and takes the gaps that it adds out of the log. `span` is blamed for an exhausted budget. */
export function withGaps<T>({ variables: { budget } }: HostEvaluation, span: Span, evaluate: () => T): WithGaps<T> {
  const count = budget.gaps.length
  const value = evaluate()
  const gaps = budget.gaps.splice(count)
  const distinct = new Map(
    gaps.map(gap => [`${gap.span.file.path} ${gap.span.start} ${gap.reason} ${gap.undefinedVariable?.host}`, gap]),
  )
  return { value, gaps: budget.steps < 0 ? [createExhaustionGap(span)] : [...distinct.values()] }
}

const platformFactPattern = /\b(?:ansible_)?(?:os_family|distribution\w*|pkg_mgr|service_mgr|system|architecture|lsb)\b/

/** Checks whether an expression reads a fact about the operating system. */
export const mentionsPlatformFact = (value: JinjaValue): boolean =>
  'text' in value && platformFactPattern.test(value.text)

/** Returns false if a condition is false, and undefined if all are true. */
function evaluateConditions(iteration: TaskIteration, span: Span): Uncertainty | false | undefined {
  let uncertainty: Uncertainty | undefined
  for (const condition of iteration.scope.conditions) {
    const { value, gaps } = withGaps(iteration, span, () => evaluateCondition(condition, iteration.context))
    if (value === false) return false
    if (value === undefined)
      uncertainty = combineUncertainty(uncertainty, {
        gaps: uncertainty ? gaps.map(toUncertainGap) : gaps,
        isPlatformOnly: mentionsPlatformFact(condition),
      })
  }
  return uncertainty
}

const parseCondition = memoize(({ text, span }: JinjaStringValue) =>
  parseJinjaExpression({ text, getSpan: () => span! }, 0, text.length),
)

function evaluateCondition(condition: JinjaValue, context: JinjaEvaluationContext): boolean | undefined {
  if (condition.kind !== 'text') {
    const value = renderJinjaValue(condition, context)
    // Ansible evaluates a rendered text again, as an expression.
    return value.kind === 'text' && !value.isPartial
      ? evaluateCondition({ ...value, span: condition.span }, context)
      : isJinjaTruthy(value)
  }
  const expression = parseCondition(condition)
  if (!expression) context.budget.gaps.push({ span: condition.span!, reason: describeUnsupported('this condition') })
  return expression && evaluateJinjaCondition(expression, context)
}

/** Returns the context for the paths of files in the repository, which may use variables such as `role_path`. */
const getPathContext = memoize(({ variables, scope }: HostEvaluation): JinjaEvaluationContext => {
  const folders = {
    playbook_dir: scope.playbookFolder,
    role_path: scope.roleFolders[0],
    inventory_dir: scope.run.source.folders[0],
  }
  const locals = new Map(variables.locals)
  for (const [name, folder] of Object.entries(folders))
    if (folder !== undefined) locals.set(name, createJinjaString(`${workspaceRoot}/${folder}`))
  return createAnsibleHostContext({ ...variables, locals })
})

/** Renders a path. Each part that is unknown becomes `{{ }}`. */
export function renderPath(path: JinjaValue | undefined, evaluation: HostEvaluation): string {
  const rendered = path && renderJinjaText(path, getPathContext(evaluation))
  if (!rendered) return '{{ }}'
  const parts = rendered.parts ?? [rendered]
  const hasStatement = parts.some(({ isPartial, text }) => isPartial && text.startsWith('{%'))
  return hasStatement ? '{{ }}' : parts.map(({ isPartial, text }) => (isPartial ? '{{ }}' : text)).join('')
}

export const isKnownPath = (path: string): boolean => !path.includes('{{')

const flattenOnce = (items: readonly JinjaValue[]): readonly JinjaValue[] =>
  items.flatMap(item => (item.kind === 'list' ? item.items : [item]))

/** Returns undefined if the items are unknown. */
function listLoopItems(
  { keyword, items }: AnsibleLoop,
  { span, module }: Pick<AnsibleTask, 'span' | 'module'>,
  evaluation: HostEvaluation,
): readonly JinjaValue[] | undefined {
  if (keyword === 'with_fileglob' || keyword === 'with_first_found')
    return findLoopFiles(keyword, items, module, evaluation)
  const context = createAnsibleHostContext(evaluation.variables)
  const value = renderJinjaValue(items, context)
  if (value.kind === 'unknown' || value.kind === 'undefined') return undefined
  if ((keyword === 'loop' || keyword === 'with_list') && value.kind === 'list') return value.items
  if (keyword === 'with_items') return flattenOnce(value.kind === 'list' ? value.items : [value])
  if (keyword === 'with_dict' && value.kind === 'dictionary')
    return [...value.entries].map(([key, item]) =>
      createJinjaDict(
        new Map([
          ['key', value.keys?.get(key) ?? createJinjaString(key)],
          ['value', item],
        ]),
      ),
    )
  context.budget.gaps.push({ span, reason: describeUnsupported(`this \`${keyword}\` loop`) })
  return undefined
}

const toList = (value: JinjaValue): readonly JinjaValue[] => (value.kind === 'list' ? value.items : [value])

/** Lists the paths that `with_first_found` tries, in order. A term is a name, or has `files` and `paths`. */
export function listFirstFoundPaths(terms: JinjaValue, evaluation: HostEvaluation): readonly string[] {
  return toList(terms).flatMap(term => {
    if (term.kind !== 'dictionary') return renderPath(term, evaluation)
    const [names, folders] = ['files', 'paths'].map(key => {
      const value = term.entries.get(key)
      return value && toList(value).flatMap(item => renderPath(item, evaluation).split(','))
    })
    if (!names) return '{{ }}'
    return folders ? folders.flatMap(folder => names.map(name => `${folder}/${name}`)) : names
  })
}

function findLoopFiles(
  keyword: 'with_fileglob' | 'with_first_found',
  terms: JinjaValue,
  module: string,
  evaluation: HostEvaluation,
): readonly JinjaValue[] | undefined {
  const subfolder = { include_vars: 'vars', template: 'templates' }[module] ?? 'files'
  const folders = getSearchPath(evaluation.scope, keyword === 'with_fileglob' ? 'files' : subfolder)
  const items: JinjaValue[] = []
  const names = listFirstFoundPaths(terms, evaluation)
  for (const name of names) {
    if (!isKnownPath(name) || /[?[]/.test(name)) return undefined
    const files =
      keyword === 'with_fileglob' ? findMatchingFiles(name, folders, evaluation) : [findFile(name, folders, evaluation)]
    for (const file of files) if (file) items.push(createJinjaString(`${workspaceRoot}/${file.path}`))
    if (keyword === 'with_first_found' && items.length > 0) break
  }
  // Outside the folders of a role, the file may exist without having been read.
  const isElsewhere = (name: string) => name.includes('/') && baseName(dirName(name)) !== subfolder
  return keyword === 'with_first_found' && items.length === 0 && names.some(isElsewhere) ? undefined : items
}
