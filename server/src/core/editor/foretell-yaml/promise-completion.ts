/** The next word of a promise, off the grammar by which promises are read: only what may follow is offered. */

import { namesOf } from '../../assertions/things-of-a-promise.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type BegunPromise, beginningsOf, mayFollow } from '../../model/project-config/assertion.ts'
import { grammar } from '../../model/project-config/promise-grammar.ts'
import type { Step } from '../../model/project-config/promise-steps.ts'
import type { CompletionItem } from '../editor-types.ts'

type Offer = Pick<CompletionItem, 'label' | 'kind' | 'detail' | 'insertText' | 'rank'>

/** `before`: the words in front of the one at the cursor. */
export function promiseOffers(clusters: readonly Cluster[], before: string): readonly Offer[] {
  const known = beginningsOf(before).filter(begun => isSensible(clusters, begun))
  const offers = new Map<string, Offer>()
  for (const begun of known)
    for (const step of grammar[begun.place].steps)
      for (const offer of offersOf(clusters, begun, step)) if (!offers.has(offer.label)) offers.set(offer.label, offer)
  return [...offers.values()]
}

/** A name that only the other kind of promise begins with: `shop` is no datacenter that reaches another. */
function isSensible(clusters: readonly Cluster[], { draft, place }: BegunPromise): boolean {
  const isKnown = (unit: 'keyspace' | 'datacenter or node', name: string) =>
    clusters.some(cluster => namesOf(cluster, unit).includes(name))
  const [first] = draft.ends
  if (first?.kind === 'one') return isKnown('datacenter or node', first.name.value)
  if (place === 'rebuilds') return isKnown('datacenter or node', draft.named[0]!.name.value)
  return (
    !draft.keyspace || isKnown('keyspace', draft.keyspace.value) || !isKnown('datacenter or node', draft.keyspace.value)
  )
}

function offersOf(clusters: readonly Cluster[], begun: BegunPromise, step: Step): readonly Offer[] {
  const words = step.offered
    .filter(word => mayFollow(begun, step, word))
    .map(
      (word): Offer => ({ label: inNumber(word, begun), kind: 'keyword', insertText: inNumber(word, begun), rank: 2 }),
    )
  return [...words, ...namesFor(clusters, begun, step)]
}

/** `any 2 racks` */
function inNumber(word: string, { draft, place }: BegunPromise): string {
  return place === 'unit' && draft.number > 1 ? `${word}s` : word
}

function namesFor(clusters: readonly Cluster[], { draft }: BegunPromise, { takes }: Step): readonly Offer[] {
  switch (takes) {
    case undefined:
      return []
    case 'number':
      return ['1', '2'].map(label => ({ label, kind: 'value', insertText: label, rank: 1 }))
    case 'duration':
      return ['3h', '6h', '1d'].map(label => ({ label, kind: 'value', insertText: label, rank: 1 }))
    default: {
      const unit = takes === 'thing of the unit' ? (draft.unit ?? 'datacenter') : takes
      const names = [...new Set(clusters.flatMap(cluster => namesOf(cluster, unit)))]
      return names.map(name => ({ label: name, kind: 'name', detail: unit, insertText: inWord(name), rank: 1 }))
    }
  }
}

function inWord(name: string): string {
  return /[\s,]/.test(name) ? `"${name}"` : name
}
