/**
 * Turns the raw findings of the rules into the findings that users see: grouped by cause, with ids, and without those
 * that are superseded or suppressed.
 *
 * The running time depends on the number of findings, not on the number of nodes.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { createFindingsWithIds, listFindingEntityNames } from '../../findings/create-finding.ts'
import type { EntityResolver } from '../../findings/entity-names.ts'
import { type FaultContext, listFaults } from '../../findings/faults.ts'
import { type Finding, formatMessage, type RawFinding } from '../../findings/finding.ts'
import { isAdviceForLab, isFindingApplicable, isWorthReporting } from '../../findings/phases/applicability.ts'
import { dropHiddenAssertionCauses, keepAssertionCauses } from '../../findings/phases/assertion-causes.ts'
import { mergeClientLines } from '../../findings/phases/client-lines.ts'
import { groupFindingsByCause } from '../../findings/phases/group-by-cause.ts'
import { mapFindingToSource } from '../../findings/phases/map-to-source.ts'
import { isAboutCopy, replaceByCopies } from '../../findings/phases/replaced-findings.ts'
import { filterUnexecutedSchemas } from '../../findings/phases/schema-findings.ts'
import { mergeFindingsOfSharedLines } from '../../findings/phases/shared-lines.ts'
import { removeSupersededFindings } from '../../findings/phases/supersession.ts'
import {
  applyConfiguredBaseline,
  applySuppressions,
  type SuppressedFinding,
} from '../../findings/phases/suppressions.ts'
import type { WeighingContext } from '../../findings/phases/weigh-findings.ts'
import { attachAssumptions, findAssumedSeverity, stateAssumptions } from '../../findings/phases/weigh-findings.ts'
import { mapRawFixes } from '../../findings/revise-finding.ts'
import { hasTrait } from '../../findings/rule-by-id.ts'
import { linkListedFindings } from '../../findings/views/consequences.ts'
import type { WorkspaceFaults } from '../../model/fault.ts'
import type { FileJoins } from '../../model/joins/file-joins.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { ProjectConfigIndex } from '../../project-config/project-config-index.ts'
import { listStatedValues } from '../../project-config/read-stated-facts.ts'
import { allRules } from '../../rules/all-rules.ts'
import { type Fix, type Severity, severityByEffect } from '../../rules/rule.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { getSpanKey } from '../../source/span.ts'
import { findMergeConflict } from '../../syntax/merge-conflict.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { raiseFirstStartError, reduceHelpToEdit } from '../first-start/undeployed-findings.ts'
import type { UndeployedScope } from '../first-start/undeployed-scope.ts'
import { assessFixes, type HarmContext } from '../fix-harms/assess-fixes.ts'
import { stateHarms } from '../fix-harms/state-harms.ts'
import { type FixSources, mapFixesToSources } from '../source-fixes/source-fixes.ts'
import { compareByLocation } from './finding-order.ts'
import { deduplicateInternalErrors } from './internal-error-findings.ts'
import { addRelatedPlaces } from './related-places.ts'

export interface CheckResult {
  readonly findings: readonly Finding[]
  readonly suppressed: readonly SuppressedFinding[]
  readonly failedRules: readonly string[]
  /** Computed on demand, which keeps them off the path of a keystroke. */
  readonly getFaults: () => WorkspaceFaults
}

/** The inputs other than the findings. */
export interface FinalizeFindingsContext {
  /** The files whose suppression comments apply. */
  readonly files: readonly ParsedFile[]
  readonly configs: ProjectConfigIndex
  readonly names: EntityResolver
  /** `YYYY-MM-DD`. Without it, no suppression expires. */
  readonly today: string | undefined
  /** Each file is checked as if it were the only one. */
  readonly isolated: boolean
  readonly undeployed?: UndeployedScope | undefined
  /** Required if some findings may be in rendered files. */
  readonly sources?: FixSources
  readonly joins: FileJoins
  readonly harms: HarmContext
  /** Whether a syntax error hides nodes of a project. Its suppressions and baseline may then only seem unused. */
  readonly hasMissingNodes?: (config: ProjectConfig) => boolean
}

/**
 * Takes findings through the phases that docs/internals.md lists, up to their grouping. `lineFindings` neither
 * supersede others nor are superseded.
 */
