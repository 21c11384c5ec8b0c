/**
 * What is not shown: findings that a comment, foretell.yaml or a baseline suppresses, and severities that foretell.yaml
 * sets. Suppressions police themselves: those without effect, out of date or of unknown rules become findings.
 */

import type { Declared, DeclaredSuppression } from '../model/project-config/declared.ts'
import { type SuppressionComment, suppressionComments } from '../model/project-config/suppression-comment.ts'
import { fileThing } from '../model/thing.ts'
import { allRules } from '../rules/all-rules.ts'
import type { AnyRule, Report, Severity } from '../rules/rule.ts'
import expired, { expiredReport } from '../rules/suppressions/expired.ts'
import needless, { ambiguousReport, needlessReport } from '../rules/suppressions/needless.ts'
import unknownRule, { patternOverErrorReport, unknownRuleReport } from '../rules/suppressions/unknown-rule.ts'
import withoutReason from '../rules/suppressions/without-reason.ts'
import { positionAt } from '../source/line-index.ts'
import type { Span } from '../source/span.ts'
import { nearestName } from '../strings/nearest-name.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { applyBaseline, type NeedlessEntry } from './baseline.ts'
import type { Finding, UnnamedFinding } from './finding.ts'
import { findingOf, nameFindings } from './finding-of-report.ts'
import { ruleById } from './rule-by-id.ts'
import { lastPart, namesOfModel } from './thing-names.ts'

/** Where findings were found, as far as suppressions go by it. */
export interface SuppressionContext {
  readonly files: readonly ParsedFile[]
  readonly declared: Declared
  /** `YYYY-MM-DD`; without it nothing expires. */
  readonly today: string | undefined
  /** Rules over several files did not run: suppressions of them are not needless. */
  readonly isolated: boolean
  /** `kind:path` of everything a finding is about or concerns. */
  readonly namesOf: (finding: UnnamedFinding) => readonly string[]
}

/** What is not shown, and why. */
interface HiddenFinding<F extends UnnamedFinding> {
  readonly finding: F
  /** By a comment; else by foretell.yaml. */
  readonly isInSource: boolean
  readonly reason: string
}
export type SuppressedFinding = HiddenFinding<Finding>

export interface Suppressed {
  readonly shown: readonly UnnamedFinding[]
  readonly suppressed: readonly HiddenFinding<UnnamedFinding>[]
}

/** One suppression, wherever it is written. */
interface Suppression {
  readonly rule: string
  readonly until: string | undefined
  /** Where it is reported. */
  readonly at: Span
  readonly idSpan: Span | undefined
  readonly removal: Span | undefined
  readonly isInSource: boolean
  readonly reason: string
  covers(finding: UnnamedFinding): boolean
  /** The names that its entity may mean, where it means more than one thing. */
  readonly ambiguous?: readonly string[]
}

const groups = new Set(allRules.map(rule => rule.id.slice(0, rule.id.indexOf('/'))))
const policing = new Set([expired.id, needless.id, unknownRule.id, withoutReason.id])

/**
 * The findings that are shown, and what is wrong with the suppressions themselves. Each place of a fault is suppressed
 * by itself: a comment covers its line, not the same fault of another host.
 */
export function applySuppressions(findings: readonly UnnamedFinding[], context: SuppressionContext): Suppressed {
  const { declared } = context
  const reports: Reported[] = []
  const suppressed: HiddenFinding<UnnamedFinding>[] = []
  let shown = findings.filter(finding => severityIn(declared, finding) !== 'off')
  for (const suppression of suppressionsIn(findings, context)) {
    const hidden = applyOne(suppression, shown, context, reports)
    if (hidden.size > 0) shown = shown.filter(finding => !hidden.has(finding))
    const { isInSource, reason } = suppression
    for (const finding of hidden) suppressed.push({ finding, isInSource, reason })
  }
  for (const [id, severity] of declared.rules)
    if (!isKnown(id)) reports.push([unknownRule, unknownRuleReport(severity.span, id, nearestRule(id), severity.span)])
  const left = [...shown, ...reports.map(findingOfReported)]
  return { shown: left.flatMap(finding => withSeverityOf(declared, finding)), suppressed }
}

/** What the baseline that foretell.yaml names does not know. */
export function applyDeclaredBaseline(
  findings: readonly Finding[],
  { files, declared }: Pick<SuppressionContext, 'files' | 'declared'>,
): readonly Finding[] {
  const baseline = baselineOf(files, declared)
  if (!baseline) return findings
  const known = applyBaseline(findings, baseline)
  const own = needlessBaselineFindings(known.needless)
  return [...known.shown, ...own.flatMap(finding => withSeverityOf(declared, finding))]
}

type Reported = readonly [AnyRule, Report]

const findingOfReported = ([rule, report]: Reported) => findingOf(rule, report, [fileThing(report.at.file)])

/** Entries of a baseline that know nothing any more, as findings. They are about a file, whose name needs no model. */
export function needlessBaselineFindings(entries: readonly NeedlessEntry[]): readonly Finding[] {
  const found = entries.map(({ at, rule }) => findingOfReported([needless, needlessReport(at, rule, undefined)]))
  return nameFindings(
    found.map(finding => ({ places: [finding], oddOneOut: undefined })),
    namesOfModel({ clusters: [], nodes: [], templates: [] }),
  )
}

