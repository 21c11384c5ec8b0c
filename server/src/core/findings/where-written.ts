/**
 * Findings in rendered files, at the places where an operator edits. What an image or an operator's program ships by
 * itself is no fault of the files here.
 */

import { joinSentences, msg } from '../format/say.ts'
import type { Node } from '../model/node/node.ts'
import type { Fix, RelatedLocation } from '../rules/rule.ts'
import { isInUnresolvedBranch } from '../source/open-branches.ts'
import { redactAround } from '../source/redacted-source.ts'
import { isDeploymentDefault, isRendered, mapEditToSource, resolveOrigin } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import type { RawFinding } from './finding.ts'

/** The finding itself where it lies in a file of the workspace; none where nobody here wrote what it is about. */
export function mapFindingToSource(original: RawFinding, keepDefaults: boolean): readonly RawFinding[] {
  const finding = addSettingLocationHint(original)
  const { span, related, fixes } = finding
  if (!isRendered(span.file) && !related.some(({ span }) => isRendered(span.file))) {
    return [{ ...finding, fixes: context => fixes(context).flatMap(mapFixToSource) }]
  }
  // What may not be there is no fault yet.
  if (
    (!keepDefaults && isDeploymentDefault(span) && !conflictsWithWorkspaceFile(finding)) ||
    isInUnresolvedBranch(span.file)(span.start)
  )
    return []
  const sourceSpan = toSourceSpan(span)
  return [
    {
      ...finding,
      span: sourceSpan,
      related: mapRelatedLocations(related, sourceSpan),
      fixes: context => fixes(context).flatMap(mapFixToSource),
    },
  ]
}

/** What an entry point writes into a file of the workspace, and what that file has, do not go together. */
function conflictsWithWorkspaceFile({ effect, entities, relatedEntities }: RawFinding): boolean {
  if (effect !== 'refuses') return false
  return [...entities, ...relatedEntities].some(
    entity =>
      entity.kind === 'node' &&
      entity.deployed?.settingsLocation?.kind === 'file' &&
      entity.deployment?.kind !== 'ansible',
  )
}

/** A setting that no line here has: an operator is told where it can be written. */
function addSettingLocationHint(finding: RawFinding): RawFinding {
  const { span, entities, relatedEntities, message } = finding
  const allEntities = [...entities, ...relatedEntities]
  const node = allEntities.find(entity => entity.kind === 'node' && entity.deployed?.settingsLocation !== undefined)
  if (node?.kind !== 'node') return finding
  const settings = allEntities.flatMap(entity => (entity.kind === 'setting' ? [entity.name] : []))
  // Of several, the one that is missing.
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

/** `named`: the setting, where the message does not name it already. */
function describeSettingLocation(
  home: SettingsHome,
  { setting, named }: { readonly setting: string; readonly named: string | undefined },
  currentPath: string,
): string {
  switch (home.kind) {
    case 'file':
      return home.path === currentPath ? '' : msg`${named ?? 'It'} belongs in ${home.path}.`
    case 'field':
      return msg`${named ?? 'It'} belongs in ${home.name}.`
    case 'mount':
      if (home.variables.has(setting)) return ''
      return msg`The image has no variable for ${named ?? 'it'}: mount a cassandra.yaml.`
    case 'variable':
      return home.variables.has(setting) ? '' : msg`Its variable is ${home.prefix + setting.toUpperCase()}.`
  }
}

/** Each place once, and none that is the finding's own: nodes that are made from one line have one place. */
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

/** What is shipped is shown where the node is declared. */
function toSourceSpan(span: Span): Span {
  if (isRendered(span.file) && span.file.embedding) return { ...resolveOrigin(span), file: redactAround(span.file) }
  return resolveOrigin(isRendered(span.file) && isDeploymentDefault(span) ? span.file.declaration : span)
}

/** None when a part of it would change text that stands nowhere as it is. */
function mapFixToSource(fix: Fix): readonly Fix[] {
  const edits = fix.edits.map(mapEditToSource).filter(edit => edit !== undefined)
  return edits.length === fix.edits.length ? [{ ...fix, edits }] : []
}
