/** Words of a file that lead somewhere: names of rules to their pages, paths to files of the workspace. */

import { getRuleDocsUrl } from '../help/documentation-address.ts'
import { findRuleById } from '../help/rule-page.ts'
import { dirName, joinPath } from '../source/source-file.ts'
import { createSpan } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { DocumentLink } from './editor-types.ts'

/** More words than this are no configuration that a person reads. */
const maxFileLength = 1_000_000

/** In the order of the file. */
export function getDocumentLinks(snapshot: Snapshot, path: string): readonly DocumentLink[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed || parsed.file.text.length > maxFileLength) return []
  const { file } = parsed
  const links: DocumentLink[] = []
  for (const { 0: word, index } of file.text.matchAll(/[\w@./-]+/g)) {
    if (!word.includes('/') && !word.includes('.')) continue
    const target = findRuleLink(parsed, word, index) ?? findFileLink(snapshot, path, word)
    if (target) links.push({ span: createSpan(file, index, index + word.length), ...target })
  }
  return links
}

/** Rules are named in foretell.yaml and in comments that suppress them. */
function findRuleLink({ kind, file }: ParsedFile, word: string, index: number): Omit<DocumentLink, 'span'> | undefined {
  const rule = word.includes('/') ? findRuleById(word) : undefined
  if (!rule) return undefined
  const before = file.text.slice(file.text.lastIndexOf('\n', index) + 1, index)
  if (kind !== 'foretell-yaml' && !before.includes('foretell:')) return undefined
  return { url: getRuleDocsUrl(rule.id), tooltip: rule.title }
}

/** A file beside this one, or at that path below the workspace's root. */
function findFileLink({ parsed }: Snapshot, path: string, word: string): Omit<DocumentLink, 'span'> | undefined {
  if (word.startsWith('/')) return undefined
  const target = [joinPath(dirName(path), word), joinPath('', word)].find(
    candidate => candidate !== path && parsed.has(candidate),
  )
  return target === undefined ? undefined : { path: target, tooltip: target }
}