export function finalizeFindings(
  rawFindings: readonly RawFinding[],
  context: FinalizeFindingsContext,
  lineFindings: readonly RawFinding[] = [],
): CheckResult {
  const { findings: distinct, failedRules } = deduplicateInternalErrors(rawFindings)
  const unmapped = assess(filter(distinct, context), context)
  const mapped = mapToSources(unmapped, context)
  const unsuperseded = supersede(mapped, lineFindings, context)
  const { unsuppressed, suppressed } = suppress(unsuperseded, context)
  const { named, replaced } = replaceByCopies(group(unsuppressed, context))
  const { unbaselined, findings } = applyBaselines(named, context)

  const getFaults = lazy(() => {
    const reported = [...unbaselined, ...(findings.some(isAboutCopy) ? replaced : [])]
    return listFaults({ unmapped, mapped, unsuperseded, unsuppressed, reported }, createFaultContext(context))
  })

  return {
    failedRules,
    getFaults,
    findings: linkListedFindings(findings.map(addRelatedPlaces).sort((a, b) => compareByLocation(a, b))),
    suppressed: suppressed.map(entry => ({
      ...entry,
      finding: createFindingsWithIds([{ occurrences: [entry.finding], sharedEntity: undefined }], context.names)[0]!,
    })),
  }
}

const isRelevant = (finding: RawFinding, { joins, names }: WeighingContext): boolean =>
  isWorthReporting(finding, joins.getPurpose) && isFindingApplicable(finding, names)

function filter(findings: readonly RawFinding[], context: FinalizeFindingsContext): readonly RawFinding[] {
  const relevant = filterUnexecutedSchemas(findings, context.files).filter(finding => isRelevant(finding, context))
  return dropFindingsInUnreadableFiles(attachAssumptions(relevant, context))
}

function assess(findings: readonly RawFinding[], context: FinalizeFindingsContext): readonly RawFinding[] {
  const { names, harms, undeployed } = context
  return findings
    .map(finding => raiseFirstStartError(finding, context, undeployed))
    .map(finding => assessFixes(reduceHelpToEdit(finding, names, undeployed), harms))
}

function mapToSources(
  findings: readonly RawFinding[],
  { sources, files, configs }: FinalizeFindingsContext,
): readonly RawFinding[] {
  const mapped = sources?.renderedFiles.length
    ? mapFixesToSources(findings, sources).flatMap(finding =>
        mapFindingToSource(finding, !singleSubjectRules.has(finding.rule)),
      )
    : findings
  return deduplicateFindings(dropFixesOfRecords(mapped, files, configs))
}

function supersede(
  findings: readonly RawFinding[],
  lineFindings: readonly RawFinding[],
  context: FinalizeFindingsContext,
): readonly RawFinding[] {
  return [
    ...keepAssertionCauses(findings, some => lowerAndSupersede(some, context)).map(stateAssumptions),
    ...lineFindings.map(finding => reduceHelpToEdit(finding, context.names, context.undeployed)),
  ]
}

function suppress(
  findings: readonly RawFinding[],
  { files, configs, names, today, isolated, joins, harms }: FinalizeFindingsContext,
): {
  readonly unsuppressed: readonly RawFinding[]
  readonly suppressed: ReturnType<typeof applySuppressions>['suppressed']
} {
  const context = {
    today,
    isolated,
    listEntityNames: memoize((finding: RawFinding) => listFindingEntityNames(finding, names)),
    listFormerNames: (finding: RawFinding) => listFindingEntityNames(finding, names.withFormerNames()[0]!),
    resolver: names,
  }
  const applied = listConfigScopes(files, configs).map(scope =>
    applySuppressions(scope.filterFindings(findings), { ...context, ...scope }),
  )

  const unsuppressed = applied
    .flatMap(({ shown }) => shown)
    .filter(finding => isWorthReporting(finding, joins.getPurpose) || severityByEffect[finding.effect] === 'error')
    // The findings about suppressions are new here.
    .map(finding => assessFixes(finding, harms))
    .sort((a, b) => compareByLocation(a, b))
  return { unsuppressed, suppressed: applied.flatMap(({ suppressed }) => suppressed) }
}

function group(
  findings: readonly RawFinding[],
  { configs, names, isolated, joins }: FinalizeFindingsContext,
): readonly Finding[] {
  const getScope = (path: string) => (isolated ? path : (configs.getConfig(path).file?.path ?? ''))
  return mergeClientLines(createFindingsWithIds(groupFindingsByCause(findings, names, getScope), names), ({ span }) =>
    ['client-config', 'unrecognised'].includes(joins.getKind(span.file) ?? ''),
  )
}

