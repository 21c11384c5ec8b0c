/**
 * A report as a list of blocks, so that the terminal and Markdown show the same content. In any text, backticks mark a
 * command or a setting; everything else is plain text that may come from the user's files.
 */

import { nameCommand } from '../format/commands.ts'
import { escapeMarkdownText, renderMarkdownText } from '../format/escape.ts'
import { code, joinSentences } from '../format/message-template.ts'
import { bySurface, joinTexts, text } from '../format/text.ts'
import { formatList } from '../format/text-format.ts'
import { type ReportStatus, summaryLineStatuses } from '../simulation/wording/summary-lines.ts'

export type { ReportStatus }

export interface ReportStatusLine {
  readonly status: ReportStatus
  /** What the line is about. The terminal shows it as a column, so it includes its padding. */
  readonly label?: string
  readonly text: string
  /** Each gets a line of its own below the text. */
  readonly details?: readonly string[]
}

/** One thing to do. */
export interface ReportStep {
  /** A paragraph with the action and its conditions, or the sentence that introduces `items`. */
  readonly action: string
  /** Numbered parts, each with its conditions. */
  readonly items?: readonly string[]
  /** The sentence that introduces the commands. */
  readonly lead?: string
  /** Each gets a line of its own, so that it can be copied. */
  readonly commands?: readonly string[]
  /** Details, such as costs and alternatives. */
  readonly notes?: readonly string[]
}

/** Lists the paragraphs of a step above its commands. Without numbered parts, there is only one. */
export function listStepParagraphs({ action, items = [], lead }: ReportStep): readonly string[] {
  if (items.length === 0) return [joinSentences(action, lead)]
  return [action, ...items.map((item, index) => `${index + 1}. ${item}`), ...(lead ? [lead] : [])]
}

/**
 * A cell with a status is colored like a line with that status, and a muted one is gray. `ascii` replaces the text in a
 * terminal without Unicode.
 */
export type ReportTableCell =
  string | { readonly text: string; readonly status?: ReportStatus | 'muted'; readonly ascii?: string }

export interface ReportPlace {
  /** A path and a line, such as `db1/cassandra.yaml:12`. */
  readonly location: string
  /** The URI that opens the location. It comes from a front end, and never from the user's files. */
  readonly link: string | undefined
  readonly text: string
}

export type ReportBlock =
  | { readonly kind: 'title'; readonly text: string; readonly note?: string | false }
  | ({ readonly kind: 'step' } & ReportStep)
  | { readonly kind: 'statuses'; readonly lines: readonly ReportStatusLine[]; readonly items?: readonly string[] }
  | { readonly kind: 'paragraph'; readonly text: string }
  /** A sentence that `items` complete, and the sentences that follow them. */
  | { readonly kind: 'enumeration'; readonly text: string; readonly items: readonly string[]; readonly closing: string }
  | {
      readonly kind: 'table'
      readonly heading: string
      /** The terminal omits the header if `hideHeader` is set. */
      readonly columns: readonly string[]
      readonly hideHeader?: boolean
      readonly rows: readonly (readonly ReportTableCell[])[]
      /** Explains the `*` in the rows. */
      readonly legend?: string | false
      readonly notes?: readonly string[]
    }
  | { readonly kind: 'list'; readonly heading: string; readonly items: readonly string[] }
  | { readonly kind: 'places'; readonly heading: string; readonly items: readonly ReportPlace[] }
  | { readonly kind: 'yaml'; readonly text: string; readonly lines: readonly string[] }
  | { readonly kind: 'footnote'; readonly text: string }

export const getCellText = (cell: ReportTableCell): string => (typeof cell === 'string' ? cell : cell.text)

/** Builds a list block, or no block if there are no items. */
export function buildReportListBlock(heading: string, items: readonly string[]): readonly ReportBlock[] {
  return items.length > 0 ? [{ kind: 'list', heading, items }] : []
}

/** Sorts status lines with failures first, and keeps at most `maxPerStatus` of each status. */
export function limitStatusLines(
  lines: readonly ReportStatusLine[],
  maxPerStatus: number,
): readonly ReportStatusLine[] {
  return summaryLineStatuses.flatMap(status => {
    const matching = lines.filter(line => line.status === status)
    if (matching.length <= maxPerStatus) return matching
    const text = `${matching.length - maxPerStatus + 1} more results are not shown.`
    return [...matching.slice(0, maxPerStatus - 1), { status, text }]
  })
}

/** Builds a block of status lines as `limitStatusLines` selects them, or no block if there are none. */
export function buildStatusLinesBlock(
  lines: readonly ReportStatusLine[],
  maxPerStatus: number,
): readonly ReportBlock[] {
  return lines.length > 0 ? [{ kind: 'statuses', lines: limitStatusLines(lines, maxPerStatus) }] : []
}

