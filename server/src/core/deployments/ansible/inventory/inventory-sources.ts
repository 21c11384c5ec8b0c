/**
 * Which files are one inventory: a file, or a folder whose files Ansible reads together. Those of several environments
 * are several inventories.
 */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { addTo } from '../../../collections/groups.ts'
import { baseName, folderOf, type SourceFile } from '../../../source/source-file.ts'
import { looksLikeIniInventory, readIniInventory } from './ini-inventory.ts'
import { assembleInventory, type Inventory } from './inventory.ts'
import { readYamlInventory, yamlInventoryRoot } from './yaml-inventory.ts'

export interface InventorySource {
  /** Of the file, or of the folder. */
  readonly path: string
  readonly folder: string
  readonly files: readonly SourceFile[]
}

const isYaml = ({ path, text }: SourceFile): boolean => /\.ya?ml$/.test(path) || /^---/.test(text)

export function isInventory(file: SourceFile): boolean {
  return isYaml(file) ? yamlInventoryRoot(file) !== undefined : looksLikeIniInventory(file.text)
}

const environment =
  /(?:^|[._-])(?:dev\w*|test\w*|qa|uat|stag\w*|stg|pre-?prod|prod\w*|prd|live|lab|local|vagrant|sandbox|demo|ci|example|sample|docker|aws|gcp|azure)(?:[._-]|$)/i

export function inventorySources(files: readonly SourceFile[]): readonly InventorySource[] {
  const byFolder = new Map<string, SourceFile[]>()
  for (const file of files) {
    const folder = folderOf(file.path)
    addTo(byFolder, folder, file)
  }
  return [...byFolder].flatMap(([folder, inside]) => {
    const isOne = inside.length > 1 && /(?:^|\/)(?:inventory|hosts)$|\/inventories\/[^/]+$/.test(folder)
    if (isOne && !inside.some(({ path }) => environment.test(baseName(path))))
      return [{ path: folder, folder, files: inside }]
    return inside.map(file => ({ path: file.path, folder, files: [file] }))
  })
}

export function readInventory({ files }: InventorySource, cache: GenerationalCache): Inventory {
  return assembleInventory(
    files.flatMap(file => (isYaml(file) ? readYamlInventory(file, cache) : readIniInventory(file, cache))),
  )
}
