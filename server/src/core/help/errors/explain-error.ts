/** Explains an error message, a log or a stack trace: what it means, its likely causes, and the findings behind it. */
import { unique } from '../../collections/lists.ts'
import type { Finding } from '../../findings/finding.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { ErrorFacts } from './error-facts.ts'
import type { KnownCause } from './known-error.ts'
import type { ErrorReading as RecognizedError } from './recognize-error.ts'

export { recognizeError } from './recognize-error.ts'
export type { RecognizedError }

export interface ErrorExplanation {
  readonly meaning: string
  readonly findings: readonly Finding[]
  readonly causes: readonly KnownCause[]
}

export type ExplainedWorkspace = Pick<Snapshot, 'findings' | 'clusters'>

const maxShown = 3

/** Ranks the causes by what the workspace shows, and selects the findings that can cause the error. */
export function explainError(
  { meaning, facts, causes }: RecognizedError,
  workspace: ExplainedWorkspace | undefined,
): ErrorExplanation {
  const relevant = (workspace?.findings ?? []).filter(finding => !concernsOtherKeyspace(finding, facts))
  const listFindings = ({ rules = [] }: KnownCause) => rules.flatMap(id => relevant.filter(({ rule }) => rule === id))
  const rank = (known: KnownCause) => Number(listFindings(known).length === 0)
  const ranked = [...causes].sort((a, b) => rank(a) - rank(b))
  const named = new Set([facts.keyspace, facts.datacenter, ...facts.addresses])
  const isNamed = (finding: Finding) => Number(listNames(finding, '').some(name => named.has(name)))
  const findings = unique(ranked.flatMap(listFindings)).sort((a, b) => isNamed(b) - isNamed(a))
  return { meaning, findings: findings.slice(0, maxShown), causes: ranked.slice(0, maxShown) }
}

function concernsOtherKeyspace(finding: Finding, { keyspace }: ErrorFacts): boolean {
  if (keyspace === undefined) return false
  const keyspaces = listNames(finding, 'keyspace:')
  return keyspaces.length > 0 && !keyspaces.includes(keyspace)
}

/** Lists the names of a finding's entities, without their kinds and clusters. */
function listNames(finding: Finding, kindPrefix: string): readonly string[] {
  return finding.names().flatMap(name => (name.startsWith(kindPrefix) ? name.split(/[:/]/).slice(-1) : []))
}
