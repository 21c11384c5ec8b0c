/**
 * A host by its name in the files that declare it: services of Compose, hosts of Ansible. What starts with these files
 * reaches it by that name, in lists, addresses and commands. Many words are also names of other things.
 */

import { isInComment } from '../../source/comment-lines.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import { withoutEnding } from '../../strings/text-ends.ts'
import { parseYamlDocument, yamlParts } from '../../syntax/yaml/yaml-document.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'

export interface HostWord {
  readonly span: Span
  /** `unclear`: the name of this host, or the same word for something else. */
  readonly means: 'host' | 'unclear'
}

/** Places of a word that names a host or may do so; comments and names of other things are left out. */
export function hostWords(file: SourceFile, name: string): readonly HostWord[] {
  const places = placesOfWord(file.text, name).map(start => spanOf(file, start, start + name.length))
  if (places.length === 0) return []
  const keys = /\.ya?ml$/i.test(file.path) ? keysAround(file, places) : new Map<Span, readonly string[]>()
  return places.flatMap((span): readonly HostWord[] => {
    if (isInComment(span)) return []
    const means = meaningByKeys(keys.get(span)) ?? meaningInText(span, name)
    return means === 'other' ? [] : [{ span, means }]
  })
}

function placesOfWord(text: string, name: string): readonly number[] {
  const found: number[] = []
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    const [before, after] = [text.charAt(at - 1), text.slice(at + name.length, at + name.length + 2)]
    if (!/[\w.-]/.test(before) && !/^(?:[\w-]|\.\w)/.test(after)) found.push(at)
  }
  return found
}

type Meaning = HostWord['means'] | 'other'

/** For each place in YAML the keys that lead there; a key itself is the last one of its own. */
function keysAround(file: SourceFile, places: readonly Span[]): ReadonlyMap<Span, readonly string[]> {
  const found = new Map<Span, readonly string[]>()
  const walk = (node: YamlNode | undefined, keys: readonly string[]): void => {
    if (!node) return
    const here = places.filter(({ start, end }) => node.span.start <= start && end <= node.span.end)
    if (here.length === 0) return
    if (node.kind === 'scalar') for (const place of here) found.set(place, keys)
    else if (node.kind === 'sequence') for (const item of node.items) walk(item, keys)
    else
      for (const { key, value } of node.entries) {
        walk(key, [...keys, ''])
        walk(value, [...keys, key.text])
      }
  }
  for (const part of yamlParts(file.text)) walk(parseYamlDocument(file, { part }).root, [])
  return found
}

/** Keys of Compose and of inventories below which hosts are listed, as keys or as values. */
const listsOfHosts = new Set(['services', 'hosts', 'depends_on', 'links', 'volumes_from', 'extends'])
const sharedWith = new Set(['network_mode', 'pid', 'ipc'])
/** Keys of a service whose values are read by what runs in it, or by a shell. */
const texts = new Set(['environment', 'command', 'entrypoint', 'healthcheck', 'args', 'post_start', 'pre_stop'])

function meaningByKeys(keys: readonly string[] | undefined): Meaning | undefined {
  if (!keys) return undefined
  const last = keys.at(-1)!
  if (listsOfHosts.has(keys.at(-2) ?? '') && last === '') return 'host'
  if (listsOfHosts.has(last) || sharedWith.has(last) || (last === 'service' && keys.at(-2) === 'extends')) return 'host'
  const isOfCompose = keys[0] === 'services' || /^(?:volumes|networks|secrets)$/.test(keys[0]!)
  return isOfCompose && !keys.some(key => texts.has(key)) ? 'other' : undefined
}

/** Behind these words stands another thing. */
const beforeOthers = new Set(
  'user username pass password login keyspace cluster cluster_name dc datacenter rack role exists use image -u -p -k'.split(
    ' ',
  ),
)
/** Parts of keys and variables that hold addresses: `CONTACT_POINTS`, `cassandra.host`. */
const partsOfHostKeys = /host|seed|contact|address|url|uri|endpoint|node|server|peer/

function meaningInText({ file, start, end }: Span, name: string): Meaning {
  const line = file.text.slice(Math.max(file.text.lastIndexOf('\n', start - 1) + 1, start - 300), start)
  const after = file.text.slice(end, end + 8)
  if (!/(?:^|[\s,;"'=@[({]|\/\/)$/.test(line) || !/^(?::\d+)?(?:$|[\s,;:"'/\])}])/.test(after)) return 'other'
  const words = wordsOf(line)
  const last = words.at(-1) ?? ''
  if (beforeOthers.has(last) || /_(?:user|username|password|keyspace|dc|rack)$/.test(last)) return 'other'
  if (beginsCommand(line, last)) return 'other'
  // `db1` is a host wherever it stands; `cassandra` is also a program, a user and a folder.
  const isAddress = /^:\d/.test(after) || /(?:@|\/\/)$/.test(line) || last === '-h' || last === '--host'
  if (/\d/.test(name) || isAddress) return 'host'
  const called = words.findLast(word => !word.startsWith('-'))
  return called === 'cqlsh' || partsOfHostKeys.test(keyIn(line)) ? 'host' : 'unclear'
}

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[\w.-]+/g) ?? []

/** `seeds` of `SEEDS=db1,` and of `- seeds: db1,` */
function keyIn(line: string): string {
  return wordsOf(line.slice(0, Math.max(line.lastIndexOf('='), line.lastIndexOf(':'), 0))).at(-1) ?? ''
}

/** What stands there is a program. */
function beginsCommand(line: string, last: string): boolean {
  const before = withoutEnding(line, ' \t"\'[>-')
  return last === 'exec' || /(?:&&|[|;]|\b(?:command|entrypoint)["']?:)$/.test(before)
}
