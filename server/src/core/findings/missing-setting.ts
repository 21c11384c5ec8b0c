/** Moves a violation about a setting that a cassandra.yaml lacks to that file, and to the setting's commented line. */

import { listSettingAliases } from '../catalog/settings-catalog.ts'
import type { Node } from '../model/node/node.ts'
import type { Violation } from '../rules/rule.ts'
import { findCommentedSetting } from '../source/commented-setting.ts'
import { getOriginPath, isDeploymentDefault } from '../source/rendered-file.ts'
import { type Span, toAnchorSpan } from '../source/span.ts'
import { isInUnresolvedBranch } from '../source/unresolved-branches.ts'
import type { ParsedCassandraYaml } from '../syntax/parsed-file.ts'

/** Each node has its own value, so a file that several share is the wrong place. */
const ownSettingPattern = /_(?:address|interface)$|^initial_token$/

export function locateMissingSetting(violation: Violation): Violation {
  const { span, entities = [], relatedEntities = [] } = violation
  const all = [...entities, ...relatedEntities]
  const node = all.find((entity): entity is Node => entity.kind === 'node' && entity.span === span)
  if (!span.isAnchor && !node) return violation

  const setting = all.find(entity => entity.kind === 'setting')
  if (setting?.owner.kind !== 'cassandra-yaml') return violation
  const yaml = setting.owner
  const names = listSettingAliases(setting.name)
  if (yaml.root?.entries.some(({ key }) => names.includes(key.text))) return violation

  // A node is declared in its rack file, an inventory or a Compose file, none of which can have the setting.
  const isElsewhere = node !== undefined && span.file.path !== yaml.file.path
  const start = isElsewhere && !ownSettingPattern.test(setting.name) ? findFileStart(node, yaml) : undefined
  if (isElsewhere && !start) return violation

  // A mark on the line of `num_tokens` invites removing its `#`, after which a node with data does not start.
  const commentable = setting.name === 'num_tokens' ? [] : names
  const place = commentable.map(name => findCommentedSetting(yaml.file, name)?.key).find(Boolean) ?? start
  return place
    ? { ...violation, isUnset: true, span: place, formerSpan: violation.formerSpan ?? span }
    : { ...violation, isUnset: true }
}

/** Returns undefined if the workspace has no such file, as for the defaults of an image. */
function findFileStart({ deployed }: Node, { root, file }: ParsedCassandraYaml): Span | undefined {
  const home = deployed ? deployed.settingsLocation : ({ kind: 'file', path: file.path } as const)
  if (home?.kind !== 'file') return undefined

  const entries = (root?.entries ?? []).filter(
    ({ key: { span } }) =>
      !isDeploymentDefault(span) && !isInUnresolvedBranch(span.file)(span.start) && getOriginPath(span) === home.path,
  )
  const entry = entries.find(({ key }) => key.text === 'cluster_name') ?? entries[0]

  // A deployment may have replaced the value.
  return entry && toAnchorSpan(deployed ? entry.key.span : entry.span)
}
