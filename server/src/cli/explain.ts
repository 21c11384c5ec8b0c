/** `foretell explain`: prints the documentation of a rule, or diagnoses an error message or a log. */

import { parseLevelName, renderConsistencyLevelHover } from '../core/editor/cql/hover.ts'
import { readError, recognizeError } from '../core/help/errors/recognize-error.ts'
import { buildRulePage, findRuleById, listRuleTitles, renderRulePage } from '../core/help/rule-page.ts'
import { explainText } from '../core/reports/diagnosis/diagnosis-document.ts'
import { buildReportListBlock, type ReportBlock, renderMarkdown } from '../core/reports/document.ts'
import { selectScenarios } from '../core/reports/select-scenarios.ts'
import { baseName, pastedFileName } from '../core/source/source-file.ts'
import { findClosestName } from '../core/strings/closest-name.ts'
import { findPastedState } from '../core/workspace/pasted-output.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { parseCliArguments } from './arguments.ts'
import { type CliHost, stdinPath } from './host.ts'
import { type LoadedWorkspace, loadWorkspace } from './load-workspace.ts'
import { renderTerminalDocument } from './print-document.ts'
import { printRulePage } from './print-rule-page.ts'
import { createTerminalLayout } from './terminal-text.ts'
import { UsageError } from './usage.ts'

export async function runExplainCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('explain', argv)
  const [query] = positionals
  if (query === undefined) throw new UsageError('Missing rule or error. Example: foretell explain seeds/too-few')
  const isMarkdown = values.format === 'markdown'
  const layout = createTerminalLayout(host.terminal)
  const rule = findRuleById(query)
  if (rule) {
    host.write(
      isMarkdown ? `${renderRulePage(rule)}\n` : printRulePage(buildRulePage(rule, { shortExample: true }), layout),
    )
    return 0
  }
  const level = parseLevelName(query)
  if (level) {
    const markdown = renderConsistencyLevelHover(loadWorkingDirectory(host)?.snapshot ?? { keyspaces: [] }, level)
    const blocks = markdown
      .replace(/\*\*|\\(?=\W|_)/g, '')
      .split(/\n+/)
      .map(text => ({ kind: 'paragraph', text }) as const)
    host.write(isMarkdown ? `${markdown}\n` : renderTerminalDocument(blocks, layout))
    return 0
  }
  const document = await explainArgument(query, values.replication, host)
  host.write(isMarkdown ? renderMarkdown(document) : renderTerminalDocument(document, layout))
  return 0
}

async function explainArgument(
  query: string,
  replication: string | undefined,
  host: CliHost,
): Promise<readonly ReportBlock[]> {
  const log = await readLog(query, host)
  const text = log ?? query
  const error = readError(text)
  // A word such as "keepalive" is a search, even if an error message also contains it.
  const matches = log === undefined ? findRulesByName(query) : []
  if (matches.length > 0 && error.source !== 'none')
    return buildReportListBlock(
      'Rules with a matching id or title',
      matches.map(({ id, title }) => `${id}: ${title}`),
    )
  const isSearch = matches.length > 0 || (error.source === 'none' && !error.entry.includes(' '))
  const document = isSearch
    ? undefined
    : diagnoseInWorkspace(text, host, { replication, source: log === undefined ? 'the text' : nameSource(query) })
  if (document) return document
  if (log === undefined) throw createUnknownRuleError(query)
  throw new UsageError(`No error or warning of Cassandra, a driver or WireGuard was found in ${nameSource(query)}.`)
}

const nameSource = (path: string): string => (path === stdinPath ? 'standard input' : path)

/** How each kind of compressed file starts, once it is decoded as UTF-8. Cassandra rotates its logs with zip. */
const archives = [
  { start: '\u001f\ufffd\u0008', format: 'gzip', command: 'zcat' },
  { start: 'PK\u0003\u0004', format: 'zip', command: 'unzip -p' },
] as const

function createArchiveError(source: string, text: string, path = 'FILE'): UsageError | undefined {
  const archive = archives.find(({ start }) => text.startsWith(start))
  if (!archive) return undefined
  const file = /^[\w./-]+$/.test(path) && path !== stdinPath ? path : 'FILE'
  return new UsageError(
    `${source} is compressed with ${archive.format}. To read the log in it, run: ${archive.command} ${file} | foretell explain -`,
  )
}

