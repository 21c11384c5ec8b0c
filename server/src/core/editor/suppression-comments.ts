/** Completion in suppression comments, and hover for the rule that they name. */

import { renderOn } from '../format/text.ts'
import { findRuleById, getDefaultSeverity, listRuleTitles } from '../help/rule-page.ts'
import { getSuppressionComments } from '../project-config/suppression-comment.ts'
import { getLineText, offsetToPosition } from '../source/line-index.ts'
import { createSpan } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { CompletionItem, Hover } from './editor-types.ts'

/** Returns a hover with the rule's title, why it matters and how to fix it. */
export function getSuppressedRuleHover({ file }: ParsedFile, offset: number): Hover | undefined {
  const comment = getSuppressionComments(file).find(({ ruleSpan: { start, end } }) => start <= offset && offset <= end)
  const rule = comment && findRuleById(comment.rule)
  if (!rule) return undefined
  const heading = `**${rule.id}** · ${getDefaultSeverity(rule)}: ${rule.title}`
  return { span: comment.ruleSpan, markdown: [heading, rule.rationale, renderOn('editor', rule.remedy)].join('\n\n') }
}

const marker = 'foretell:'

/**
 * Completes a suppression comment, or returns undefined outside one. Rules that have findings in the file come first.
 */
export function getSuppressionCompletions(
  snapshot: Snapshot,
  { file }: ParsedFile,
  offset: number,
): readonly CompletionItem[] | undefined {
  const { line, column } = offsetToPosition(file, offset)
  const text = getLineText(file, line).slice(0, column)
  const markerIndex = text.indexOf(marker)
  if (markerIndex < 0 || !/^\s*(?:#|--|\/\/|[!;]|\{#)/.test(text)) return undefined

  const directive = text.slice(markerIndex + marker.length)
  const prefix = directive.slice(directive.lastIndexOf(' ') + 1)
  const before = directive.slice(0, directive.length - prefix.length).trim()
  const replace = createSpan(file, offset - prefix.length, offset)

  if (before === '')
    return [
      { label: 'ignore', kind: 'keyword', detail: 'suppress a rule on the next line', insertText: 'ignore ', replace },
      {
        label: 'ignore-file',
        kind: 'keyword',
        detail: 'suppress a rule in the whole file',
        insertText: 'ignore-file ',
        replace,
      },
    ]

  if (before === 'ignore' || before === 'ignore-file') {
    const reportedRules = new Set(snapshot.getFileFindings(file.path).map(({ rule }) => rule))
    return listRuleTitles().map(({ id, title }) => ({
      label: id,
      kind: 'value',
      detail: title,
      insertText: `${id} `,
      replace,
      rank: reportedRules.has(id) ? 0 : 1,
    }))
  }

  return /^ignore(?:-file)? \S+$/.test(before)
    ? [
        {
          label: 'until',
          kind: 'keyword',
          detail: 'the last day on which the suppression applies',
          insertText: 'until ',
          replace,
        },
      ]
    : []
}
