/** Assesses one failure of a fixture, and has the clusters that its tests share. */

import { expect } from 'vitest'
import { failureKinds } from '../../../server/src/core/analysis/network/failure-kinds.ts'
import { addDownNodes } from '../../../server/src/core/simulation/assessment/down-node-impact.ts'
import { getClusterAnalysisInput } from '../../../server/src/core/simulation/scenario/cluster-projection.ts'
import { getTargetKind, parseFailure } from '../../../server/src/core/simulation/scenario/failure-targets.ts'
import {
  addKindDoubts,
  addPlaceDoubt,
  assessFailure,
} from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import { type Options, oneHost, prepare, shop, sites, useShop } from './verdict-fixtures.ts'

/** `lost` has the targets of `--lose` in their full form. */
export function assess(fixture: string, lost: string, options?: Options) {
  const subject = prepare(fixture, options)
  const targets = lost.split(' ').filter(Boolean)
  const { named, unknownTargets } = parseFailure(targets, getClusterAnalysisInput(subject.scenario.cluster))
  expect(unknownTargets).toEqual([])

  const failure = addDownNodes(subject.scenario, named.failure)
  const kinds = failureKinds.filter(kind => targets.some(target => getTargetKind(target) === kind))
  return { subject, failure, ...assessFailure(addPlaceDoubt(addKindDoubts(subject, kinds, failure), targets), failure) }
}

export const [eastNodes, bothNodes] = [sites({ east: 'abc' }), sites({ east: 'abc', west: 'abc' })]
export const [rf3, bothRf3] = [shop({ east: 3 }), shop({ east: 3, west: 3 })]
export const [east, both] = [eastNodes + rf3, bothNodes + bothRf3]
export const gate: Options = { strict: 'gate' }
export const inEast = (level: string): string => useShop(`read: ${level}, clients: [east]`)
export const openLogins = sites({ east: 'abc' }, 'authenticator: "{{ name }}"') + rf3
export const unplacedHost = oneHost('{{ site }}')
export const rivals = (first: number, second: number): string =>
  `${eastNodes}#- a.cql\n${createKeyspace('shop', { east: first })}#- b.cql\n${createKeyspace('shop', { east: second })}`
