/** Runs the parts of a play that give variables to hosts: `vars_files`, `include_vars`, `set_fact` and `group_by`. */

import { baseName, dirName, type SourceFile } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'
import { matchesStarPattern } from '../../../strings/wildcards.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import type { InventoryEntry } from '../inventory/inventory-entries.ts'
import {
  type AnsibleVariableSet,
  createUncertainValue,
  createUnreadableVariables,
  readKeyedVariables,
  readVariablesFile,
  toJinjaStringOrTemplate,
} from '../inventory/variables-file.ts'
import { describeUnsupported } from '../jinja/coverage-gaps.ts'
import { containsUnknownJinjaValue, createJinjaDict, type JinjaValue } from '../jinja/value.ts'
import { renderJinjaValue } from '../jinja/value-rendering.ts'
import {
  evaluateForHost,
  extendInventory,
  getSearchPath,
  type HostEvaluation,
  prepareEvaluation,
  type TaskScope,
  type TaskTarget,
} from './playbook-run.ts'
import { findFile, findFilesBelow, findMatchingFiles, type RepositoryFiles, toFilePattern } from './repository.ts'
import {
  isKnownPath,
  iterateTask,
  listFirstFoundPaths,
  renderPath,
  type TaskIteration,
  type WithGaps,
  withGaps,
} from './task-iterations.ts'
import { type AnsibleTask, getIncludedName } from './tasks.ts'

export function runSetFact(task: AnsibleTask, scope: TaskScope, targets: readonly TaskTarget[]): void {
  if (scope.run.probe === 'survey') return
  const prepare = (target: TaskTarget) =>
    prepareEvaluation(scope, target, { kind: 'fact', span: task.span, inputs: [task] }, evaluation =>
      computeFacts(task, evaluation),
    )
  // All hosts are prepared first, so that none of them sees a fact of this task through `hostvars`.
  const results = (task.runsOnce ? targets.slice(0, 1) : targets).map(prepare)
  const names = [...task.args.keys()]
  const hasComputedName = names.some(name => name.includes('{'))
  for (const [i, { host }] of targets.entries()) {
    const getFacts = results[i] ?? results[0]!
    scope.run.facts.set(host, hasComputedName ? getFacts().keys() : names, getFacts)
  }
}

function computeFacts(task: AnsibleTask, evaluation: HostEvaluation): ReadonlyMap<string, JinjaValue> {
  const facts = new Map<string, JinjaValue>()
  const assignments = [...task.args].filter(([name]) => name !== 'cacheable' && name !== '')
  for (const iteration of iterateTask(task, evaluation, facts))
    for (const [name, expression] of assignments) {
      const factName = name.includes('{') ? renderPath(toJinjaStringOrTemplate(name, task.span), iteration) : name
      facts.set(factName, computeFact(expression, task.span, iteration))
    }
  return facts
}

function computeFact(expression: JinjaValue, span: Span, iteration: TaskIteration): JinjaValue {
  if (iteration.uncertainty) return createUncertainValue(iteration.uncertainty.gaps)
  const { value, gaps } = withGaps(iteration, span, () => renderJinjaValue(expression, iteration.context))
  if (containsObject(value))
    return { kind: 'unknown', gaps: [{ span, reason: describeUnsupported('a fact that holds `hostvars`') }] }
  return gaps.length > 0 && containsUnknownJinjaValue(value) ? { kind: 'unknown', gaps } : value
}

/** Checks for values such as `hostvars`, which look up variables later and so cannot be stored. */
function containsObject(value: JinjaValue): boolean {
  if (value.kind === 'list') return value.items.some(containsObject)
  if (value.kind === 'dictionary') return [...value.entries.values()].some(containsObject)
  return value.kind === 'thing' || value.kind === 'routine'
}

export function runIncludeVars(task: AnsibleTask, scope: TaskScope, targets: readonly TaskTarget[]): void {
  for (const target of targets) {
    const sets = evaluateForHost(scope, target, { kind: 'variables', span: task.span, inputs: [task] }, evaluation =>
      [...iterateTask(task, evaluation)].flatMap(iteration => includeVariables(task, iteration)),
    )
    for (const variables of sets) scope.run.facts.include(target.host, variables)
  }
}

function includeVariables(task: AnsibleTask, iteration: TaskIteration): readonly AnsibleVariableSet[] {
  const { span, args } = task
  const unsupported = [...args.keys()].find(name => !['', 'file', 'dir', 'name'].includes(name))
  const loaded = args.has('dir') ? loadVariableFolder(task, iteration) : loadVariableFile(task, iteration)
  const option = { span, reason: describeUnsupported(`the argument \`${unsupported}\` of \`include_vars\``) }
  const gaps = unsupported === undefined ? iteration.uncertainty?.gaps : [option]
  const sets = gaps ? loaded.map(set => toUncertain(set, gaps)) : loaded
  if (!args.has('name')) return sets
  const nested = createJinjaDict(new Map(sets.flatMap(({ values }) => [...values])))
  const value = sets.find(set => set.fallback)?.fallback ?? (gaps ? createUncertainValue(gaps) : nested)
  return [{ values: new Map([[renderPath(args.get('name'), iteration), value]]) }]
}

