/**
 * The answer that a cluster has never run. The client asks for it and stores it, and the session only holds it. While
 * it holds, the findings are those of `check --not-deployed`, and the comparison leaves that cluster out.
 */

import * as z from 'zod/mini'
import { memoizeWithKey } from '../../core/cache/memoize.ts'
import { unique } from '../../core/collections/lists.ts'
import {
  findUndeployedScope,
  isDisproved,
  ownsFile,
  stateUndeployed,
} from '../../core/workspace/first-start/undeployed-scope.ts'
import { describeRefusal } from '../../core/workspace/mending/describe-mending.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { UndeployedStatement } from '../../core/workspace/workspace-options.ts'
import { countUnsavedFiles } from '../files/open-documents.ts'
import { findReadiness } from '../plans/first-start-page.ts'
import { findJsonStringProperty } from '../protocol/from-lsp.ts'
import type { StatementResponse, UndeployedStatus } from '../protocol/mend-requests.ts'
import { getAnalysis } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

/** Prepares the statement, without making it. Pasted output also shows that a cluster has run. */
export function handleStatementRequest(session: LanguageServerSession, params: unknown): StatementResponse {
  const statement = stateUndeployed(getAnalysis(session).snapshot, findJsonStringProperty(params, 'cluster'))
  if (statement.ok) return { statement: statement.value }

  const { error } = statement
  return {
    problem: describeRefusal(error, path => path),
    ...(error.kind === 'needs-cluster' && { clusters: error.names }),
  }
}

const paramsSchema = z.object({
  statement: z.object({
    name: z.string(),
    nodes: z.array(z.string()),
    otherNodes: z.array(z.string()),
    addresses: z.optional(z.array(z.string())),
  }),
})

/** Anything but a valid statement withdraws the previous one. */
export const parseStatement = (params: unknown): UndeployedStatement | undefined =>
  paramsSchema.safeParse(params).data?.statement

export function describeStatement(session: LanguageServerSession, snapshot: Snapshot): UndeployedStatus | undefined {
  const { undeployed } = session
  if (!undeployed) return undefined
  if (isDisproved(snapshot, undeployed)) return { state: 'has-run' }

  const scope = findUndeployedScope(snapshot, undeployed)
  const name = scope?.cluster?.name
  const ofTexts = findReadiness(snapshot, undeployed, scope?.cluster)
  const readiness = ofTexts === 'ready' && countUnsavedFiles(session, snapshot) > 0 ? 'unsaved' : ofTexts
  return (
    scope && {
      state: 'holds',
      ...(name !== undefined && { cluster: name }),
      ...(readiness && { readiness }),
    }
  )
}

/** Returns the base revision, in which the files of a cluster that has never run are as they are now. */
export function getBaseSnapshot(session: LanguageServerSession): Snapshot | undefined {
  const { base, undeployed } = session
  if (!base) return undefined
  if (!undeployed) return base.workspace.snapshot()

  const { snapshot, files } = getAnalysis(session)
  const committed = base.workspace.snapshot()
  return findUndeployedScope(snapshot, undeployed) ? copyOwnFiles(committed, files, undeployed) : committed
}

const copyOwnFiles = memoizeWithKey(
  (base: Snapshot, current: Snapshot, statement: UndeployedStatement): Snapshot => {
    // A file counts only if neither revision gives it to another cluster. Otherwise deleting one would go unnoticed.
    const isOwnIn = (snapshot: Snapshot, path: string): boolean => {
      const scope = findUndeployedScope(snapshot, statement)
      return !snapshot.parsed.has(path) || (scope !== undefined && ownsFile(scope, path))
    }
    const getText = ({ parsed }: Snapshot, path: string) => parsed.get(path)?.file.text

    const edited = unique([...base.parsed.keys(), ...current.parsed.keys()]).filter(
      path => getText(base, path) !== getText(current, path),
    )
    const own = edited.filter(path => isOwnIn(base, path) && isOwnIn(current, path))
    if (own.length === edited.length) return current
    return own.length === 0 ? base : base.withTexts(new Map(own.map(path => [path, getText(current, path)])), true)
  },
  (base, current, statement) => [base, current, statement],
)
