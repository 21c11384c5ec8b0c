/**
 * Applies suppression comments, the suppressions and severity overrides of foretell.yaml, and the baseline.
 * Suppressions are checked too: those that are unused, have expired or name an unknown rule become findings.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { fileEntity } from '../../model/entity.ts'
import type { ProjectConfig, SuppressionConfig } from '../../project-config/project-config.ts'
import {
  getSuppressionComments,
  isSpanCovered,
  type SuppressionComment,
} from '../../project-config/suppression-comment.ts'
import { allRules } from '../../rules/all-rules.ts'
import { severities } from '../../rules/effect.ts'
import type { AnyRule, Severity, Violation } from '../../rules/rule.ts'
import expired, { reportExpiredSuppression } from '../../rules/suppressions/expired.ts'
import invalidDate from '../../rules/suppressions/invalid-date.ts'
import needless, {
  reportAmbiguousSuppression,
  reportFormerGroup,
  reportUnusedSuppression,
} from '../../rules/suppressions/needless.ts'
import unknownRule, {
  reportUnknownRule,
  reportWildcardErrorSuppression,
} from '../../rules/suppressions/unknown-rule.ts'
import withoutReason from '../../rules/suppressions/without-reason.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { createFinding, createFindingsWithIds } from '../create-finding.ts'
import { createEntityResolver, type EntityResolver, getLastEntityNameSegment } from '../entity-names.ts'
import type { Finding, RawFinding } from '../finding.ts'
import { listRuleGroups, listRuleIds, marksRelated, ruleById } from '../rule-by-id.ts'
import { applyBaseline, type UnusedBaselineEntry } from '../stored/baseline.ts'

/** The parts of the workspace and of the run that suppressions depend on. */
export interface SuppressionContext {
  readonly files: readonly ParsedFile[]
  readonly config: ProjectConfig
  /** The current date as `YYYY-MM-DD`. If it is undefined, no suppression expires. */
  readonly today: string | undefined
  /** True if cross-file rules did not run. Their suppressions are then not reported as unused. */
  readonly isolated: boolean
  /** Lists the `kind:path` names of the entities and related entities of a finding. */
  readonly listEntityNames: (finding: RawFinding) => readonly string[]
  /** The names that earlier releases gave the same entities. */
  readonly listFormerNames?: (finding: RawFinding) => readonly string[]
  readonly resolver?: Pick<EntityResolver, 'getName' | 'wasNamed'>
}

/** A suppressed finding, with the reason that the suppression gives. */
interface HiddenFinding<F extends RawFinding> {
  readonly finding: F
  /** True if a comment suppresses the finding, and false if foretell.yaml does. */
  readonly isInSource: boolean
  readonly reason: string
}
export type SuppressedFinding = HiddenFinding<Finding>

export interface SuppressionResult {
  readonly shown: readonly RawFinding[]
  readonly suppressed: readonly HiddenFinding<RawFinding>[]
}

/** A suppression from either a comment or foretell.yaml. */
interface Suppression {
  readonly rule: string
  readonly until: string | undefined
  /** The span at which problems with the suppression are reported. */
  readonly span: Span
  readonly idSpan: Span | undefined
  readonly removal: Span | undefined
  readonly isInSource: boolean
  readonly reason: string
  covers(finding: RawFinding): boolean
  /** The full names that its `entity` matches, if there is more than one. */
  readonly ambiguity?: { readonly names: readonly string[]; readonly coversAll: boolean }
}

const ruleGroups = new Set(allRules.map(rule => rule.id.slice(0, rule.id.indexOf('/'))))
const suppressionRuleIds = new Set([expired.id, invalidDate.id, needless.id, unknownRule.id, withoutReason.id])

/**
 * Splits findings into shown and suppressed ones, and adds findings for problems with the suppressions themselves. Each
 * occurrence is suppressed separately: a comment covers its own line, but not the same problem on another host.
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

/** Applies the baseline that foretell.yaml names, if there is one. */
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

/**
 * Creates findings for baseline entries that no longer match anything. Their entity is a file, which can be named
 * without a model.
 */
export function reportUnusedBaselineEntries(entries: readonly UnusedBaselineEntry[]): readonly Finding[] {
  const findings = entries.map(({ span, rule }) =>
    toFinding([needless, reportUnusedSuppression(span, rule, undefined)]),
  )
  return createFindingsWithIds(
    findings.map(finding => ({ occurrences: [finding], sharedEntity: undefined })),
    createEntityResolver({ clusters: [], nodes: [], templates: [] }),
  )
}

