/**
 * What is not shown: findings that a comment, foretell.yaml or a baseline suppresses, and severities that foretell.yaml
 * sets. Suppressions police themselves: those without effect, out of date or of unknown rules become findings.
 */

import type { ProjectConfig, SuppressionConfig } from '../model/project-config/declared.ts'
import { getSuppressionComments, type SuppressionComment } from '../model/project-config/suppression-comment.ts'
import { fileEntity } from '../model/thing.ts'
import { allRules } from '../rules/all-rules.ts'
import type { AnyRule, Severity, Violation } from '../rules/rule.ts'
import expired, { reportExpiredSuppression } from '../rules/suppressions/expired.ts'
import needless, { reportAmbiguousSuppression, reportUnusedSuppression } from '../rules/suppressions/needless.ts'
import unknownRule, { reportPatternMatchingError, reportUnknownRule } from '../rules/suppressions/unknown-rule.ts'
import withoutReason from '../rules/suppressions/without-reason.ts'
import { offsetToPosition } from '../source/line-index.ts'
import type { Span } from '../source/span.ts'
import { findClosestName } from '../strings/nearest-name.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { applyBaseline, type UnusedBaselineEntry } from './baseline.ts'
import type { Finding, RawFinding } from './finding.ts'
import { createFinding, identifyFindings } from './finding-of-report.ts'
import { ruleById } from './rule-by-id.ts'
import { createEntityResolver, getLastNameSegment } from './thing-names.ts'

/** Where findings were found, as far as suppressions go by it. */
export interface SuppressionContext {
  readonly files: readonly ParsedFile[]
  readonly config: ProjectConfig
  /** `YYYY-MM-DD`; without it nothing expires. */
  readonly today: string | undefined
  /** Rules over several files did not run: suppressions of them are not needless. */
  readonly isolated: boolean
  /** `kind:path` of everything a finding is about or concerns. */
  readonly listEntityNames: (finding: RawFinding) => readonly string[]
}

/** What is not shown, and why. */
interface HiddenFinding<F extends RawFinding> {
  readonly finding: F
  /** By a comment; else by foretell.yaml. */
  readonly isInSource: boolean
  readonly reason: string
}
export type SuppressedFinding = HiddenFinding<Finding>

export interface SuppressionResult {
  readonly shown: readonly RawFinding[]
  readonly suppressed: readonly HiddenFinding<RawFinding>[]
}

/** One suppression, wherever it is written. */
interface Suppression {
  readonly rule: string
  readonly until: string | undefined
  /** Where it is reported. */
  readonly span: Span
  readonly idSpan: Span | undefined
  readonly removal: Span | undefined
  readonly isInSource: boolean
  readonly reason: string
  covers(finding: RawFinding): boolean
  /** The names that its entity may mean, where it means more than one thing. */
  readonly ambiguousNames?: readonly string[]
}

const ruleGroups = new Set(allRules.map(rule => rule.id.slice(0, rule.id.indexOf('/'))))
const suppressionRuleIds = new Set([expired.id, needless.id, unknownRule.id, withoutReason.id])

/**
 * The findings that are shown, and what is wrong with the suppressions themselves. Each place of a fault is suppressed
 * by itself: a comment covers its line, not the same fault of another host.
 */
export function applySuppressions(findings: readonly RawFinding[], context: SuppressionContext): SuppressionResult {
  const { config } = context
  const violations: RuleViolation[] = []
  const suppressed: HiddenFinding<RawFinding>[] = []
  let shown = findings.filter(finding => resolveSeverity(config, finding) !== 'off')
  for (const suppression of collectSuppressions(findings, context)) {
    const hidden = applySuppression(suppression, shown, context, violations)
    if (hidden.size > 0) shown = shown.filter(finding => !hidden.has(finding))
    const { isInSource, reason } = suppression
    for (const finding of hidden) suppressed.push({ finding, isInSource, reason })
  }
  for (const [id, severity] of config.rules)
    if (!isKnownRule(id))
      violations.push([unknownRule, reportUnknownRule(severity.span, id, suggestRuleId(id), severity.span)])
  const remaining = [...shown, ...violations.map(toFinding)]
  return { shown: remaining.flatMap(finding => applySeverity(config, finding)), suppressed }
}

/** What the baseline that foretell.yaml names does not know. */
export function applyConfiguredBaseline(
  findings: readonly Finding[],
  { files, config }: Pick<SuppressionContext, 'files' | 'config'>,
): readonly Finding[] {
  const baseline = findBaselineFile(files, config)
  if (!baseline) return findings
  const result = applyBaseline(findings, baseline)
  const unusedFindings = reportUnusedBaselineEntries(result.unused)
  return [...result.shown, ...unusedFindings.flatMap(finding => applySeverity(config, finding))]
}

type RuleViolation = readonly [AnyRule, Violation]

const toFinding = ([rule, violation]: RuleViolation) =>
  createFinding(rule, violation, [fileEntity(violation.span.file)])

/** Entries of a baseline that know nothing any more, as findings. They are about a file, whose name needs no model. */
export function reportUnusedBaselineEntries(entries: readonly UnusedBaselineEntry[]): readonly Finding[] {
  const findings = entries.map(({ span, rule }) =>
    toFinding([needless, reportUnusedSuppression(span, rule, undefined)]),
  )
  return identifyFindings(
    findings.map(finding => ({ occurrences: [finding], sharedEntity: undefined })),
    createEntityResolver({ clusters: [], nodes: [], templates: [] }),
  )
}

