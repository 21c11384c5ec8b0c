/**
 * What a node's data say to an edit of its files: its cluster, partitioner, number of tokens and place are saved when
 * it joins, and compared at each start. Unknown facts are no conflict.
 */

import { memo } from '../cache/memo.ts'
import { type AnswerToEdit, answerToEdit, placeChecks, type SavedFact } from '../catalog/saved-state.ts'
import { jvmFacts } from '../model/node/jvm-facts.ts'
import type { Node } from '../model/node/node.ts'
import { booleanSetting, numberSetting } from '../model/node/setting.ts'
import { type Fact, known, knownValue } from '../source/fact.ts'
import type { Span } from '../source/span.ts'
import { linesInUse } from './candidate-lines.ts'
import type { Pair } from './pair-up.ts'

export interface SavedStateConflict {
  readonly fact: SavedFact
  /** What the data say, and what the files say now. */
  readonly saved: string
  readonly written: string
  /** `accepted`: an option lets the node start all the same. */
  readonly answer: AnswerToEdit | 'accepted'
  /** Where the new value stands, and where the old one stood; undefined for a default. */
  readonly at: Span | undefined
  readonly wasAt: Span | undefined
  /** The option that lets it start, written or not. */
  readonly override: string | undefined
}

export const savedStateConflicts: (pair: Pair<Node>) => readonly SavedStateConflict[] = memo(({ before, after }) =>
  before === after
    ? []
    : [
        ...conflict('cluster_name', after, before.clusterName, after.clusterName),
        ...conflict('partitioner', after, before.partitioner, after.partitioner),
        ...conflict('num_tokens', after, savedTokenCount(before, after), tokensAtStart(after)),
        ...conflict('datacenter', after, before.location.datacenter, after.location.datacenter),
        ...conflict('rack', after, before.location.rack, after.location.rack),
      ],
)

function conflict(
  fact: SavedFact,
  node: Node,
  saved: Fact<string | number>,
  written: Fact<string | number>,
): readonly SavedStateConflict[] {
  if (saved.kind !== 'known' || written.kind !== 'known' || saved.value === written.value) return []
  const answers = new Set(linesInUse(node.release).map(line => answerToEdit(line, fact)))
  // Where releases differ, what the shown one does.
  const answer = answers.size === 1 ? [...answers][0]! : answerToEdit(node.release.line, fact)
  const lifted = (fact === 'datacenter' || fact === 'rack') && isCheckedNoMore(node, fact)
  return [
    {
      fact,
      saved: String(saved.value),
      written: String(written.value),
      answer: lifted && answer === 'refuses' ? 'accepted' : answer,
      at: written.span,
      wasAt: saved.span,
      override: fact === 'datacenter' || fact === 'rack' ? `-D${placeChecks[fact].property}=true` : undefined,
    },
  ]
}

function isCheckedNoMore(node: Node, fact: 'datacenter' | 'rack'): boolean {
  const { property, startupCheck } = placeChecks[fact]
  const flag = jvmFacts(node).properties.get(property)
  if (flag && (flag.placeholder || flag.value.toLowerCase() === 'true')) return true
  return knownValue(booleanSetting(node, `startup_checks.${startupCheck}.enabled`)) === false
}

const tokensAtStart = (node: Node): Fact<number> =>
  node.yaml?.root ? numberSetting(node, 'num_tokens') : { kind: 'unknown', why: 'no cassandra.yaml' }

/** As many as the ring shows, else as the node was told to take; unknown where the files say the same as before. */
function savedTokenCount(before: Node, after: Node): Fact<number> {
  const told = tokensAtStart(before)
  if (knownValue(told) === knownValue(tokensAtStart(after))) return tokensAtStart(after)
  return before.tokens.kind === 'known' ? known(before.tokens.value.length) : told
}
