/** Comments that suppress a finding: what may be written in them, and what the rule is that they name. */

import { defaultSeverity, ruleNamed, ruleTitles } from '../help/rule-page.ts'
import { suppressionComments } from '../model/project-config/suppression-comment.ts'
import { lineText, positionAt } from '../source/line-index.ts'
import { spanOf } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { CompletionItem, Hover } from './editor-types.ts'

/** The rule's title, why it matters and what to do. */
export function suppressedRuleHoverAt({ file }: ParsedFile, offset: number): Hover | undefined {
  const comment = suppressionComments(file).find(({ ruleSpan: { start, end } }) => start <= offset && offset <= end)
  const rule = comment && ruleNamed(comment.rule)
  if (!rule) return undefined
  const head = `**${rule.id}** · ${defaultSeverity(rule)}: ${rule.title}`
  return { span: comment.ruleSpan, markdown: [head, rule.why, rule.remedy].join('\n\n') }
}

const marker = 'foretell:'

/** Undefined outside of such a comment. Rules that speak in this file come first. */
export function suppressionCompletionsAt(
  snapshot: Snapshot,
  { file }: ParsedFile,
  offset: number,
): readonly CompletionItem[] | undefined {
  const { line, column } = positionAt(file, offset)
  const text = lineText(file, line).slice(0, column)
  const at = text.indexOf(marker)
  if (at < 0 || !/^\s*(?:#|--|\/\/|!)/.test(text)) return undefined
  const words = text.slice(at + marker.length)
  const typed = words.slice(words.lastIndexOf(' ') + 1)
  const before = words.slice(0, words.length - typed.length).trim()
  const replace = spanOf(file, offset - typed.length, offset)
  if (before === '')
    return [
      { label: 'ignore', kind: 'keyword', detail: 'the next line', insertText: 'ignore ', replace },
      { label: 'ignore-file', kind: 'keyword', detail: 'the whole file', insertText: 'ignore-file ', replace },
    ]
  if (before === 'ignore' || before === 'ignore-file') {
    const found = new Set(snapshot.findingsOf(file.path).map(({ rule }) => rule))
    return ruleTitles().map(({ id, title }) => ({
      label: id,
      kind: 'value',
      detail: title,
      insertText: `${id} `,
      replace,
      rank: found.has(id) ? 0 : 1,
    }))
  }
  return /^ignore(?:-file)? \S+$/.test(before)
    ? [{ label: 'until', kind: 'keyword', detail: 'the last day that it counts', insertText: 'until ', replace }]
    : []
}
