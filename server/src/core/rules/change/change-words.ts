/** What rules about changes say alike: how an edit is taken back, and where a setting stands. */
import type { Node } from '../../model/node/node.ts'
import { getRawNodeSetting, getSetting } from '../../model/node/setting.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { Fix } from '../rule.ts'

/** Writes again what stood there; none where either place is missing. */
export function createRevertFixes(span: Span | undefined, previousSpan: Span | undefined): readonly Fix[] {
  if (!span || !previousSpan) return []
  const newText = getSpanText(previousSpan)
  return [
    { title: `Restore ${newText.length > 40 ? 'the old value' : newText}`, safe: false, edits: [{ span, newText }] },
  ]
}

/** The place of a setting's value; of a default that of the node. */
export function getSettingSpan(node: Node, name: string): Span {
  // Releases keep some classes in different forms: then the text tells the place.
  const facts = [getSetting(node, name), getRawNodeSetting(node, name)]
  return facts.flatMap(fact => (fact.kind === 'known' && fact.span) || [])[0] ?? node.span
}

/** As `restored`, for a setting that both revisions write. */
export function createSettingRevertFixes(before: Node, after: Node, name: string): readonly Fix[] {
  const [oldFact, newFact] = [getSetting(before, name), getSetting(after, name)]
  return oldFact.kind === 'known' && newFact.kind === 'known' ? createRevertFixes(newFact.span, oldFact.span) : []
}

/** The node at the beginning of a sentence; where several have its file, words that fit all of them. */
export function describeNodeCapitalized({ name, yamlIsShared, role }: Node): string {
  return yamlIsShared || role === 'template' ? 'Any node with this file' : name
}
