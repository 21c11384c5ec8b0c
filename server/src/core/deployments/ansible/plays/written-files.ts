/**
 * The files that a play writes for a node, each with where it comes from and the variables that it sees. Tasks of roles
 * and included files are followed by their names.
 */
import { memoize } from '../../../cache/memo.ts'
import { dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { PlayVariables } from '../inventory/host-variables.ts'
import { readVariablesFile, type VariableSet } from '../inventory/variables-file.ts'
import { type JinjaValue, stringValue, unknownValue } from '../jinja/value.ts'
import type { Play } from './playbooks.ts'
import { type AnsibleRepository, type AnsibleRole, findRole, listMainFiles } from './roles.ts'
import { mayBeTargetFile } from './target-file.ts'
import { type AnsibleTask, emptyTaskContext, parseTaskFile, type TaskContext } from './tasks.ts'

export interface FileTask extends TaskContext {
  readonly kind: 'template' | 'copy'
  readonly src: JinjaValue
  readonly dest: JinjaValue
  readonly items: JinjaValue | undefined
  /** Where templates and files are looked for, the first before the others. */
  readonly folders: readonly string[]
  readonly variables: ReadonlyMap<string, JinjaValue>
  readonly play: PlayVariables
}

interface PlayWalk {
  readonly repository: AnsibleRepository
  readonly playbookFolder: string
  readonly play: Play | undefined
  /** Roles so far, whose defaults and variables all later tasks see. */
  readonly roles: AnsibleRole[]
  /** Their folders, and those of what they depend on. */
  readonly visitedRoles: Set<string>
  /** What tasks set on the way. */
  readonly facts: Map<string, JinjaValue>
  hasUnknownVariables: boolean
  readonly fileTasks: (Omit<FileTask, 'play'> & { readonly role: AnsibleRole | undefined })[]
  remainingTasks: number
}

const maxTasks = 5000

export function collectFileTasks(play: Play, repository: AnsibleRepository): readonly FileTask[] {
  const walk: PlayWalk = { ...createWalk(repository, dirName(play.playbook.path)), play }
  for (const name of play.roles) walkRole(walk, name, emptyTaskContext, 0)
  walkTasks(walk, play.tasks, { role: undefined, folder: walk.playbookFolder, inherited: emptyTaskContext, depth: 0 })
  return attachVariables(walk)
}

/** Files of a role or a folder of templates that no play speaks of. */
export function createFileTasks(
  templates: readonly SourceFile[],
  role: AnsibleRole | undefined,
  repository: AnsibleRepository,
): readonly FileTask[] {
  const walk = createWalk(repository, '')
  if (role) walk.roles.push(role)
  for (const template of templates)
    walk.fileTasks.push({
      ...emptyTaskContext,
      ...getSrcAndDest(template),
      kind: 'template',
      items: undefined,
      folders: [''],
      role,
    })
  return attachVariables(walk)
}

/** The same values for the same file, by which a task is known again. */
const getSrcAndDest = memoize(({ path }: SourceFile) => ({
  src: stringValue(path),
  dest: stringValue(path.replace(/\.j2$/, '')),
}))

const createWalk = (repository: AnsibleRepository, playbookFolder: string): PlayWalk => ({
  repository,
  playbookFolder,
  play: undefined,
  roles: [],
  visitedRoles: new Set(),
  facts: new Map(),
  hasUnknownVariables: false,
  fileTasks: [],
  remainingTasks: maxTasks,
})

interface TaskScope {
  readonly role: AnsibleRole | undefined
  /** Of the file of tasks. */
  readonly folder: string
  readonly inherited: TaskContext
  readonly depth: number
}

const maxIncludeDepth = 12

function walkRole(walk: PlayWalk, name: string, inherited: TaskContext, depth: number): void {
  const role = depth < maxIncludeDepth ? findRole(name, walk.playbookFolder, walk.repository) : undefined
  // Once for each play, as Ansible does.
  if (!role || walk.visitedRoles.has(role.folder)) return
  walk.visitedRoles.add(role.folder)
  for (const dependency of role.dependencies) walkRole(walk, dependency, inherited, depth + 1)
  walk.roles.push(role)
  const scope = { role, folder: `${role.folder}/tasks`, inherited, depth: depth + 1 }
  for (const file of listMainFiles(role.folder, 'tasks', walk.repository)) walkTasks(walk, parseTaskFile(file), scope)
}

function walkTasks(walk: PlayWalk, tasks: readonly AnsibleTask[], scope: TaskScope): void {
  for (const task of tasks) {
    if (--walk.remainingTasks < 0) return
    const inherited = scope.inherited
    const context: TaskContext = {
      when: [...inherited.when, ...task.when],
      variables: task.variables.size === 0 ? inherited.variables : new Map([...inherited.variables, ...task.variables]),
    }
    walkTask(walk, task, { ...scope, inherited: context })
  }
}

function walkTask(walk: PlayWalk, task: AnsibleTask, scope: TaskScope): void {
  const { inherited, role, folder, depth } = scope
  switch (task.kind) {
    case 'facts':
      for (const [name, value] of task.values)
        walk.facts.set(name, inherited.when.length > 0 || walk.facts.has(name) ? unknownValue : value)
      return
    case 'role':
      if (task.name.kind === 'text') walkRole(walk, task.name.text, inherited, depth + 1)
      return
    case 'tasks': {
      const file =
        task.name.kind === 'text' && depth < maxIncludeDepth ? findFile(walk, task.name.text, [folder]) : undefined
      if (file) walkTasks(walk, parseTaskFile(file), { ...scope, depth: depth + 1 })
      return
    }
    case 'variables':
      includeVariables(walk, task.name, scope)
      return
    default: {
      if (!mayBeTargetFile(task.src, task.dest)) return
      const roots = role ? [role.folder, walk.playbookFolder] : [walk.playbookFolder]
      const subfolder = task.kind === 'template' ? 'templates' : 'files'
      const folders = [...roots.flatMap(root => [joinPath(root, subfolder), root]), folder]
      walk.fileTasks.push({
        ...inherited,
        kind: task.kind,
        src: task.src,
        dest: task.dest,
        items: task.items,
        folders,
        role,
      })
    }
  }
}

function findFile({ repository }: PlayWalk, name: string, folders: readonly string[]): SourceFile | undefined {
  for (const folder of folders) {
    const file = repository.byPath.get(joinPath(folder, name))
    if (file) return file
  }
  return undefined
}

/** A file by name sets what it says; one of several, chosen by a fact, leaves its names unknown. */
function includeVariables(walk: PlayWalk, name: JinjaValue, { role, folder, inherited }: TaskScope): void {
  const folders = [role?.folder, walk.playbookFolder].flatMap(root =>
    root === undefined ? [] : [`${root}/vars`, root],
  )
  const file = name.kind === 'text' ? findFile(walk, name.text, [...folders, folder]) : undefined
  if (file && inherited.when.length === 0) {
    const { values, hasUnknownVariables } = readVariablesFile(file, walk.repository.cache)
    for (const [variable, value] of values) walk.facts.set(variable, value)
    walk.hasUnknownVariables ||= hasUnknownVariables
    return
  }
  const candidates = file ? [file] : (walk.repository.roles.get(role?.folder ?? '') ?? [])
  for (const candidate of candidates) {
    if (!file && !/\/vars\/(?!main\.)[^/]+\.ya?ml$/.test(candidate.path)) continue
    for (const variable of readVariablesFile(candidate, walk.repository.cache).values.keys())
      walk.facts.set(variable, unknownValue)
  }
}

/** By precedence: defaults of all roles, the task's own last; play, its files, roles, what tasks set. */
function attachVariables(walk: PlayWalk): readonly FileTask[] {
  const { roles, play } = walk
  const files = (play?.variableFiles ?? []).flatMap(name => readVarsFile(walk, name))
  const byRole = new Map<AnsibleRole | undefined, PlayVariables>()
  const computeVariables = (role: AnsibleRole | undefined): PlayVariables => {
    const orderedRoles = role ? [...roles.filter(otherRole => otherRole !== role), role] : roles
    const overriding = [...files, ...orderedRoles.flatMap(otherRole => otherRole.variables)]
    return {
      defaults: mergeMaps(orderedRoles.flatMap(otherRole => otherRole.defaults.map(({ values }) => values))),
      overrides: mergeMaps([play?.variables ?? new Map(), ...overriding.map(({ values }) => values), walk.facts]),
      hasUnknownVariables:
        walk.hasUnknownVariables ||
        [...overriding, ...orderedRoles.flatMap(source => source.defaults)].some(source => source.hasUnknownVariables),
    }
  }
  return walk.fileTasks.map(({ role, ...task }) => {
    const variables = byRole.get(role) ?? computeVariables(role)
    byRole.set(role, variables)
    const play =
      task.variables.size === 0
        ? variables
        : { ...variables, overrides: mergeMaps([variables.overrides, task.variables]) }
    return { ...task, play }
  })
}

function readVarsFile(walk: PlayWalk, name: JinjaValue): readonly VariableSet[] {
  const names = name.kind === 'list' ? name.items : [name]
  for (const candidate of names) {
    if (candidate.kind !== 'text') return [{ values: new Map(), hasUnknownVariables: true }]
    const file = findFile(walk, candidate.text, [walk.playbookFolder, `${walk.playbookFolder}/vars`])
    if (file) return [readVariablesFile(file, walk.repository.cache)]
  }
  return [{ values: new Map(), hasUnknownVariables: true }]
}

function mergeMaps(maps: readonly ReadonlyMap<string, JinjaValue>[]): ReadonlyMap<string, JinjaValue> {
  const values = new Map<string, JinjaValue>()
  for (const map of maps) for (const [name, value] of map) values.set(name, value)
  return values
}
