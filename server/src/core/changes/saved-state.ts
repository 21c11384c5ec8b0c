/**
 * What a node's data say to an edit of its files: its cluster, partitioner, number of tokens and place are saved when
 * it joins, and compared at each start. Unknown facts are no conflict.
 */

import { memoize } from '../cache/memo.ts'
import {
  getMismatchBehavior,
  locationStartupChecks,
  type MismatchBehavior,
  type SavedProperty,
} from '../catalog/saved-state.ts'
import { getJvmFacts } from '../model/node/jvm-facts.ts'
import type { Node } from '../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../model/node/setting.ts'
import { type Fact, known, knownValue } from '../source/fact.ts'
import type { Span } from '../source/span.ts'
import { listRunningSeries } from './candidate-lines.ts'
import type { Pair } from './pair-up.ts'

export interface SavedStateConflict {
  readonly fact: SavedProperty
  /** What the data say, and what the files say now. */
  readonly saved: string
  readonly configured: string
  /** `accepted`: an option lets the node start all the same. */
  readonly reaction: MismatchBehavior | 'accepted'
  /** Where the new value stands, and where the old one stood; undefined for a default. */
  readonly span: Span | undefined
  readonly previousSpan: Span | undefined
  /** The option that lets it start, written or not. */
  readonly override: string | undefined
}

export const findSavedStateConflicts: (pair: Pair<Node>) => readonly SavedStateConflict[] = memoize(
  ({ before, after }) =>
    before === after
      ? []
      : [
          ...checkSavedFact('cluster_name', after, before.clusterName, after.clusterName),
          ...checkSavedFact('partitioner', after, before.partitioner, after.partitioner),
          ...checkSavedFact('num_tokens', after, getSavedTokenCount(before, after), getNumTokens(after)),
          ...checkSavedFact('datacenter', after, before.location.datacenter, after.location.datacenter),
          ...checkSavedFact('rack', after, before.location.rack, after.location.rack),
        ],
)

function checkSavedFact(
  fact: SavedProperty,
  node: Node,
  saved: Fact<string | number>,
  configured: Fact<string | number>,
): readonly SavedStateConflict[] {
  if (saved.kind !== 'known' || configured.kind !== 'known' || saved.value === configured.value) return []
  const reactions = new Set(listRunningSeries(node.version).map(series => getMismatchBehavior(series, fact)))
  // Where releases differ, what the shown one does.
  const reaction = reactions.size === 1 ? [...reactions][0]! : getMismatchBehavior(node.version.series, fact)
  const isOverridden = (fact === 'datacenter' || fact === 'rack') && isStartupCheckDisabled(node, fact)
  return [
    {
      fact,
      saved: String(saved.value),
      configured: String(configured.value),
      reaction: isOverridden && reaction === 'refuses' ? 'accepted' : reaction,
      span: configured.span,
      previousSpan: saved.span,
      override: fact === 'datacenter' || fact === 'rack' ? `-D${locationStartupChecks[fact].property}=true` : undefined,
    },
  ]
}

function isStartupCheckDisabled(node: Node, fact: 'datacenter' | 'rack'): boolean {
  const { property, startupCheck } = locationStartupChecks[fact]
  const flag = getJvmFacts(node).properties.get(property)
  if (flag && (flag.placeholder || flag.value.toLowerCase() === 'true')) return true
  return knownValue(getBooleanSetting(node, `startup_checks.${startupCheck}.enabled`)) === false
}

const getNumTokens = (node: Node): Fact<number> =>
  node.yaml?.root ? getNumberSetting(node, 'num_tokens') : { kind: 'unknown', reason: 'no cassandra.yaml' }

/** As many as the ring shows, else as the node was told to take; unknown where the files say the same as before. */
function getSavedTokenCount(before: Node, after: Node): Fact<number> {
  const oldNumTokens = getNumTokens(before)
  if (knownValue(oldNumTokens) === knownValue(getNumTokens(after))) return getNumTokens(after)
  return before.tokens.kind === 'known' ? known(before.tokens.value.length) : oldNumTokens
}
