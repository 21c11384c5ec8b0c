/** What rules about changes say alike: how an edit is taken back, and where a setting stands. */
import type { Node } from '../../model/node/node.ts'
import { setting, writtenSetting } from '../../model/node/setting.ts'
import { type Span, textAt } from '../../source/span.ts'
import type { Fix } from '../rule.ts'

/** Writes again what stood there; none where either place is missing. */
export function restored(at: Span | undefined, wasAt: Span | undefined): readonly Fix[] {
  if (!at || !wasAt) return []
  const newText = textAt(wasAt)
  return [
    { title: `Restore ${newText.length > 40 ? 'the old value' : newText}`, safe: false, edits: [{ at, newText }] },
  ]
}

/** The place of a setting's value; of a default that of the node. */
export function placeOfSetting(node: Node, name: string): Span {
  // Releases keep some classes in different forms: then the text tells the place.
  const facts = [setting(node, name), writtenSetting(node, name)]
  return facts.flatMap(fact => (fact.kind === 'known' && fact.span) || [])[0] ?? node.span
}

/** As `restored`, for a setting that both revisions write. */
export function restoredSetting(before: Node, after: Node, name: string): readonly Fix[] {
  const [was, is] = [setting(before, name), setting(after, name)]
  return was.kind === 'known' && is.kind === 'known' ? restored(is.span, was.span) : []
}

/** The node at the beginning of a sentence; where several have its file, words that fit all of them. */
export function nodeFirst({ name, yamlIsShared, standing }: Node): string {
  return yamlIsShared || standing === 'template' ? 'Any node with this file' : name
}