function loadVariableFile(task: AnsibleTask, iteration: TaskIteration): readonly AnsibleVariableSet[] {
  const { span, loop } = task
  const isSearchUndecided =
    loop?.keyword === 'with_first_found' && iteration.variables.locals?.get(loop.variable)?.kind === 'unknown'
  if (!isSearchUndecided) return loadVariables([getIncludedName(task)], span, iteration)
  const paths = withGaps(iteration, span, () => listFirstFoundPaths(loop.items, iteration))
  return loadFirstExisting(paths, span, iteration)
}

/** Returns the variables of a file that may or may not be loaded. */
function toUncertain(set: AnsibleVariableSet, gaps: readonly SkippedInput[]): AnsibleVariableSet {
  const value = createUncertainValue(gaps)
  return { ...set, values: new Map([...set.values.keys()].map(name => [name, value])) }
}

const isVariablesFileName = ({ path }: SourceFile): boolean => /\.(?:ya?ml|json)$/.test(path)

function loadVariableFolder({ args, span }: AnsibleTask, evaluation: HostEvaluation): readonly AnsibleVariableSet[] {
  const { scope } = evaluation
  const folder = renderPath(args.get('dir'), evaluation)
  // Ansible loads the folders in the order of their paths, and the files of each by name.
  const files = findFilesBelow(folder, getSearchPath(scope, 'vars'), evaluation)
    .filter(isVariablesFileName)
    .sort((a, b) => Number(dirName(a.path) > dirName(b.path)) - Number(dirName(a.path) < dirName(b.path)))
  if (files.length === 0 || !files.every(isInVarsFolder))
    return [createUnreadableVariables(span, 'The folder that this task loads variables from was not read')]
  return files.map(file => readVariablesFile(file, evaluation))
}

/** All files in such a folder are read. Elsewhere, only files that are named literally or mention Cassandra are. */
const isInVarsFolder = ({ path }: SourceFile): boolean => /(?:^|\/)(?:vars|defaults|group_vars|host_vars)\//.test(path)

/**
 * Loads the first of several variable files that exists. If a name is only known at run time, the variables of all
 * files that it may stand for are unknown.
 */
export function loadVariables(
  names: readonly (JinjaValue | undefined)[],
  span: Span,
  evaluation: HostEvaluation,
): readonly AnsibleVariableSet[] {
  const paths = withGaps(evaluation, span, () => names.map(name => renderPath(name, evaluation)))
  return loadFirstExisting(paths, span, evaluation)
}

function loadFirstExisting(
  { value: paths, gaps }: WithGaps<readonly string[]>,
  span: Span,
  evaluation: HostEvaluation,
): readonly AnsibleVariableSet[] {
  const { scope } = evaluation
  const folders = getSearchPath(scope, 'vars')
  const read = (file: SourceFile) => readVariablesFile(file, evaluation)
  const unknownIndex = paths.findIndex(path => !isKnownPath(path))
  for (const path of unknownIndex < 0 ? paths : paths.slice(0, unknownIndex)) {
    const file = findFile(path, folders, evaluation)
    if (file) return [read(file)]
  }
  if (unknownIndex < 0)
    return [createUnreadableVariables(span, 'The variables file that is named here is not in the workspace')]
  const candidates = paths
    .flatMap(path => findMatchingFiles(toFilePattern(path), folders, evaluation))
    .filter(({ path }) => scope.roleFolders.length === 0 || !baseName(path).startsWith('main.'))
  if (candidates.length > 0 && candidates.every(isInVarsFolder))
    return candidates.map(file => toUncertain(read(file), gaps))
  // A role looks for optional files for each operating system, and may have none.
  if (scope.roleFolders.length > 0 && paths.every(path => !path.includes('/') || baseName(dirName(path)) === 'vars'))
    return []
  return [createUnreadableVariables(span, 'The name of this variables file is only known at run time')]
}

/** Adds hosts to groups. If the group of a host is unknown, so are the variables of the groups that it may join. */
export function runGroupBy(task: AnsibleTask, scope: TaskScope, targets: readonly TaskTarget[]): void {
  const { run } = scope
  const { span } = task
  const entries: InventoryEntry[] = []
  for (const target of targets) {
    const keys = evaluateForHost(scope, target, { kind: 'group', span, inputs: [task] }, evaluation =>
      [...iterateTask(task, evaluation)].map(iteration => ({
        name: renderPath(task.args.get('key'), iteration),
        isCertain: !iteration.uncertainty && !task.args.has('parents'),
      })),
    )
    for (const { name, isCertain } of keys) {
      const group = name.replaceAll(' ', '-')
      if (isCertain && isKnownPath(name))
        entries.push({ kind: 'hosts', group, names: [target.host], variables: new Map(), span })
      else
        for (const variables of listUncertainGroupVariables(toFilePattern(name), span, scope))
          run.facts.include(target.host, variables)
    }
  }
  if (entries.length > 0) extendInventory(run, entries)
}

function listUncertainGroupVariables(pattern: string, span: Span, { run }: TaskScope): readonly AnsibleVariableSet[] {
  const reason =
    'The group that this task adds a host to is only known at run time, so the variables of that group are unknown.'
  return run.repository
    .ask(listVariableKeys, `*/group_vars/${pattern}`)
    .flatMap(key => (run.inventory.groups.has(baseName(key)) ? [] : readKeyedVariables(key, run.repository)))
    .map(variables => toUncertain(variables, [{ span, reason }]))
}

const listVariableKeys = ({ variables }: RepositoryFiles, pattern: string): readonly string[] =>
  [...variables.keys()].filter(key => matchesStarPattern(pattern, key))
