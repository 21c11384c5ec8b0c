/**
 * From what rules report to what is shown: one finding for each cause, under its name, without what is suppressed. It
 * takes as long as there are findings, however many nodes there are.
 */

import { memo } from '../cache/memo.ts'
import { isApplicable } from '../findings/applicability.ts'
import type { Finding, UnnamedFinding } from '../findings/finding.ts'
import { nameFindings, namesOfFinding } from '../findings/finding-of-report.ts'
import { onePerCause } from '../findings/one-per-cause.ts'
import { leaveSilenced } from '../findings/precedence.ts'
import { filterUnexecutedSchemas } from '../findings/schema-findings.ts'
import { applyDeclaredBaseline, applySuppressions, type SuppressedFinding } from '../findings/suppressions.ts'
import type { ThingNames } from '../findings/thing-names.ts'
import { whereWritten } from '../findings/where-written.ts'
import { isTestResource } from '../model/node/standing.ts'
import type { Declared } from '../model/project-config/declared.ts'
import type { DeclaredFolders } from '../model/project-config/declared-folders.ts'
import { allRules } from '../rules/all-rules.ts'
import { getEmbedding } from '../source/rendered-file.ts'
import { folderOf } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { failuresOnce } from './failed-rule.ts'
import { compareByPlace } from './finding-order.ts'

export interface Judgement {
  readonly findings: readonly Finding[]
  readonly suppressed: readonly SuppressedFinding[]
  readonly failedRules: readonly string[]
}

/** What a conclusion goes by beside the findings. */
export interface Circumstances {
  /** Whose suppressions count. */
  readonly files: readonly ParsedFile[]
  readonly declared: DeclaredFolders
  readonly names: ThingNames
  /** `YYYY-MM-DD`; without it nothing expires. */
  readonly today: string | undefined
  /** Each file is judged as if it were alone. */
  readonly isolated: boolean
  /** Some findings may be in files that deployments make. */
  readonly hasRendered: boolean
  /** Paths of those that are good enough to draw a picture of the cluster, not to find fault with it. */
  readonly assumedFiles: ReadonlySet<string>
}

/** Sorted by file, position, rule; precedence and suppressions applied. */
export function conclude(found: readonly UnnamedFinding[], circumstances: Circumstances): Judgement {
  const { files, declared, names, today, isolated, hasRendered, assumedFiles } = circumstances
  const { found: all, failed } = failuresOnce(found)
  const weighty = filterUnexecutedSchemas(all, files).filter(
    finding => isWeighty(finding, declared) && isApplicable(finding, names),
  )
  const readable = hideBehindUnreadable(weighty)
  const written = hasRendered ? asWritten(readable, assumedFiles) : readable
  const first = leaveSilenced(withoutRepeats(written), names)
  const folders = foldersOf(files, declared)
  const context = { today, isolated, namesOf: memo((one: UnnamedFinding) => namesOfFinding(one, names)) }
  const applied = folders.map(folder => applySuppressions(folder.own(first), { ...context, ...folder }))
  const shown = applied
    .flatMap(one => one.shown)
    .filter(finding => isWeighty(finding, declared))
    .sort((a, b) => compareByPlace(a, b))
  const apart = (path: string) => (isolated ? path : (declared.declaredFor(path).file?.path ?? ''))
  const named = nameFindings(onePerCause(shown, names, apart), names)
  return {
    failedRules: failed,
    findings: folders
      .flatMap(folder => applyDeclaredBaseline(folder.own(named), folder))
      .sort((a, b) => compareByPlace(a, b)),
    suppressed: applied.flatMap(({ suppressed }) =>
      suppressed.map(one => ({
        ...one,
        finding: nameFindings([{ places: [one.finding], oddOneOut: undefined }], names)[0]!,
      })),
    ),
  }
}

/**
 * What rules about a change say together with the findings of the state that are new with it: one for each cause, of
 * either kind. Suppressions and severities are those of the files after the edit.
 */
