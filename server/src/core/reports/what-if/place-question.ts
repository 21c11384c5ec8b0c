/** Completes a question, and finds its parts in the answer. The panel's hosts share this file, so it imports little. */

import { formatDuration } from '../../format/duration.ts'
import type { ClusterMap } from '../map/cluster-map.ts'
import { listMapNodes } from '../map/map-nodes.ts'
import { carryFailure, keepExistingTargets } from './carry-failure.ts'
import type { TimelinePhase } from './timeline-phases.ts'
import type { WhatIfAnswer } from './what-if-answer.ts'
import type { WhatIfQuestion } from './what-if-question.ts'

/**
 * Gives a question its cluster. `before` has the maps on which it was last placed. A cluster or a real target that is
 * gone stays in the question, so that the answer reports it.
 */
export function placeQuestion<Q extends WhatIfQuestion>(
  question: Q,
  maps: readonly ClusterMap[],
  before: readonly ClusterMap[],
): Q {
  const previous = before.find(({ cluster }) => cluster === question.cluster)
  const isRenamed = previous !== undefined && before.length === 1 && maps.length === 1
  const map =
    question.cluster === '' || isRenamed
      ? chooseMap(question.lose, maps)
      : maps.find(({ cluster, title }) => question.cluster === cluster || question.cluster === title)
  return map ? { ...question, cluster: map.cluster, lose: carryFailure(question.lose, previous, map) } : question
}

/** Takes the largest cluster that has one of the targets, or else the largest. A key binding may have bare names. */
function chooseMap(lose: readonly string[], maps: readonly ClusterMap[]): ClusterMap | undefined {
  const bySize = sortMapsBySize(maps)
  const ids = lose.flatMap(id => [id, `node:${id}`, `dc:${id}`])
  return bySize.find(map => keepExistingTargets(ids, map).length > 0) ?? bySize[0]
}

const countNodes = (map: ClusterMap): number => (map.isMesh ? 0 : listMapNodes(map).length)

export const sortMapsBySize = (maps: readonly ClusterMap[]): readonly ClusterMap[] =>
  maps.toSorted((a, b) => countNodes(b) - countNodes(a))

/** The parts that take a new simulation. The keyspace is none of them. */
const questionParts = ['cluster', 'lose', 'forSeconds', 'replication', 'values', 'trial', 'ring'] as const

export const hasSameParts = (
  a: Partial<Record<keyof WhatIfQuestion, unknown>>,
  b: Partial<Record<keyof WhatIfQuestion, unknown>>,
  parts: readonly (keyof WhatIfQuestion)[] = questionParts,
): boolean => parts.every(part => JSON.stringify(a[part]) === JSON.stringify(b[part]))

/** Finds the keyspace that decides the verdict or, while nothing fails, the weakest one. */
export function findDecidingKeyspace(
  answer: Pick<WhatIfAnswer, 'keyspaces' | 'lose' | 'result' | 'scorecard'>,
): string | undefined {
  const { keyspaces, lose, result, scorecard } = answer
  const isHealthy = lose.length === 0 && result !== 'fails'
  const weakest = isHealthy ? (scorecard?.weakest?.keyspace ?? scorecard?.weakKeyspaces[0]) : undefined
  return keyspaces.flatMap(({ names }) => names).find(name => name === weakest) ?? keyspaces[0]?.names[0]
}

/** Finds the phase in which an outage of that length ends. */
export const findPhase = (phases: readonly TimelinePhase[], seconds: number): TimelinePhase | undefined =>
  phases.findLast(({ start }) => (start?.seconds ?? 0) < seconds)

/** Says what an answer is about, as in `orders · shop · for 6 hours: Repair · from your files, with no node down`. */
export function describeSubject(
  names: readonly (string | false | undefined)[],
  answer: WhatIfAnswer | undefined,
  forSeconds: number | undefined,
): string {
  const phase = forSeconds && answer && findPhase(answer.phases, forSeconds)
  const duration = forSeconds && `for ${formatDuration(forSeconds * 1000)}${phase ? `: ${phase.label}` : ''}`
  return [...names, duration, answer?.basis].filter(Boolean).join(' · ')
}
