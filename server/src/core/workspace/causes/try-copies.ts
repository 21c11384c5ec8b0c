/**
 * Finds what the stale lines of one cluster cause. Correcting one of five copies removes nothing, so they are tried
 * together: first the addresses, keys and peers, then the locations that have evidence, and last those that have none.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { Task } from '../../control-flow/task.ts'
import { createFinding } from '../../findings/create-finding.ts'
import { type Finding, isErrorOrWarning, type RawFinding } from '../../findings/finding.ts'
import { mapFindingToSource } from '../../findings/phases/map-to-source.ts'
import { isAboutCopy } from '../../findings/phases/replaced-findings.ts'
import { hasTrait, ruleById } from '../../findings/rule-by-id.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import {
  lacksAddress,
  listCopies,
  listTrialEdits,
  replaceInSource,
  type UnfinishedCopy,
} from '../../rules/identity/copies/find-copies.ts'
import type { StaleLocation } from '../../rules/identity/copies/places.ts'
import { reportLocations } from '../../rules/identity/copies/report-locations.ts'
import { listStaleLocations } from '../../rules/identity/copies/stale-locations.ts'
import unfinishedCopy from '../../rules/identity/unfinished-copy.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { assessFixes } from '../fix-harms/assess-fixes.ts'
import { mapFixesToSources } from '../source-fixes/source-fixes.ts'
import type { CauseContext } from './cause-context.ts'
import { listOtherReadings } from './other-readings.ts'
import { compareFindings } from './try-fix.ts'

/** The groups whose findings depend on which hosts there are, and where. */
const countingGroupPattern = /^(?:assertions|client|consistency|failure|mesh|reach|replication|seeds|topology)\//

export const countsHosts = ({ rule }: Finding): boolean =>
  (countingGroupPattern.test(rule) || hasTrait(rule, 'counts-hosts')) &&
  !['file', 'node'].includes(ruleById.get(rule)?.scope ?? 'file')

/** What the stale lines explain. The keys are the ids of findings. */
export interface Explanation {
  /** The findings about locations alone. */
  readonly inferred?: readonly RawFinding[]
  /** The findings that may be the cause of a consequence. One that has to wait has none. */
  readonly causes?: ReadonlyMap<string, readonly RawFinding[]>
  /** The occurrences that are consequences, in a finding that also has others. */
  readonly strays?: readonly RawFinding[]
  readonly otherReadings?: ReadonlyMap<string, string>
}

interface Outcome {
  readonly removed: readonly Finding[]
  readonly strays: readonly RawFinding[]
  readonly newErrorCount: number
}

const blame = (
  findings: readonly Finding[],
  causes: readonly RawFinding[],
): ReadonlyMap<string, readonly RawFinding[]> => new Map(findings.map(({ id }) => [id, causes]))

/** `findings` are those that may be about the cluster. */
export function* explainCluster(
  cluster: Cluster,
  findings: readonly Finding[],
  context: CauseContext,
  triesLocations: boolean,
): Task<readonly Explanation[]> {
  const reported = listCopies(cluster).flatMap(copy => {
    const finding = findings.find(each => reportsCopy(each, copy))
    return finding ? { copy, finding } : []
  })
  const [copies, shown] = [reported.map(({ copy }) => copy), reported.map(({ finding }) => finding)]
  const others = findings.filter(
    finding => !isAboutCopy(finding) && !shown.includes(finding) && finding.effect !== 'exposes',
  )

  // The finding of a copy has its locations too.
  const suspects = triesLocations || copies.length > 0 ? listStaleLocations(cluster) : []
  const isOfCopy = ({ node, evidence }: StaleLocation) => evidence && copies.some(copy => copy.node === node)
  const edits = [...copies.flatMap(listTrialEdits), ...suspects.filter(isOfCopy).flatMap(listSourceEdits)]
  const finished = yield* tryEdits(edits, others, context)
  const { strays } = finished

  // A loop over copied variables repeats the public key too, for which a trial has no other value.
  const isDeployed = copies.some(({ node, isTypo }) => node.deployed && !isTypo)
  const removed = [
    ...finished.removed,
    ...others.filter(({ rule }) => isDeployed && rule === 'wireguard/repeated-peer'),
  ]

  if (copies.some(lacksAddress)) {
    const waiting = others.filter(countsHosts).filter(createOwnCheck(cluster, context))
    return [{ causes: blame([...removed, ...waiting], []), strays }]
  }

  // The findings about a shared key blame the right lines of the peers, and change with each edit, so they wait too.
  const sharesKey = copies.some(({ lines }) => lines.some(({ key }) => key === 'PrivateKey'))
  const ofCopies = { causes: blame(removed, sharesKey ? [] : shown), strays }

  const locations = triesLocations ? suspects.filter(line => !isOfCopy(line)) : []
  const remaining = others.filter(finding => !removed.includes(finding))
  const ofLocations = yield* explainLocations(locations, remaining, { edits, finished }, context)

  // The finding of a copy asks about its datacenter, so an error that the answer may remove waits for it.
  const moves = locations.filter(({ key, evidence }) => key === 'dc' && !evidence)
  const isAsked = moves.length > 0 && moves.every(({ node }) => copies.some(copy => copy.node === node))
  const waiting = remaining.filter(({ id, severity }) => severity === 'error' && ofLocations.otherReadings?.has(id))
  return [ofCopies, ofLocations, { causes: blame(isAsked ? waiting : [], []) }]
}