export function concludeChanges(
  found: readonly UnnamedFinding[],
  ofState: readonly Finding[],
  { files, declared, names, today }: Pick<Circumstances, 'files' | 'declared' | 'names' | 'today'>,
): readonly Finding[] {
  const rules = new Set(found.map(({ rule }) => rule))
  const left = new Set<UnnamedFinding>(leaveSilenced([...found, ...ofState.flatMap(({ places }) => places)], names))
  const remaining = found.filter(finding => left.has(finding) && getEmbedding(finding.span.file) !== 'notes')
  const written = remaining.flatMap(finding => whereWritten(finding, true))
  const first = written.filter(finding => isWeighty(finding, declared) && isApplicable(finding, names))
  const context = { today, isolated: false, namesOf: (one: UnnamedFinding) => namesOfFinding(one, names) }
  const shown = foldersOf(files, declared)
    .flatMap(folder => applySuppressions(folder.own(first), { ...context, ...folder }).shown)
    .filter(({ rule }) => rules.has(rule))
    .sort((a, b) => compareByPlace(a, b))
  const apart = (path: string) => declared.declaredFor(path).file?.path ?? ''
  const stateShown = ofState.filter(({ places }) => places.some(place => left.has(place)))
  return [...stateShown, ...nameFindings(onePerCause(shown, names, apart), names)].sort((a, b) => compareByPlace(a, b))
}

/** Rules of one thing: where an image or an operator program ships it, they have nothing to say. */
const rulesOfOne: ReadonlySet<string> = new Set(
  allRules.filter(({ scope }) => scope === 'node' || scope === 'file' || scope === 'keyspace').map(({ id }) => id),
)

/** At places of the workspace. */
function asWritten(findings: readonly UnnamedFinding[], assumed: ReadonlySet<string>): readonly UnnamedFinding[] {
  return findings.flatMap(finding => {
    if (assumed.has(finding.span.file.path)) return []
    return whereWritten(finding, !rulesOfOne.has(finding.rule))
  })
}

/** Of test resources only what is refused or never works is worth a word: nobody runs a cluster of them. */
function isWeighty({ severity, span }: UnnamedFinding, { declaredFor }: DeclaredFolders): boolean {
  if (severity === 'error') return true
  const { path } = span.file
  return !isTestResource(path, folderOf(declaredFor(path).file?.path ?? ''))
}

/** What a foretell.yaml speaks of: its own folder. */
interface Folder {
  readonly declared: Declared
  readonly files: readonly ParsedFile[]
  own<F extends UnnamedFinding>(findings: readonly F[]): readonly F[]
}

function foldersOf(files: readonly ParsedFile[], { all, declaredFor }: DeclaredFolders): readonly Folder[] {
  if (all.length === 1) return [{ declared: all[0]!, files, own: findings => findings }]
  return all.map(declared => ({
    declared,
    files: files.filter(({ file }) => declaredFor(file.path) === declared),
    own: findings => findings.filter(({ span }) => declaredFor(span.file.path) === declared),
  }))
}

/** A merge conflict or an unreadable document: nothing else of that file is said. */
function hideBehindUnreadable(findings: readonly UnnamedFinding[]): readonly UnnamedFinding[] {
  const blocked = new Map<string, string>()
  for (const finding of findings) {
    const path = finding.span.file.path
    if (finding.rule === 'syntax/merge-conflict') blocked.set(path, finding.rule)
    else if (finding.rule === 'syntax/yaml-unreadable' && !blocked.has(path)) blocked.set(path, finding.rule)
  }
  return blocked.size === 0
    ? findings
    : findings.filter(finding => (blocked.get(finding.span.file.path) ?? finding.rule) === finding.rule)
}

function withoutRepeats(findings: readonly UnnamedFinding[]): readonly UnnamedFinding[] {
  const seen = new Set<string>()
  return findings.filter(finding => {
    const key = `${finding.rule} ${finding.span.file.path} ${finding.span.start} ${finding.span.end} ${finding.message}`
    if (seen.has(key)) return false
    seen.add(key)
    return true
  })
}
