/**
 * Finds what unfinished copies and copied locations cause. Correcting one of five copies removes nothing, so the stale
 * lines of a cluster are tried together: first the addresses, keys and peers, then the locations that have evidence,
 * and last those that only may be stale.
 */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import { createFinding } from '../../findings/create-finding.ts'
import { type Finding, isErrorOrWarning, type RawFinding } from '../../findings/finding.ts'
import { mapFindingToSource } from '../../findings/map-to-source.ts'
import { isAboutCopy } from '../../findings/replaced-findings.ts'
import { mapFixes, reviseFinding, withHelp, withOtherReading } from '../../findings/revise-finding.ts'
import { ruleById } from '../../findings/rule-by-id.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Entity } from '../../model/entity.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import {
  lacksAddress,
  listCopies,
  listTrialEdits,
  replaceInSource,
  type UnfinishedCopy,
} from '../../rules/identity/copies/find-copies.ts'
import type { StaleLocation } from '../../rules/identity/copies/places.ts'
import { reportLocations } from '../../rules/identity/copies/report-copies.ts'
import { listStaleLocations } from '../../rules/identity/copies/stale-locations.ts'
import unfinishedCopy from '../../rules/identity/unfinished-copy.ts'
import { getSpanKey, getSpanText } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { CheckResult } from '../finalize-findings.ts'
import { compareByLocation } from '../finding-order.ts'
import { assessFixes } from '../fix-harms/assess-fixes.ts'
import { mapFixesToSources } from '../source-fixes/source-fixes.ts'
import type { CauseContext } from './cause-context.ts'
import { markConsequence } from './revise-fixes.ts'
import { compareFindings, type Trial } from './try-fix.ts'

/** The rules whose findings depend on which hosts there are, and where. */
const countingRulePattern =
  /^(?:assertions|client|consistency|failure|mesh|reach|replication|seeds|topology)\/|^(?:identity\/duplicate-address|tokens\/allocation)/

/** Their fixes choose hosts by location, so they are wrong if any host is misplaced, and not only the one tried. */
const choosingRules: readonly string[] = [
  'client/fragile-contact-points',
  'seeds/datacenter-without-seed',
  'seeds/seeds-share-a-rack',
  'seeds/too-few',
  'seeds/too-many',
]

/** What the stale lines of one cluster explain. */
interface Explanation {
  /** The findings about locations alone. */
  readonly inferred: readonly RawFinding[]
  /** Maps the id of each consequence to the findings that may be its cause, or to none if it has to wait. */
  readonly causes: ReadonlyMap<string, readonly RawFinding[]>
  /** Maps the id of a finding that a copied location may cause to the sentence that says so. */
  readonly otherReadings: ReadonlyMap<string, string>
}

/** The findings that no copy explains. */
export interface Unexplained {
  /** Its `finalize` returns only those. */
  readonly context: CauseContext
  /** Adds the others again, once the causes of these have been traced. */
  readonly merge: (traced: CheckResult) => CheckResult
}

/** Copies are traced in a workspace of any size, and locations alone only if `triesLocations` is set. */
export function* traceCopies(context: CauseContext, triesLocations: boolean): Task<Unexplained> {
  const parts: Explanation[] = []
  for (const [cluster, own] of groupByCluster(context))
    parts.push(yield* explainCluster(cluster, own, context, triesLocations))

  const inferred = parts.flatMap(part => part.inferred)
  const causes = new Map(parts.flatMap(part => [...part.causes]))
  const otherReadings = new Map(parts.flatMap(part => [...part.otherReadings]))
  const all = context.finalize(inferred.length > 0 ? inferred : undefined)
  const copies = all.findings.filter(isAboutCopy)

  // A suppressed location is as the user means it, so what follows from it stays.
  const byPlace = new Map(copies.flatMap(copy => copy.occurrences.map(({ span }) => [getSpanKey(span), copy] as const)))
  const listShownCauses = ({ id }: Finding) =>
    (causes.get(id) ?? []).flatMap(({ span }) => byPlace.get(getSpanKey(span)) ?? [])
  const consequences = all.findings.flatMap(finding => {
    const possible = listShownCauses(finding)
    return possible.length > 0 ? markConsequence(finding, chooseCause(finding, possible), true) : []
  })

  const isExplained = (finding: Finding): boolean =>
    isAboutCopy(finding) || causes.get(finding.id)?.length === 0 || listShownCauses(finding).length > 0
  const finalize = (odd?: readonly RawFinding[]): CheckResult => {
    const result = odd ? context.finalize([...inferred, ...odd]) : all
    return { ...result, findings: result.findings.filter(finding => !isExplained(finding)) }
  }

  // A baseline that hides the consequences of a location hides it too.
  const causeIds = new Set(consequences.filter(isErrorOrWarning).map(({ causedBy }) => causedBy))
  const markInferred = (copy: Finding): Finding =>
    copy.effect === 'breaks-later' && causeIds.has(copy.id) ? { ...copy, isInferred: true } : copy

  const merge = (traced: CheckResult): CheckResult => {
    const others = traced.findings.map(finding => addOtherReading(finding, otherReadings.get(finding.id)))
    return {
      ...traced,
      findings: [...copies.map(markInferred), ...consequences, ...others].sort((a, b) => compareByLocation(a, b)),
    }
  }
  const isEmpty = inferred.length + copies.length + causes.size + otherReadings.size === 0
  return isEmpty ? { context, merge: traced => traced } : { context: { ...context, finalize }, merge }
}

