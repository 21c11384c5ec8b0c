/**
 * What a setting is, over its key or value: meaning, type and unit, default, bounds, releases, other names; and what
 * the nodes have. No secret's value.
 */

import { proseOfOption, proseOfParameter, proseOfPath } from '../../catalog/nested-settings-prose.ts'
import type { Release } from '../../catalog/release.ts'
import { type ReleaseLine, releaseLines } from '../../catalog/releases/release-lines.ts'
import { type FoundProperty, nameInLine, namesOf, newestName, topClass } from '../../catalog/settings-catalogue.ts'
import { proseOf } from '../../catalog/settings-prose.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { foreignDistribution } from '../../validation/cassandra-yaml/other-products.ts'
import { ranges } from '../../validation/cassandra-yaml/start/ranges.ts'
import { rangeWords } from '../../validation/cassandra-yaml/start/start-words.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { startDefaultWords } from './computed-defaults.ts'
import { settingOnNodes } from './of-nodes.ts'
import { type KeyInBlock, keysInLine, type ResolvedKey, resolveKeys, settingAt } from './place.ts'
import { releaseOfYaml } from './release-of-file.ts'
import { isSecret, sayDefault, typeWords } from './words.ts'

/** Undefined off any key and value, and on keys that no release has. */
export function settingsHoverAt(snapshot: Snapshot, yaml: ParsedCassandraYaml, offset: number): Hover | undefined {
  const place = settingAt(yaml, offset)
  if (!place || place.entry.key.placeholder) return undefined
  const release = releaseOfYaml(snapshot, yaml)
  // Another product's file has keys of its own: what Cassandra refuses is nothing to it.
  const page = settingPage(place.keys, release, release.stated || foreignDistribution(yaml) === undefined)
  if (page === undefined) return undefined
  const now = settingOnNodes(snapshot, yaml, place.keys)
  return {
    span: place.span,
    markdown: [page.head, ...page.meaning, ...now, ...page.facts, ...page.source].join('\n\n'),
  }
}

/** The page of one setting as the release has it, without anything about nodes: for lists of what may be written. */
export function settingMarkdown(keys: readonly KeyInBlock[], release: Release): string | undefined {
  const page = settingPage(keys, release)
  return page && [...page.meaning, ...page.facts, ...page.source].join('\n\n')
}

/** Whether a default only means that the start works the value out, for settings that it does work out. */
function standsForComputed(value: unknown): boolean {
  return value === 0 || value === -1
}

interface SettingPage {
  readonly head: string
  readonly meaning: readonly string[]
  readonly facts: readonly string[]
  readonly source: readonly string[]
}

/** A setting in the release line that its page is about. */
interface DescribedSetting {
  readonly keys: readonly KeyInBlock[]
  readonly key: string
  readonly line: ReleaseLine
  /** Every line that has it. */
  readonly lines: readonly ReleaseLine[]
  /** The release that the file is judged as has it. */
  readonly here: boolean
  /** It is a setting at the top under its own name, without dots. */
  readonly atTop: boolean
  readonly resolved: ResolvedKey
}

function settingPage(keys: readonly KeyInBlock[], release: Release, isJudged = true): SettingPage | undefined {
  const lines = releaseLines.filter(each => resolveKeys(each, keys))
  const here = lines.includes(release.line)
  const possible = release.candidates.find(each => lines.includes(each))
  const line = here ? release.line : (possible ?? lines.at(-1))
  const resolved = line && resolveKeys(line, keys)
  if (!line || !resolved) return undefined
  const { found } = resolved
  const atTop = keys.length === 1 && resolved.names.length === 1
  const setting = { keys, key: keys.at(-1)!.key, line, lines, here, atTop, resolved }
  const prose = proseFor(resolved, keys)
  const facts = found ? factsOf(setting, found) : []
  if (!here) facts.unshift(possible || !isJudged ? `Of ${sayLines(lines)}` : elsewhere(keys, release.line, lines))
  return {
    head: `**${keys.map(each => each.key).join('.')}**${found ? ` · ${typeWords(line, found)}` : ''}`,
    meaning: prose.meaning,
    facts: facts.length > 0 ? [facts.map(fact => `${fact}.`).join('  \n')] : [],
    source: prose.source === undefined ? [] : [`_Source: ${prose.source}_`],
  }
}

