/**
 * What the release of a node refuses of its cassandra.yaml: while loading and at the start. With an inferred release
 * only what every candidate refuses.
 */

import { memo, memoByKey } from '../../cache/memo.ts'
import { isCertainlySince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { releaseLines } from '../../catalog/releases/release-lines.ts'
import { knownValue } from '../../source/fact.ts'
import { heldInEveryCandidate } from '../../validation/cassandra-yaml/infer-release.ts'
import { type LoadFlags, refusalsOfLoading } from '../../validation/cassandra-yaml/load/load-settings.ts'
import type { LoadRefusal } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { foreignDistribution } from '../../validation/cassandra-yaml/other-products.ts'
import { takenFor } from '../../validation/cassandra-yaml/release-words.ts'
import {
  type StartConfig,
  type StartSurroundings,
  startConfig,
} from '../../validation/cassandra-yaml/start/start-config.ts'
import type { StartRefusal } from '../../validation/cassandra-yaml/start/start-refusal.ts'
import { refusalsOfStart } from '../../validation/cassandra-yaml/start/start-validation.ts'
import { jvmFacts } from './jvm-facts.ts'
import type { Node } from './node.ts'

export interface SettingsJudgement {
  readonly loading: readonly LoadRefusal[]
  readonly start: readonly StartRefusal[]
}

/**
 * What a line makes of a node's settings, remembered by node; undefined without a readable file, and for other products
 * unless the release is stated.
 */
export const judgementIn = memoByKey((node: Node, line: ReleaseLine): SettingsJudgement | undefined => {
  if (!node.yaml || !isJudged(node)) return undefined
  const { flags, surroundings } = surroundingsOf(node)
  const config = startConfig(node.yaml, line, surroundings, flags)
  return { loading: refusalsOfLoading(node.yaml, line, flags), start: refusalsOfStart(config) }
})

/** Its settings as the start of the shown release sees them; undefined where `judgementOf` is. */
export function startConfigOf(node: Node): StartConfig | undefined {
  if (!node.yaml || !isJudged(node)) return undefined
  const { flags, surroundings } = surroundingsOf(node)
  return startConfig(node.yaml, node.release.line, surroundings, flags)
}

function isJudged({ yaml, release }: Node): boolean {
  return yaml?.root !== undefined && (release.stated || foreignDistribution(yaml) === undefined)
}

/** The judgement of the release that is shown. */
export function judgementOf(node: Node): SettingsJudgement | undefined {
  return judgementIn(node, node.release.line)
}

/** What the flags of the node's Java change, and what else its start depends on. */
const surroundingsOf = memo((node: Node): { readonly flags: LoadFlags; readonly surroundings: StartSurroundings } => {
  const facts = jvmFacts(node)
  const properties = new Map([...facts.properties].map(([name, flag]) => [name, flag.value]))
  const heap = knownValue(facts.maxHeapBytes)
  return {
    flags: { allowNewAndOldKeys: properties.get('cassandra.allow_new_old_config_keys') === 'true' },
    surroundings: {
      properties,
      allFlagsKnown: facts.complete,
      heapDumpPathGiven: facts.flags.some(flag => flag.text.startsWith('-XX:HeapDumpPath')),
      ...(heap === undefined ? {} : { maxHeapBytes: heap }),
    },
  }
})

/** Whether the loader refuses a key that is set twice, as a flag of its Java may ask for from 4.1 on. */
export function refusesRepeatedKeys(node: Node): boolean {
  return (
    jvmFacts(node).properties.get('cassandra.allow_duplicate_config_keys')?.value === 'false' &&
    isCertainlySince(node.release, '4.1')
  )
}

export type Reported<T> = T & {
  /** Ends the message when the release was inferred and another would not refuse. */
  readonly suffix: string
}

/** Refusals of loading, those that hold in every release that it may be. */
export const loadRefusalsOf: (node: Node) => readonly Reported<LoadRefusal>[] = memo(node =>
  held(
    node,
    judgement => judgement.loading,
    refusal => `${groupOf(refusal)} ${refusal.path} ${refusal.at.start}`,
  ),
)

/** Refusals of the start-up validation, those that hold in every release that it may be. */
export const startRefusalsOf: (node: Node) => readonly Reported<StartRefusal>[] = memo(node =>
  held(
    node,
    judgement => judgement.start,
    refusal => `${refusal.kind} ${refusal.at.start} ${refusal.at.end}`,
  ),
)

/** Kinds that one line may call one way and the next another way, of the same mistake. */
function groupOf(refusal: LoadRefusal): string {
  return refusal.kind === 'unknown-key' || refusal.kind === 'old-and-new-name' || refusal.kind === 'null-value'
    ? refusal.kind
    : 'value'
}

function held<T extends object>(
  node: Node,
  of: (judgement: SettingsJudgement) => readonly T[],
  keyOf: (one: T) => string,
): readonly Reported<T>[] {
  if (!isJudged(node)) return []
  const { release } = node
  const judge = (line: ReleaseLine): readonly T[] => of(judgementIn(node, line)!)
  const kept = heldInEveryCandidate(release, judge, keyOf)
  if (kept.length === 0) return []
  const suffix = takenFor(release)
  if (suffix === '') return kept.map(one => ({ ...one, suffix }))
  const others = releaseLines
    .filter(line => !release.candidates.includes(line))
    .map(line => new Set(judge(line).map(keyOf)))
  return kept.map(one => ({ ...one, suffix: others.every(keys => keys.has(keyOf(one))) ? '' : suffix }))
}
