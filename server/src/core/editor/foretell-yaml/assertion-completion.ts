/**
 * Completion for the next word of an assertion. Uses the grammar that parses assertions, so only valid continuations
 * are suggested.
 */

import { listAssertableNames } from '../../assertions/assertion-result.ts'
import { unique } from '../../collections/lists.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { canContinueAssertion, type PartialAssertion, parsePartialAssertion } from '../../project-config/assertion.ts'
import { assertionGrammar } from '../../project-config/assertion-grammar.ts'
import type { AssertionTransition } from '../../project-config/assertion-transitions.ts'
import type { CompletionItem } from '../editor-types.ts'

type Suggestion = Pick<CompletionItem, 'label' | 'kind' | 'detail' | 'insertText' | 'rank'>

/** Suggests the next word of an assertion. `before` is the text before the word at the cursor. */
export function suggestAssertionWords(clusters: readonly Cluster[], before: string): readonly Suggestion[] {
  const parses = parsePartialAssertion(before).filter(partial => isPlausible(clusters, partial))
  const suggestions = new Map<string, Suggestion>()
  for (const partial of parses)
    for (const step of assertionGrammar[partial.state].transitions)
      for (const suggestion of suggestForStep(clusters, partial, step))
        if (!suggestions.has(suggestion.label)) suggestions.set(suggestion.label, suggestion)
  return [...suggestions.values()]
}

/**
 * Rules out a parse whose first name only fits the other kind of assertion. For example, keyspace `shop` cannot be a
 * datacenter that reaches another.
 */
function isPlausible(clusters: readonly Cluster[], { draft, state }: PartialAssertion): boolean {
  const isKnown = (unit: 'keyspace' | 'datacenter or node', name: string) =>
    clusters.some(cluster => listAssertableNames(cluster, unit).includes(name))
  const [first] = draft.endpoints
  if (first?.kind === 'one') return isKnown('datacenter or node', first.name.value)
  if (state === 'rebuilds') return isKnown('datacenter or node', draft.named[0]!.name.value)
  return (
    !draft.keyspace || isKnown('keyspace', draft.keyspace.value) || !isKnown('datacenter or node', draft.keyspace.value)
  )
}

function suggestForStep(
  clusters: readonly Cluster[],
  partial: PartialAssertion,
  step: AssertionTransition,
): readonly Suggestion[] {
  const keywords = step.completions
    .filter(word => canContinueAssertion(partial, step, word))
    .map(
      (word): Suggestion => ({
        label: inflectUnit(word, partial),
        kind: 'keyword',
        insertText: inflectUnit(word, partial),
        rank: 2,
      }),
    )
  return [...keywords, ...suggestOperands(clusters, partial, step)]
}

/** Pluralizes a failure unit, as in `any 2 racks`. */
function inflectUnit(word: string, { draft, state }: PartialAssertion): string {
  return state === 'unit' && draft.count > 1 ? `${word}s` : word
}

function suggestOperands(
  clusters: readonly Cluster[],
  { draft }: PartialAssertion,
  { valueKind }: AssertionTransition,
): readonly Suggestion[] {
  switch (valueKind) {
    case undefined:
      return []
    case 'number':
      return ['1', '2'].map(label => ({ label, kind: 'value', insertText: label, rank: 1 }))
    case 'duration':
      return ['3h', '6h', '1d'].map(label => ({ label, kind: 'value', insertText: label, rank: 1 }))
    default: {
      const unit = valueKind === 'thing of the unit' ? (draft.unit ?? 'datacenter') : valueKind
      const names = unique(
        clusters.flatMap(cluster =>
          listAssertableNames(unit === 'datacenter' ? completeCluster(cluster) : cluster, unit).filter(
            name => name !== unnamedDatacenter,
          ),
        ),
      )
      return names.map(name => ({ label: name, kind: 'name', detail: unit, insertText: quoteIfNeeded(name), rank: 1 }))
    }
  }
}

function quoteIfNeeded(name: string): string {
  return /[\s,]/.test(name) ? `"${name}"` : name
}
