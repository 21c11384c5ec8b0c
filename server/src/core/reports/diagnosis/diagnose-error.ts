/** Joins an error message to a workspace: the failure behind its numbers, its findings and lines, and its causes. */

import type { FindingOccurrence } from '../../findings/finding.ts'
import type { KnownCause } from '../../help/errors/known-error.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { isDeploymentDefault, resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { judgeCause } from './cause-evidence.ts'
import { type MatchingFindings, matchFindings } from './matching-findings.ts'
import type { Evidence } from './membership-evidence.ts'
import { isNamedNode } from './membership-evidence.ts'
import { createLineScorer, findNamedLines } from './message-words.ts'
import { checkQuotedStatement } from './quoted-statement-check.ts'
import { diagnoseRequest, type RequestDiagnosis } from './request-shortages.ts'

export interface Diagnosis {
  readonly error: ErrorReading
  readonly request: RequestDiagnosis | undefined
  readonly findings: MatchingFindings
  /** The lines that the message names. Empty if a finding or the replicas explain it. */
  readonly lines: readonly Span[]
  /** The causes that the workspace does not disprove, the most likely one first. */
  readonly causes: readonly KnownCause[]
  /** The workspace proves all of them. */
  readonly isProven: boolean
  /** The mistakes in the statement that the message quotes. */
  readonly statementFindings: readonly FindingOccurrence[]
  /**
   * The error means that nodes are down, and saved output shows all as up. Errors of requests have shortages instead.
   */
  readonly contradictsState: boolean
}

/** A finding of one of its rules adds `findingWeight` to a cause. */
const weights: { readonly [E in Evidence]: number } = {
  proven: 8,
  supported: 1,
  undecided: 0,
  doubted: -1,
  disproved: 0,
}
const findingWeight = 4

/** `replication` replaces that of the schema, as in a simulation. */
export function diagnoseError(error: ErrorReading, snapshot: Snapshot, replication?: string): Diagnosis {
  const { facts } = error
  // The log shows a run without any error or warning to explain.
  if (error.run?.subject === 'none')
    return {
      error,
      request: undefined,
      findings: { causing: [], ofKind: [], named: [] },
      lines: [],
      causes: error.causes,
      isProven: false,
      statementFindings: [],
      contradictsState: false,
    }

  const request = diagnoseRequest(snapshot, error, replication)
  const shortages = request?.shortages ?? []

  // A timeout can have other causes beside the nodes that are down.
  const isSettled = (request?.isShown && error.kind !== 'timeout') || facts.mismatch !== undefined
  const judged = error.causes
    .map(cause => ({ cause, evidence: judgeCause(cause.tag, { snapshot, facts, request }) }))
    .filter(({ evidence }) => evidence !== 'disproved')
  const proven = judged.filter(({ evidence }) => evidence === 'proven')
  const remaining = isSettled && proven.length > 0 ? proven : judged

  // If the keyspaces that fit the numbers have a known replication, only their findings count. Otherwise the keyspace
  // comes from the message, if it names one.
  const score = createLineScorer(error)
  const isStated = shortages.length > 0 && shortages.every(({ isAssumed }) => !isAssumed)
  const keyspaces = isStated ? shortages.map(({ request }) => request.keyspace) : [facts.keyspace ?? []].flat()
  // The simulation has shown whether the nodes that are down matter to this request.
  const areDownNodesHarmless =
    shortages.length > 0 && shortages.every(({ state, hasClients }) => state === 'unknown' || !hasClients)
  const rules = remaining
    .flatMap(({ cause }) => cause.rules)
    .filter(id => !areDownNodesHarmless || id !== 'live/nodes-down')
  const findings = matchFindings(snapshot, { error, causeRules: rules, keyspaces, score })

  const rank = ({ cause, evidence }: (typeof judged)[number]): number =>
    weights[evidence] + findingWeight * Number(findings.causing.some(({ rule }) => cause.rules.includes(rule)))
  const causes = remaining.toSorted((a, b) => rank(b) - rank(a)).map(({ cause }) => cause)

  // The first cause of the error is that nodes are down, but the saved output shows every node as up.
  const statementFindings = checkQuotedStatement(snapshot, error)
  const contradictsState = !request && judged[0]?.cause.tag === 'nodes-down' && judged[0].evidence === 'doubted'
  const common = { error, request, causes, isProven: remaining === proven, statementFindings, contradictsState }

  // The words of a failed request, such as its level, are on many lines that have nothing to do with it.
  if (facts.level !== undefined || request) return { ...common, findings: { ...findings, named: [] }, lines: [] }
  // Single lines are the last resort, for an error that no finding explains.
  if (findings.causing.length + statementFindings.length > 0) return { ...common, findings, lines: [] }
  const rpcLines = causes.some(({ tag }) => tag === 'wrong-port') ? findRpcAddressLines(snapshot, error) : []
  return { ...common, findings, lines: rpcLines.length > 0 ? rpcLines : findNamedLines(snapshot, score) }
}

/** The address that a client tried is often on the line of `listen_address`, but `rpc_address` decides. */
function findRpcAddressLines({ nodes }: Snapshot, { facts }: ErrorReading): readonly Span[] {
  const named = nodes.filter(node => isNamedNode(node, facts))
  return (nodes.length === 1 ? nodes : named).flatMap(({ addresses }) => {
    const span = findFactSpan(addresses.rpc)
    return span && !isDeploymentDefault(span) ? resolveOrigin(span) : []
  })
}
