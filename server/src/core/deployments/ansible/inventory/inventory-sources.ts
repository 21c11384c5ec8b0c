/**
 * Groups inventory files into inventories. An inventory is a single file, or a folder whose files Ansible reads
 * together. Files for different environments are separate inventories.
 */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { isStageWord, listEnvironmentNames, mayStartWithEnvironment, splitWords } from '../../../source/environments.ts'
import { baseName, dirName, type SourceFile } from '../../../source/source-file.ts'
import { createSpan } from '../../../source/span.ts'
import { isInventoryFolder, isYamlInventory, looksLikeIniInventory } from '../../../syntax/inventory-detection.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import { parseIniInventory } from './ini-inventory.ts'
import type { InventoryEntry } from './inventory-entries.ts'
import { isUtf16 } from './variables-file.ts'
import { findYamlInventoryRoot, parseYamlInventory } from './yaml-inventory.ts'

export interface InventorySource {
  /** The path of the inventory file or folder. */
  readonly path: string
  /** The folders that hold its `group_vars` and `host_vars`, from lowest to highest precedence. */
  readonly folders: readonly string[]
  readonly files: readonly SourceFile[]
}

export function isInventoryFile(file: SourceFile): boolean {
  return isYamlInventory(file) ? findYamlInventoryRoot(file) !== undefined : looksLikeIniInventory(file.text)
}

/** Checks for one of several inventories that are used in place of each other. */
const isAlternative = (name: string): boolean =>
  splitWords(name).some(
    word => mayStartWithEnvironment(word) || /^(?:vagrant|example|sample|docker|aws|gcp|azure)$/.test(word),
  )

/** Groups inventory files. Each list in `configured` holds the files that an ansible.cfg names as one inventory. */
export function listInventorySources(
  files: readonly SourceFile[],
  configured: readonly (readonly SourceFile[])[],
): readonly InventorySource[] {
  const sources = new Map<string, InventorySource>()
  for (const named of configured.flatMap(splitByEnvironment)) {
    const folders = unique(named.map(({ path }) => dirName(path)))
    const isFolder =
      named.length > 1 && configured.includes(named) && folders.length === 1 && isInventoryFolder(folders[0]!)
    const path = isFolder ? folders[0]! : named[0]?.path
    if (path !== undefined) sources.set(path, { path, folders, files: named })
  }
  const configuredFiles = new Set(configured.flat())
  const byFolder = groupBy(
    files.filter(file => !configuredFiles.has(file)),
    file => dirName(file.path),
  )
  const found = [...byFolder].flatMap(([folder, folderFiles]): readonly InventorySource[] => {
    const isOneInventory =
      folderFiles.length > 1 &&
      isInventoryFolder(folder) &&
      !sources.has(folder) &&
      !folderFiles.some(({ path }) => isAlternative(baseName(path)))
    if (isOneInventory) return [{ path: folder, folders: [folder], files: folderFiles }]
    return folderFiles.map(file => ({ path: file.path, folders: [folder], files: [file] }))
  })
  return [...sources.values(), ...found]
}

/** `local` usually lists the control machine, and belongs to every environment. */
const findStage = ({ path }: SourceFile): string | undefined =>
  listEnvironmentNames(baseName(path)).find(name => isStageWord(name) && name !== 'local')

/**
 * Ansible merges a folder that has a file for each environment, but its owner then runs one of them with `-i` or
 * `--limit`. Only what holds for each environment alone is certain, so each is an inventory, with the files of none.
 */
function splitByEnvironment(files: readonly SourceFile[]): readonly (readonly SourceFile[])[] {
  const byStage = groupBy(files, findStage)
  const inventories = [...byStage].flatMap(([stage, own]) =>
    stage === undefined ? [] : [[...own, ...(byStage.get(undefined) ?? [])]],
  )
  return inventories.length > 1 ? inventories : [files]
}

export interface InventoryContents {
  readonly entries: readonly InventoryEntry[]
  /** The files that Ansible cannot read. It skips them with a warning. */
  readonly gaps: readonly SkippedInput[]
}

export function readInventory({ files }: InventorySource, cache: GenerationalCache): InventoryContents {
  const contents = files.map(file => readInventoryFile(file, cache))
  return { entries: contents.flatMap(({ entries }) => entries), gaps: contents.flatMap(({ gaps }) => gaps) }
}

function readInventoryFile(file: SourceFile, cache: GenerationalCache): InventoryContents {
  const hasBomBeforeGroup = file.encoding === 'utf-8-bom' && file.text.startsWith('[')
  if (isUtf16(file) || hasBomBeforeGroup) {
    const encoding = hasBomBeforeGroup ? 'UTF-8 with a byte order mark' : 'UTF-16'
    const reason = `Ansible will find no hosts in this inventory because it is saved as ${encoding}. Save it as plain UTF-8.`
    return { entries: [], gaps: [{ span: createSpan(file, 0, 0), reason }] }
  }
  const entries = isYamlInventory(file) ? parseYamlInventory(file, cache) : parseIniInventory(file, cache)
  const invalid = entries.find(entry => entry.kind === 'hosts' && entry.names.length === 0)
  if (invalid?.kind !== 'hosts') return { entries, gaps: [] }
  const reason = 'This host range is invalid, so the hosts of this inventory are unknown. Write it like `db[01:10]`.'
  return { entries: [], gaps: [{ span: invalid.span, reason }] }
}