/** Default, bound, releases, other names, removal: in the order of the page. */
function factsOf(setting: DescribedSetting, found: FoundProperty): string[] {
  const { key, line, lines, here } = setting
  const fallback = defaultWords(setting, found)
  const bound = boundWords(setting)
  const { deprecated } = found.property
  const facts: string[] = []
  if (fallback !== undefined) facts.push(`Default in ${line}: ${fallback}`)
  if (bound !== undefined) facts.push(`Must be ${bound}`)
  if (here) facts.push(`In ${sayLines(lines)}`)
  facts.push(...nameFacts(setting, found))
  if (deprecated !== undefined && !found.renamed)
    facts.push(`Marked for removal${typeof deprecated === 'string' ? ` since ${deprecated}` : ''}`)
  if (isSecret(key)) facts.push('Its value is never shown')
  return facts
}

/** Where 0 or −1 stands for "work it out", what comes out is the default. */
function defaultWords({ key, atTop, resolved }: DescribedSetting, found: FoundProperty): string | undefined {
  const computed = atTop ? startDefaultWords(newestName(key)) : undefined
  const own = sayDefault(found, key)
  if (computed !== undefined && (own === undefined || standsForComputed(found.property.default))) return computed
  return own ?? (resolved.block ? undefined : 'none')
}

/** What the start demands of a number; that it fits into 32 bits is no news. */
function boundWords({ line, resolved }: DescribedSetting): string | undefined {
  const path = newestPath(resolved.names)
  const range = ranges.find(one => one.setting === path && one.lines.includes(line))
  const words = range && rangeWords(range)
  return words?.includes('2147483647') ? undefined : words
}

function nameFacts({ keys, key, atTop }: DescribedSetting, found: FoundProperty): readonly string[] {
  if (found.renamed && found.renamed.by !== key)
    return [`Old name of \`${found.name}\`, which stands in its place from ${firstWith(keys, found.name)}`]
  return atTop ? otherNames(key) : []
}

function proseFor(
  resolved: ResolvedKey,
  keys: readonly KeyInBlock[],
): { readonly meaning: readonly string[]; readonly source?: string } {
  const { owner, names } = resolved
  const key = names.at(-1)!
  if (owner.kind === 'parameters') {
    const said = owner.of === undefined ? undefined : proseOfParameter(owner.of, key)
    const by = owner.of === undefined ? 'the class' : `\`${owner.of}\``
    return {
      meaning: [said ?? `A parameter that ${by} reads itself.`],
      source: `Cassandra: ${owner.of ?? 'ParameterizedClass'}`,
    }
  }
  if (owner.kind === 'map') {
    const said = proseOfPath(names)
    return {
      meaning: [
        said ??
          `An entry of \`${keys
            .slice(0, -1)
            .map(each => each.key)
            .join('.')}\`.`,
      ],
    }
  }
  if (owner.className === topClass) {
    const prose = proseOf(newestName(key))
    if (prose)
      return {
        meaning: [prose.advice ? `${prose.what} ${prose.advice}` : prose.what],
        ...(prose.source ? { source: prose.source } : {}),
      }
    return { meaning: [] }
  }
  const said = proseOfOption(owner.className, key)
  return { meaning: said === undefined ? [] : [said], source: `Cassandra: ${owner.className}` }
}

function newestPath(names: readonly string[]): string {
  const [first = '', ...rest] = names
  return [newestName(first), ...rest].join('.')
}

/** `4.1 and later`, `3.11 and 4.0`, `every release from 3.11`. */
function sayLines(lines: readonly ReleaseLine[]): string {
  if (lines.length === releaseLines.length) return 'every release from 3.11'
  const last = lines.at(-1)!
  if (lines.length === 1) return last === releaseLines.at(-1) ? `${last} and later` : `${last} only`
  if (last === releaseLines.at(-1)) return `${lines[0]} and later`
  return lines.length === 2 ? `${lines[0]} and ${last}` : `${lines[0]} to ${last}`
}

function elsewhere(keys: readonly KeyInBlock[], line: ReleaseLine, lines: readonly ReleaseLine[]): string {
  const other = keysInLine(line, keys)
  const instead = other ? `; it calls it \`${other.map(({ key }) => key).join('.')}\`` : ''
  return `**Cassandra ${line} refuses this key**${instead}. It is of ${sayLines(lines)}`
}

/** The first release that knows the last key of a path by its new name. */
function firstWith(keys: readonly KeyInBlock[], name: string): ReleaseLine {
  const renamed = [...keys.slice(0, -1), { key: name, sibling: undefined }]
  return releaseLines.find(
    line => resolveKeys(line, renamed)?.found?.name === name && !resolveKeys(line, renamed)?.found?.renamed,
  )!
}

/** Which release calls it how, for a setting that had several names. */
function otherNames(key: string): readonly string[] {
  const others = namesOf(key).filter(name => name !== key)
  return others.flatMap(name => {
    const lines = releaseLines.filter(line => nameInLine(line, name) === name)
    return lines.length > 0 ? [`Called \`${name}\` in ${sayLines(lines)}`] : []
  })
}