/** `unbaselined` still has the findings that are shown only beside a failed assertion. */
function applyBaselines(
  named: readonly Finding[],
  { files, configs, hasMissingNodes }: FinalizeFindingsContext,
): { readonly unbaselined: readonly Finding[]; readonly findings: readonly Finding[] } {
  const byScope = listConfigScopes(files, configs).map(scope => ({
    config: scope.config,
    own: applyConfiguredBaseline(scope.filterFindings(named), scope),
  }))
  const findings = byScope.flatMap(({ config, own }) =>
    dropHiddenAssertionCauses(own).filter(({ rule }) => rule !== 'suppressions/needless' || !hasMissingNodes?.(config)),
  )
  return { unbaselined: byScope.flatMap(({ own }) => own), findings }
}

function createFaultContext({ names, configs, harms }: FinalizeFindingsContext): FaultContext {
  const { nodes, templates, clusters, findFile } = harms.snapshot
  const isWireGuardFile = (path: string): boolean =>
    ['wireguard', 'network-config'].includes(findFile(path)?.kind ?? '')
  return { names, configs, clusters, nodes: [...nodes, ...templates], isWireGuardFile }
}

/**
 * Lowers findings that matter less where they are, and removes superseded findings. A lowered finding does not hide a
 * more severe one that it would otherwise explain.
 */
function lowerAndSupersede(findings: readonly RawFinding[], context: FinalizeFindingsContext): readonly RawFinding[] {
  const { names, isolated, joins } = context
  const lowered = new Map(
    findings.flatMap(finding => {
      const severity =
        !isolated && isAdviceForLab(finding, names, joins.getPurpose) ? 'info' : findAssumedSeverity(finding)
      return severity ? [[finding, severity] as const] : []
    }),
  )
  const shown = removeSupersededFindings(findings, names)
  if (lowered.size === 0) return shown
  const listUnsuperseded = (severity: Severity, isKept: (finding: RawFinding) => boolean) =>
    removeSupersededFindings(findings.filter(isKept), names).filter(
      finding => (lowered.get(finding) ?? finding.severity) === severity,
    )
  return unique([
    ...shown,
    ...listUnsuperseded('error', finding => !lowered.has(finding)),
    ...listUnsuperseded('warning', finding => lowered.get(finding) !== 'info'),
  ]).map(finding => (lowered.has(finding) ? { ...finding, severity: lowered.get(finding)! } : finding))
}

/**
 * Merges the findings of the change rules with the state findings that the change introduces, keeping one finding of
 * either kind per cause. Suppressions and severities come from the files after the change.
 */
export function finalizeChangeFindings(
  rawFindings: readonly RawFinding[],
  stateFindings: readonly Finding[],
  given: Omit<FinalizeFindingsContext, 'isolated'>,
  sources: FixSources,
): readonly Finding[] {
  const context = { ...given, isolated: false }
  const { names } = context
  const rules = new Set(rawFindings.map(({ rule }) => rule))
  const unsuperseded = new Set<RawFinding>(
    removeSupersededFindings([...rawFindings, ...stateFindings.flatMap(({ occurrences }) => occurrences)], names),
  )

  // Nobody edits a script that nothing runs.
  const remaining = attachAssumptions(
    rawFindings.filter(finding => unsuperseded.has(finding)),
    context,
    ({ kind }) => kind === 'unrun-script',
  )
  const mapped = mapFixesToSources(assess(remaining, context), sources).flatMap(finding =>
    mapFindingToSource(finding, true),
  )
  const relevant = mapped
    .filter(finding => isRelevant(finding, context))
    .map(finding => stateAssumptions({ ...finding, severity: findAssumedSeverity(finding) ?? finding.severity }))
  const shown = suppress(relevant, context).unsuppressed.filter(({ rule }) => rules.has(rule))

  const shownStateFindings = stateFindings.filter(
    ({ occurrences, needsAssertion }) => needsAssertion || occurrences.some(occurrence => unsuperseded.has(occurrence)),
  )
  return [
    ...dropHiddenAssertionCauses(shownStateFindings),
    ...markUnappliedEffects(group(mergeFindingsOfSharedLines(shown), context).map(finding => stateHarms(finding))),
  ].sort((a, b) => compareByLocation(a, b))
}

