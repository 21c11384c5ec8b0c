/** `foretell explain`: prints the documentation of a rule, or diagnoses an error message or a log. */

import { parseLevelName, renderConsistencyLevelHover } from '../../core/editor/cql/hover.ts'
import { createLogReader, type Log, readLog } from '../../core/help/errors/log-reader.ts'
import { looksLikeError, readLogError } from '../../core/help/errors/recognize-error.ts'
import { buildRulePage, findRuleById, listRuleTitles, renderRulePage } from '../../core/help/rule-page.ts'
import { explainLog } from '../../core/reports/diagnosis/diagnosis-document.ts'
import { buildReportListBlock, type ReportBlock, renderMarkdown } from '../../core/reports/document.ts'
import { selectScenarios } from '../../core/reports/scenarios/select-scenarios.ts'
import { inputLimits } from '../../core/source/limits.ts'
import { baseName, pastedFileName } from '../../core/source/source-file.ts'
import { findClosestName } from '../../core/strings/closest-name.ts'
import { findPastedState } from '../../core/workspace/saved-output/pasted-output.ts'
import { createWorkspace } from '../../core/workspace/workspace.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import { UsageError } from '../arguments/usage.ts'
import { type CliHost, type LogPart, stdinPath } from '../host.ts'
import { type LoadedWorkspace, listOwnWorkspaces, loadWorkspace } from '../input/load-workspace.ts'
import { renderTerminalDocument } from '../terminal/print-document.ts'
import { printRulePage } from '../terminal/print-rule-page.ts'
import { createTerminalLayout } from '../terminal/terminal-text.ts'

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
  const input = await readLogInput(query, host)
  if (input) return explainLogInput(input, query, replication, host)

  // A word such as "keepalive" is a search, even if an error message also contains it.
  const log = readLog(query)
  const error = readLogError(log)
  const matches = findRulesByName(query)
  if (matches.length > 0 && error.source !== 'none')
    return buildReportListBlock(
      'Rules with a matching id or title',
      matches.map(({ id, title }) => `${id}: ${title}`),
    )

  const isSearch = matches.length > 0 || (error.source === 'none' && !error.entry.includes(' '))
  const document = isSearch ? undefined : diagnoseInWorkspace(log, host, { replication, source: 'the text' })
  if (document) return document
  throw createUnknownRuleError(query)
}

interface LogInput {
  readonly log: Log
  readonly part: LogPart
}

function explainLogInput(
  { log, part }: LogInput,
  path: string,
  replication: string | undefined,
  host: CliHost,
): readonly ReportBlock[] {
  const source = nameSource(path)
  const notes = part === 'all' ? [] : [describePart(part, source)]
  const document = diagnoseInWorkspace(log, log.isWhole ? host : skipLogs(host, path), { replication, source })
  if (!document)
    throw new UsageError(`No error or warning of Cassandra, a driver or WireGuard was found in ${source}.`, ...notes)
  return [...notes.map((text): ReportBlock => ({ kind: 'paragraph', text })), ...document]
}

/** A long log and those beside it would fill the memory, if they were also read as files of the workspace. */
function skipLogs(host: CliHost, logPath: string): CliHost {
  return {
    ...host,
    readPaths(root, paths, exclude) {
      const given = host.toRootRelativePath(root, logPath)
      return host.readPaths(root, paths, path => path === given || /\.log(?:\.\d{1,3})?$/.test(path) || exclude(path))
    },
  }
}

function describePart(part: LogPart, source: string): string {
  const { max } = inputLimits.logSize
  const [read, other, command] = part === 'end' ? ['last', 'start', 'head'] : ['first', 'end', 'tail']
  return `Only the ${read} ${max} MiB of ${source} were read. For its ${other}, pipe it through \`${command} -c ${max}M\` into \`foretell explain -\`.`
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

/** Reads standard input or a file. Returns undefined if the argument names neither. */
async function readLogInput(query: string, host: CliHost): Promise<LogInput | undefined> {
  const reader = createLogReader()
  const part = await host.readLog(query, { maxBytes: inputLimits.logSize.max * 2 ** 20, onText: reader.add })

  const isStdin = query === stdinPath
  const looksLikeLog = /^\S{1,1000}\.(?:log|txt|out)(?:\.\d{1,3})?(?:\.gz|\.zip)?$/.test(query)
  if (!part.ok && !isStdin && !looksLikeLog) return undefined
  if (!part.ok) throw new UsageError(`Cannot read ${nameSource(query)}: ${part.error.reason}`)

  const log = reader.finish()
  const archiveError = createArchiveError(isStdin ? 'Standard input' : query, log.start, query)
  if (archiveError) throw archiveError
  return { log, part: part.value }
}

/** Returns the error for a command that got a log instead of configuration, or undefined for any other text. */
export function createLogInputError(source: string, text: string, host: CliHost): UsageError | undefined {
  const archiveError = createArchiveError(source, text, source)
  if (archiveError) return archiveError
  const document = looksLikeError(text) && diagnoseInWorkspace(readLog(text), host, { source })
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
  log: Log,
  host: CliHost,
  { replication, source }: { readonly replication?: string | undefined; readonly source: string },
): readonly ReportBlock[] | undefined {
  const workspace = loadWorkingDirectory(host)
  const snapshot = workspace?.snapshot ?? createWorkspace({ today: host.today() }).snapshot()
  const selected =
    replication !== undefined &&
    selectScenarios(findPastedState(snapshot, log.start)?.snapshot ?? snapshot, { replication })
  if (selected && !selected.ok) throw new UsageError(selected.error)
  const formatPath = (path: string) =>
    baseName(path) === pastedFileName ? source : host.formatPath(workspace?.root ?? '', path)
  return explainLog(log, snapshot, { replication, formatPath })
}

/** Problems with the files are left to `check`. */
function loadWorkingDirectory(host: CliHost): LoadedWorkspace | undefined {
  const request = { paths: [], cassandra: undefined, config: undefined }
  if (listOwnWorkspaces(['.'], request, host).length === 0) return undefined
  try {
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
