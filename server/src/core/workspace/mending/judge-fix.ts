/**
 * Decides whether a fix is applied unread to a cluster that has never run. That makes what the user wrote work, and
 * completes it. So a fix needs a ground that its rule names, and its edits are checked, whatever the rule says.
 */

import { memoize } from '../../cache/memoize.ts'
import { createEntityResolver } from '../../findings/entity-names.ts'
import { isErrorOrWarning, type RawFinding } from '../../findings/finding.ts'
import { ruleById } from '../../findings/rule-by-id.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type Fix, type FixCaution, type FixGround, severityByEffect } from '../../rules/rule.ts'
import { getLineNumber } from '../../rules/shared/line-edits.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { isRespelling } from '../causes/blame-fix.ts'
import type { Snapshot } from '../snapshot.ts'
import { compareWords, dropsWords, type EditedWords, losesComment, rewritesLine } from './edited-words.ts'
import { hasTestContainer, hasUnreadClient, spansMachines } from './surroundings.ts'
import { hasUserComment } from './user-comments.ts'

/** Why a fix is left to the user. */
export type Objection =
  FixCaution | 'removes' | 'two-lines' | 'overrules' | 'commented' | 'one-machine' | 'test-container' | 'unread-client'

export type Judgment =
  | { readonly ground: FixGround; readonly objection?: undefined }
  | { readonly ground?: undefined; readonly objection: Objection }

interface Proposal {
  readonly finding: RawFinding
  readonly fix: Fix
  readonly snapshot: Snapshot
  readonly cluster: Cluster | undefined
  /** The value causes no error, so the user may have chosen it. */
  readonly works: boolean
}

const getResolver = memoize((snapshot: Snapshot) => createEntityResolver(snapshot))

/** `consequences` are the findings that the fix removes too. */
export function judgeFix(
  finding: RawFinding,
  fix: Fix,
  snapshot: Snapshot,
  consequences: readonly RawFinding[] = [],
): Judgment {
  const cluster = finding.entities[0] && getResolver(snapshot).findCluster(finding.entities[0])
  const works = [finding, ...consequences].every(({ effect }) => severityByEffect[effect] !== 'error')
  const proposal = { finding, fix, snapshot, cluster, works }

  const ground = findGround(proposal)
  if (fix.caution && fix.caution !== 'guess') return { objection: fix.caution }
  if (removesText(fix)) return { objection: 'removes' }
  if ([finding, ...consequences].some(each => decidesConflict(fix, each))) return { objection: 'two-lines' }
  if (!ground || fix.caution) return { objection: 'guess' }

  const objection = ground === 'repair' ? objectToRepair(proposal) : objectToTuning(proposal)
  return objection ? { objection } : { ground }
}

function findGround({ finding, fix, works }: Proposal): FixGround | undefined {
  const ground = ruleById.get(finding.rule)?.fixGround
  // A line on which one host differs from the others is a slip, whichever rule notices that it fails.
  if (fix.isRestoring && isErrorOrWarning(finding) && (ground || !works)) return 'repair'
  // `--fix` alone applies a safe fix.
  return ground ?? (fix.safe ? 'repair' : undefined)
}

function removesText(fix: Fix): boolean {
  if (fix.replacesLeftover) return false
  // A safe fix removes only what has no effect.
  return losesComment(fix.edits) || (!fix.safe && !isRespelling(fix) && dropsWords(fix.edits))
}

/** Of two lines that a node refuses together, the one that differs from other hosts may be the deliberate one. */
function decidesConflict(fix: Fix, { span, related, effect, preventsStart }: RawFinding): boolean {
  if (fix.safe || isRespelling(fix) || (effect !== 'refuses' && !preventsStart)) return false
  const lines = new Set(
    [span, ...related.map(other => other.span)].filter(({ file }) => file === span.file).map(getLineNumber),
  )
  return (
    lines.size > 1 &&
    listOverwrites(fix).some(edit => edit.span.file === span.file && lines.has(getLineNumber(edit.span)))
  )
}

