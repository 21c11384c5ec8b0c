/** Message text, spans and revert fixes that the change/* rules share. */

import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { capitalizeText, namePlanLink, type Text, text } from '../../format/text.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getRawNodeSetting, getSetting } from '../../model/node/setting.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { Fix } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

/**
 * Creates a fix that replaces the text at `span` with the text at `previousSpan`. `subject` names the value in the
 * title, such as `the seed list`. Returns no fix if either span is missing.
 */
export function createRevertFixes(
  subject: string,
  span: Span | undefined,
  previousSpan: Span | undefined,
): readonly Fix[] {
  if (!span || !previousSpan) return []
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

/** The help for an edit that must be split into the steps of a plan, which starts from the files before the edit. */
export function referToPlan(link: PlanLink): Text {
  return text`Revert the edit, and follow ${namePlanLink(link)}`
}

/**
 * Tells how to fill the new replicas of a keyspace, as a phrase in the imperative. Since 5.0, a rebuild of all
 * keyspaces aborts on a node that has streamed one of them before.
 */
export function describeRebuild({ before, after }: BeforeAfter<Keyspace>, target: string, source: string): string {
  const holdsData = before.cluster?.keyspaces.some(
    keyspace => !keyspace.isSystem && (getReplicationFactors(keyspace)?.get(target)?.total ?? 0) > 0,
  )
  if (holdsData)
    return `run ${code(`nodetool rebuild -ks ${quoteShellWord(after.name)} -- ${source}`)} on each node of ${target}`
  return after.cluster?.nodes.every(isOperatorManaged)
    ? `rebuild the new nodes from ${source} with a CassandraTask`
    : `run ${code(`nodetool rebuild -- ${source}`)} on each new node`
}
