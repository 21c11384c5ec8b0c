/**
 * The files that a play writes for a node, each with where it comes from and the variables that it sees. Tasks of roles
 * and included files are followed by their names.
 */
import { memo } from '../../../cache/memo.ts'
import { folderOf, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { PlayVariables } from '../inventory/host-variables.ts'
import { readVariables, type Variables } from '../inventory/variables-file.ts'
import { text, unknownValue, type Value } from '../jinja/value.ts'
import type { Play } from './playbooks.ts'
import { mainFiles, type Repository, type Role, roleNamed } from './roles.ts'
import { mayBeTarget } from './target-file.ts'
import { noContext, type Task, type TaskContext, tasksOfFile } from './tasks.ts'

export interface WrittenFile extends TaskContext {
  readonly kind: 'template' | 'copy'
  readonly from: Value
  readonly to: Value
  readonly items: Value | undefined
  /** Where templates and files are looked for, the first before the others. */
  readonly folders: readonly string[]
  readonly variables: ReadonlyMap<string, Value>
  readonly play: PlayVariables
}

interface Walk {
  readonly repository: Repository
  readonly playbookFolder: string
  readonly play: Play | undefined
  /** Roles so far, whose defaults and variables all later tasks see. */
  readonly roles: Role[]
  /** Their folders, and those of what they depend on. */
  readonly seen: Set<string>
  /** What tasks set on the way. */
  readonly facts: Map<string, Value>
  isClosed: boolean
  readonly found: (Omit<WrittenFile, 'play'> & { readonly role: Role | undefined })[]
  left: number
}

const mostTasks = 5000

export function filesWrittenBy(play: Play, repository: Repository): readonly WrittenFile[] {
  const walk: Walk = { ...emptyWalk(repository, folderOf(play.playbook.path)), play }
  for (const name of play.roles) walkRole(walk, name, noContext, 0)
  walkTasks(walk, play.tasks, { role: undefined, folder: walk.playbookFolder, around: noContext, depth: 0 })
  return withVariables(walk)
}

/** Files of a role or a folder of templates that no play speaks of. */
export function filesByConvention(
  templates: readonly SourceFile[],
  role: Role | undefined,
  repository: Repository,
): readonly WrittenFile[] {
  const walk = emptyWalk(repository, '')
  if (role) walk.roles.push(role)
  for (const template of templates)
    walk.found.push({
      ...noContext,
      ...fromAndTo(template),
      kind: 'template',
      items: undefined,
      folders: [''],
      role,
    })
  return withVariables(walk)
}

/** The same values for the same file, by which a task is known again. */
const fromAndTo = memo(({ path }: SourceFile) => ({ from: text(path), to: text(path.replace(/\.j2$/, '')) }))

const emptyWalk = (repository: Repository, playbookFolder: string): Walk => ({
  repository,
  playbookFolder,
  play: undefined,
  roles: [],
  seen: new Set(),
  facts: new Map(),
  isClosed: false,
  found: [],
  left: mostTasks,
})

interface Place {
  readonly role: Role | undefined
  /** Of the file of tasks. */
  readonly folder: string
  readonly around: TaskContext
  readonly depth: number
}

const deepest = 12

function walkRole(walk: Walk, name: string, around: TaskContext, depth: number): void {
  const role = depth < deepest ? roleNamed(name, walk.playbookFolder, walk.repository) : undefined
  // Once for each play, as Ansible does.
  if (!role || walk.seen.has(role.folder)) return
  walk.seen.add(role.folder)
  for (const dependency of role.dependencies) walkRole(walk, dependency, around, depth + 1)
  walk.roles.push(role)
  const place = { role, folder: `${role.folder}/tasks`, around, depth: depth + 1 }
  for (const file of mainFiles(role.folder, 'tasks', walk.repository)) walkTasks(walk, tasksOfFile(file), place)
}

function walkTasks(walk: Walk, tasks: readonly Task[], place: Place): void {
  for (const task of tasks) {
    if (--walk.left < 0) return
    const around = place.around
    const context: TaskContext = {
      when: [...around.when, ...task.when],
      variables: task.variables.size === 0 ? around.variables : new Map([...around.variables, ...task.variables]),
    }
    walkOne(walk, task, { ...place, around: context })
  }
}

function walkOne(walk: Walk, task: Task, place: Place): void {
  const { around, role, folder, depth } = place
  switch (task.kind) {
    case 'facts':
      for (const [name, value] of task.values)
        walk.facts.set(name, around.when.length > 0 || walk.facts.has(name) ? unknownValue : value)
      return
    case 'role':
      if (task.name.kind === 'text') walkRole(walk, task.name.text, around, depth + 1)
      return
    case 'tasks': {
      const file = task.name.kind === 'text' && depth < deepest ? found(walk, task.name.text, [folder]) : undefined
      if (file) walkTasks(walk, tasksOfFile(file), { ...place, depth: depth + 1 })
      return
    }
    case 'variables':
      includeVariables(walk, task.name, place)
      return
    default: {
      if (!mayBeTarget(task.from, task.to)) return
      const base = role ? [role.folder, walk.playbookFolder] : [walk.playbookFolder]
      const part = task.kind === 'template' ? 'templates' : 'files'
      const folders = [...base.flatMap(one => [joinPath(one, part), one]), folder]
      walk.found.push({ ...around, kind: task.kind, from: task.from, to: task.to, items: task.items, folders, role })
    }
  }
}

function found({ repository }: Walk, name: string, folders: readonly string[]): SourceFile | undefined {
  for (const folder of folders) {
    const file = repository.byPath.get(joinPath(folder, name))
    if (file) return file
  }
  return undefined
}

/** A file by name sets what it says; one of several, chosen by a fact, leaves its names unknown. */
function includeVariables(walk: Walk, name: Value, { role, folder, around }: Place): void {
  const folders = [role?.folder, walk.playbookFolder].flatMap(one => (one === undefined ? [] : [`${one}/vars`, one]))
  const file = name.kind === 'text' ? found(walk, name.text, [...folders, folder]) : undefined
  if (file && around.when.length === 0) {
    const { values, isClosed } = readVariables(file, walk.repository.cache)
    for (const [variable, value] of values) walk.facts.set(variable, value)
    walk.isClosed ||= isClosed
    return
  }
  const possible = file ? [file] : (walk.repository.roles.get(role?.folder ?? '') ?? [])
  for (const one of possible) {
    if (!file && !/\/vars\/(?!main\.)[^/]+\.ya?ml$/.test(one.path)) continue
    for (const variable of readVariables(one, walk.repository.cache).values.keys())
      walk.facts.set(variable, unknownValue)
  }
}

/** By precedence: defaults of all roles, the task's own last; play, its files, roles, what tasks set. */
function withVariables(walk: Walk): readonly WrittenFile[] {
  const { roles, play } = walk
  const files = (play?.variableFiles ?? []).flatMap(name => variablesNamed(walk, name))
  const byRole = new Map<Role | undefined, PlayVariables>()
  const variablesFor = (role: Role | undefined): PlayVariables => {
    const all = role ? [...roles.filter(one => one !== role), role] : roles
    const above = [...files, ...all.flatMap(one => one.variables)]
    return {
      defaults: merged(all.flatMap(one => one.defaults.map(({ values }) => values))),
      overrides: merged([play?.variables ?? new Map(), ...above.map(({ values }) => values), walk.facts]),
      isClosed: walk.isClosed || [...above, ...all.flatMap(one => one.defaults)].some(one => one.isClosed),
    }
  }
  return walk.found.map(({ role, ...file }) => {
    const variables = byRole.get(role) ?? variablesFor(role)
    byRole.set(role, variables)
    const play =
      file.variables.size === 0 ? variables : { ...variables, overrides: merged([variables.overrides, file.variables]) }
    return { ...file, play }
  })
}

function variablesNamed(walk: Walk, name: Value): readonly Variables[] {
  const names = name.kind === 'list' ? name.items : [name]
  for (const one of names) {
    if (one.kind !== 'text') return [{ values: new Map(), isClosed: true }]
    const file = found(walk, one.text, [walk.playbookFolder, `${walk.playbookFolder}/vars`])
    if (file) return [readVariables(file, walk.repository.cache)]
  }
  return [{ values: new Map(), isClosed: true }]
}

function merged(all: readonly ReadonlyMap<string, Value>[]): ReadonlyMap<string, Value> {
  const values = new Map<string, Value>()
  for (const one of all) for (const [name, value] of one) values.set(name, value)
  return values
}
