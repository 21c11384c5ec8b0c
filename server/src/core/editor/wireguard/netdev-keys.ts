/** Hover and completion for the keys of a .netdev file. */

import { netdevKeyDocs } from '../../catalog/netdev-keys-prose.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { parseUnitFile } from '../../syntax/network-config/unit-file.ts'
import type { CompletionItem, Hover } from '../editor-types.ts'

function findSection(file: SourceFile, offset: number) {
  const section = parseUnitFile(file).sections.findLast(({ header }) => header.end <= offset)
  const docs = section && netdevKeyDocs.get(section.name)
  return docs && { entries: section.entries, docs }
}

export function getNetdevHover(file: SourceFile, offset: number): Hover | undefined {
  const section = findSection(file, offset)
  const entry = section?.entries.find(({ keySpan }) => keySpan.start <= offset && offset <= keySpan.end)
  if (!section || !entry || !Object.hasOwn(section.docs, entry.key)) return undefined
  return { span: entry.keySpan, markdown: `**${entry.key}** · read by systemd-networkd\n\n${section.docs[entry.key]}` }
}

export function getNetdevCompletions(file: SourceFile, offset: number): readonly CompletionItem[] {
  const section = findSection(file, offset)
  const word = file.text.slice(file.text.lastIndexOf('\n', offset - 1) + 1, offset).trimStart()
  if (!section || !/^[A-Za-z]*$/.test(word)) return []
  const replace = createSpan(file, offset - word.length, offset)
  return Object.entries(section.docs)
    .filter(([key]) => key === 'AllowedIPs' || !section.entries.some(entry => entry.key === key))
    .map(([label, documentation]) => ({ label, kind: 'key', documentation, insertText: `${label}=`, rank: 1, replace }))
}