/** Returns the text of standard input or of a file, or undefined if the argument names neither. */
async function readLog(query: string, host: CliHost): Promise<string | undefined> {
  const isStdin = query === stdinPath
  const looksLikeLog = /^\S{1,1000}\.(?:log|txt|out)(?:\.\d{1,3})?(?:\.gz|\.zip)?$/.test(query)
  const file = isStdin ? { ok: true as const, value: await host.readStdin() } : host.readFile('', query)
  if (!file.ok && !looksLikeLog) return undefined
  const reason = file.ok ? file.value.readError : file.error.reason
  if (!file.ok || reason !== undefined) throw new UsageError(`Cannot read ${nameSource(query)}: ${reason}`)
  const archiveError = createArchiveError(isStdin ? 'Standard input' : query, file.value.text, query)
  if (archiveError) throw archiveError
  return file.value.text
}

/** Returns the error for a command that got a log instead of configuration, or undefined for any other text. */
export function createLogInputError(source: string, text: string, host: CliHost): UsageError | undefined {
  const archiveError = createArchiveError(source, text, source)
  if (archiveError) return archiveError
  const document = recognizeError(text) && diagnoseInWorkspace(text, host, { source })
  if (!document) return undefined
  const answer = renderTerminalDocument(document, createTerminalLayout({ ...host.terminal, colors: false }))
  return new UsageError(
    `${source} looks like a log or an error message, so nothing was checked.`,
    '',
    ...answer.trimEnd().split('\n'),
  )
}

/** `source` names the text in the answer, if it has saved output. */
function diagnoseInWorkspace(
  text: string,
  host: CliHost,
  { replication, source }: { readonly replication?: string | undefined; readonly source: string },
): readonly ReportBlock[] | undefined {
  const workspace = loadWorkingDirectory(host)
  const snapshot = workspace?.snapshot ?? createWorkspace({ today: host.today() }).snapshot()
  const selected =
    replication !== undefined && selectScenarios(findPastedState(snapshot, text)?.snapshot ?? snapshot, { replication })
  if (selected && !selected.ok) throw new UsageError(selected.error)
  const formatPath = (path: string) =>
    baseName(path) === pastedFileName ? source : host.formatPath(workspace?.root ?? '', path)
  return explainText(text, snapshot, { replication, formatPath })
}

/** Problems with the files are left to `check`. */
function loadWorkingDirectory(host: CliHost): LoadedWorkspace | undefined {
  const folder = host.resolveWorkspaceRoot('.') || '.'
  if (host.isSharedFolder?.(folder) && !host.findForetellFileAbove(folder)) return undefined
  try {
    const request = { paths: [folder], cassandra: undefined, config: undefined }
    return loadWorkspace(request, { ...host, writeStderr: () => undefined })
  } catch (failure) {
    if (failure instanceof UsageError) return undefined
    throw failure
  }
}

/** Lists the rules whose id contains the text or, if there are none, the rules whose title contains it. */
function findRulesByName(query: string): ReturnType<typeof listRuleTitles> {
  const rules = listRuleTitles()
  const containsQuery = (text: string) => text.toLowerCase().includes(query.toLowerCase())
  const idMatches = rules.filter(({ id }) => containsQuery(id))
  return idMatches.length > 0 ? idMatches : rules.filter(({ title }) => containsQuery(title))
}

/** Creates an error that lists the rules with a matching id or title, or else suggests the closest id. */
function createUnknownRuleError(query: string): UsageError {
  const matches = findRulesByName(query)
  if (matches.length > 0) {
    const width = Math.max(...matches.map(({ id }) => id.length))
    const lines = matches.map(({ id, title }) => `  ${id.padEnd(width)}  ${title}`)
    return new UsageError(`Unknown rule "${query}". These rules contain that text:`, ...lines)
  }
  const ids = listRuleTitles().map(({ id }) => id)
  const closestId = findClosestName(query, ids)
  // The query is not repeated in the last case, because a pasted log line may be long or contain a secret.
  return new UsageError(
    closestId === undefined
      ? 'No rule id, title or error message matches that text. Run "foretell rules" to list all rules.'
      : `Unknown rule "${query}". Did you mean "${closestId}"?`,
  )
}
