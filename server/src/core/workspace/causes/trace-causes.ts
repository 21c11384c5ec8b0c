/**
 * Finds the findings that are consequences of another: those that go when its fix is applied to a copy.
 *
 * The fixes to try are the corrections of odd lines and the rules' own. Each try checks the workspace again, so their
 * number shrinks as it grows. A finding that is left out is shown on its own, with the fixes of its rule.
 */

import { groupBy } from '../../collections/group-by.ts'
import { keepBest, sumBy } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import { createFinding } from '../../findings/create-finding.ts'
import type { EntityResolver } from '../../findings/entity-names.ts'
import type { Finding, RawFinding } from '../../findings/finding.ts'
import { isErrorOrWarning } from '../../findings/finding.ts'
import { mapFindingToSource } from '../../findings/map-to-source.ts'
import oddOneOut, { isOnlyRightBeforeStart, type OddLine, reportOddLine } from '../../rules/drift/odd-one-out.ts'
import type { Fix } from '../../rules/rule.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanKey, type Span } from '../../source/span.ts'
import type { CheckResult } from '../finalize-findings.ts'
import type { Snapshot } from '../snapshot.ts'
import { mapFixesToSources } from '../source-fixes/source-fixes.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { listOddMeshLines, listOddNodeLines } from './odd-lines.ts'
import { markConsequence, putFixFirst, vetFixes } from './revise-fixes.ts'
import { createFixTrials, getResultKey, isRespelling, mayReveal, type Trial } from './try-fix.ts'

export interface CauseContext {
  readonly snapshot: Snapshot
  readonly options: WorkspaceOptions
  readonly names: EntityResolver
  readonly rawFindings: readonly RawFinding[]
  /** Finalizes the findings, together with those of odd lines. */
  finalize(oddFindings?: readonly RawFinding[]): CheckResult
}

/** A fix to try, and the finding that it would make a cause. */
interface Suspect {
  readonly finding: RawFinding
  readonly odd?: OddLine
  readonly getFix: () => Fix | undefined
}

interface Cause extends Suspect, Trial {
  readonly fix: Fix
  /** The finding of a rule that stands for the cause. Without one, the odd line gets a finding of its own. */
  readonly owner: Finding | undefined
}

/** A try takes about as long as its nodes, files and text take to check. */
function countTries({ nodes, parsed, meshes }: Snapshot): number {
  const peers = sumBy(meshes, ({ interfaces }) => sumBy(interfaces, ({ peers }) => peers.length))
  const scripts = sumBy(parsed.values(), ({ kind, file }) => (kind === 'cql' ? file.text.length : 0))
  const size = nodes.length + parsed.size / 10 + peers / 50 + scripts / 2000
  return size > 3000 ? 0 : Math.max(1, Math.min(12, Math.floor(600 / size)))
}

export function* traceCauses(context: CauseContext): Task<CheckResult> {
  const result = context.finalize()
  const tries = context.options.skipsCauses ? 0 : countTries(context.snapshot)
  if (tries === 0 || result.findings.length === 0) return result
  const tryFix = createFixTrials(result.findings, context.rawFindings, context.snapshot)
  const causes: Cause[] = []
  const explained = new Set<Finding>()
  const tried = new Set<string>()
  for (const suspect of listSuspects(result.findings, context).slice(0, 3 * tries)) {
    if (tried.size === tries || result.findings.every(finding => !isErrorOrWarning(finding) || explained.has(finding)))
      break
    const fix = suspect.getFix()
    if (!fix) continue
    tried.add(getResultKey(fix))
    const cause = judge(suspect, fix, yield* tryFix(fix))
    if (cause) causes.push(cause)
    // A rule's fix may remove the same findings at the wrong end, so it does not end the search.
    if (cause?.odd) for (const finding of cause.removed) explained.add(finding)
  }
  const chosen = chooseCauses(causes)
  const oddFindings = chosen.flatMap(({ owner, finding }) => (owner ? [] : finding))
  const final = oddFindings.length > 0 ? context.finalize(oddFindings) : result
  const findings = markCauses(final.findings, chosen)
  const vetted = new Set(
    findings.toSorted((a, b) => Number(isErrorOrWarning(b)) - Number(isErrorOrWarning(a))).slice(0, 2 * tries - 1),
  )
  const vet = (finding: Finding) => (vetted.has(finding) ? vetFixes(finding, tryFix) : finding)
  return { ...final, findings: findings.map(vet) }
}

const getLine = ({ file, start }: Span, offset = start) => offsetToPosition(file, offset).line

function isOnLine({ occurrences }: Finding, line: Span): boolean {
  return occurrences.some(
    ({ span }) =>
      span.file.path === line.file.path && getLine(span) === getLine(line) && !span.isAnchor === !line.isAnchor,
  )
}

