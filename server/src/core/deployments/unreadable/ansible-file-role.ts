/**
 * Guesses what Ansible uses a file for, from its path and a text search. The reader classifies files by their trees,
 * which is not possible for a file with a syntax error.
 */
import { memoize } from '../../cache/memoize.ts'
import { mayStartWithEnvironment } from '../../source/environments.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'

export type AnsibleFileRole =
  | { readonly kind: 'template' | 'playbook' | 'other' }
  | { readonly kind: 'inventory'; readonly isYaml: boolean }
  /** `folder` is the folder of the role. */
  | { readonly kind: 'role'; readonly folder: string }
  /** `folder` contains `group_vars` or `host_vars`, and `owner` is the name of the group or host. */
  | { readonly kind: 'variables'; readonly folder: string; readonly owner: string }

/** Tests of roles, downloaded collections, project generators, backups and notes. */
const ignoredPathPattern =
  /(?:^|\/)(?:molecule\/|tests\/|\.[a-z][\w-]{0,40}\/|README)|\{\{|~$|\.(?:md|txt|rst|bak|orig|swp|retry|cfg|sample|dist|sh|py|toml|cql|conf)$|\.(?:ya?ml|ini)\.\w+$/

/** Returns undefined for a file that Ansible does not parse. `other` is YAML that it parses only if a play names it. */
export const guessAnsibleFileRole = memoize((file: SourceFile): AnsibleFileRole | undefined => {
  const { path, text } = file
  if (hasTemplateSuffix(path) || /(?:^|\/)templates\//.test(path)) return { kind: 'template' }
  if (ignoredPathPattern.test(path.replace(/^\.\.\/.*\/\.[^/]+\//, ''))) return undefined

  const parts = path.split('/')
  const isYaml = /\.ya?ml$/.test(path)
  // Both `group_vars/db.yml` and `group_vars/db/main.yml` hold variables of the owner `db`.
  const variablesIndex = parts.slice(0, -1).findLastIndex(part => part === 'group_vars' || part === 'host_vars')
  if (variablesIndex >= 0) {
    const owner = parts[variablesIndex + 1]!.replace(/\.(?:ya?ml|json)$/, '')
    return { kind: 'variables', folder: parts.slice(0, variablesIndex).join('/'), owner }
  }

  if (isYaml && /^(?:- | {1,8})[ \t]*["']?hosts\b/m.test(text) && startsWithList(text)) return { kind: 'playbook' }

  // Other tools have folders named `vars` or `defaults` too, so these count only in a role or with a main.yml.
  const roleIndex = parts.slice(0, -1).findLastIndex(part => /^(?:tasks|defaults|vars|meta|handlers)$/.test(part))
  const isInRole =
    roleIndex >= 0 &&
    (parts[roleIndex - 2] === 'roles' || /^main\.ya?ml$/.test(parts.at(-1)!) || parts[roleIndex] === 'tasks')
  if (isYaml && isInRole) return { kind: 'role', folder: parts.slice(0, roleIndex).join('/') }

  return guessInventory(file, isYaml || text.startsWith('---')) ?? (isYaml ? { kind: 'other' } : undefined)
})

/** A playbook is a list at its top level. Its first dash may be the mistake, so a play's own keys count too. */
function startsWithList(text: string): boolean {
  const first = text.split('\n').find(line => !/^\s*(?:#|---|%|$)/.test(line)) ?? ''
  return (
    /^\s*(?:-|(?:name|hosts)\b)/.test(first) && /^[ \t]?- /m.test(text) && !/^(?:apiVersion|services|jobs):/m.test(text)
  )
}

function guessInventory({ path, text }: SourceFile, isYaml: boolean): AnsibleFileRole | undefined {
  const hasInventoryPath = /(?:^|[/._-])(?:hosts?|inventor(?:y|ies))(?:[/._-]|$)/i.test(path)
  const hasEnvironmentName =
    mayStartWithEnvironment(baseName(path)) || /\.ini$/i.test(path) || path.includes('environments/')
  if (!hasInventoryPath && !hasEnvironmentName) return undefined
  if (isYaml) {
    const hasGroups = /^[ \t]+["']?(?:hosts|children)\b/m.test(text) && !/^(?:apiVersion|services)\b/m.test(text)
    return hasGroups && (hasInventoryPath || /^all\b|\bansible_/m.test(text))
      ? { kind: 'inventory', isYaml }
      : undefined
  }
  if (
    /\.(?!ini$)[a-z]{1,10}$/.test(path) &&
    !mayStartWithEnvironment(baseName(path).split(/^(?:hosts|inventory)\./)[1] ?? '')
  )
    return undefined
  // Other programs have INI files too, and those consist of assignments.
  const hasAnsibleSyntax = /^\[[\w-]+:(?:children|vars)\]|[ \t]ansible_\w+=/m.test(text)
  const hasHostList = /^\[[\w-]+\]?[ \t]*\r?\n[\w.:[\]-]+(?:[ \t]+\w+=.*)?\r?$/m.test(text)
  return hasAnsibleSyntax || hasHostList ? { kind: 'inventory', isYaml } : undefined
}
