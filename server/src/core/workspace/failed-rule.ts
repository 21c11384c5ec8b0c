/**
 * A rule that throws is a fault of Foretell. It costs what this rule had to say and nothing else, and it is said: a
 * judgement with a hole is not taken for a whole one.
 */

import type { Deployment } from '../deployments/deployment.ts'
import { maxDeclaredNodes, TooManyNodesError } from '../deployments/node-limit.ts'
import type { RawFinding } from '../findings/finding.ts'
import { createFinding } from '../findings/finding-of-report.ts'
import { type Entity, fileEntity } from '../model/thing.ts'
import { createInternalErrorViolation, createTooManyNodesViolation } from '../rules/failure-of-rule.ts'
import type { AnyRule, RuleScope, RuleSubjects } from '../rules/rule.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import { baseName } from '../source/source-file.ts'
import { createSpan, type Span } from '../source/span.ts'
import type { ParsedFile, UnrecognizedFile } from '../syntax/parsed-file.ts'

export const failedRuleId = 'internal/rule-failed'

/** What is said in the place of a rule that failed. */
export function createRuleErrorFinding(
  rule: AnyRule,
  error: unknown,
  span: Span,
  entities: readonly Entity[],
): RawFinding {
  return {
    ...createFinding(rule, createInternalErrorViolation(`rule ${rule.id}`, error, span), entities),
    rule: failedRuleId,
  }
}

/** What is said of the files whose readers failed. */
export function listParserErrorFindings(files: readonly ParsedFile[]): readonly RawFinding[] {
  return files.flatMap(file =>
    file.kind === 'unrecognised' && file.error !== undefined ? [createParserErrorFinding(file)] : [],
  )
}

const parserPseudoRule = { id: 'reader of files', effects: ['informs'], certainty: 'proven' } as const

/** What is said of the forms of deployments whose readers gave up. */
export function listDeploymentErrorFindings(deployments: readonly Deployment[]): readonly RawFinding[] {
  return deployments.flatMap(({ scope, readError }) => {
    if (!readError) return []
    const span = resolveOrigin(readError.span)
    const violation =
      readError.error instanceof TooManyNodesError
        ? createTooManyNodesViolation(scope, maxDeclaredNodes, span)
        : createInternalErrorViolation(`reader of ${scope}`, readError.error, span)
    return { ...createFinding(parserPseudoRule, violation, [fileEntity(span.file)]), rule: failedRuleId }
  })
}

function createParserErrorFinding({ file, error }: UnrecognizedFile): RawFinding {
  const violation = createInternalErrorViolation(`reader of ${baseName(file.path)}`, error, createSpan(file, 0, 0))
  return { ...createFinding(parserPseudoRule, violation, [fileEntity(file)]), rule: failedRuleId }
}

/** Where a subject begins. */
export function getSubjectSpan<S extends RuleScope>(scope: S, subject: RuleSubjects[S]): Span {
  const spanGetters: { readonly [K in RuleScope]: (subject: RuleSubjects[K]) => Span } = {
    file: ({ parsed }) => createSpan(parsed.file, 0, 0),
    node: ({ span }) => span,
    datacenter: ({ nodes }) => nodes[0]!.span,
    cluster: ({ nodes }) => nodes[0]!.span,
    keyspace: ({ statement }) => statement,
    mesh: ({ interfaces }) => interfaces[0]!.span,
    foretell: ({ config }) => createSpan(config.file!, 0, 0),
    change: ({ after }) => after.nodes[0]!.span,
  }
  return spanGetters[scope](subject)
}

/** Each rule that failed is said once, at the first place; `failed` are the names of all. */
export function deduplicateInternalErrors(findings: readonly RawFinding[]): {
  readonly findings: readonly RawFinding[]
  readonly failedRules: readonly string[]
} {
  const failedRules = new Set<string>()
  const kept = findings.filter(({ rule, cause = '' }) => {
    if (rule !== failedRuleId) return true
    const isNew = !failedRules.has(cause)
    failedRules.add(cause)
    return isNew
  })
  return { findings: failedRules.size === 0 ? findings : kept, failedRules: [...failedRules] }
}
