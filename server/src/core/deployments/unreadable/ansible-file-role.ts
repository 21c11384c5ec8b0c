/**
 * Guesses what Ansible uses a file for, from its path and a text search. The reader classifies files by their trees,
 * which is not possible for a file with a syntax error.
 */
import { memoize } from '../../cache/memoize.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { hasIniGroups, hasInventoryPath, hasYamlGroups, isYamlInventory } from '../../syntax/inventory-detection.ts'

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

  return guessInventory(file) ?? (isYaml ? { kind: 'other' } : undefined)
})

/** A playbook is a list at its top level. Its first dash may be the mistake, so a play's own keys count too. */
function startsWithList(text: string): boolean {
  const first = text.split('\n').find(line => !/^\s*(?:#|---|%|$)/.test(line)) ?? ''
  return (
    /^\s*(?:-|(?:name|hosts)\b)/.test(first) && /^[ \t]?- /m.test(text) && !/^(?:apiVersion|services|jobs):/m.test(text)
  )
}

function guessInventory(file: SourceFile): AnsibleFileRole | undefined {
  const { path, text } = file
  if (!hasInventoryPath(path)) return undefined
  if (!isYamlInventory(file)) return hasIniGroups(text) ? { kind: 'inventory', isYaml: false } : undefined

  // Helm values and manifests have `hosts` too, and are often named after an environment.
  const isForAnsible =
    /(?:^|[/._-])(?:hosts?|inventor(?:y|ies))(?:[/._-]|$)/i.test(path) || /^all\b|\bansible_/m.test(text)
  return isForAnsible && hasYamlGroups(text) && !/^(?:apiVersion|services)\b/m.test(text)
    ? { kind: 'inventory', isYaml: true }
    : undefined
}
