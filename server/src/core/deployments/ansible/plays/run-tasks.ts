/** Runs lists of tasks on hosts, following blocks, includes and roles. */

import type { Task } from '../../../control-flow/task.ts'
import { dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../../source/span.ts'
import { checkKnownRoleVariables } from '../galaxy/known-role-variables.ts'
import { exposeKnownRole, findKnownRole, type KnownRole } from '../galaxy/known-roles.ts'
import type { FactValues } from '../inventory/fact-store.ts'
import { createUncertainValue, noVariables } from '../inventory/variables-file.ts'
import type { JinjaValue } from '../jinja/value.ts'
import { runCronTask } from './cron-tasks.ts'
import { runFileTask } from './file-tasks.ts'
import { descend, enterInclude, listIncludedNames, listInclusions } from './inclusions.ts'
import { inertModules } from './keywords.ts'
import {
  combineUncertainty,
  evaluateForHost,
  getSearchPath,
  recordSkippedTasks,
  startTask,
  type TaskScope,
  type TaskTarget,
} from './playbook-run.ts'
import type { RoleReference } from './playbooks.ts'
import { concernsNodes, listRegisteredNames, mayAffectNodes } from './relevance.ts'
import { findFile, findMatchingFiles, toFilePattern } from './repository.ts'
import { type AnsibleRole, findRoleFiles, findRoleFolder, type RoleUse, readAnsibleRole } from './roles.ts'
import { mayConfigureNodes, mentionsNodeSoftware } from './target-file.ts'
import { isKnownPath, iterateTask } from './task-iterations.ts'
import { type AnsibleTask, type AnsibleTaskContext, parseAnsibleTaskFile } from './tasks.ts'
import { runGroupBy, runIncludeVars, runSetFact } from './variable-tasks.ts'

/** One that includes other tasks returns their steps. */
type TaskRunner = (task: AnsibleTask, scope: TaskScope, targets: readonly TaskTarget[]) => Task<void> | void

/** The modules that control the run, set variables or schedule jobs. Others count by their effect on files. */
const taskRunners: ReadonlyMap<string, TaskRunner> = new Map<string, TaskRunner>([
  ['block', (task, scope, targets) => runTasks(task.children, scope, targets)],
  ['include', runTaskInclude],
  ['include_tasks', runTaskInclude],
  ['import_tasks', runTaskInclude],
  ['include_role', runRoleInclude],
  ['import_role', runRoleInclude],
  ['include_vars', runIncludeVars],
  ['set_fact', runSetFact],
  ['group_by', runGroupBy],
  ['meta', runMeta],
  ['cron', runCronTask],
  [
    'add_host',
    ({ span }, { run }) =>
      void run.hostGaps.push({ span, reason: 'This task adds hosts at run time. They are not analyzed.' }),
  ],
])

/** The result of a task is only known at run time. */
const registeredResult: JinjaValue = { kind: 'unknown' }
const getRegistered = (): FactValues => ({ get: () => registeredResult })

export function* runTasks(tasks: readonly AnsibleTask[], scope: TaskScope, targets: readonly TaskTarget[]): Task<void> {
  const { run, playState } = scope
  for (const task of tasks) {
    const active = playState.endedHosts.size === 0 ? targets : targets.flatMap(target => excludeEnded(target, scope))
    if (active.length === 0) return
    startTask(run, task.span)
    run.mayDefineVariables ||= /_facts$|(?:load|merge)_var|^add_host$/.test(task.module)
    const runner = taskRunners.get(task.module)
    if (runner && (task.module === 'block' || mayAffectNodes(getSpanText(task.span), scope)))
      yield* runner(task, inherit(scope, task), active) ?? []
    else if (scope.nodeTasks !== 'none')
      yield* runFileTask(task, inherit(scope, task), task.runsOnce ? active.slice(0, 1) : active)
    if (task.register) for (const { host } of active) run.facts.set(host, [task.register], getRegistered)
  }
}

function excludeEnded(target: TaskTarget, { playState }: TaskScope): readonly TaskTarget[] {
  const ended = playState.endedHosts.get(target.host)
  return ended === 'ended' ? [] : [{ ...target, uncertainty: combineUncertainty(target.uncertainty, ended) }]
}

export function inherit(scope: TaskScope, { conditions, unsupported, variables }: AnsibleTaskContext): TaskScope {
  if (conditions.length === 0 && unsupported.length === 0 && variables === noVariables) return scope
  return {
    ...scope,
    conditions: [...scope.conditions, ...conditions],
    unsupported: [...scope.unsupported, ...unsupported],
    variables:
      variables === noVariables
        ? scope.variables
        : { ...scope.variables, overrides: [variables, ...scope.variables.overrides] },
  }
}

function runMeta(task: AnsibleTask, scope: TaskScope, targets: readonly TaskTarget[]): void {
  const action = task.args.get('')
  if (scope.run.probe || action?.kind !== 'text' || !/^end_(?:host|play|batch|role)$/.test(action.text)) return
  const evaluate = (target: TaskTarget) =>
    evaluateForHost(scope, target, { kind: 'meta', span: task.span, inputs: [task] }, evaluation =>
      [...iterateTask(task, evaluation)].map(({ uncertainty }) => uncertainty ?? ('ended' as const)),
    )
  // The condition of the first host ends a play for all hosts.
  const results = (['end_host', 'end_role'].includes(action.text) ? targets : targets.slice(0, 1)).map(evaluate)
  const unsupported = [
    {
      span: task.span,
      reason: 'Foretell does not support `end_role`, so it is uncertain which of the later tasks run.',
    },
  ]
  for (const [i, { host }] of targets.entries())
    for (const result of results[i] ?? results[0]!)
      scope.playState.endedHosts.set(
        host,
        action.text === 'end_role' ? { gaps: unsupported, isPlatformOnly: false } : result,
      )
}

function* runTaskInclude(task: AnsibleTask, scope: TaskScope, targets: readonly TaskTarget[]): Task<void> {
  const { repository } = scope.run
  const folders = [scope.folder, ...getSearchPath(scope, 'tasks')]
  const included = task.module === 'include' ? withInlineParameters(task) : task
  for (const inclusion of listIncludedNames(task, scope, targets)) {
    const { name } = inclusion
    const candidates = isKnownPath(name)
      ? [findFile(name, folders, repository)]
      : findMatchingFiles(toFilePattern(name), folders, repository)
    const files = candidates.filter(file => file !== undefined)
    scope.run.mayDefineVariables ||= files.length === 0
    scope.run.mayWriteFiles ||= files.length === 0 && !isKnownPath(name)
    if (files.length === 0 && mayConfigureNodes(`${name} ${task.span.file.path}`))
      skipMissing(task.span, 'The task file that is included here is not in the workspace', scope, inclusion.targets)
    for (const file of files) {
      // A file that includes itself is a retry loop, and a pattern may match the files that led here.
      if (!scope.taskFiles.includes(file)) yield* runTaskFile(file, enterInclude(included, scope), inclusion.targets)
      else if (isKnownPath(name) && mayChangeConfiguration(parseAnsibleTaskFile(file) ?? []))
        skipMissing(task.span, 'Foretell does not follow a task file that includes itself', scope, inclusion.targets)
    }
  }
}

/** A retry loop that only waits and counts leaves the same files after any number of rounds. */
function mayChangeConfiguration(tasks: readonly AnsibleTask[]): boolean {
  return tasks.some(
    task =>
      mayChangeConfiguration(task.children) ||
      (['dest', 'path'].some(name => task.args.has(name)) &&
        mentionsNodeSoftware(getSpanText(task.span)) &&
        !inertModules.has(task.module)),
  )
}

/** The old `include` takes parameters after the name of the file. */
function withInlineParameters(task: AnsibleTask): AnsibleTask {
  return { ...task, variables: { values: new Map([...task.variables.values, ...task.args]) } }
}

/** Returns the scope of the tasks in a file, or undefined if they need not run. */
function enterTaskFile(file: SourceFile, outer: TaskScope, targets: readonly TaskTarget[]): TaskScope | undefined {
  const isConcerned = concernsNodes(createSpan(file, 0, file.text.length), outer)
  const scope: TaskScope = outer.nodeTasks === 'all' ? outer : { ...outer, nodeTasks: isConcerned ? 'some' : 'none' }
  if (mayAffectNodes(file.text, scope)) return scope
  const names = listRegisteredNames(file.text)
  for (const { host } of targets) scope.run.facts.set(host, names, getRegistered)
  return undefined
}

function* runTaskFile(file: SourceFile, outer: TaskScope, targets: readonly TaskTarget[]): Task<void> {
  const scope = enterTaskFile(file, outer, targets)
  if (!scope) return
  const tasks = parseAnsibleTaskFile(file)
  if (tasks)
    yield* runTasks(tasks, { ...scope, folder: dirName(file.path), taskFiles: [...scope.taskFiles, file] }, targets)
  else if (mayConfigureNodes(file.path) || mentionsNodeSoftware(file.text))
    skipMissing(createSpan(file, 0, 0), 'This file cannot be read as a list of Ansible tasks', scope, targets)
}

/** Records tasks that cannot be read. They may change any file that was written before them. */
function skipMissing(span: Span, cause: string, scope: TaskScope, targets: readonly TaskTarget[]): void {
  recordSkippedTasks(scope, { span, reason: `${cause}, so the configuration that it writes is unknown.` })
  const isWireGuard = /wireguard|\bwg\b/i.test(`${span.file.path} ${cause}`)
  for (const { host } of targets) {
    const files = scope.run.files.get(host)
    for (const [name, file] of files ?? [])
      if ((file.target.kind === 'wireguard') === isWireGuard) files?.set(name, { ...file, file: undefined })
  }
}

function* runRoleInclude(task: AnsibleTask, scope: TaskScope, targets: readonly TaskTarget[]): Task<void> {
  const { args, span, module } = task
  const readName = (name: string) => {
    const value = args.get(name)
    return value && (value.kind === 'text' ? value.text : '{{ }}')
  }
  const entryPoints = {
    tasks: readName('tasks_from'),
    defaults: readName('defaults_from'),
    vars: readName('vars_from'),
  }
  const option = args.get('public')
  const isPublic = option?.kind === 'truth' ? option.value : module === 'import_role'
  for (const inclusion of listIncludedNames(task, scope, targets)) {
    const use = { name: inclusion.name, span, entryPoints }
    if (isPublic) exposeRole(use, scope)
    yield* runRole(use, enterInclude(task, scope), inclusion.targets)
  }
}

/** Runs the roles of a play or the dependencies of a role. */
export function* runRoles(
  references: readonly RoleReference[],
  scope: TaskScope,
  targets: readonly TaskTarget[],
): Task<void> {
  for (const reference of references) {
    const { span, name, parameters, variables } = reference
    const inherited = inherit(descend(scope, span), { ...reference, variables: noVariables })
    // A role runs once in a play, unless its parameters or conditions differ.
    const conditions = scope.conditions.map(condition => condition.span && getSpanText(condition.span))
    const key = [getSpanText(span).replace(/^role: /, ''), ...conditions].join('\n')
    if (scope.playState.completedRoles.has(key)) continue
    scope.playState.completedRoles.add(key)
    const roleScope = {
      ...inherited,
      variables: { ...inherited.variables, parameters: [parameters, ...scope.variables.parameters] },
    }
    startTask(scope.run, span)
    // The conditions may use the role's own variables, so only its tasks evaluate them.
    for (const inclusion of listInclusions(
      { span, module: 'role' },
      name,
      { ...inherit(roleScope, reference), conditions: [] },
      targets,
    ))
      yield* runRole({ name: inclusion.name, span, entryPoints: {}, variables }, roleScope, inclusion.targets)
  }
}

function findRole(
  { name, entryPoints }: RoleUse,
  { run, playbookFolder, roleFolders }: TaskScope,
): AnsibleRole | undefined {
  const searchPath = [
    joinPath(playbookFolder, 'roles'),
    ...run.config.roleFolders,
    ...roleFolders.map(dirName),
    playbookFolder,
  ]
  const folder = isKnownPath(name) ? findRoleFolder(name, searchPath, run.repository) : undefined
  return folder === undefined ? undefined : readAnsibleRole(folder, run.repository, entryPoints)
}

/** Lists a role and all its dependencies, from highest to lowest precedence. */
function listWithDependencies(role: AnsibleRole, scope: TaskScope): readonly AnsibleRole[] {
  const roles = new Map([[role.folder, role]])
  for (const { folder, dependencies } of roles.values())
    for (const { name, span } of [...dependencies].reverse()) {
      const use = { name: name.kind === 'text' ? name.text : '{{ }}', span, entryPoints: {} }
      const dependency = findRole(use, { ...scope, roleFolders: [folder] })
      if (dependency && !roles.has(dependency.folder)) roles.set(dependency.folder, dependency)
    }
  return [...roles.values()]
}

/** Makes the defaults and variables of a role visible to the whole play. */
export function exposeRole(use: RoleUse, scope: TaskScope): void {
  const { playState, run } = scope
  if (run.config.hasPrivateRoleVariables) return
  const role = findRole(use, scope)
  const roles = role ? listWithDependencies(role, scope) : []
  playState.defaults = [...roles.flatMap(({ defaults }) => defaults), ...playState.defaults]
  playState.roleVariables = [...roles.flatMap(({ variables }) => variables), ...playState.roleVariables]
  const known = role ? undefined : findKnownRole(use, scope)
  if (known) exposeKnownRole(known, playState)
  if (role || known) return
  run.mayDefineVariables = true
  if (!mayConfigureNodes(use.name)) return
  // The missing role is reported when it runs, so its defaults need no gap of their own.
  playState.defaults = [...playState.defaults, { values: new Map(), fallback: createUncertainValue([]) }]
}

export function* runRole(use: RoleUse, scope: TaskScope, targets: readonly TaskTarget[]): Task<void> {
  const { run, playState, variables } = scope
  const { variables: useVariables = noVariables } = use
  const role = findRole(use, scope)
  const known = role ? undefined : findKnownRole(use, scope)
  if (known) {
    yield* runKnownRole(known, inherit(scope, { conditions: [], unsupported: [], variables: useVariables }), targets)
    return
  }

  const files = role
    ? findRoleFiles(joinPath(role.folder, `tasks/${use.entryPoints.tasks ?? 'main'}`), run.repository)
    : []
  if (!role || (use.entryPoints.tasks !== undefined && files.length === 0)) {
    skipMissingRole(use, role !== undefined, scope, targets)
    return
  }

  run.usedRoles.add(role.folder)
  const roles = listWithDependencies(role, scope)
  const { inherited } = scope.roleVariables
  const roleScope: TaskScope = {
    ...scope,
    roleFolders: [role.folder, ...scope.roleFolders],
    variables: {
      ...variables,
      defaults: [...roles.flatMap(source => source.defaults), ...variables.defaults],
    },
    roleVariables: {
      own: [useVariables, ...roles.flatMap(source => source.variables), ...inherited],
      inherited: [...role.variables, useVariables, ...inherited],
    },
  }

  yield* runRoles(role.dependencies, roleScope, targets)
  for (const file of files) if (!scope.taskFiles.includes(file)) yield* runTaskFile(file, roleScope, targets)
  for (const file of findRoleFiles(joinPath(role.folder, 'handlers/main'), run.repository))
    playState.handlers.push(function* () {
      const handlerScope = enterTaskFile(file, roleScope, targets)
      if (handlerScope) yield* runHandlers(parseAnsibleTaskFile(file) ?? [], handlerScope, targets)
    })
}

/** Runs the tasks that stand in for a role from Ansible Galaxy. */
function* runKnownRole(role: KnownRole, scope: TaskScope, targets: readonly TaskTarget[]): Task<void> {
  const { variables } = scope
  const { gaps, blockedHosts } = checkKnownRoleVariables(role, scope, targets)
  scope.run.gaps.push(...gaps)
  const defaults = [role.defaults, ...variables.defaults]
  const supported = targets.filter(({ host }) => !blockedHosts.has(host))
  yield* runTasks(role.tasks, { ...scope, variables: { ...variables, defaults }, nodeTasks: 'all' }, supported)
}

function skipMissingRole(
  { name, span }: RoleUse,
  isFound: boolean,
  scope: TaskScope,
  targets: readonly TaskTarget[],
): void {
  scope.run.mayDefineVariables = true
  scope.run.mayWriteFiles ||= !isKnownPath(name)
  if (!(isKnownPath(name) ? mayConfigureNodes(name) : mentionsNodeSoftware(span.file.text))) return
  startTask(scope.run, span)
  const affected = listInclusions({ span, module: 'role' }, undefined, scope, targets).flatMap(
    inclusion => inclusion.targets,
  )
  const missing = isFound
    ? `The task file of the role \`${name}\` cannot be found`
    : `The role \`${name}\` is not in the workspace`
  if (affected.length > 0)
    skipMissing(span, isKnownPath(name) ? missing : 'The name of this role is only known at run time', scope, affected)
}

/** Runs handlers. Whether a task notifies them is only known at run time. */
export function* runHandlers(
  handlers: readonly AnsibleTask[],
  scope: TaskScope,
  targets: readonly TaskTarget[],
): Task<void> {
  const uncertainty = { gaps: [], isPlatformOnly: false }
  yield* runTasks(
    handlers,
    scope,
    targets.map(target => ({ ...target, uncertainty: combineUncertainty(target.uncertainty, uncertainty) })),
  )
}
