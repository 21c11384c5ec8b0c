/** Reads the options of ansible.cfg that affect which hosts exist and which values their variables have. */
import { memoize } from '../../../cache/memoize.ts'
import { dirName, isInFolder, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import type { JinjaValue } from '../jinja/value.ts'

export interface AnsibleConfig {
  /** The files and folders that form the default inventory. */
  readonly inventory?: { readonly paths: readonly string[]; readonly span: Span }
  readonly roleFolders: readonly string[]
  /** The variables of a role are not visible to the rest of its play. */
  readonly hasPrivateRoleVariables: boolean
  /** Replaces the value of a variable with an unknown one if an unsupported option may change it. */
  readonly maskValue: (value: JinjaValue) => JinjaValue
}

const defaultConfig: AnsibleConfig = { roleFolders: [], hasPrivateRoleVariables: false, maskValue: value => value }

/**
 * Options that change how variables are combined. Each has the pattern of its default and the values that it affects.
 */
const unsupportedOptions = [
  {
    name: 'precedence',
    defaultPattern:
      /^all_inventory, ?groups_inventory, ?all_plugins_inventory, ?all_plugins_play, ?groups_plugins_inventory, ?groups_plugins_play$/,
    affects: 'variables',
  },
  { name: 'playbook_vars_root', defaultPattern: /^top$/, affects: 'variables' },
  {
    name: 'vars_plugins_enabled',
    defaultPattern: /^(?:(?:ansible\.builtin\.)?host_group_vars|community\.sops\.sops|[, ])+$/,
    affects: 'variables',
  },
  { name: 'hash_behaviour', defaultPattern: /^replace$/, affects: 'dictionaries' },
] as const

/** Returns the configuration of the nearest ansible.cfg in or above a folder. */
export function findAnsibleConfig(configs: readonly SourceFile[], folder: string): AnsibleConfig {
  const [nearest] = configs
    .filter(({ path }) => isInFolder(folder, dirName(path)))
    .sort((a, b) => b.path.length - a.path.length)
  return nearest ? parseAnsibleConfig(nearest) : defaultConfig
}

export const parseAnsibleConfig: (file: SourceFile) => AnsibleConfig = memoize(file => {
  const options = readDefaultsSection(file)
  const readPaths = (name: string, separator: string) =>
    (options.get(name)?.value.split(separator) ?? [])
      .map(path => path.trim())
      .filter(path => /^[\w.]/.test(path))
      .map(path => joinPath(dirName(file.path), path))
  const masks = unsupportedOptions.flatMap(({ name, defaultPattern, affects }) => {
    const option = options.get(name)
    if (!option || defaultPattern.test(option.value)) return []
    const reason = `Foretell does not support the option \`${name}\`, so the values of Ansible ${affects} are unknown.`
    const value: JinjaValue = { kind: 'unknown', gaps: [{ span: option.span, reason }] }
    return [{ affects, value }]
  })
  const inventory = options.get('inventory')
  return {
    ...(inventory ? { inventory: { paths: readPaths('inventory', ','), span: inventory.span } } : {}),
    roleFolders: readPaths('roles_path', ':'),
    hasPrivateRoleVariables: /^(?:true|yes|on|1)$/i.test(options.get('private_role_vars')?.value ?? ''),
    maskValue: value =>
      masks.find(({ affects }) => affects === 'variables' || value.kind === 'dictionary')?.value ?? value,
  }
})

function readDefaultsSection(file: SourceFile): ReadonlyMap<string, { readonly value: string; readonly span: Span }> {
  const options = new Map<string, { value: string; span: Span }>()
  let isInDefaults = false
  for (const { 0: line, index } of file.text.matchAll(/[^\r\n]+/g)) {
    if (line.startsWith('[')) isInDefaults = line.startsWith('[defaults]')
    const [, name, value = ''] = /^(\w+)[ \t]*[=:]([^;]*)/.exec(line) ?? []
    if (isInDefaults && name)
      options.set(name, { value: value.trim(), span: createSpan(file, index, index + line.length) })
  }
  return options
}
