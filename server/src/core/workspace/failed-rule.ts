/**
 * A rule that throws is a fault of Foretell. It costs what this rule had to say and nothing else, and it is said: a
 * judgement with a hole is not taken for a whole one.
 */

import type { Deployment } from '../deployments/deployment.ts'
import { mostDeclaredNodes, TooManyNodes } from '../deployments/node-limit.ts'
import type { UnnamedFinding } from '../findings/finding.ts'
import { findingOf } from '../findings/finding-of-report.ts'
import { fileThing, type Thing } from '../model/thing.ts'
import { reportOfFailure, reportOfTooManyNodes } from '../rules/failure-of-rule.ts'
import type { AnyRule, Scope, Subjects } from '../rules/rule.ts'
import { writtenAt } from '../source/rendered-file.ts'
import { baseName } from '../source/source-file.ts'
import { type Span, spanOf } from '../source/span.ts'
import type { ParsedFile, Unrecognised } from '../syntax/parsed-file.ts'

export const failedRuleId = 'internal/rule-failed'

/** What is said in the place of a rule that failed. */
export function failedRule(rule: AnyRule, error: unknown, at: Span, about: readonly Thing[]): UnnamedFinding {
  return { ...findingOf(rule, reportOfFailure(`rule ${rule.id}`, error, at), about), rule: failedRuleId }
}

/** What is said of the files whose readers failed. */
export function failedReaders(files: readonly ParsedFile[]): readonly UnnamedFinding[] {
  return files.flatMap(file => (file.kind === 'unrecognised' && file.failure !== undefined ? [failedReader(file)] : []))
}

const reader = { id: 'reader of files', effects: ['informs'], certainty: 'proven' } as const

/** What is said of the forms of deployments whose readers gave up. */
export function failedDeployments(deployments: readonly Deployment[]): readonly UnnamedFinding[] {
  return deployments.flatMap(({ scope, failure }) => {
    if (!failure) return []
    const at = writtenAt(failure.at)
    const report =
      failure.error instanceof TooManyNodes
        ? reportOfTooManyNodes(scope, mostDeclaredNodes, at)
        : reportOfFailure(`reader of ${scope}`, failure.error, at)
    return { ...findingOf(reader, report, [fileThing(at.file)]), rule: failedRuleId }
  })
}

function failedReader({ file, failure }: Unrecognised): UnnamedFinding {
  const report = reportOfFailure(`reader of ${baseName(file.path)}`, failure, spanOf(file, 0, 0))
  return { ...findingOf(reader, report, [fileThing(file)]), rule: failedRuleId }
}

/** Where a subject begins. */
export function placeOfSubject<S extends Scope>(scope: S, subject: Subjects[S]): Span {
  const place: { readonly [K in Scope]: (one: Subjects[K]) => Span } = {
    file: ({ parsed }) => spanOf(parsed.file, 0, 0),
    node: ({ span }) => span,
    datacenter: ({ nodes }) => nodes[0]!.span,
    cluster: ({ nodes }) => nodes[0]!.span,
    keyspace: ({ statement }) => statement,
    mesh: ({ ends }) => ends[0]!.span,
    foretell: ({ declared }) => spanOf(declared.file!, 0, 0),
    change: ({ after }) => after.nodes[0]!.span,
  }
  return place[scope](subject)
}

/** Each rule that failed is said once, at the first place; `failed` are the names of all. */
export function failuresOnce(found: readonly UnnamedFinding[]): {
  readonly found: readonly UnnamedFinding[]
  readonly failed: readonly string[]
} {
  const failed = new Set<string>()
  const kept = found.filter(({ rule, cause = '' }) => {
    if (rule !== failedRuleId) return true
    const isNew = !failed.has(cause)
    failed.add(cause)
    return isNew
  })
  return { found: failed.size === 0 ? found : kept, failed: [...failed] }
}
