/**
 * Findings in rendered files, at the places where an operator edits. What an image or an operator's program ships by
 * itself is no fault of the files here.
 */

import { say, sentences } from '../format/say.ts'
import type { Node } from '../model/node/node.ts'
import type { Fix, RelatedPlace } from '../rules/rule.ts'
import { isInOpenBranch } from '../source/open-branches.ts'
import { redactAround } from '../source/redacted-source.ts'
import { isRendered, isShipped, writtenAt, writtenEdit } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import type { UnnamedFinding } from './finding.ts'

/** The finding itself where it lies in a file of the workspace; none where nobody here wrote what it is about. */
export function whereWritten(found: UnnamedFinding, isOfWhole: boolean): readonly UnnamedFinding[] {
  const finding = withHomeOfSetting(found)
  const { span, related, fixes } = finding
  if (!isRendered(span.file) && !related.some(({ at }) => isRendered(at.file))) {
    return [{ ...finding, fixes: around => fixes(around).flatMap(writtenFix) }]
  }
  // What may not be there is no fault yet.
  if ((!isOfWhole && isShipped(span) && !isBesideOwnFile(finding)) || isInOpenBranch(span.file)(span.start)) return []
  const place = placeOf(span)
  return [
    {
      ...finding,
      span: place,
      related: relatedPlaces(related, place),
      fixes: around => fixes(around).flatMap(writtenFix),
    },
  ]
}

/** What an entry point writes into a file of the workspace, and what that file has, do not go together. */
function isBesideOwnFile({ effect, about, concerns }: UnnamedFinding): boolean {
  if (effect !== 'refuses') return false
  return [...about, ...concerns].some(
    thing =>
      thing.kind === 'node' && thing.deployed?.settingsHome?.kind === 'file' && thing.deployment?.form !== 'ansible',
  )
}

/** A setting that no line here has: an operator is told where it can be written. */
function withHomeOfSetting(finding: UnnamedFinding): UnnamedFinding {
  const { span, about, concerns, message } = finding
  const things = [...about, ...concerns]
  const node = things.find(thing => thing.kind === 'node' && thing.deployed?.settingsHome !== undefined)
  if (node?.kind !== 'node') return finding
  const settings = things.flatMap(thing => (thing.kind === 'setting' ? [thing.name] : []))
  // Of several, the one that is missing.
  const lines = node.deployed?.cassandraYaml?.text.split('\n') ?? []
  const setting = settings.find(name => !lines.some(line => line.startsWith(`${name}:`))) ?? settings[0]
  if (setting === undefined) return finding
  const { deployed } = node
  const isUnwritten = span === deployed!.span || (isRendered(span.file) && isShipped(span))
  const named = message.includes(setting) ? undefined : setting
  const home = isUnwritten ? homeWords(deployed!.settingsHome!, { setting, named }, placeOf(span).file.path) : ''
  return home === '' ? finding : { ...finding, message: sentences(message, home) }
}

type SettingsHome = NonNullable<NonNullable<Node['deployed']>['settingsHome']>

/** `named`: the setting, where the message does not name it already. */
function homeWords(
  home: SettingsHome,
  { setting, named }: { readonly setting: string; readonly named: string | undefined },
  here: string,
): string {
  switch (home.kind) {
    case 'file':
      return home.path === here ? '' : say`${named ?? 'It'} belongs in ${home.path}.`
    case 'field':
      return say`${named ?? 'It'} belongs in ${home.name}.`
    case 'mount':
      if (home.variables.has(setting)) return ''
      return say`The image has no variable for ${named ?? 'it'}: mount a cassandra.yaml.`
    case 'variable':
      return home.variables.has(setting) ? '' : say`Its variable is ${home.prefix + setting.toUpperCase()}.`
  }
}

/** Each place once, and none that is the finding's own: nodes that are made from one line have one place. */
function relatedPlaces(related: readonly RelatedPlace[], own: Span): readonly RelatedPlace[] {
  const seen = new Set([keyOf(own)])
  return related.flatMap(({ at, message }) => {
    const place = placeOf(at)
    const key = keyOf(place)
    if (seen.has(key)) return []
    seen.add(key)
    return [{ at: place, message }]
  })
}

const keyOf = ({ file, start, end }: Span) => `${start} ${end} ${file.path}`

/** What is shipped is shown where the node is declared. */
function placeOf(span: Span): Span {
  if (isRendered(span.file) && span.file.embedding) return { ...writtenAt(span), file: redactAround(span.file) }
  return writtenAt(isRendered(span.file) && isShipped(span) ? span.file.declaration : span)
}

/** None when a part of it would change text that stands nowhere as it is. */
function writtenFix(fix: Fix): readonly Fix[] {
  const edits = fix.edits.map(writtenEdit).filter(edit => edit !== undefined)
  return edits.length === fix.edits.length ? [{ ...fix, edits }] : []
}