/** Returns the findings that one suppression hides. Problems with the suppression are appended to `violations`. */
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

  const { ambiguity } = suppression
  if (ambiguity) violations.push([needless, reportAmbiguousSuppression(span, ambiguity.names, ambiguity.coversAll)])
  if (ambiguity?.coversAll === false) return noFindings

  const hidden = shown.filter(finding => !suppressionRuleIds.has(finding.rule) && isCovered(suppression, finding))
  if (until !== undefined && today !== undefined && today > until) {
    violations.push([expired, reportExpiredSuppression(span, until, hidden.length)])
    return noFindings
  }

  // A pattern such as `topology/*` never hides an error. A suppression that hides nothing is reported, unless its rule
  // may not have run: a change rule, or one that needs more than the isolated file.
  const error = isPattern(rule) ? hidden.find(finding => finding.severity === 'error') : undefined
  if (error) violations.push([unknownRule, reportWildcardErrorSuppression(span, rule, error.rule)])
  else if (hidden.length === 0 && !ambiguity && !matchesChangeRule(rule) && !(isolated && !runsInIsolation(rule)))
    violations.push([needless, reportUnusedSuppression(span, rule, suppression.removal)])

  const moved = hidden.find(finding => finding.severity !== 'error' && isInFormerGroup(finding.rule, rule))
  if (moved) violations.push([needless, reportFormerGroup(span, rule, moved.rule)])
  return new Set(error ? hidden.filter(finding => finding.severity !== 'error') : hidden)
}

const isInFormerGroup = (rule: string, selector: string): boolean =>
  listRuleGroups(rule).indexOf(selector.replace(/\/\*$/, '')) > 0

const noFindings: ReadonlySet<RawFinding> = new Set()

/** Lists the finding as it is, as each node that shares it has it, and as an earlier release reported it. */
const listForms = memoize((finding: RawFinding): readonly RawFinding[] => {
  const shared = (finding.sharedBy ?? []).map(({ node, span }) => ({
    ...finding,
    span: resolveOrigin(span),
    relatedEntities: [node],
  }))
  const formers = (finding.formerFindings ?? []).flatMap(({ rule, entity, span }) =>
    span ? { ...finding, rule, span: resolveOrigin(span), entities: [entity] } : [],
  )
  return [finding, ...shared, ...formers]
})

const isCovered = (suppression: Suppression, finding: RawFinding): boolean =>
  listForms(finding).some(form => matchesRule(suppression.rule, form.rule) && suppression.covers(form))

function collectSuppressions(
  findings: readonly RawFinding[],
  { files, config, isolated, listEntityNames, listFormerNames = listEntityNames, resolver }: SuppressionContext,
): readonly Suppression[] {
  const suppressions: Suppression[] = []
  // Deployments are not read in isolation, so their suppressions would only seem unused.
  for (const parsed of files)
    if (!isolated || parsed.kind !== 'unrecognised')
      for (const comment of getSuppressionComments(parsed.file)) suppressions.push(fromComment(parsed, comment))
  const nameIndex = config.suppress.some(({ entity }) => entity !== undefined)
    ? indexByLastSegment(findings.flatMap(listForms), listEntityNames)
    : new Map<string, ReadonlySet<string>>()
  const getFormerIndex = lazy(() => indexByLastSegment(findings, listFormerNames))
  const isInUse = (suppression: Suppression): boolean =>
    suppression.ambiguity !== undefined || findings.some(finding => isCovered(suppression, finding))

  for (const entry of config.suppress) {
    const current = fromConfigEntry(entry, nameIndex, listEntityNames)
    if (entry.entity === undefined || isInUse(current)) {
      suppressions.push(current)
      continue
    }

    const former = fromConfigEntry(entry, getFormerIndex(), listFormerNames)
    const covers = resolver && !isInUse(former) ? coverRenamed(entry, findings, resolver) : former.covers
    suppressions.push({ ...former, covers })
  }
  return suppressions
}

/**
 * Covers the findings whose entity had the entry's name when other hosts were found. It covers none if the name fits
 * different entities in different files, because the entry was written for only one of them.
 */
function coverRenamed(
  { rule, entity: name }: SuppressionConfig,
  findings: readonly RawFinding[],
  { getName, wasNamed }: NonNullable<SuppressionContext['resolver']>,
): Suppression['covers'] {
  const listNamed = ({ entities, relatedEntities }: RawFinding) =>
    [...entities, ...relatedEntities].filter(entity => wasNamed(name!, entity))
  const named = findings.flatMap(listForms).filter(form => matchesRule(rule, form.rule) && listNamed(form).length > 0)

  const isOneEntity = new Set(named.map(form => getName(listNamed(form)[0]!))).size === 1
  const isOneFile = new Set(named.map(({ span }) => span.file.path)).size === 1
  return finding => (isOneEntity || isOneFile) && listNamed(finding).length > 0
}

