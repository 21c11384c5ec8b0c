/**
 * Maps findings in rendered files back to the source files that the user edits. Findings in text that an image or a
 * Kubernetes operator supplies by default are dropped, because the workspace did not cause them.
 */

import { joinSentences, msg } from '../format/message-template.ts'
import type { Node } from '../model/node/node.ts'
import type { RelatedLocation } from '../rules/rule.ts'
import { redactAroundEmbeddedCql } from '../source/redacted-source.ts'
import { isDeploymentDefault, isRendered, resolveOrigin } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import { isInUnresolvedBranch } from '../source/unresolved-branches.ts'
import type { RawFinding } from './finding.ts'

/**
 * Maps the locations of a finding to workspace files. Returns an empty list if the text that it is about was not
 * written in the workspace, unless `keepDefaults` is set.
 */
export function mapFindingToSource(original: RawFinding, keepDefaults: boolean): readonly RawFinding[] {
  const finding = addSettingLocationHint(original)
  const { span, related } = finding
  if (!isRendered(span.file) && !related.some(({ span }) => isRendered(span.file))) return [finding]
  // Text in a template branch that may not be taken is not a problem yet.
  if (
    (!keepDefaults && isDeploymentDefault(span) && !conflictsWithWorkspaceFile(finding)) ||
    isInUnresolvedBranch(span.file)(span.start)
  )
    return []
  const sourceSpan = toSourceSpan(span)
  return [{ ...finding, span: sourceSpan, related: mapRelatedLocations(related, sourceSpan) }]
}

/**
 * Returns true if the finding may be a conflict between a workspace file and the values that an entry point writes into
 * that file.
 */
function conflictsWithWorkspaceFile({ effect, entities, relatedEntities }: RawFinding): boolean {
  if (effect !== 'refuses') return false
  return [...entities, ...relatedEntities].some(
    entity =>
      entity.kind === 'node' &&
      entity.deployed?.settingsLocation?.kind === 'file' &&
      entity.deployment?.kind !== 'ansible',
  )
}

/** Appends to the message where a setting can be configured, if no line in the workspace sets it. */
function addSettingLocationHint(finding: RawFinding): RawFinding {
  const { span, entities, relatedEntities, message } = finding
  const allEntities = [...entities, ...relatedEntities]
  const node = allEntities.find(entity => entity.kind === 'node' && entity.deployed?.settingsLocation !== undefined)
  if (node?.kind !== 'node') return finding
  const settings = allEntities.flatMap(entity =>
    entity.kind === 'setting' && entity.owner.kind !== 'wireguard' ? [entity.name] : [],
  )
  // If there are several settings, prefer the one that is missing.
  const lines = node.deployed?.cassandraYaml?.text.split('\n') ?? []
  const setting = settings.find(name => !lines.some(line => line.startsWith(`${name}:`))) ?? settings[0]
  if (setting === undefined) return finding
  const { deployed } = node
  const isUnwritten = span === deployed!.span || (isRendered(span.file) && isDeploymentDefault(span))
  const named = message.includes(setting) ? undefined : setting
  const hint = isUnwritten
    ? describeSettingLocation(deployed!.settingsLocation!, { setting, named }, toSourceSpan(span).file.path)
    : ''
  return hint === '' ? finding : { ...finding, message: joinSentences(message, hint) }
}

type SettingsHome = NonNullable<NonNullable<Node['deployed']>['settingsLocation']>

/**
 * Describes where a setting can be configured. `named` is the name of the setting, or undefined if the message already
 * contains it.
 */
function describeSettingLocation(
  home: SettingsHome,
  { setting, named }: { readonly setting: string; readonly named: string | undefined },
  currentPath: string,
): string {
  switch (home.kind) {
    case 'file':
      return home.path === currentPath ? '' : msg`Configure ${named ?? 'this setting'} in ${home.path}.`
    case 'field':
      return msg`Configure ${named ?? 'this setting'} in ${home.name}.`
    case 'mount':
      if (home.variables.has(setting)) return ''
      return msg`The image has no environment variable for ${named ?? 'this setting'}, so mount a cassandra.yaml.`
    case 'variable':
      return home.variables.has(setting)
        ? ''
        : msg`Use the environment variable ${home.prefix + setting.toUpperCase()}.`
  }
}

/**
 * Maps related locations to the source, without duplicates and without the finding's own span. Nodes that are generated
 * from the same line map to the same span.
 */
function mapRelatedLocations(related: readonly RelatedLocation[], findingSpan: Span): readonly RelatedLocation[] {
  const seen = new Set([getSpanKey(findingSpan)])
  return related.flatMap(({ span, message }) => {
    const sourceSpan = toSourceSpan(span)
    const key = getSpanKey(sourceSpan)
    if (seen.has(key)) return []
    seen.add(key)
    return [{ span: sourceSpan, message }]
  })
}

const getSpanKey = ({ file, start, end }: Span) => `${start} ${end} ${file.path}`

/** Maps a span to its origin. Default text maps to the declaration of the node. */
function toSourceSpan(span: Span): Span {
  if (isRendered(span.file) && span.file.embedding)
    return { ...resolveOrigin(span), file: redactAroundEmbeddedCql(span.file) }
  return resolveOrigin(isRendered(span.file) && isDeploymentDefault(span) ? span.file.declaration : span)
}
