/** Document links: from rule ids to their documentation, and from paths to files of the workspace. */

import { findRuleById } from '../help/rule-page.ts'
import { dirName, joinPath } from '../source/source-file.ts'
import { createSpan } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { DocumentLink } from './editor-types.ts'

/** A longer file is unlikely to be configuration that people read. */
const maxFileLength = 1_000_000

/** Returns a URL at which the editor can open a rule's documentation, or undefined if there is none. */
export type RuleUrlResolver = (ruleId: string) => string | undefined

/** Returns the links of a file, in source order. */
export function getDocumentLinks(
  snapshot: Snapshot,
  path: string,
  getRuleUrl: RuleUrlResolver,
): readonly DocumentLink[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed || parsed.file.text.length > maxFileLength) return []
  const { file } = parsed
  const links: DocumentLink[] = []
  for (const { 0: word, index } of file.text.matchAll(/[\w@./-]+/g)) {
    if (!word.includes('/') && !word.includes('.')) continue
    const target = findRuleLink(parsed, word, index, getRuleUrl) ?? findFileLink(snapshot, path, word)
    if (target) links.push({ span: createSpan(file, index, index + word.length), ...target })
  }
  return links
}

/** Links a rule id. Rule ids appear in foretell.yaml and in suppression comments. */
function findRuleLink(
  { kind, file }: ParsedFile,
  word: string,
  index: number,
  getRuleUrl: RuleUrlResolver,
): Omit<DocumentLink, 'span'> | undefined {
  const rule = word.includes('/') ? findRuleById(word) : undefined
  if (!rule) return undefined
  const before = file.text.slice(file.text.lastIndexOf('\n', index) + 1, index)
  if (kind !== 'foretell-yaml' && !before.includes('foretell:')) return undefined
  const url = getRuleUrl(rule.id)
  return url === undefined ? undefined : { url, tooltip: `Explain rule: ${rule.title}` }
}

/** Links a path that is relative to the current file or to the workspace root. */
function findFileLink({ parsed }: Snapshot, path: string, word: string): Omit<DocumentLink, 'span'> | undefined {
  if (word.startsWith('/')) return undefined
  const target = [joinPath(dirName(path), word), joinPath('', word)].find(
    candidate => candidate !== path && parsed.has(candidate),
  )
  return target === undefined ? undefined : { path: target, tooltip: target }
}
