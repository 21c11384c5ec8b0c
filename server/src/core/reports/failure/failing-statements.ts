/** The lines of the applications whose requests do not succeed during a failure. */

import type { ConsistencyLevel, RequestOperation } from '../../analysis/requests/consistency-level.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import type { StatementUse } from '../../model/client/statement-uses.ts'
import { type Verdict, verdictOrder } from '../../simulation/assessment/assess-request.ts'
import type { Assessment, RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnDatacenter, rankByDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { buildReportListBlock, type ReportBlock } from '../document.ts'

export interface FailingStatement {
  readonly file: string
  /** One-based. */
  readonly line: number
  readonly keyspace: string
  readonly operation: RequestOperation
  readonly level: ConsistencyLevel
  /** The datacenters from which it does not succeed. */
  readonly clients: readonly string[]
  /** `fails` or `unknown`. */
  readonly result: Verdict
  /** Such as `transaction on coupons at SERIAL`. It never quotes the statement, which may hold a secret. */
  readonly says: string
}

const nouns: { readonly [O in RequestOperation]: string } = {
  read: 'read',
  write: 'write',
  lwt: 'transaction',
  counter: 'counter write',
  batch: 'logged batch',
  scan: 'scan',
  truncate: 'truncation',
}

function describeUse(
  { statement, operation, level, commitLevel, hasDefaultSerialLevel }: StatementUse,
  { outcome, hasNoCoordinator }: RequestResult,
): string {
  if (!statement) return `statements at ${level}`
  const noun = statement.queryClass.reach === 'index' ? 'index query' : nouns[operation]
  const table = statement.table === undefined ? '' : ` on ${statement.table}`
  if (operation === 'truncate') return `TRUNCATE${table}`
  // SERIAL counts the replicas of the whole cluster, so a shortage in one datacenter is that of the commit.
  const isLocal =
    level === 'SERIAL' && !hasNoCoordinator && outcome.required.some(({ datacenter }) => datacenter !== null)
  const mayNeedMore = commitLevel && (isLocal || !/^(?:LOCAL_|ONE|ANY)/.test(commitLevel))
  return `${noun}${table} at ${level}${hasDefaultSerialLevel ? ' (the default)' : ''}${mayNeedMore ? `, committed at ${commitLevel}` : ''}`
}

/** A statement that fails only because its client has no node left comes after those that fail for their level. */
export const listFailingStatements = ({ results }: Assessment): readonly FailingStatement[] =>
  collectStatements(results, ({ hasNoCoordinator }) => Number(hasNoCoordinator))

/**
 * Lists the statements for people, starting with those of clients that keep their datacenter. Those whose client only
 * loses its own are left to `verbose`.
 */
export function listShownStatements({ results }: Assessment, verbose = false): readonly FailingStatement[] {
  const isHidden = (request: RequestResult): boolean => !verbose && losesOnlyOwnDatacenter(request)
  return collectStatements(
    results.map(request => (isHidden(request) ? { ...request, result: 'ok' } : request)),
    rankByDatacenter,
  )
}

function collectStatements(
  results: readonly RequestResult[],
  rankClient: (request: RequestResult) => number,
): readonly FailingStatement[] {
  const entries = results.flatMap(request =>
    (request.statements ?? []).map(use => {
      const { file, start } = use.statement?.code.span ?? use.span
      const rank = 3 * verdictOrder.indexOf(request.result) + rankClient(request)
      return { request, use, rank, file: file.path, line: offsetToPosition(file, start).line + 1 }
    }),
  )
  entries.sort((a, b) => a.rank - b.rank || compareAscending(a.file, b.file) || a.line - b.line)
  return [...groupBy(entries, ({ file, line }) => `${line} ${file}`).values()].flatMap(group => {
    const { request, use, file, line } = group[0]!
    const { keyspace, operation, level, result, outcome } = request
    if (result === 'ok') return []
    const clients = unique(group.flatMap(other => (other.request.result === result ? other.request.client : [])))
    const says = [
      describeUse(use, request),
      group.some(other => !clients.includes(other.request.client)) && `from ${formatList(clients)}`,
      result === 'unknown' ? 'may fail' : outcome.verdict === 'partial' && operation !== 'scan' && 'for some keys',
    ]
    return { file, line, keyspace, operation, level, clients, result, says: says.filter(Boolean).join(', ') }
  })
}

const maxStatements = 5

export function buildFailingStatementBlocks(
  statements: readonly FailingStatement[],
  verbose: boolean,
  formatPath = (path: string) => path,
): readonly ReportBlock[] {
  const shown = verbose ? statements : statements.slice(0, maxStatements)
  const omitted = statements.length - shown.length
  return buildReportListBlock(`Statements that ${statements[0]?.result === 'fails' ? 'fail' : 'may fail'}`, [
    ...shown.map(({ file, line, says }) => `${formatPath(file)}:${line}: ${says}`),
    ...(omitted > 0 ? [`${omitted} more. Use \`--verbose\` to see all.`] : []),
  ])
}
