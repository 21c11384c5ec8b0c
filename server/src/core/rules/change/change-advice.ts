/** Message text, spans and revert fixes that the change/* rules share. */

import type { PlanLink } from '../../format/plan-link.ts'
import { capitalizeText, namePlanLink, type Text, text } from '../../format/text.ts'
import { hasHiddenValue } from '../../model/node/hidden-values.ts'
import type { Node } from '../../model/node/node.ts'
import { getRawNodeSetting, getSetting } from '../../model/node/setting.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { Fix } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

/**
 * Creates a fix that replaces the text at `span` with the text at `previousSpan`. `subject` names the value in the
 * title, such as `the seed list`. Returns no fix if either span is missing, or the old value is hidden.
 */
export function createRevertFixes(
  subject: string,
  span: Span | undefined,
  previousSpan: Span | undefined,
): readonly Fix[] {
  if (!span || !previousSpan || hasHiddenValue(previousSpan)) return []
  const newText = getSpanText(previousSpan)
  const title = `Change ${subject} back to ${newText.length > 40 ? 'its old value' : newText}`
  return [{ title, safe: false, edits: [{ span, newText }] }]
}

/** Returns the span of a setting's value, or the span of the node if the setting has its default. */
export function getSettingSpan(node: Node, name: string): Span {
  // Some class settings have different forms in different versions. The raw setting then provides the span.
  const facts = [getSetting(node, name), getRawNodeSetting(node, name)]
  return facts.flatMap(fact => (fact.kind === 'known' && fact.span) || [])[0] ?? node.span
}

/** Creates a fix that restores the old value of a setting. Returns no fix unless both revisions set it. */
export function createSettingRevertFixes(before: Node, after: Node, name: string): readonly Fix[] {
  const [oldFact, newFact] = [getSetting(before, name), getSetting(after, name)]
  return oldFact.kind === 'known' && newFact.kind === 'known' ? createRevertFixes(name, newFact.span, oldFact.span) : []
}

/** Names a node at the start of a sentence. If several nodes share its file, returns a phrase that fits all of them. */
export function describeNodeCapitalized(node: Node): Text {
  return capitalizeText(nameNode(node))
}

/** The help for an edit that must be split into the steps of a plan. */
export function referToPlan(link: PlanLink): Text {
  return text`Do not deploy this edit by itself, but follow ${namePlanLink({ ...link, isTyped: true })}`
}
