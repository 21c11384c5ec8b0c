/**
 * What an edit does as one comment of a pull request: the verdict first, a row for each cause, the worst first, the
 * rest folded away. The same edit gives the same text, and never more than a comment may have.
 */

import { markdownCode, markdownWords } from '../format/names-as-data.ts'
import { count, list } from '../format/words.ts'
import { docsOf } from '../help/documentation-address.ts'
import { toleranceLines } from '../reports/resilience-change-table.ts'
import { rangeOf } from '../source/range-from-one.ts'
import type { ChangeReport } from './change-report.ts'
import { type ChangeRow, changeGroups, streamingText, verdictOf } from './change-rows.ts'

/** GitHub refuses comments of more than 65,536 characters. */
const mostCharacters = 60_000

export function changeMarkdown(report: ChangeReport, shownPath: (path: string) => string): string {
  const head = `### Foretell: ${cell(verdictOf(report))}\n`
  const rest = [
    ...report.procedures.map(foldedProcedure),
    foldedTolerance(report),
    foldedData(report),
    foldedFixed(report, shownPath),
  ].filter(text => text !== '')
  const groups = changeGroups(report).map(({ title, rows }) => ({
    title,
    rows: rows.map(row => rowText(row, shownPath)),
  }))
  let room = mostCharacters - head.length - 200
  const parts: string[] = []
  let left = 0
  for (const { title, rows } of groups) {
    const shown: string[] = []
    for (const row of rows) {
      if (row.length + title.length > room) left++
      else {
        shown.push(row)
        room -= row.length + 1
      }
    }
    if (shown.length > 0) parts.push(`**${title}**\n\n| | where | what |\n|---|---|---|\n${shown.join('\n')}\n`)
    room -= title.length + 60
  }
  if (left > 0) parts.push(`… and ${count(left, 'more row')}: \`foretell diff\` shows all.\n`)
  for (const text of rest) {
    if (text.length > room) continue
    parts.push(text)
    room -= text.length + 1
  }
  return [head, ...parts].join('\n')
}

const cell = (text: string) => markdownWords(text)

function rowText({ finding, text, at }: ChangeRow, shownPath: (path: string) => string): string {
  const places = finding ? finding.places.length : 1
  const first = markdownCode(`${shownPath(at.file.path)}:${rangeOf(at).start.line}`)
  const where = places > 1 ? `${first} and ${places - 1} more` : first
  const rule = finding ? ` ([${finding.rule}](${docsOf(finding.rule)}))` : ''
  return `| ${finding?.severity ?? ''} | ${where} | ${cell(text)}${rule} |`
}

const folded = (summary: string, body: string) => `<details><summary>${summary}</summary>\n\n${body}\n</details>\n`

const stepSigns = { before: 'x', done: 'x', missing: ' ', later: ' ' } as const

function foldedProcedure({ title, why, steps }: ChangeReport['procedures'][number]): string {
  const rows = steps.map(
    step => `- [${stepSigns[step.state]}] ${cell(step.do)}${step.state === 'missing' ? ' **(missing)**' : ''}`,
  )
  return folded(`${cell(title)}: ${cell(why)}`, `${rows.join('\n')}\n`)
}

function foldedTolerance({ resilience }: ChangeReport): string {
  const lines = toleranceLines(resilience)
  if (lines.length === 0) return ''
  const losses = lines.filter(({ isLoss }) => isLoss).length
  const served = (isServed: boolean) => (isServed ? 'served' : 'not served')
  const rows = lines.map(({ keyspaces, levels, clients, isLoss, isAll, unit, before, after }) => {
    const change = isAll ? ['nothing', served(isLoss), served(!isLoss)] : [unit, before, after]
    return `| ${[cell(list(keyspaces)), levels.join(' '), cell(list(clients)), ...change].join(' | ')} |`
  })
  const summary = `What may be lost: less in ${losses} of ${count(lines.length, 'row')}`
  return folded(
    summary,
    `| keyspace | level | clients in | lost | before | after |\n|---|---|---|---|---|---|\n${rows.join('\n')}\n`,
  )
}

function foldedData({ moved }: ChangeReport): string {
  const rows = moved.flatMap(one => {
    const amount = streamingText(one)
    return amount === undefined ? [] : [`| ${cell(one.keyspace)} | ${amount} | ${percent(one.ringShare!)} |`]
  })
  if (rows.length === 0) return ''
  return folded(
    `Data that has to stream: ${count(rows.length, 'keyspace')}`,
    `| keyspace | to stream | of the ring |\n|---|---|---|\n${rows.join('\n')}\n`,
  )
}

const percent = (share: number) => `${Math.round(share * 100)} %`

function foldedFixed({ fixed }: ChangeReport, shownPath: (path: string) => string): string {
  if (fixed.length === 0) return ''
  const rows = fixed
    .slice(0, 50)
    .map(finding => rowText({ finding, text: finding.message, at: finding.span }, shownPath))
  return folded(`Mended: ${count(fixed.length, 'finding')}`, `| | where | what |\n|---|---|---|\n${rows.join('\n')}\n`)
}
