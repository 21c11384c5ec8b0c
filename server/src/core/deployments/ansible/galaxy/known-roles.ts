/**
 * Stand-ins for roles from Ansible Galaxy that are not in the workspace. Their tasks and templates are rendered files
 * whose origin is the line that uses the role, so findings about the role's own text are shown at that line.
 */

import { memoize, memoizeWithKey } from '../../../cache/memoize.ts'
import { createRenderedFileBuilder } from '../../../source/rendered-file.ts'
import { dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry } from '../../../syntax/yaml/yaml-tree.ts'
import { type AnsibleVariableSet, createUncertainValue, toVariableSet } from '../inventory/variables-file.ts'
import { createJinjaString, jinjaUndefinedValue } from '../jinja/value.ts'
import { evaluateJinjaVersionTest } from '../jinja/version-comparison.ts'
import type { PlayState, TaskScope } from '../plays/playbook-run.ts'
import { readFile } from '../plays/repository.ts'
import type { RoleUse } from '../plays/roles.ts'
import { type AnsibleTask, listYamlItems, parseAnsibleTaskFile, readYamlText } from '../plays/tasks.ts'
import { cassandraRoles } from './cassandra-roles-table.ts'
import type { RoleDefinition } from './role-definition.ts'
import { wireGuardRoles } from './wireguard-roles-table.ts'

export interface KnownRole {
  readonly name: string
  readonly span: Span
  readonly definition: RoleDefinition
  readonly defaults: AnsibleVariableSet
  /** The defaults that the definition does not list. Their values are unknown. */
  readonly otherDefaults: readonly AnsibleVariableSet[]
  readonly tasks: readonly AnsibleTask[]
  /** The variables with the role's prefix that the definition reads. */
  readonly modeledNames: ReadonlySet<string>
}

/** Stands for the newest version, which Ansible Galaxy installs unless requirements.yml names another. */
const latestVersion = '9999'

export function findKnownRole({ name, span, entryPoints }: RoleUse, scope: TaskScope): KnownRole | undefined {
  if (Object.values(entryPoints).some(entryPoint => entryPoint !== undefined)) return undefined
  const requirement = findRequirement(name, scope)
  const source = requirement?.source ?? name
  const definition = [...wireGuardRoles, ...cassandraRoles].find(({ pattern }) => pattern.test(source))
  if (!definition) return undefined
  const version = /^v?(\d{1,4}(?:\.\d{1,4}){0,2})$/.exec(requirement?.version ?? '')?.[1] ?? latestVersion
  const minVersion = createJinjaString(definition.minVersion ?? '0')
  if (evaluateJinjaVersionTest(createJinjaString(version), minVersion, '<')) return undefined
  return createKnownRole(span, definition, name, version)
}

/** Makes the defaults of a role visible to the whole play. */
export function exposeKnownRole({ defaults, otherDefaults }: KnownRole, playState: PlayState): void {
  playState.defaults = [defaults, ...playState.defaults, ...otherDefaults]
}

interface Requirement {
  readonly name: string
  /** The name on Galaxy, or a URL. */
  readonly source: string
  readonly version: string | undefined
}

/** Finds the entry of requirements.yml that installs a role under a name. */
function findRequirement(name: string, { playbookFolder, run }: TaskScope): Requirement | undefined {
  return [playbookFolder, dirName(playbookFolder)]
    .flatMap(folder => ['requirements', 'roles/requirements'].map(path => joinPath(folder, path)))
    .flatMap(path => readFile(`${path}.yml`, run.repository) ?? readFile(`${path}.yaml`, run.repository) ?? [])
    .flatMap(parseRequirements)
    .find(requirement => requirement.name === name)
}

const parseRequirements = memoize((file: SourceFile): readonly Requirement[] => {
  const { root } = parseAnsibleYaml(file)
  return listYamlItems(root?.kind === 'mapping' ? findYamlEntry(root, 'roles')?.value : root).flatMap(item => {
    const source = item.kind === 'scalar' ? item.text : (readYamlText(item, 'src') ?? readYamlText(item, 'name'))
    if (source === undefined) return []
    const name =
      readYamlText(item, 'name') ??
      source
        .split('/')
        .at(-1)!
        .replace(/\.git$/, '')
    return { name, source, version: readYamlText(item, 'version') }
  })
})

/** Memoized, because the cached result of a task is recognized by the identity of the task and of its variables. */
const createKnownRole = memoizeWithKey(
  (span: Span, definition: RoleDefinition, name: string, version: string): KnownRole => {
    const { prefix, defaults, tasks = '', templates = {} } = definition
    const createFile = (path: string, text: string): SourceFile => {
      const builder = createRenderedFileBuilder()
      builder.appendComputed(text, span)
      return builder.build(`${name}/${path}`, span)
    }

    const withTemplate = (task: AnsibleTask): AnsibleTask => {
      const src = task.args.get('src')
      return src?.kind === 'text' ? { ...task, builtInTemplate: createFile(src.text, templates[src.text]!) } : task
    }

    const { values } = toVariableSet(parseAnsibleYaml(createFile('defaults.yml', defaults)).root)
    const words = [defaults, tasks, ...Object.values(templates)].join('\n').match(/\w+/g) ?? []
    const modeledNames = new Set(words.filter(word => word.startsWith(prefix)))
    const reason = `The role \`${name}\` is not in the workspace, so the values that depend on its defaults are unknown.`
    const otherDefaults = {
      values: new Map([...modeledNames].map(modeled => [modeled, jinjaUndefinedValue])),
      fallback: createUncertainValue([{ span, reason }]),
      fallbackPrefix: prefix,
    }

    return {
      name,
      span,
      definition,
      defaults: { values: new Map(values).set('pinned_role_version', createJinjaString(version)) },
      otherDefaults: definition.hasOtherDefaults ? [otherDefaults] : [],
      tasks: parseAnsibleTaskFile(createFile('tasks.yml', tasks))!.map(withTemplate),
      modeledNames,
    }
  },
  (...key) => key,
)