/** What one suppression hides; what is wrong with it is added to the reports. */
function applySuppression(
  suppression: Suppression,
  shown: readonly RawFinding[],
  { today, isolated }: SuppressionContext,
  violations: RuleViolation[],
): ReadonlySet<RawFinding> {
  const { rule, span, until } = suppression
  if (rule === '') return noFindings
  if (!isKnownRule(rule)) {
    violations.push([
      unknownRule,
      reportUnknownRule(suppression.idSpan ?? span, rule, suggestRuleId(rule), suppression.idSpan),
    ])
    return noFindings
  }
  if (suppression.ambiguousNames) {
    violations.push([needless, reportAmbiguousSuppression(span, suppression.ambiguousNames)])
    return noFindings
  }
  const hidden = shown.filter(
    finding => !suppressionRuleIds.has(finding.rule) && matchesRule(rule, finding.rule) && suppression.covers(finding),
  )
  if (until !== undefined && today !== undefined && today > until) {
    violations.push([expired, reportExpiredSuppression(span, until, hidden.length)])
    return noFindings
  }
  const error = isPattern(rule) ? hidden.find(finding => finding.severity === 'error') : undefined
  if (error) violations.push([unknownRule, reportPatternMatchingError(span, rule, error.rule)])
  else if (hidden.length === 0 && !matchesChangeRule(rule) && !(isolated && !runsInIsolation(rule)))
    violations.push([needless, reportUnusedSuppression(span, rule, suppression.removal)])
  return new Set(error ? hidden.filter(finding => finding.severity !== 'error') : hidden)
}

const noFindings: ReadonlySet<RawFinding> = new Set()

function collectSuppressions(
  findings: readonly RawFinding[],
  { files, config, listEntityNames }: SuppressionContext,
): readonly Suppression[] {
  const suppressions: Suppression[] = []
  for (const { kind, file } of files)
    if (kind !== 'unrecognised')
      for (const comment of getSuppressionComments(file)) suppressions.push(fromComment(comment))
  const nameIndex = config.suppress.some(({ entity }) => entity !== undefined)
    ? indexByLastSegment(findings, listEntityNames)
    : new Map<string, ReadonlySet<string>>()
  for (const entry of config.suppress) suppressions.push(fromConfigEntry(entry, nameIndex, listEntityNames))
  return suppressions
}

function fromComment(comment: SuppressionComment): Suppression {
  return {
    rule: comment.rule,
    until: comment.until,
    span: comment.span,
    idSpan: comment.ruleSpan,
    removal: comment.lineSpan,
    isInSource: true,
    reason: comment.reason,
    covers: ({ span }) =>
      span.file === comment.file &&
      (comment.wholeFile || offsetToPosition(span.file, span.start).line === comment.targetLine),
  }
}

/** By its whole name, `node:prod/db1`, or by the last part of it where only one thing has that. */
function fromConfigEntry(
  { rule, until, span, entity, reason = '' }: SuppressionConfig,
  nameIndex: ReadonlyMap<string, ReadonlySet<string>>,
  listEntityNames: SuppressionContext['listEntityNames'],
): Suppression {
  const base = { rule, until, span, idSpan: undefined, removal: undefined, isInSource: false, reason }
  if (entity === undefined) return { ...base, covers: () => true }
  const fullNames = [...(nameIndex.get(entity) ?? [entity])]
  return {
    ...base,
    covers: finding => listEntityNames(finding).includes(fullNames[0]!),
    ...(fullNames.length > 1 ? { ambiguousNames: fullNames.sort() } : {}),
  }
}

/** Of everything that findings are about, the names by their last part. */
function indexByLastSegment(
  findings: readonly RawFinding[],
  listEntityNames: SuppressionContext['listEntityNames'],
): Map<string, Set<string>> {
  const index = new Map<string, Set<string>>()
  for (const finding of findings)
    for (const name of listEntityNames(finding)) {
      const segment = getLastNameSegment(name)
      index.set(segment, (index.get(segment) ?? new Set()).add(name))
    }
  return index
}

const isPattern = (id: string) => !ruleById.has(id)
const isKnownRule = (id: string) => ruleById.has(id) || id === '*' || ruleGroups.has(id.replace(/\/\*$/, ''))
const matchesRule = (id: string, rule: string) =>
  id === rule || id === '*' || (isPattern(id) && rule.startsWith(`${id.replace(/\/\*$/, '')}/`))
const runsInIsolation = (id: string) => ['file', 'node', 'keyspace'].includes(ruleById.get(id)?.scope ?? '')
/** Asked only where two revisions are compared: a suppression of such a rule is never needless. */
const matchesChangeRule = (id: string) =>
  allRules.some(({ scope, id: ruleId }) => scope === 'change' && matchesRule(id, ruleId))
const suggestRuleId = (id: string) => findClosestName(id, ruleById.keys())

/** The severity that foretell.yaml gives a finding's rule or group, else its own. */
function resolveSeverity(config: ProjectConfig, finding: RawFinding): Severity | 'off' {
  if (config.rules.size === 0) return finding.severity
  const group = finding.rule.slice(0, finding.rule.indexOf('/'))
  const configured = config.rules.get(finding.rule) ?? config.rules.get(group) ?? config.rules.get(`${group}/*`)
  return (configured?.value as Severity | 'off' | undefined) ?? finding.severity
}

/** None where foretell.yaml turns its rule off. */
function applySeverity<F extends RawFinding>(config: ProjectConfig, finding: F): readonly F[] {
  const severity = resolveSeverity(config, finding)
  if (severity === 'off') return []
  return [severity === finding.severity ? finding : { ...finding, severity }]
}

function findBaselineFile(files: readonly ParsedFile[], config: ProjectConfig) {
  const path = config.files.find(({ purpose }) => purpose === 'baseline')?.path
  return files.find(({ file }) => file.path === path && file.readError === undefined)?.file
}