/** What one suppression hides; what is wrong with it is added to the reports. */
function applyOne(
  suppression: Suppression,
  shown: readonly UnnamedFinding[],
  { today, isolated }: SuppressionContext,
  reports: Reported[],
): ReadonlySet<UnnamedFinding> {
  const { rule, at, until } = suppression
  if (rule === '') return nothing
  if (!isKnown(rule)) {
    reports.push([
      unknownRule,
      unknownRuleReport(suppression.idSpan ?? at, rule, nearestRule(rule), suppression.idSpan),
    ])
    return nothing
  }
  if (suppression.ambiguous) {
    reports.push([needless, ambiguousReport(at, suppression.ambiguous)])
    return nothing
  }
  const hidden = shown.filter(
    finding => !policing.has(finding.rule) && means(rule, finding.rule) && suppression.covers(finding),
  )
  if (until !== undefined && today !== undefined && today > until) {
    reports.push([expired, expiredReport(at, until, hidden.length)])
    return nothing
  }
  const error = isPattern(rule) ? hidden.find(finding => finding.severity === 'error') : undefined
  if (error) reports.push([unknownRule, patternOverErrorReport(at, rule, error.rule)])
  else if (hidden.length === 0 && !isOfChanges(rule) && !(isolated && !isJudgedAlone(rule)))
    reports.push([needless, needlessReport(at, rule, suppression.removal)])
  return new Set(error ? hidden.filter(finding => finding.severity !== 'error') : hidden)
}

const nothing: ReadonlySet<UnnamedFinding> = new Set()

function suppressionsIn(
  findings: readonly UnnamedFinding[],
  { files, declared, namesOf }: SuppressionContext,
): readonly Suppression[] {
  const suppressions: Suppression[] = []
  for (const { kind, file } of files)
    if (kind !== 'unrecognised')
      for (const comment of suppressionComments(file)) suppressions.push(fromComment(comment))
  const entities = declared.suppress.some(({ entity }) => entity !== undefined)
    ? namesByLastPart(findings, namesOf)
    : new Map<string, ReadonlySet<string>>()
  for (const entry of declared.suppress) suppressions.push(fromDeclared(entry, entities, namesOf))
  return suppressions
}

function fromComment(comment: SuppressionComment): Suppression {
  return {
    rule: comment.rule,
    until: comment.until,
    at: comment.span,
    idSpan: comment.ruleSpan,
    removal: comment.line,
    isInSource: true,
    reason: comment.reason,
    covers: ({ span }) =>
      span.file === comment.file && (comment.wholeFile || positionAt(span.file, span.start).line === comment.covers),
  }
}

/** By its whole name, `node:prod/db1`, or by the last part of it where only one thing has that. */
function fromDeclared(
  { rule, until, span, entity, reason = '' }: DeclaredSuppression,
  entities: ReadonlyMap<string, ReadonlySet<string>>,
  namesOf: SuppressionContext['namesOf'],
): Suppression {
  const written = { rule, until, at: span, idSpan: undefined, removal: undefined, isInSource: false, reason }
  if (entity === undefined) return { ...written, covers: () => true }
  const meant = [...(entities.get(entity) ?? [entity])]
  return {
    ...written,
    covers: finding => namesOf(finding).includes(meant[0]!),
    ...(meant.length > 1 ? { ambiguous: meant.sort() } : {}),
  }
}

/** Of everything that findings are about, the names by their last part. */
function namesByLastPart(
  findings: readonly UnnamedFinding[],
  namesOf: SuppressionContext['namesOf'],
): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>()
  for (const finding of findings)
    for (const name of namesOf(finding)) {
      const part = lastPart(name)
      found.set(part, (found.get(part) ?? new Set()).add(name))
    }
  return found
}

const isPattern = (id: string) => !ruleById.has(id)
const isKnown = (id: string) => ruleById.has(id) || id === '*' || groups.has(id.replace(/\/\*$/, ''))
const means = (id: string, rule: string) =>
  id === rule || id === '*' || (isPattern(id) && rule.startsWith(`${id.replace(/\/\*$/, '')}/`))
const isJudgedAlone = (id: string) => ['file', 'node', 'keyspace'].includes(ruleById.get(id)?.scope ?? '')
/** Asked only where two revisions are compared: a suppression of such a rule is never needless. */
const isOfChanges = (id: string) => allRules.some(({ scope, id: own }) => scope === 'change' && means(id, own))
const nearestRule = (id: string) => nearestName(id, ruleById.keys())

/** The severity that foretell.yaml gives a finding's rule or group, else its own. */
function severityIn(declared: Declared, finding: UnnamedFinding): Severity | 'off' {
  if (declared.rules.size === 0) return finding.severity
  const group = finding.rule.slice(0, finding.rule.indexOf('/'))
  const set = declared.rules.get(finding.rule) ?? declared.rules.get(group) ?? declared.rules.get(`${group}/*`)
  return (set?.value as Severity | 'off' | undefined) ?? finding.severity
}

/** None where foretell.yaml turns its rule off. */
function withSeverityOf<F extends UnnamedFinding>(declared: Declared, finding: F): readonly F[] {
  const severity = severityIn(declared, finding)
  if (severity === 'off') return []
  return [severity === finding.severity ? finding : { ...finding, severity }]
}

function baselineOf(files: readonly ParsedFile[], declared: Declared) {
  const path = declared.files.find(({ use }) => use === 'baseline')?.path
  return files.find(({ file }) => file.path === path && file.unread === undefined)?.file
}
