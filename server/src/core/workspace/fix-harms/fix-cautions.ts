/** Decides which fixes need a person's choice, even in a cluster that has never run. */

import type { RawFinding } from '../../findings/finding.ts'
import { judgeCorrection } from '../../model/cluster/rank-values.ts'
import type { FixHarm } from '../../rules/fix-harm.ts'
import type { Fix, FixCaution } from '../../rules/rule.ts'
import { weakens } from '../causes/setting-lines.ts'
import { listWrittenLines } from './copied-errors.ts'
import { hasPlace } from './describe-harm.ts'

/** The rules whose every unsafe fix has the same caution. Any other rule marks the fix itself. */
const rulesByCaution: Readonly<Record<Exclude<FixCaution, 'deletes-data'>, readonly string[]>> = {
  guess: [
    // Either of two lines may be the wrong one.
    'assertions/contradicts-files',
    'settings/old-and-new-name',
    'settings/repeated-key',
    'tokens/allocation-refused',
    'wireguard/peer-is-self',
    'wireguard/repeated-key',
    // What is reported may be intended.
    'consistency/local-serial-in-two-datacenters',
    'hints/gc-grace-below-window',
    'mesh/hub-advice',
    'migration/changed-default',
    'replication/datacenter-left-out',
    'replication/zero-factor',
    'settings/deprecated-key',
    'wireguard/needs-resolvconf',
    // The nearest valid value need not be the intended one.
    'settings/out-of-range',
  ],
  'weakens-guarantee': ['mesh/unsummarised-prefixes', 'reach/storage-port-blocked'],
  'locks-out': [
    'mesh/leaks-around-the-tunnel',
    // The tunnel needs a key file that may not exist, or loses the peers that were added while it ran.
    'security/committed-key',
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

  // Saved output shows that a running cluster differs from the files, and not which of them is right.
  const isGuess = rule.startsWith('live/') || (!isRestoring && (hasRival || isTie(harms[0])))
  return fix.caution ?? cautionByRule.get(rule) ?? (isGuess ? 'guess' : undefined)
}

/** Checks whether nodes disagree on a value, and nothing shows which side is right. */
function isTie(harm: FixHarm | undefined): boolean {
  if (harm?.kind !== 'changes-stored-value') return false
  const { cluster, nodes, property, stored, value } = harm
  if (!cluster || !hasPlace(property)) return false
  return judgeCorrection(cluster, { node: nodes[0]!, property, stored, value }).kind === 'undecided'
}
