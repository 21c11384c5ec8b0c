/**
 * Ansible's convention for encrypted files: a vault defines only variables that start with `vault_`, and plain files
 * refer to them. A vault that seems to follow it hides no other variable.
 */

import { memoize } from '../../../cache/memoize.ts'
import { unique } from '../../../collections/lists.ts'
import { baseName, dirName, type SourceFile } from '../../../source/source-file.ts'
import { detectFileEncryption } from '../../../syntax/encrypted-file.ts'
import type { FileReader, RepositoryFiles } from '../plays/repository.ts'

export const vaultPrefix = 'vault_'

const listVaultNames = memoize(({ text }: SourceFile) => {
  const mentions = text.split('\n').flatMap(line => {
    if (!line.includes(vaultPrefix) || line.trimStart().startsWith('#')) return []
    return [...line.matchAll(/\b(vault_\w{1,200})([:=]?)/g)].map(({ 1: name, 2: assignment, index }) => ({
      name: name!,
      isDefinition: assignment !== '',
      isInExpression: line.lastIndexOf('{{', index) > line.lastIndexOf('}}', index),
    }))
  })
  return {
    defined: mentions.flatMap(({ name, isDefinition }) => (isDefinition ? name : [])),
    used: mentions.flatMap(({ name, isInExpression }) => (isInExpression ? name : [])),
  }
})

/**
 * Lists the folders whose files refer to a `vault_` variable that no plain file defines. The variables of a role for
 * HashiCorp Vault have the same prefix, but are defined.
 */
export function listVaultUserFolders(files: readonly SourceFile[]): readonly string[] {
  const defined = new Set(files.flatMap(file => listVaultNames(file).defined))
  const users = files.filter(file => listVaultNames(file).used.some(name => !defined.has(name)))
  return unique(users.map(({ path }) => dirName(path))).sort()
}

const isNamedLikeVault = (path: string): boolean => /vault|secret/i.test(baseName(path))

export const followsVaultConvention = ({ path, text }: SourceFile, { ask }: FileReader): boolean =>
  detectFileEncryption(text) !== undefined && ask(isPlaceOfVault, path)

/** A vault with any other name must be in the folder of a group or host whose plain files refer to it. */
function isPlaceOfVault({ vaultUserFolders, paths }: RepositoryFiles, path: string): boolean {
  if (vaultUserFolders.length === 0) return false
  if (isNamedLikeVault(path)) return true

  const folder = dirName(path)
  const hasOtherVault = paths.some(other => dirName(other) === folder && isNamedLikeVault(other))
  return folder.includes('_vars/') && vaultUserFolders.includes(folder) && !hasOtherVault
}
