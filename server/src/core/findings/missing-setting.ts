/** Moves a violation about a setting that a cassandra.yaml lacks to the commented line of that setting. */

import { listSettingAliases } from '../catalog/settings-catalog.ts'
import type { Violation } from '../rules/rule.ts'
import { findCommentedSetting } from '../source/commented-setting.ts'

export function locateMissingSetting(violation: Violation): Violation {
  const { span, entities = [], relatedEntities = [] } = violation
  if (!span.isAnchor) return violation
  const setting =
    entities.find(entity => entity.kind === 'setting') ?? relatedEntities.find(entity => entity.kind === 'setting')
  if (setting?.owner.kind !== 'cassandra-yaml') return violation
  // A mark on this line invites removing its `#`, after which a node with data does not start.
  if (setting.name === 'num_tokens') return violation
  const { file, root } = setting.owner
  const names = listSettingAliases(setting.name)
  if (root?.entries.some(({ key }) => names.includes(key.text))) return violation
  const commented = names.map(name => findCommentedSetting(file, name)).find(Boolean)
  return commented ? { ...violation, span: commented.key, formerSpan: violation.formerSpan ?? span } : violation
}
