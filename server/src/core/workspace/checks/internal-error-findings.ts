/**
 * Findings for exceptions in rules and parsers.
 *
 * A rule that throws is a bug in Foretell. Only that rule's findings are lost, and the error is reported so that an
 * incomplete result is not mistaken for a complete one.
 */

import type { Deployment } from '../../deployments/deployment.ts'
import { createFinding } from '../../findings/create-finding.ts'
import type { RawFinding } from '../../findings/finding.ts'
import { type Entity, fileEntity } from '../../model/entity.ts'
import { createInternalErrorViolation, createLimitViolation } from '../../rules/internal-errors.ts'
import type { AnyRule, RuleScope, RuleSubjects } from '../../rules/rule.ts'
import { LimitExceededError } from '../../source/limits.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { ParsedFile, UnrecognizedFile } from '../../syntax/parsed-file.ts'

export const internalErrorRuleId = 'internal/rule-failed'

/** Creates the finding that reports an exception in a rule. */
export function createRuleErrorFinding(
  rule: AnyRule,
  error: unknown,
  span: Span,
  entities: readonly Entity[],
): RawFinding {
  return {
    ...createFinding(rule, createInternalErrorViolation(`rule ${rule.id}`, error, span), entities),
    rule: internalErrorRuleId,
  }
}

/** Creates a finding for each file whose parser threw or reached a limit. */
export function listParserErrorFindings(files: readonly ParsedFile[]): readonly RawFinding[] {
  return files.flatMap(file =>
    file.kind === 'unrecognised' && file.error !== undefined
      ? [createParserErrorFinding(file)]
      : listLimitFindings(file),
  )
}

/** Creates the finding for a cassandra.yaml or foretell.yaml that exceeds a limit. */
export function listLimitFindings({ file, problems }: ParsedFile): readonly RawFinding[] {
  for (const problem of problems) {
    if (problem.kind !== 'over-limit') continue
    const error = new LimitExceededError(problem.limit, problem.span)
    const violation = createLimitViolation(`settings in ${baseName(file.path)}`, error, problem.span)
    return [{ ...createFinding(parserPseudoRule, violation, [fileEntity(file)]), rule: internalErrorRuleId }]
  }
  return []
}

const parserPseudoRule = { id: 'reader of files', effects: ['informs'], certainty: 'proven' } as const

/** Creates a finding for each kind of deployment whose reader threw or reached the node limit. */
export function listDeploymentErrorFindings(deployments: readonly Deployment[]): readonly RawFinding[] {
  return deployments.flatMap(({ scope, readError }) => {
    if (!readError) return []
    const span = resolveOrigin(readError.span)
    const violation =
      readError.error instanceof LimitExceededError
        ? createLimitViolation(scope, readError.error, span)
        : createInternalErrorViolation(`reader of ${scope}`, readError.error, span)
    return { ...createFinding(parserPseudoRule, violation, [fileEntity(span.file)]), rule: internalErrorRuleId }
  })
}

function createParserErrorFinding({ file, error }: UnrecognizedFile): RawFinding {
  const violation = createInternalErrorViolation(`reader of ${baseName(file.path)}`, error, createSpan(file, 0, 0))
  return { ...createFinding(parserPseudoRule, violation, [fileEntity(file)]), rule: internalErrorRuleId }
}

/** Returns the span at which a subject starts. */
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

/** Keeps only the first finding for each rule that threw. `failedRules` lists the names of all those rules. */
export function deduplicateInternalErrors(findings: readonly RawFinding[]): {
  readonly findings: readonly RawFinding[]
  readonly failedRules: readonly string[]
} {
  const failedRules = new Set<string>()
  const kept = findings.filter(({ rule, cause }) => {
    if (rule !== internalErrorRuleId || cause === undefined) return true
    const isNew = !failedRules.has(cause)
    failedRules.add(cause)
    return isNew
  })
  return { findings: failedRules.size === 0 ? findings : kept, failedRules: [...failedRules] }
}