/** Lists what may be a cause, the most likely first. */
function listSuspects(findings: readonly Finding[], context: CauseContext): readonly Suspect[] {
  // Advice on hardening neither follows from a slip elsewhere nor causes other findings.
  const major = findings.filter(isErrorOrWarning)
  const failures = major.filter(({ effect }) => effect !== 'exposes')
  if (major.length === 0) return []
  const odd = listOddSuspects(major, context)
  const findingsByPath = groupBy(major, ({ span }) => span.file.path)
  const isMarked = ({ finding: { span } }: Suspect) =>
    findingsByPath.get(span.file.path)?.some(other => isOnLine(other, span))
  const occurrences = failures.flatMap(finding => finding.occurrences)
  const paths = new Set(
    occurrences
      .flatMap(({ span, related }) => [span, ...related.map(other => other.span)])
      .map(({ file }) => file.path),
  )
  const isCited = ({ finding }: Suspect) => paths.has(finding.span.file.path)
  const own = (findings.length > 1 ? failures : []).map(finding => ({ finding, getFix: () => finding.fixes()[0] }))
  const isRejected = ({ finding }: Suspect) => finding.effect === 'refuses'
  const unmarked = failures.length > 0 ? odd.filter(suspect => !isMarked(suspect)) : []
  return [
    ...odd.filter(isMarked),
    ...unmarked.filter(isCited).slice(0, 3),
    ...own.filter(isRejected),
    ...unmarked.filter(suspect => !isCited(suspect)).slice(0, 3),
    ...own.filter(suspect => !isRejected(suspect)),
  ]
}

/** Lists the odd lines of the clusters and meshes that have findings, as findings in the files that the user edits. */
function listOddSuspects(findings: readonly Finding[], { snapshot, names }: CauseContext): readonly Suspect[] {
  const clusters = new Set(
    findings.flatMap(({ entities, relatedEntities }) =>
      [...entities, ...relatedEntities].slice(0, 5).map(names.findCluster),
    ),
  )
  const paths = new Set(findings.map(({ span }) => span.file.path))
  const affected = snapshot.clusters.filter(cluster => clusters.has(cluster))
  const meshes = snapshot.meshes.filter(
    mesh =>
      affected.some(cluster => cluster.mesh === mesh) ||
      mesh.interfaces.some(({ span }) => paths.has(resolveOrigin(span).file.path)),
  )
  const lines = [...affected.flatMap(listOddNodeLines), ...meshes.flatMap(listOddMeshLines)]
  const distinct = [...groupBy(lines, ({ span, expected }) => `${getSpanKey(span)} ${expected}`).values()].map(
    ([first]) => first!,
  )
  return distinct.flatMap(odd =>
    mapFixesToSources([createFinding(oddOneOut, reportOddLine(odd), [])], snapshot)
      .flatMap(finding => mapFindingToSource(finding, true))
      .map(finding => ({ finding, odd, getFix: () => finding.fixes(names)[0] })),
  )
}

/** Returns the cause that a trial proves, if any. */
function judge(suspect: Suspect, fix: Fix, trial: Trial): Cause | undefined {
  const removed = [...trial.removed].filter(isErrorOrWarning)
  const candidates = removed.filter(finding =>
    suspect.odd ? isOnLine(finding, suspect.finding.span) : finding === suspect.finding,
  )
  const [owner] = keepBest(
    candidates,
    ({ effect }) => effect === 'refuses',
    ({ severity }) => severity === 'error',
  )
  const isClean = trial.added === 0 || (owner && (suspect.odd ? isRespelling(fix) : mayReveal(owner, fix)))
  return isClean && (owner || (suspect.odd && removed.length > 0)) ? { ...suspect, ...trial, fix, owner } : undefined
}

/** Gives each finding to the cause that explains the most. Among equals, the one that was tried first wins. */
function chooseCauses(causes: readonly Cause[]): readonly Cause[] {
  const count = ({ removed }: Cause) => [...removed].filter(isErrorOrWarning).length
  const taken = new Set<Finding>()
  return causes
    .toSorted((a, b) => count(b) - count(a) || Number(!a.odd) - Number(!b.odd))
    .flatMap(cause => {
      const removed = [...cause.removed].filter(finding => !taken.has(finding))
      if (cause.owner ? taken.has(cause.owner) : !removed.some(isErrorOrWarning)) return []
      for (const finding of removed) taken.add(finding)
      return { ...cause, removed: new Set(removed) }
    })
}

function markCauses(findings: readonly Finding[], causes: readonly Cause[]): readonly Finding[] {
  const revised = new Map<string, Finding>()
  for (const { finding, owner, odd, fix, removed } of causes) {
    const isOwn = ({ rule, span }: Finding) => rule === oddOneOut.id && getSpanKey(span) === getSpanKey(finding.span)
    const cause = findings.find(owner ? ({ id }) => id === owner.id : isOwn)
    // The finding of an odd line may be suppressed.
    if (!cause) continue
    if (odd && owner) revised.set(cause.id, putFixFirst(cause, fix, isOnlyRightBeforeStart(odd)))
    if (!owner) revised.set(cause.id, { ...cause, isInferred: true })
    const isSlip = odd !== undefined || isRespelling(fix)
    const ids = new Set([...removed].map(({ id }) => id))
    for (const other of findings)
      if (other !== cause && ids.has(other.id)) revised.set(other.id, markConsequence(other, cause, isSlip))
  }
  return findings.map(finding => revised.get(finding.id) ?? finding)
}