/** Lists the findings of each cluster that has some about its hosts. */
function groupByCluster({
  snapshot,
  names,
  finalize,
}: CauseContext): readonly (readonly [Cluster, readonly Finding[]])[] {
  const { findings } = finalize()
  const listClusters = ({ entities, relatedEntities }: Finding) =>
    [...entities, ...relatedEntities].slice(0, 5).map(names.findCluster)
  const affected = new Set(findings.filter(each => isAboutCopy(each) || countsHosts(each)).flatMap(listClusters))

  return snapshot.clusters
    .filter(cluster => affected.has(cluster))
    .map(cluster => [cluster, findings.filter(each => listClusters(each).every(other => !other || other === cluster))])
}

const countsHosts = ({ rule }: Finding): boolean =>
  countingRulePattern.test(rule) && !['file', 'node'].includes(ruleById.get(rule)?.scope ?? 'file')

function* explainCluster(
  cluster: Cluster,
  own: readonly Finding[],
  context: CauseContext,
  triesLocations: boolean,
): Task<Explanation> {
  const reported = listCopies(cluster).flatMap(copy => {
    const finding = own.find(each => reportsCopy(each, copy))
    return finding ? { copy, finding } : []
  })
  const [copies, shown] = [reported.map(({ copy }) => copy), reported.map(({ finding }) => finding)]
  const suspects = triesLocations || copies.length > 0 ? listStaleLocations(cluster) : []
  const causes = new Map<string, readonly RawFinding[]>()
  const isOpen = (finding: Finding) => !isAboutCopy(finding) && !shown.includes(finding) && !causes.has(finding.id)
  const explain = (removed: Iterable<Finding>, by: readonly RawFinding[]) => {
    for (const finding of removed) if (isOpen(finding)) causes.set(finding.id, by)
  }
  const listNew = ({ removed }: Trial) => [...removed].filter(isOpen)

  // The finding of a copy has its locations too.
  const copied = new Set(copies.map(({ node }) => node))
  const ofCopies = suspects.filter(({ node, evidence }) => evidence && copied.has(node!))
  const finishing = copies.flatMap(listTrialEdits)
  const tryWith = (lines: readonly StaleLocation[]) =>
    tryEdits([...finishing, ...[...ofCopies, ...lines].flatMap(listSourceEdits)], own, context)

  const finished = copies.length > 0 ? yield* tryWith([]) : undefined
  if (copies.some(lacksAddress)) {
    const isOwn = createOwnCheck(cluster, context)
    explain(
      [...finished!.removed, ...own.filter(each => countsHosts(each) && each.effect !== 'exposes' && isOwn(each))],
      [],
    )
    return { inferred: [], causes, otherReadings: new Map() }
  }

  // The findings about a shared key blame the right lines of the peers, and change with each edit, so they wait too.
  const sharesKey = copies.some(({ lines }) => lines.some(({ key }) => key === 'PrivateKey'))
  explain(finished?.removed ?? [], sharesKey ? [] : shown)

  // Evidence alone is not enough, because hosts may be named and addressed in any way.
  const others = triesLocations ? suspects.filter(line => !ofCopies.includes(line)) : []
  const likely = others.filter(({ evidence }) => evidence)
  const moved = likely.length > 0 ? yield* tryWith(likely) : undefined
  const isConfirmed = moved && listNew(moved).some(isErrorOrWarning) && countErrors(moved) <= countErrors(finished)
  const inferred = isConfirmed ? createLocationFindings(likely, context) : []
  if (isConfirmed) explain(moved.removed, inferred)

  const open = others.filter(({ evidence, key }) => key !== 'default' && !(isConfirmed && evidence))
  const doubted = open.length > 0 ? listNew(yield* tryWith(isConfirmed ? [...likely, ...open] : open)) : []
  const choosing =
    doubted.length > 0 && open.some(({ node }) => node) ? own.filter(({ rule }) => choosingRules.includes(rule)) : []
  const otherReadings = new Map([...doubted, ...choosing].map(each => [each.id, describeOtherReading(open, each)]))
  return { inferred, causes, otherReadings }
}

