/**
 * From what rules report to what is shown: one finding for each cause, under its name, without what is suppressed. It
 * takes as long as there are findings, however many nodes there are.
 */

import { memoize } from '../cache/memo.ts'
import { isApplicable } from '../findings/applicability.ts'
import type { Finding, RawFinding } from '../findings/finding.ts'
import { identifyFindings, listFindingEntityNames } from '../findings/finding-of-report.ts'
import { groupByCause } from '../findings/one-per-cause.ts'
import { removeSuperseded } from '../findings/precedence.ts'
import { filterUnexecutedSchemas } from '../findings/schema-findings.ts'
import { applyConfiguredBaseline, applySuppressions, type SuppressedFinding } from '../findings/suppressions.ts'
import type { EntityResolver } from '../findings/thing-names.ts'
import { mapFindingToSource } from '../findings/where-written.ts'
import { isTestResource } from '../model/node/standing.ts'
import type { ProjectConfig } from '../model/project-config/declared.ts'
import type { ProjectConfigIndex } from '../model/project-config/declared-folders.ts'
import { allRules } from '../rules/all-rules.ts'
import { getEmbedding } from '../source/rendered-file.ts'
import { dirName } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { deduplicateInternalErrors } from './failed-rule.ts'
import { compareByLocation } from './finding-order.ts'

export interface CheckResult {
  readonly findings: readonly Finding[]
  readonly suppressed: readonly SuppressedFinding[]
  readonly failedRules: readonly string[]
}

/** What a conclusion goes by beside the findings. */
export interface FinalizeContext {
  /** Whose suppressions count. */
  readonly files: readonly ParsedFile[]
  readonly configs: ProjectConfigIndex
  readonly names: EntityResolver
  /** `YYYY-MM-DD`; without it nothing expires. */
  readonly today: string | undefined
  /** Each file is judged as if it were alone. */
  readonly isolated: boolean
  /** Some findings may be in files that deployments make. */
  readonly hasRenderedFiles: boolean
  /** Paths of those that are good enough to draw a picture of the cluster, not to find fault with it. */
  readonly assumedPaths: ReadonlySet<string>
}

/** Sorted by file, position, rule; precedence and suppressions applied. */
export function finalizeFindings(rawFindings: readonly RawFinding[], finalizeContext: FinalizeContext): CheckResult {
  const { files, configs, names, today, isolated, hasRenderedFiles, assumedPaths } = finalizeContext
  const { findings: allFindings, failedRules } = deduplicateInternalErrors(rawFindings)
  const relevant = filterUnexecutedSchemas(allFindings, files).filter(
    finding => isWorthReporting(finding, configs) && isApplicable(finding, names),
  )
  const readable = dropFindingsInUnreadableFiles(relevant)
  const mapped = hasRenderedFiles ? mapToWorkspaceFiles(readable, assumedPaths) : readable
  const unsuperseded = removeSuperseded(deduplicateFindings(mapped), names)
  const scopes = listConfigScopes(files, configs)
  const context = {
    today,
    isolated,
    listEntityNames: memoize((finding: RawFinding) => listFindingEntityNames(finding, names)),
  }
  const applied = scopes.map(scope => applySuppressions(scope.filterFindings(unsuperseded), { ...context, ...scope }))
  const shown = applied
    .flatMap(result => result.shown)
    .filter(finding => isWorthReporting(finding, configs))
    .sort((a, b) => compareByLocation(a, b))
  const getGroupScope = (path: string) => (isolated ? path : (configs.getConfig(path).file?.path ?? ''))
  const named = identifyFindings(groupByCause(shown, names, getGroupScope), names)
  return {
    failedRules,
    findings: scopes
      .flatMap(scope => applyConfiguredBaseline(scope.filterFindings(named), scope))
      .sort((a, b) => compareByLocation(a, b)),
    suppressed: applied.flatMap(({ suppressed }) =>
      suppressed.map(entry => ({
        ...entry,
        finding: identifyFindings([{ occurrences: [entry.finding], sharedEntity: undefined }], names)[0]!,
      })),
    ),
  }
}

