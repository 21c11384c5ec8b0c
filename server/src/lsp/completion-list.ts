/**
 * Builds a completion list that is as small as the client's capabilities allow.
 *
 * A range that all items share is sent once. A very long list is filtered by the typed text and marked as incomplete,
 * so that the client requests it again after the next character.
 */
import type { ClientCapabilities, CompletionItem, CompletionList } from 'vscode-languageserver'
import type * as editor from '../core/editor/editor-types.ts'
import { matchesSubsequence } from '../core/editor/workspace-symbols.ts'
import { getSpanText } from '../core/source/span.ts'
import type { LspDocumentContext } from './request-runner.ts'
import { toCompletionItem } from './to-lsp.ts'

/**
 * More items than a user reads. A full list is under 20 kB, also with the lower limit for items that each carry their
 * range.
 */
const maxItemsWithSharedRange = 120
const maxItemsWithOwnRange = 85

export function toCompletionList(
  candidates: readonly editor.CompletionItem[],
  { file, offset }: LspDocumentContext,
  capabilities: ClientCapabilities | undefined,
): CompletionList {
  const support = capabilities?.textDocument?.completion
  const canShareRange = support?.completionList?.itemDefaults?.includes('editRange') === true
  const maxItems = canShareRange ? maxItemsWithSharedRange : maxItemsWithOwnRange
  const isIncomplete = candidates.length > maxItems
  const matching = candidates.filter(
    ({ label, replace }) =>
      !isIncomplete || matchesSubsequence(label, getSpanText({ file, start: replace.start, end: offset })),
  )
  const items = matching
    .sort(compareByRank)
    .slice(0, maxItems)
    .map((item, index) => ({
      ...toCompletionItem(item, support?.completionItem),
      sortText: String(index).padStart(3, '0'),
    }))
  const range = items[0]?.textEdit && 'range' in items[0].textEdit ? items[0].textEdit.range : undefined
  const isShared = items.every(({ textEdit }) => textEdit && 'range' in textEdit && isSameJson(textEdit.range, range))
  if (!range || !isShared || !canShareRange) return { isIncomplete, items }
  return { isIncomplete, itemDefaults: { editRange: range }, items: items.map(omitRange) }
}

function omitRange({ textEdit, ...item }: CompletionItem): CompletionItem {
  const newText = textEdit!.newText
  return newText === item.label ? item : { ...item, textEditText: newText }
}

/** Sorts ranked items before unranked ones, as the editor does. */
function compareByRank(a: editor.CompletionItem, b: editor.CompletionItem): number {
  return (a.rank ?? Number.MAX_VALUE) - (b.rank ?? Number.MAX_VALUE) || (a.label < b.label ? -1 : 1)
}

function isSameJson(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
