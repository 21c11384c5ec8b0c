/** Words of a file that lead somewhere: names of rules to their pages, paths to files of the workspace. */

import { docsOf } from '../help/documentation-address.ts'
import { ruleNamed } from '../help/rule-page.ts'
import { folderOf, joinPath } from '../source/source-file.ts'
import { spanOf } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { DocumentLink } from './editor-types.ts'

/** More words than this are no configuration that a person reads. */
const longest = 1_000_000

/** In the order of the file. */
export function documentLinksOf(snapshot: Snapshot, path: string): readonly DocumentLink[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed || parsed.file.text.length > longest) return []
  const { file } = parsed
  const links: DocumentLink[] = []
  for (const { 0: word, index } of file.text.matchAll(/[\w@./-]+/g)) {
    if (!word.includes('/') && !word.includes('.')) continue
    const target = ruleAt(parsed, word, index) ?? fileNamed(snapshot, path, word)
    if (target) links.push({ span: spanOf(file, index, index + word.length), ...target })
  }
  return links
}

/** Rules are named in foretell.yaml and in comments that suppress them. */
function ruleAt({ kind, file }: ParsedFile, word: string, index: number): Omit<DocumentLink, 'span'> | undefined {
  const rule = word.includes('/') ? ruleNamed(word) : undefined
  if (!rule) return undefined
  const before = file.text.slice(file.text.lastIndexOf('\n', index) + 1, index)
  if (kind !== 'foretell-yaml' && !before.includes('foretell:')) return undefined
  return { url: docsOf(rule.id), tooltip: rule.title }
}

/** A file beside this one, or at that path below the workspace's root. */
function fileNamed({ parsed }: Snapshot, path: string, word: string): Omit<DocumentLink, 'span'> | undefined {
  if (word.startsWith('/')) return undefined
  const found = [joinPath(folderOf(path), word), joinPath('', word)].find(each => each !== path && parsed.has(each))
  return found === undefined ? undefined : { path: found, tooltip: found }
}