export const verboseOffer = 'Add `--verbose` for more detail.'

export const emptyWorkspaceHelp =
  'To try a design, run `foretell resilience --sketch east:3,west:3`. To write its files, run `foretell new orders --datacenters east:3,west:3`.'

export const noClusterText = joinTexts(
  'No Cassandra cluster was found, and no keyspace with a known replication.',
  bySurface(
    text`Run ${nameCommand('nodes')} to see which files were read. ${emptyWorkspaceHelp}`,
    text`To design one, run ${nameCommand('new')}.`,
  ),
)

export function renderMarkdown(blocks: readonly ReportBlock[]): string {
  return `${blocks.map(renderBlock).join('\n\n')}\n`
}

const renderBullets = (items: readonly string[]): string =>
  items.map(item => `- ${renderMarkdownText(item)}`).join('\n')

function renderBlock(block: ReportBlock): string {
  switch (block.kind) {
    case 'title':
      return [`## ${renderMarkdownText(block.text)}`, ...(block.note ? [renderMarkdownText(block.note)] : [])].join(
        '\n\n',
      )
    case 'step':
      return renderStepMarkdown(block)
    case 'statuses':
      return [
        ...block.lines.map(renderStatusLine),
        ...(block.items ?? []).map(item => `  - ${renderMarkdownText(item)}`),
      ].join('\n')
    case 'list':
      return `### ${renderMarkdownText(block.heading)}\n\n${renderBullets(block.items)}`
    case 'places':
      return `### ${renderMarkdownText(block.heading)}\n\n${block.items.map(renderPlace).join('\n')}`
    case 'yaml':
      return [renderMarkdownText(block.text), '', '```yaml', ...block.lines, '```'].join('\n')
    case 'enumeration':
      return [renderMarkdownText(block.text), renderBullets(block.items), renderMarkdownText(block.closing)]
        .filter(Boolean)
        .join('\n\n')
    case 'paragraph':
    case 'footnote':
      return renderMarkdownText(block.text)
    case 'table': {
      const table = renderMarkdownTable(
        block.columns.map(renderMarkdownText),
        block.rows.map(row => row.map(renderCell)),
      )
      return [
        `### ${renderMarkdownText(block.heading)}`,
        table,
        block.legend && renderMarkdownText(block.legend),
        renderBullets(block.notes ?? []),
      ]
        .filter(Boolean)
        .join('\n\n')
    }
  }
}

/** Two spaces end a line in Markdown. */
function renderStatusLine({ status, label, text, details = [] }: ReportStatusLine): string {
  const lines = [text, ...details].map(renderMarkdownText).join('  \n  ')
  return `- **${status}** ${label ? `${escapeMarkdownText(label.trimEnd())}: ` : ''}${lines}`
}

function renderStepMarkdown({ action, items = [], lead, commands = [], notes = [] }: ReportStep): string {
  const numbered = items.map((item, index) => `${index + 1}. ${renderMarkdownText(item)}`).join('\n')
  const last = [items.length > 0 ? lead : joinSentences(action, lead), ...commands.map(code)].flatMap(
    line => line ?? [],
  )
  const head = items.length > 0 ? [renderMarkdownText(action), numbered] : []
  return [...head, last.map(renderMarkdownText).join('  \n'), renderBullets(notes)].filter(Boolean).join('\n\n')
}

/** For a place that has no room for several lines. */
export function formatStep(step: ReportStep): string {
  const { commands = [], notes = [] } = step
  const listed = commands.length > 0 && `${formatList(commands.map(code), commands.length)}.`
  return joinSentences(...listStepParagraphs(step), listed, ...notes)
}

function renderPlace({ location, link, text }: ReportPlace): string {
  const label = escapeMarkdownText(location)
  return `- ${link === undefined ? label : `[${label}](<${link}>)`}: ${renderMarkdownText(text)}`
}

function renderCell(cell: ReportTableCell): string {
  const text = renderMarkdownText(getCellText(cell))
  return typeof cell !== 'string' && cell.status === 'FAIL' ? `**${text}**` : text
}

/** Renders a Markdown table. The cells must already be escaped. */
export function renderMarkdownTable(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  return [columns, columns.map(() => '---'), ...rows].map(cells => `| ${cells.join(' | ')} |`).join('\n')
}

export const buildWarningBlocks = (text: string | undefined): readonly ReportBlock[] =>
  text ? [{ kind: 'statuses', lines: [{ status: 'WARN', text }] }] : []