function fromComment(parsed: ParsedFile, comment: SuppressionComment): Suppression {
  return {
    rule: comment.rule,
    until: comment.until,
    span: comment.span,
    idSpan: comment.ruleSpan,
    removal: comment.lineSpan,
    isInSource: true,
    reason: comment.reason,
    covers: ({ rule, span, formerSpan, root, related }) =>
      isSpanCovered(parsed, comment, span) ||
      (marksRelated(rule) && related.some(other => isSpanCovered(parsed, comment, other.span))) ||
      [formerSpan, root?.span].some(other => other && isSpanCovered(parsed, comment, resolveOrigin(other))),
  }
}

/**
 * Converts an entry of foretell.yaml. Its `entity` is either a full name such as `node:prod/db1`, or the last segment
 * of a name. A segment covers entities of different kinds, such as a cluster and its keyspace of the same name. It
 * covers nothing if it matches several of one kind, such as the nodes `db1` of two clusters.
 */
function fromConfigEntry(
  { rule, until, span, entity, reason = '' }: SuppressionConfig,
  nameIndex: ReadonlyMap<string, ReadonlySet<string>>,
  listEntityNames: SuppressionContext['listEntityNames'],
): Suppression {
  const base = { rule, until, span, idSpan: undefined, removal: undefined, isInSource: false, reason }
  if (entity === undefined) return { ...base, covers: () => true }
  const names = [...(nameIndex.get(entity) ?? [entity])].sort()
  const coversAll = new Set(names.map(name => name.split(':', 1)[0])).size === names.length
  return {
    ...base,
    covers: finding => listEntityNames(finding).some(name => names.includes(name)),
    ...(names.length > 1 ? { ambiguity: { names, coversAll } } : {}),
  }
}

/** Indexes the entity names of all findings by their last segment. */
function indexByLastSegment(
  findings: readonly RawFinding[],
  listEntityNames: SuppressionContext['listEntityNames'],
): Map<string, Set<string>> {
  const index = new Map<string, Set<string>>()
  for (const finding of findings)
    for (const name of listEntityNames(finding)) {
      const segment = getLastEntityNameSegment(name)
      index.set(segment, (index.get(segment) ?? new Set()).add(name))
    }
  return index
}

const ruleIds = new Set(allRules.flatMap(({ id }) => listRuleIds(id)))
const isPattern = (id: string) => !ruleIds.has(id)
const isKnownRule = (id: string) => ruleIds.has(id) || id === '*' || ruleGroups.has(id.replace(/\/\*$/, ''))
/** Lists the ways to name a rule or its group, the most specific first. */
const listSelectors = (rule: string) => [
  ...listRuleIds(rule),
  ...listRuleGroups(rule).flatMap(group => [group, `${group}/*`]),
]
export const matchesRule = (id: string, rule: string): boolean =>
  id === '*' || (isPattern(id) ? listSelectors(rule) : listRuleIds(rule)).includes(id)
const runsInIsolation = (id: string) =>
  allRules.some(rule => listRuleIds(rule.id).includes(id) && ['file', 'node', 'keyspace'].includes(rule.scope))
/**
 * Returns true if the id matches a rule that runs only when two revisions are compared. A suppression of such a rule is
 * never reported as unused.
 */
const matchesChangeRule = (id: string) =>
  allRules.some(({ scope, id: ruleId }) => scope === 'change' && matchesRule(id, ruleId))
const suggestRuleId = (id: string) => findClosestName(id, ruleById.keys())

/** Returns the severity that foretell.yaml sets for the finding's rule or group, or else the finding's own severity. */
export function resolveSeverity(config: ProjectConfig, finding: RawFinding): Severity | 'off' {
  return findConfiguredSeverity(config, finding) ?? finding.severity
}

export function findConfiguredSeverity(config: ProjectConfig, finding: RawFinding): Severity | 'off' | undefined {
  if (config.rules.size === 0) return undefined

  // An id comes before a group, and the present rule before its former ones, of which the most severe counts.
  for (const select of [listRuleIds, listSelectors]) {
    const [own, ...formers] = listForms(finding).map(({ rule }) =>
      select(rule)
        .map(id => config.rules.get(id)?.value as Severity | 'off' | undefined)
        .find(Boolean),
    )
    const configured = own ?? [...severities, 'off' as const].find(severity => formers.includes(severity))
    if (configured) return configured
  }
  return undefined
}

/** Returns the finding with its configured severity, or an empty list if foretell.yaml turns its rule off. */
function applySeverity<F extends RawFinding>(config: ProjectConfig, finding: F): readonly F[] {
  const severity = resolveSeverity(config, finding)
  if (severity === 'off') return []
  return [severity === finding.severity ? finding : { ...finding, severity }]
}

function findBaselineFile(files: readonly ParsedFile[], config: ProjectConfig) {
  const path = config.files.find(({ purpose }) => purpose === 'baseline')?.path
  return files.find(({ file }) => file.path === path && file.readError === undefined)?.file
}
