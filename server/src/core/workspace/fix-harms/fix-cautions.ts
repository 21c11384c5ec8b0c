/** Decides which fixes need a person's choice, even in a cluster that has never run. */

import type { RawFinding } from '../../findings/finding.ts'
import { ruleById } from '../../findings/rule-by-id.ts'
import { judgeCorrection } from '../../model/cluster/rank-values.ts'
import type { FixHarm } from '../../rules/fix-harm.ts'
import type { Fix, FixCaution } from '../../rules/rule.ts'
import { weakens } from '../causes/setting-lines.ts'
import { listWrittenLines } from './copied-errors.ts'
import { hasPlace } from './describe-harm.ts'

/** The rules whose every unsafe fix has the same caution. Any other rule marks the fix itself. */
const rulesByCaution: Readonly<Record<Exclude<FixCaution, 'deletes-data' | 'guess'>, readonly string[]>> = {
  'weakens-guarantee': ['mesh/unsummarised-prefixes', 'reach/storage-port-blocked'],
  'locks-out': [
    'mesh/leaks-around-the-tunnel',
    // The tunnel needs a key file that may not exist, or loses the peers that were added while it ran.
    'wireguard/missing-private-key',
    'wireguard/rewritten-at-down',
    'wireguard/unfilled-values',
  ],
}

const cautionByRule: ReadonlyMap<string, FixCaution> = new Map(
  Object.entries(rulesByCaution).flatMap(([caution, rules]) => rules.map(rule => [rule, caution as FixCaution])),
)

/** `fix` has its harms. `hasRival` is set if its finding has another fix. */
export function findCaution(fix: Fix, { rule }: RawFinding, hasRival: boolean): FixCaution | undefined {
  const { harms = [], edits, safe, isRestoring } = fix
  if (safe) return undefined
  if (harms.some(({ kind }) => kind === 'deletes-data')) return 'deletes-data'
  if (edits.some(edit => listWrittenLines(edit).some(line => weakens(line, line.value)))) return 'weakens-guarantee'

  // A rule without a ground reports what may be intended. The fix of a change rule only takes an edit back.
  const { fixGround, scope } = ruleById.get(rule) ?? {}
  const isChoice = !fixGround && scope !== 'change'
  const isGuess = !isRestoring && (isChoice || hasRival || isTie(harms[0]))
  return fix.caution ?? cautionByRule.get(rule) ?? (isGuess ? 'guess' : undefined)
}

/** Checks whether nodes disagree on a value, and nothing shows which side is right. */
function isTie(harm: FixHarm | undefined): boolean {
  if (harm?.kind !== 'changes-stored-value') return false
  const { cluster, nodes, property, stored, value } = harm
  if (!cluster || !hasPlace(property)) return false
  return judgeCorrection(cluster, { node: nodes[0]!, property, stored, value }).kind === 'undecided'
}