/** `before` has the edits that finish the copies, and what they alone do. */
function* explainLocations(
  lines: readonly StaleLocation[],
  findings: readonly Finding[],
  before: { readonly edits: readonly TextEdit[]; readonly finished: Outcome },
  context: CauseContext,
): Task<Explanation> {
  const tryLines = (some: readonly StaleLocation[]) =>
    tryEdits(some.length > 0 ? [...before.edits, ...some.flatMap(listSourceEdits)] : [], findings, context)

  // Evidence alone is not enough, because hosts may be named and addressed in any way.
  const likely = lines.filter(({ evidence }) => evidence)
  const moved = yield* tryLines(likely)
  const isConfirmed = moved.removed.some(isErrorOrWarning) && moved.newErrorCount <= before.finished.newErrorCount
  const [confirmed, consequences] = isConfirmed ? [likely, moved.removed] : [[], []]
  const inferred = createLocationFindings(confirmed, context)

  const open = lines.filter(line => line.key !== 'default' && !confirmed.includes(line))
  const { removed } = yield* tryLines(open.length > 0 ? [...confirmed, ...open] : [])
  const doubted = removed.filter(finding => !consequences.includes(finding))
  return { inferred, causes: blame(consequences, inferred), otherReadings: listOtherReadings(open, doubted, findings) }
}

/**
 * One variable of a deployment reaches many files, so even its one wrong address is traced here. An error that the user
 * has lowered must not hide others.
 */
function reportsCopy(finding: Finding, copy: UnfinishedCopy): boolean {
  const { rule, severity, entities } = finding
  if (severity !== 'error' || !entities.includes(copy.node)) return false
  if (!copy.isTypo) return isAboutCopy(finding)
  return copy.node.deployed !== undefined && lacksAddress(copy) && hasTrait(rule, 'shared-address')
}

/** Returns a check for the findings about a cluster, its mesh or the files of its hosts. */
function createOwnCheck(cluster: Cluster, { names }: CauseContext): (finding: Finding) => boolean {
  const paths = new Set(cluster.nodes.flatMap(node => [...getNodeFilePaths(node)]))
  return ({ span, entities, relatedEntities }) =>
    paths.has(span.file.path) || [...entities, ...relatedEntities].some(entity => names.findCluster(entity) === cluster)
}

const listSourceEdits = ({ edits }: StaleLocation): readonly TextEdit[] =>
  edits.flatMap(edit => replaceInSource(edit, edit.newText))

function* tryEdits(edits: readonly TextEdit[], before: readonly Finding[], context: CauseContext): Task<Outcome> {
  if (edits.length === 0) return { removed: [], strays: [], newErrorCount: 0 }
  const after = yield* context.snapshot.withEdits(edits)
  const { removed, added } = compareFindings(before, after.findings, context.wasReported)

  // "Three hosts do not list db1" may be true of one, and follow from a copy for the others.
  const parts = before
    .filter(finding => !removed.has(finding) && finding.occurrences.length > 1)
    .flatMap(whole => whole.occurrences.map(one => ({ ...whole, id: '', occurrences: [one] as const })))
  const gone = [...compareFindings(parts, after.findings, () => true).removed]

  return {
    // A finding that the edits only hide behind another one is still true.
    removed: [...removed].filter(finding => !after.wasReported(finding)),
    strays: gone.map(({ occurrences }) => occurrences[0]),
    newErrorCount: added.filter(({ severity }) => severity === 'error').length,
  }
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
