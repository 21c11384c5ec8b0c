/**
 * Collects the `template` and `copy` tasks of a play that write a node's files, each with its source and the variables
 * that it sees. Roles and included task files are resolved by name.
 */
import { memoize } from '../../../cache/memoize.ts'
import { dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { PlayVariables } from '../inventory/host-variables.ts'
import { type AnsibleVariableSet, readVariablesFile } from '../inventory/variables-file.ts'
import { createJinjaString, type JinjaValue, jinjaUnknownValue } from '../jinja/value.ts'
import type { Play } from './playbooks.ts'
import { type AnsibleRepository, type AnsibleRole, findAnsibleRole, findRoleMainFiles } from './roles.ts'
import { mayWriteNodeConfigFile } from './target-file.ts'
import { type AnsibleTask, type AnsibleTaskContext, emptyAnsibleTaskContext, parseAnsibleTaskFile } from './tasks.ts'

export interface AnsibleFileTask extends AnsibleTaskContext {
  readonly kind: 'template' | 'copy'
  readonly src: JinjaValue
  readonly dest: JinjaValue
  readonly items: JinjaValue | undefined
  /** The search path for templates and files, in order. */
  readonly folders: readonly string[]
  readonly variables: ReadonlyMap<string, JinjaValue>
  readonly play: PlayVariables
}

interface PlayWalk {
  readonly repository: AnsibleRepository
  readonly playbookFolder: string
  readonly play: Play | undefined
  /** The roles visited so far. All later tasks see their defaults and variables. */
  readonly roles: AnsibleRole[]
  /** The folders of the visited roles and of their dependencies. */
  readonly visitedRoles: Set<string>
  /** The variables that tasks have set so far. */
  readonly facts: Map<string, JinjaValue>
  hasUnknownVariables: boolean
  readonly fileTasks: (Omit<AnsibleFileTask, 'play'> & { readonly role: AnsibleRole | undefined })[]
  remainingTasks: number
}

const maxTasks = 5000

export function collectAnsibleFileTasks(play: Play, repository: AnsibleRepository): readonly AnsibleFileTask[] {
  const walk: PlayWalk = { ...createWalk(repository, dirName(play.playbook.path)), play }
  for (const name of play.roles) walkRole(walk, name, emptyAnsibleTaskContext, 0)
  walkTasks(walk, play.tasks, {
    role: undefined,
    folder: walk.playbookFolder,
    inherited: emptyAnsibleTaskContext,
    depth: 0,
  })
  return attachVariables(walk)
}

/** Creates file tasks for the templates of a role or folder that no play refers to. */
export function createAnsibleFileTasks(
  templates: readonly SourceFile[],
  role: AnsibleRole | undefined,
  repository: AnsibleRepository,
): readonly AnsibleFileTask[] {
  const walk = createWalk(repository, '')
  if (role) walk.roles.push(role)
  for (const template of templates)
    walk.fileTasks.push({
      ...emptyAnsibleTaskContext,
      ...getSrcAndDest(template),
      kind: 'template',
      items: undefined,
      folders: [''],
      role,
    })
  return attachVariables(walk)
}

/** Memoized, because a cached task is recognized by the identity of these values. */
const getSrcAndDest = memoize(({ path }: SourceFile) => ({
  src: createJinjaString(path),
  dest: createJinjaString(path.replace(/\.j2$/, '')),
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
  /** The folder of the task file. */
  readonly folder: string
  readonly inherited: AnsibleTaskContext
  readonly depth: number
}

const maxIncludeDepth = 12

function walkRole(walk: PlayWalk, name: string, inherited: AnsibleTaskContext, depth: number): void {
  const role = depth < maxIncludeDepth ? findAnsibleRole(name, walk.playbookFolder, walk.repository) : undefined
  // A role runs once per play, as in Ansible.
  if (!role || walk.visitedRoles.has(role.folder)) return
  walk.visitedRoles.add(role.folder)
  for (const dependency of role.dependencies) walkRole(walk, dependency, inherited, depth + 1)
  walk.roles.push(role)
  const scope = { role, folder: `${role.folder}/tasks`, inherited, depth: depth + 1 }
  for (const file of findRoleMainFiles(role.folder, 'tasks', walk.repository))
    walkTasks(walk, parseAnsibleTaskFile(file), scope)
}

function walkTasks(walk: PlayWalk, tasks: readonly AnsibleTask[], scope: TaskScope): void {
  for (const task of tasks) {
    if (--walk.remainingTasks < 0) return
    const inherited = scope.inherited
    const context: AnsibleTaskContext = {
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
        walk.facts.set(name, inherited.when.length > 0 || walk.facts.has(name) ? jinjaUnknownValue : value)
      return
    case 'role':
      if (task.name.kind === 'text') walkRole(walk, task.name.text, inherited, depth + 1)
      return
    case 'tasks': {
      const file =
        task.name.kind === 'text' && depth < maxIncludeDepth ? findFile(walk, task.name.text, [folder]) : undefined
      if (file) walkTasks(walk, parseAnsibleTaskFile(file), { ...scope, depth: depth + 1 })
      return
    }
    case 'variables':
      includeVariables(walk, task.name, scope)
      return
    default: {
      if (!mayWriteNodeConfigFile(task.src, task.dest)) return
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

/**
 * Applies `include_vars`. A file with a literal name sets its variables. If a fact selects one of several files, their
 * variables become unknown.
 */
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
      walk.facts.set(variable, jinjaUnknownValue)
  }
}

/**
 * Attaches variables to each file task. From lowest to highest precedence: the defaults of all roles, with the task's
 * own role last; play variables; `vars_files`; role variables; variables set by tasks.
 */
function attachVariables(walk: PlayWalk): readonly AnsibleFileTask[] {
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

function readVarsFile(walk: PlayWalk, name: JinjaValue): readonly AnsibleVariableSet[] {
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