/**
 * What rules about a change say together with the findings of the state that are new with it: one for each cause, of
 * either kind. Suppressions and severities are those of the files after the edit.
 */
export function finalizeChangeFindings(
  rawFindings: readonly RawFinding[],
  stateFindings: readonly Finding[],
  { files, configs, names, today }: Pick<FinalizeContext, 'files' | 'configs' | 'names' | 'today'>,
): readonly Finding[] {
  const rules = new Set(rawFindings.map(({ rule }) => rule))
  const unsuperseded = new Set<RawFinding>(
    removeSuperseded([...rawFindings, ...stateFindings.flatMap(({ occurrences }) => occurrences)], names),
  )
  const remaining = rawFindings.filter(
    finding => unsuperseded.has(finding) && getEmbedding(finding.span.file) !== 'notes',
  )
  const mapped = remaining.flatMap(finding => mapFindingToSource(finding, true))
  const relevant = mapped.filter(finding => isWorthReporting(finding, configs) && isApplicable(finding, names))
  const context = {
    today,
    isolated: false,
    listEntityNames: (finding: RawFinding) => listFindingEntityNames(finding, names),
  }
  const shown = listConfigScopes(files, configs)
    .flatMap(scope => applySuppressions(scope.filterFindings(relevant), { ...context, ...scope }).shown)
    .filter(({ rule }) => rules.has(rule))
    .sort((a, b) => compareByLocation(a, b))
  const getGroupScope = (path: string) => configs.getConfig(path).file?.path ?? ''
  const shownStateFindings = stateFindings.filter(({ occurrences }) =>
    occurrences.some(occurrence => unsuperseded.has(occurrence)),
  )
  return [...shownStateFindings, ...identifyFindings(groupByCause(shown, names, getGroupScope), names)].sort((a, b) =>
    compareByLocation(a, b),
  )
}

/** Rules of one thing: where an image or an operator program ships it, they have nothing to say. */
const singleSubjectRules: ReadonlySet<string> = new Set(
  allRules.filter(({ scope }) => scope === 'node' || scope === 'file' || scope === 'keyspace').map(({ id }) => id),
)

/** At places of the workspace. */
function mapToWorkspaceFiles(
  findings: readonly RawFinding[],
  assumedPaths: ReadonlySet<string>,
): readonly RawFinding[] {
  return findings.flatMap(finding => {
    if (assumedPaths.has(finding.span.file.path)) return []
    return mapFindingToSource(finding, !singleSubjectRules.has(finding.rule))
  })
}

/** Of test resources only what is refused or never works is worth a word: nobody runs a cluster of them. */
function isWorthReporting({ severity, span }: RawFinding, { getConfig }: ProjectConfigIndex): boolean {
  if (severity === 'error') return true
  const { path } = span.file
  return !isTestResource(path, dirName(getConfig(path).file?.path ?? ''))
}

/** What a foretell.yaml speaks of: its own folder. */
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
  return all.map(config => ({
    config,
    files: files.filter(({ file }) => getConfig(file.path) === config),
    filterFindings: findings => findings.filter(({ span }) => getConfig(span.file.path) === config),
  }))
}

/** A merge conflict or an unreadable document: nothing else of that file is said. */
function dropFindingsInUnreadableFiles(findings: readonly RawFinding[]): readonly RawFinding[] {
  const blockingRules = new Map<string, string>()
  for (const finding of findings) {
    const path = finding.span.file.path
    if (finding.rule === 'syntax/merge-conflict') blockingRules.set(path, finding.rule)
    else if (finding.rule === 'syntax/yaml-unreadable' && !blockingRules.has(path))
      blockingRules.set(path, finding.rule)
  }
  return blockingRules.size === 0
    ? findings
    : findings.filter(finding => (blockingRules.get(finding.span.file.path) ?? finding.rule) === finding.rule)
}

function deduplicateFindings(findings: readonly RawFinding[]): readonly RawFinding[] {
  const seen = new Set<string>()
  return findings.filter(finding => {
    const key = `${finding.rule} ${finding.span.file.path} ${finding.span.start} ${finding.span.end} ${finding.message}`
    if (seen.has(key)) return false
    seen.add(key)
    return true
  })
}
