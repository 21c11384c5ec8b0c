/**
 * Decides what may be an Ansible inventory. The search for files and the readers both ask here, so that neither drops
 * what the other accepts.
 *
 * An inventory can have any name, and ansible.cfg can name any folder. So the search keeps every file that
 * `mayBeInventory`, and a reader takes those that `hasInventoryPath` or that ansible.cfg names.
 */

import { isStageWord, mayStartWithEnvironment, startsWithEnvironment } from '../source/environments.ts'
import { baseName, dirName, type SourceFile } from '../source/source-file.ts'

/** Matches the end of `db.ini`, `10.0.0.1` and `prod.hosts`. */
const inventoryExtensionPattern = /^\.(?:ini|ya?ml|\d+|hosts|inventory)$/
/** Matches `hosts.prod`. */
const inventoryStemPattern = /(?:hosts|inventory)\./
/** What Ansible skips in an inventory folder, and backups, examples and templates. */
const ignoredNamePattern =
  /^\.|~$|\.(?:orig|cfg|retry|bak|swp|md|txt|rst|pyc|pyo|rpm|j2|sh|py|json|toml|cql|conf|properties|options|old|backup|example|sample|dist|tmpl|tpl|template)$/

/** Checks by the form of its name whether the text of a file is worth a look. The search asks this of every file. */
export function mayHoldInventory(path: string): boolean {
  const name = baseName(path)
  const dot = name.lastIndexOf('.')
  if (dot < 0) return !name.endsWith('~')
  return (
    (inventoryExtensionPattern.test(name.slice(dot)) || inventoryStemPattern.test(name)) &&
    !ignoredNamePattern.test(name)
  )
}

const inventoryWordPattern = /(?:^|[._-])(?:hosts?|inventor(?:y|ies))(?:[._-]|$)/i

/** Checks for a path that says "inventory", such as `hosts.prod`, `db.ini` or `inventories/east/db`. */
export const isCalledInventory = (path: string): boolean =>
  mayHoldInventory(path) &&
  (inventoryWordPattern.test(baseName(path)) || /\.ini$|(?:^|\/)(?:inventor(?:y|ies)|environments)\//i.test(path))

/** Checks for a folder that is given to `-i` as a whole, such as `inventory`, `inventories/east` or `production`. */
export function isInventoryFolder(folder: string): boolean {
  const name = baseName(folder)
  return (
    /(?:^|[._-])(?:hosts|inventory)(?:[._-]|$)/i.test(name) ||
    baseName(dirName(folder)) === 'inventories' ||
    // `test` and `local` hold too much else.
    (startsWithEnvironment(name) && !/^(?:test|local|ci)$/.test(name))
  )
}

/** Also accepts the name of an environment, as in `production`, `staging.yml` and `production/db`. */
export const hasInventoryPath = (path: string): boolean =>
  isCalledInventory(path) ||
  (mayHoldInventory(path) && (mayStartWithEnvironment(baseName(path)) || isInventoryFolder(dirName(path))))

/** Checks by its name and text whether a file may be an inventory, or one with a syntax error. */
export function mayBeInventory(file: SourceFile): boolean {
  if (!mayHoldInventory(file.path)) return false

  const { path, text } = file
  if (isYamlInventory({ path, text })) return hasYamlGroups(text)
  if (!looksLikeIniInventory(text)) return hasIniGroups(text) && hasInventoryPath(path)

  // Any list of words is a valid inventory, so one without a group, a variable or an address needs a clear name.
  const name = baseName(path)
  return /^\[|=|^\d{1,3}\.\d{1,3}\.\d{1,3}\.\d/m.test(text) || name.split('.').some(isStageWord) || isBareListName(path)
}

/** `hosts.csv` and `hosts.allow` are lists for other programs. */
const isBareListName = (path: string): boolean =>
  isCalledInventory(path) && /^[^.]+$|\.(?:ini|hosts|inventory)$/.test(baseName(path))

/** Ansible also reads YAML from a file without an extension. */
export const isYamlInventory = ({ path, text }: SourceFile): boolean =>
  /\.(?:ya?ml|json)$/.test(path) || /^(?:---|[\w-]+:[ \t]*\r?$)/.test(findFirstLine(text))

const findFirstLine = (text: string): string => /^[^#\s].*/m.exec(text)?.[0] ?? ''

export const hasYamlGroups = (text: string): boolean => /^[ \t]+["']?(?:hosts|children)\b/m.test(text)

/** Other programs have INI files too, and those consist of assignments. */
export const hasIniGroups = (text: string): boolean =>
  /^\[[\w-]+:(?:children|vars)\]|[ \t]ansible_\w+=/m.test(text) ||
  /^\[[\w-]+\]?[ \t]*\r?\n[\w.:[\]-]+(?:[ \t]+\w+=.*)?\r?$/m.test(text)

export const iniSectionPattern = /^\[([^:\]\s]+)(?::(\w+))?\]\s*(?:#.*)?$/

const lineValidators: { readonly [sectionKind: string]: (line: string) => boolean } = {
  hosts: line => /^[\w.:[\]-]+(?:\s+(?:[\w.]+=|#)|$)/.test(line) && !/^-{3}|:$/.test(line),
  children: () => true,
  vars: line => line.includes('='),
}

/**
 * Checks whether a text is an INI inventory: it lists hosts, groups or their variables, and has no line that belongs to
 * another file format.
 */
export function looksLikeIniInventory(text: string): boolean {
  let sectionKind = 'hosts'
  let hasEntry = false
  for (const match of text.matchAll(/[^\r\n]+/g)) {
    const line = match[0].trim()
    if (line === '' || /^[#;]/.test(line)) continue
    const header = iniSectionPattern.exec(line)
    if (header) sectionKind = header[2] ?? 'hosts'
    else if (/^\[.*\]$/.test(line) || !lineValidators[sectionKind]?.(line)) return false
    else hasEntry = true
  }
  return hasEntry && Object.hasOwn(lineValidators, sectionKind)
}
