/**
 * Builds a completion list that is as small as the client's capabilities allow.
 *
 * A range that all items share is sent once. A very long list is filtered by the typed text and marked as incomplete,
 * so that the client requests it again after the next character.
 */
import type { ClientCapabilities, CompletionItem, CompletionList } from 'vscode-languageserver'
import type * as editor from '../../core/editor/editor-types.ts'
import { matchesSubsequence } from '../../core/editor/workspace-symbols.ts'
import { getSpanText } from '../../core/source/span.ts'
import { toCompletionItem } from '../protocol/to-lsp.ts'
import type { LspDocumentContext } from '../requests/request-runner.ts'

/**
 * More items than a user reads. A full list is under 20 kB, also with the lower limit for items that each carry their
 * range.
 */
const maxItemsWithSharedRange = 120
const maxItemsWithOwnRange = 85

export function toCompletionList(
  all: readonly editor.CompletionItem[],
  { file, offset, parsed, known }: LspDocumentContext,
  capabilities: ClientCapabilities | undefined,
): CompletionList {
  const support = capabilities?.textDocument?.completion
  const canShareRange = support?.completionList?.itemDefaults?.includes('editRange') === true
  const maxItems = canShareRange ? maxItemsWithSharedRange : maxItemsWithOwnRange

  const isOwnLanguage = parsed.kind === 'cql' || parsed.kind === 'wireguard'
  const candidates = isOwnLanguage ? all : omitAfterCompleteValue(all, offset)
  const isLong = candidates.length > maxItems
  // In CQL, the list depends on the typed word: it may be a new name, or complete in another case.
  const dependsOnWord = parsed.kind === 'cql' && all.length > 0
  const isIncomplete =
    isLong ||
    dependsOnWord ||
    known === 'file' ||
    (!isOwnLanguage && all.some(({ kind }) => kind !== 'key' && kind !== 'snippet'))

  const matching = candidates.filter(
    ({ label, replace }) =>
      !isLong || matchesSubsequence(label, getSpanText({ file, start: replace.start, end: offset })),
  )
  const items = matching
    .map(item => ({ item, rank: item.rank ?? Number.MAX_VALUE }))
    // Ranked items come before unranked ones, as in the editor.
    .sort((a, b) => a.rank - b.rank || (a.item.label < b.item.label ? -1 : 1))
    .slice(0, maxItems)
    .map(({ item }, index) => ({
      ...toCompletionItem(item, support?.completionItem),
      sortText: String(index).padStart(3, '0'),
    }))

  // The range can be sent once, as a default of the list, only if every item replaces the same text.
  if (!canShareRange) return { isIncomplete, items }
  const range = items[0]?.textEdit && 'range' in items[0].textEdit ? items[0].textEdit.range : undefined
  const isShared = items.every(({ textEdit }) => textEdit && 'range' in textEdit && isSameJson(textEdit.range, range))
  if (!range || !isShared) return { isIncomplete, items }
  return { isIncomplete, itemDefaults: { editRange: range }, items: items.map(omitRange) }
}

/**
 * Enter accepts an item instead of starting a line. So after a complete value such as `r1`, neither that nor `r10` is
 * offered, and the client must ask again after each character. Foretell's own languages have a setting for this.
 */
function omitAfterCompleteValue(
  items: readonly editor.CompletionItem[],
  offset: number,
): readonly editor.CompletionItem[] {
  const typed = items.find(({ replace, insertText }) => replace.end === offset && insertText === getSpanText(replace))
  return typed ? items.filter(item => item !== typed && !matchesSubsequence(item.label, typed.insertText)) : items
}

function omitRange({ textEdit, ...item }: CompletionItem): CompletionItem {
  const newText = textEdit!.newText
  return newText === item.label ? item : { ...item, textEditText: newText }
}

function isSameJson(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