/** Folds what a schema edit would do under the finding that no running cluster will apply it. */
function markUnappliedEffects(findings: readonly Finding[]): readonly Finding[] {
  const ignored = findings.filter(({ rule }) => hasTrait(rule, 'never-applied'))
  const isSameEdit = (a: RawFinding, b: RawFinding): boolean =>
    (a.span.file === b.span.file && a.span.start < b.span.end && b.span.start < a.span.end) ||
    a.entities.some(entity => entity.kind === 'statement' && b.entities.includes(entity))
  return findings.map(finding => {
    // A rejected statement fails on every new cluster.
    const mayFold = !ignored.includes(finding) && finding.effect !== 'refuses'
    const causes = mayFold ? finding.occurrences.map(part => ignored.find(other => isSameEdit(other, part))) : []
    const cause = causes.every(Boolean) && causes[0]
    return cause ? { ...finding, causedBy: cause.id, onlyIfApplied: true } : finding
  })
}

/**
 * Rules that check a single file, node or keyspace. Their findings are dropped if they are in a default of an image or
 * operator.
 */
const singleSubjectRules: ReadonlySet<string> = new Set(
  allRules.filter(({ scope }) => scope === 'node' || scope === 'file' || scope === 'keyspace').map(({ id }) => id),
)

/** The scope of one foretell.yaml: the files in its folder. */
interface ConfigScope {
  readonly config: ProjectConfig
  readonly files: readonly ParsedFile[]
  filterFindings<F extends RawFinding>(findings: readonly F[]): readonly F[]
}

function listConfigScopes(
  files: readonly ParsedFile[],
  { all, getConfig }: ProjectConfigIndex,
): readonly ConfigScope[] {
  if (all.length === 1) return [{ config: all[0]!, files, filterFindings: findings => findings }]

  const filesByConfig = groupBy(files, ({ file }) => getConfig(file.path))
  const getOwner = memoize(({ span }: RawFinding) => getConfig(span.file.path))
  return all.map(config => ({
    config,
    files: filesByConfig.get(config) ?? [],
    filterFindings: findings => findings.filter(finding => getOwner(finding) === config),
  }))
}

/** Drops all other findings in a file that has a merge conflict or unreadable YAML. */
function dropFindingsInUnreadableFiles(findings: readonly RawFinding[]): readonly RawFinding[] {
  const blockingRules = new Map<string, string>()
  for (const finding of findings) {
    const path = finding.span.file.path
    const isConflict = finding.rule === 'syntax/merge-conflict' && findMergeConflict(finding.span.file) !== undefined
    if (isConflict || finding.rule === 'syntax/deployment-unreadable') blockingRules.set(path, finding.rule)
    else if (finding.rule === 'syntax/yaml-unreadable' && !blockingRules.has(path))
      blockingRules.set(path, finding.rule)
  }
  return blockingRules.size === 0
    ? findings
    : findings.filter(finding => (blockingRules.get(finding.span.file.path) ?? finding.rule) === finding.rule)
}

/**
 * Saved output and the stated facts of foretell.yaml describe the cluster, so editing them fixes nothing. Only a secret
 * can be removed.
 */
function dropFixesOfRecords(
  findings: readonly RawFinding[],
  files: readonly ParsedFile[],
  { all }: ProjectConfigIndex,
): readonly RawFinding[] {
  const paths = new Set(files.flatMap(({ kind, file }) => (kind === 'saved-output' ? file.path : [])))
  const stated = all.flatMap(config => [...listStatedValues(config).values()])
  if (paths.size + stated.length === 0) return findings
  const isStated = ({ file, start, end }: Span): boolean =>
    stated.some(({ span }) => span.file === file && start <= span.end && span.start <= end)
  const editsOutput = ({ edits }: Fix) =>
    edits.some(({ span }) => paths.has(resolveOrigin(span).file.path) || isStated(span))
  return findings.map(finding =>
    finding.rule === 'live/secret-in-output'
      ? finding
      : { ...finding, ...mapRawFixes(finding, fixes => fixes.filter(fix => !editsOutput(fix))) },
  )
}

function deduplicateFindings(findings: readonly RawFinding[]): readonly RawFinding[] {
  const seen = new Set<string>()
  return findings.filter(finding => {
    // Each may have a suppression at its former place.
    const { rule, span, formerSpan } = finding
    const key = `${rule} ${getSpanKey(span)} ${formerSpan ? getSpanKey(formerSpan) : ''} ${formatMessage(finding)}`
    if (seen.has(key)) return false
    seen.add(key)
    return true
  })
}