/** What Cassandra comes with, for the user to replace. */
const shippedPattern =
  /cluster_name\W{1,4}Test Cluster|SimpleSnitch|localhost|127\.0\.0\.1|phi_convict_threshold: 8(?![\d.])/i

/** Lists the edits that replace a value which the user wrote. */
function listOverwrites({ edits }: Fix): readonly TextEdit[] {
  return edits.filter(edit => {
    const { lost, before, after } = compareWords(edit)
    return lost.length > 0 && !(shippedPattern.test(before) && !shippedPattern.test(after))
  })
}

const listLostWords = (edits: readonly TextEdit[]): readonly string[] => edits.flatMap(edit => compareWords(edit).lost)

function objectToRepair(proposal: Proposal): Objection | undefined {
  const { finding, fix, works } = proposal
  const overwrites = listOverwrites(fix)
  if (fix.replacesLeftover) return undefined
  if (!fix.safe && !isErrorOrWarning(finding)) return overwrites.length > 0 ? 'overrules' : 'guess'

  // A misspelled word has no effect, but a value that only differs from the other hosts' has one.
  const isMisspelled = isRespelling(fix) && !(works && fix.isRestoring)
  if (isMisspelled) return undefined

  if (works && !fix.safe) {
    if (fix.edits.some(edit => compareWords(edit).lost.length > 0 && hasUserComment(edit.span))) return 'commented'
    // Nobody sets a switch by accident.
    if (listLostWords(overwrites).some(word => word === 'true' || word === 'false')) return 'overrules'
  }
  if (!fix.isRestoring) return objectToBinding(proposal)

  // Hosts that still have the shipped line are no evidence against the one that was edited.
  const writesShipped = ({ before, after }: EditedWords) => shippedPattern.test(after) && !shippedPattern.test(before)
  return overwrites.map(compareWords).some(writesShipped) ? 'guess' : undefined
}

/** People guess amounts, such as `2` or `-Xmx32G`, and copy SimpleStrategy with its RF. A zero is a switch. */
const guessedPattern =
  /^(?:(?:xm[nsx])?[1-9][\d.]{0,20}[a-z]{0,3}|(?:[a-z.]{1,40}\.)?simplestrategy|replication_factor)$/

function objectToTuning(proposal: Proposal): Objection | undefined {
  const { finding, fix, cluster } = proposal
  // The ends of a tunnel are two machines, but only a cluster shows what the tunnel needs beyond working.
  const isOfTunnel = isErrorOrWarning(finding) && ruleById.get(finding.rule)?.scope === 'mesh'
  if (!isOfTunnel && !(cluster && spansMachines(cluster))) return 'one-machine'
  if (fix.edits.some(edit => rewritesLine(edit) && hasUserComment(edit.span))) return 'commented'

  const lost = listLostWords(listOverwrites(fix))
  const isGuessed = isErrorOrWarning(finding) && lost.every(word => guessedPattern.test(word))
  return lost.length > 0 && !isGuessed ? 'overrules' : objectToBinding(proposal)
}

/** A test's node, or a client that was not read, may rely on the datacenter that the files have now. */
function objectToBinding({ fix, snapshot }: Proposal): Objection | undefined {
  const { edits, harms = [] } = fix
  const names = new Set(
    snapshot.clusters.flatMap(({ datacenters }) => datacenters.map(({ name }) => name.toLowerCase())),
  )
  const bindsName =
    edits.some(edit => compareWords(edit).gained.some(word => names.has(word))) ||
    harms.some(harm => harm.kind === 'changes-stored-value' && harm.property === 'datacenter')

  // A test's single node cannot serve a higher RF either.
  const movesReplicas = harms.some(({ kind }) => kind === 'moves-replicas')
  if ((bindsName || movesReplicas) && hasTestContainer(snapshot)) return 'test-container'
  return bindsName && hasUnreadClient(snapshot) ? 'unread-client' : undefined
}
