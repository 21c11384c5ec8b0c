/**
 * A list of completions as small as its client lets it be: what all items share is said once, and of a very long list
 * only what fits the letters that are typed. The client asks again with the next letter.
 */
import type { ClientCapabilities, CompletionItem, CompletionList } from 'vscode-languageserver'
import type * as editor from '../core/editor/editor-types.ts'
import { holdsLetters } from '../core/editor/workspace-symbols.ts'
import { textAt } from '../core/source/span.ts'
import type { PlaceContext } from './answering.ts'
import { toCompletionItem } from './to-lsp.ts'

/** More than anybody reads. A list of them weighs less than 20 kB, also where each item says what it replaces. */
const longestList = 120
const longestPlainList = 85

export function toCompletionList(
  offered: readonly editor.CompletionItem[],
  { file, offset }: PlaceContext,
  can: ClientCapabilities | undefined,
): CompletionList {
  const client = can?.textDocument?.completion
  const canShareRange = client?.completionList?.itemDefaults?.includes('editRange') === true
  const longest = canShareRange ? longestList : longestPlainList
  const isIncomplete = offered.length > longest
  const fitting = offered.filter(
    ({ label, replace }) => !isIncomplete || holdsLetters(label, textAt({ file, start: replace.start, end: offset })),
  )
  const items = fitting
    .sort(byRank)
    .slice(0, longest)
    .map((item, at) => ({
      ...toCompletionItem(item, client?.completionItem?.snippetSupport === true),
      sortText: String(at).padStart(3, '0'),
    }))
  const range = items[0]?.textEdit && 'range' in items[0].textEdit ? items[0].textEdit.range : undefined
  const isShared = items.every(({ textEdit }) => textEdit && 'range' in textEdit && isSame(textEdit.range, range))
  if (!range || !isShared || !canShareRange) return { isIncomplete, items }
  return { isIncomplete, itemDefaults: { editRange: range }, items: items.map(withoutRange) }
}

function withoutRange({ textEdit, ...item }: CompletionItem): CompletionItem {
  const newText = textEdit!.newText
  return newText === item.label ? item : { ...item, textEditText: newText }
}

/** What has a rank comes before what has none, as in the editor. */
function byRank(a: editor.CompletionItem, b: editor.CompletionItem): number {
  return (a.rank ?? Number.MAX_VALUE) - (b.rank ?? Number.MAX_VALUE) || (a.label < b.label ? -1 : 1)
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
