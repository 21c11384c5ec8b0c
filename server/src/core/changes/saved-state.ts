/**
 * Finds conflicts between a node's edited files and the state saved in its data directory. A node saves its cluster
 * name, partitioner, token count, datacenter and rack when it joins, and checks them at every start. An unknown value
 * never counts as a conflict.
 */

import { memoize } from '../cache/memoize.ts'
import {
  getSavedStateMismatchBehavior,
  locationStartupChecks,
  type SavedStateMismatchBehavior,
  type SavedStateProperty,
} from '../catalog/saved-state.ts'
import { getJvmFacts } from '../model/node/jvm-facts.ts'
import type { Node } from '../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../model/node/setting.ts'
import { storedValueReaders } from '../model/node/stored-values.ts'
import { type Fact, known, knownValue } from '../source/fact.ts'
import type { Span } from '../source/span.ts'
import type { BeforeAfter } from './match-by-keys.ts'
import { listRunningSeries } from './running-series.ts'

export interface SavedStateConflict {
  readonly fact: SavedStateProperty
  /** The value in the saved state, and the value that the files now have. */
  readonly saved: string
  readonly configured: string
  /** How the node reacts at startup. `accepted` means that an option lets it start despite the conflict. */
  readonly reaction: SavedStateMismatchBehavior | 'accepted'
  /** The spans of the new and the old value. Undefined for a default. */
  readonly span: Span | undefined
  readonly previousSpan: Span | undefined
  /** The option that lets the node start, whether or not it is set. */
  readonly override: string | undefined
}

export const findSavedStateConflicts: (pair: BeforeAfter<Node>) => readonly SavedStateConflict[] = memoize(
  ({ before, after }) =>
    before === after
      ? []
      : [
          ...checkSavedFact('cluster_name', after, before.clusterName, after.clusterName),
          ...checkSavedFact('partitioner', after, before.partitioner, after.partitioner),
          ...checkSavedFact('num_tokens', after, getSavedTokenCount(before, after), getNumTokens(after)),
          ...checkSavedFact('datacenter', after, before.location.datacenter, after.location.datacenter),
          ...checkSavedFact('rack', after, storedValueReaders.rack(before), storedValueReaders.rack(after)),
        ],
)

/** Compares one saved value with the value that the node's files have. */
export function checkSavedFact(
  fact: SavedStateProperty,
  node: Node,
  saved: Fact<string | number>,
  configured: Fact<string | number>,
): readonly SavedStateConflict[] {
  if (saved.kind !== 'known' || configured.kind !== 'known' || saved.value === configured.value) return []
  const reactions = new Set(listRunningSeries(node.version).map(series => getSavedStateMismatchBehavior(series, fact)))
  // If the candidate versions behave differently, use the version that is shown to the user.
  const reaction = reactions.size === 1 ? [...reactions][0]! : getSavedStateMismatchBehavior(node.version.series, fact)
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

/**
 * Returns the token count that the node has saved: the number of its known tokens, or else its old `num_tokens`. If
 * `num_tokens` did not change, returns the current value, so that there is no conflict.
 */
function getSavedTokenCount(before: Node, after: Node): Fact<number> {
  const oldNumTokens = getNumTokens(before)
  if (knownValue(oldNumTokens) === knownValue(getNumTokens(after))) return getNumTokens(after)
  return before.tokens.kind === 'known' ? known(before.tokens.value.length) : oldNumTokens
}