/**
 * One variable of a deployment reaches many files, so even its one wrong address is traced here. An error that the user
 * has lowered must not hide others.
 */
function reportsCopy(finding: Finding, copy: UnfinishedCopy): boolean {
  const { rule, severity, entities } = finding
  if (severity !== 'error' || !entities.includes(copy.node)) return false
  if (!copy.isTypo) return isAboutCopy(finding)
  return copy.node.deployed !== undefined && lacksAddress(copy) && rule.endsWith('/duplicate-address')
}

/** Returns a check for the findings about a cluster, its mesh or the files of its hosts. */
function createOwnCheck(cluster: Cluster, { names }: CauseContext): (finding: Finding) => boolean {
  const paths = new Set(cluster.nodes.flatMap(node => [...getNodeFilePaths(node)]))
  return ({ span, entities, relatedEntities }) =>
    paths.has(span.file.path) || [...entities, ...relatedEntities].some(entity => names.findCluster(entity) === cluster)
}

const countErrors = (trial: Trial | undefined): number =>
  trial?.added.filter(({ severity }) => severity === 'error').length ?? 0

const listSourceEdits = ({ edits }: StaleLocation): readonly TextEdit[] =>
  edits.flatMap(edit => replaceInSource(edit, edit.newText))

/** A finding that the edits only hide behind another one is still true. */
function* tryEdits(edits: readonly TextEdit[], before: readonly Finding[], context: CauseContext): Task<Trial> {
  const after = yield* context.snapshot.withEdits(edits)
  const { removed, added } = compareFindings(before, after.findings, context.wasReported)
  return { added, removed: new Set([...removed].filter(finding => !after.wasReported(finding))) }
}

function createLocationFindings(
  lines: readonly StaleLocation[],
  { harms, snapshot }: CauseContext,
): readonly RawFinding[] {
  const raw = [...groupBy(lines, ({ node, span }) => node ?? span).values()].map(some =>
    assessFixes(createFinding(unfinishedCopy, reportLocations(some), []), harms),
  )
  return mapFixesToSources(raw, snapshot).flatMap(finding => mapFindingToSource(finding, true))
}

/** Prefers the host whose file has the consequence, and then one that it is about. */
function chooseCause({ span, entities, relatedEntities }: Finding, causes: readonly Finding[]): Finding {
  const subjects: readonly Entity[] = [...entities, ...relatedEntities].flatMap(entity =>
    entity.kind === 'tunnel' ? entity.hosts : [entity],
  )
  const hasFile = ({ entities: [host] }: Finding) => host?.kind === 'node' && getNodeFilePaths(host).has(span.file.path)
  return causes.find(hasFile) ?? causes.find(cause => subjects.includes(cause.entities[0]!)) ?? causes[0]!
}

function describeOtherReading(lines: readonly StaleLocation[], { entities, relatedEntities, span }: Finding): string {
  const client = lines.find(line => !line.node && line.span.file.path === span.file.path)
  const site = lines.find(({ key }) => key === 'dc')
  if (site && !client)
    return `If a node with dc=${getSpanText(site.span)} belongs in ${site.expected}, correct that line before the node first starts`

  const racks = lines.filter(({ key }) => key === 'rack')
  if (client || racks.length === 0)
    return `If the client runs in ${(client ?? lines[0]!).expected}, make that its local datacenter`

  const named = new Set(
    [...entities, ...relatedEntities].flatMap(entity => (entity.kind === 'datacenter' ? entity.nodes : [])),
  )
  const near = racks.filter(({ node }) => named.has(node!))
  const nodes = unique((near.length > 0 ? near : racks).map(({ node }) => node!.name))
  return `If ${formatList(nodes, 3, 'or')} is really in another rack, correct its rack= line before it first starts`
}

/** Puts the other reading before the advice, and leaves the fix to a person. */
function addOtherReading(finding: Finding, otherReading: string | undefined): Finding {
  if (otherReading === undefined || finding.causedBy) return finding
  return reviseFinding(finding, occurrence => ({
    otherReading,
    ...withHelp(occurrence, withOtherReading({ otherReading }, occurrence.help)),
    ...mapFixes(occurrence, fixes => fixes.map(fix => ({ ...fix, safe: false, caution: fix.caution ?? 'guess' }))),
    plan: occurrence.plan,
  }))
}
