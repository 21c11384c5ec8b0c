/**
 * Groups inventory files into inventories. An inventory is a single file, or a folder whose files Ansible reads
 * together. Files for different environments are separate inventories.
 */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { addToGroup } from '../../../collections/group-by.ts'
import { baseName, dirName, type SourceFile } from '../../../source/source-file.ts'
import { looksLikeIniInventory, parseIniInventory } from './ini-inventory.ts'
import { assembleInventory, type Inventory } from './inventory.ts'
import { findYamlInventoryRoot, parseYamlInventory } from './yaml-inventory.ts'

export interface InventorySource {
  /** The path of the inventory file or folder. */
  readonly path: string
  readonly folder: string
  readonly files: readonly SourceFile[]
}

const isYaml = ({ path, text }: SourceFile): boolean => /\.ya?ml$/.test(path) || /^---/.test(text)

export function isInventoryFile(file: SourceFile): boolean {
  return isYaml(file) ? findYamlInventoryRoot(file) !== undefined : looksLikeIniInventory(file.text)
}

const environmentNamePattern =
  /(?:^|[._-])(?:dev\w*|test\w*|qa|uat|stag\w*|stg|pre-?prod|prod\w*|prd|live|lab|local|vagrant|sandbox|demo|ci|example|sample|docker|aws|gcp|azure)(?:[._-]|$)/i

export function listInventorySources(files: readonly SourceFile[]): readonly InventorySource[] {
  const byFolder = new Map<string, SourceFile[]>()
  for (const file of files) {
    const folder = dirName(file.path)
    addToGroup(byFolder, folder, file)
  }
  return [...byFolder].flatMap(([folder, folderFiles]) => {
    const isInventoryFolder =
      folderFiles.length > 1 && /(?:^|\/)(?:inventory|hosts)$|\/inventories\/[^/]+$/.test(folder)
    if (isInventoryFolder && !folderFiles.some(({ path }) => environmentNamePattern.test(baseName(path))))
      return [{ path: folder, folder, files: folderFiles }]
    return folderFiles.map(file => ({ path: file.path, folder, files: [file] }))
  })
}

export function readInventory({ files }: InventorySource, cache: GenerationalCache): Inventory {
  return assembleInventory(
    files.flatMap(file => (isYaml(file) ? parseYamlInventory(file, cache) : parseIniInventory(file, cache))),
  )
}
