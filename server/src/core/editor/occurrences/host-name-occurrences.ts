/**
 * Finds the occurrences of a host name (a Compose service or an Ansible host) in deployment files. Programs that these
 * files start use the name in lists, addresses and commands. The same word often names something else too, so each
 * occurrence is classified.
 */

import { isOnCommentLine } from '../../source/comment-lines.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { trimEndChars } from '../../strings/trim.ts'
import { parseKubernetesYaml, splitYamlDocuments } from '../../syntax/yaml/tool-yaml.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'

export interface HostNameOccurrence {
  readonly span: Span
  /** `unclear` means that the word may name either this host or something else. */
  readonly meaning: 'host' | 'unclear'
}

/** Finds the occurrences of a word that name a host or may do so. Skips comments and names of other things. */
export function findHostNameOccurrences(file: SourceFile, name: string): readonly HostNameOccurrence[] {
  const spans = findWordOffsets(file.text, name).map(start => createSpan(file, start, start + name.length))
  if (spans.length === 0) return []
  const keyPaths = /\.ya?ml$/i.test(file.path) ? findKeyPaths(file, spans) : new Map<Span, readonly string[]>()
  return spans.flatMap((span): readonly HostNameOccurrence[] => {
    if (isOnCommentLine(span)) return []
    const meaning = classifyByKeys(keyPaths.get(span)) ?? classifyByText(span, name)
    return meaning === 'other' ? [] : [{ span, meaning }]
  })
}

function findWordOffsets(text: string, name: string): readonly number[] {
  const offsets: number[] = []
  for (let offset = text.indexOf(name); offset >= 0; offset = text.indexOf(name, offset + 1)) {
    const [before, after] = [text.charAt(offset - 1), text.slice(offset + name.length, offset + name.length + 2)]
    if (!/[\w.-]/.test(before) && !/^(?:[\w-]|\.\w)/.test(after)) offsets.push(offset)
  }
  return offsets
}

type Meaning = HostNameOccurrence['meaning'] | 'other'

/**
 * Maps each span in a YAML file to the key path that leads to it. If the span is in a key, the path ends with an empty
 * string.
 */
function findKeyPaths(file: SourceFile, spans: readonly Span[]): ReadonlyMap<Span, readonly string[]> {
  const keyPaths = new Map<Span, readonly string[]>()
  const walk = (node: YamlNode | undefined, keys: readonly string[]): void => {
    if (!node) return
    const contained = spans.filter(({ start, end }) => node.span.start <= start && end <= node.span.end)
    if (contained.length === 0) return
    if (node.kind === 'scalar') for (const span of contained) keyPaths.set(span, keys)
    else if (node.kind === 'sequence') for (const item of node.items) walk(item, keys)
    else
      for (const { key, value } of node.entries) {
        walk(key, [...keys, ''])
        walk(value, [...keys, key.text])
      }
  }
  for (const range of splitYamlDocuments(file.text)) walk(parseKubernetesYaml(file, range).root, [])
  return keyPaths
}

/** The Compose and inventory keys under which hosts are listed, as keys or as values. */
const hostListKeys = new Set(['services', 'hosts', 'depends_on', 'links', 'volumes_from', 'extends'])
const sharedNamespaceKeys = new Set(['network_mode', 'pid', 'ipc'])
/** The keys of a service whose values are read by the program in the container, or by a shell. */
const freeTextKeys = new Set(['environment', 'command', 'entrypoint', 'healthcheck', 'args', 'post_start', 'pre_stop'])

function classifyByKeys(keys: readonly string[] | undefined): Meaning | undefined {
  if (!keys) return undefined
  const last = keys.at(-1)!
  if (hostListKeys.has(keys.at(-2) ?? '') && last === '') return 'host'
  if (hostListKeys.has(last) || sharedNamespaceKeys.has(last) || (last === 'service' && keys.at(-2) === 'extends'))
    return 'host'
  const isComposeKey = keys[0] === 'services' || /^(?:volumes|networks|secrets)$/.test(keys[0]!)
  return isComposeKey && !keys.some(key => freeTextKeys.has(key)) ? 'other' : undefined
}

/** A name that follows one of these words is not a host. */
const nonHostPrefixes = new Set(
  'user username pass password login keyspace cluster cluster_name dc datacenter rack role exists use image -u -p -k'.split(
    ' ',
  ),
)
/** Matches parts of keys and variables that hold addresses, such as `CONTACT_POINTS` and `cassandra.host`. */
const hostKeyPattern = /host|seed|contact|address|url|uri|endpoint|node|server|peer/

function classifyByText({ file, start, end }: Span, name: string): Meaning {
  const line = file.text.slice(Math.max(file.text.lastIndexOf('\n', start - 1) + 1, start - 300), start)
  const after = file.text.slice(end, end + 8)
  if (!/(?:^|[\s,;"'=@[({]|\/\/)$/.test(line) || !/^(?::\d+)?(?:$|[\s,;:"'/\])}])/.test(after)) return 'other'
  const words = splitWords(line)
  const last = words.at(-1) ?? ''
  if (nonHostPrefixes.has(last) || /_(?:user|username|password|keyspace|dc|rack)$/.test(last)) return 'other'
  if (startsCommand(line, last)) return 'other'
  // `db1` is a host wherever it appears, but `cassandra` is also a program, a user and a folder.
  const isAddress = /^:\d/.test(after) || /(?:@|\/\/)$/.test(line) || last === '-h' || last === '--host'
  if (/\d/.test(name) || isAddress) return 'host'
  const command = words.findLast(word => !word.startsWith('-'))
  return command === 'cqlsh' || hostKeyPattern.test(getLastKey(line)) ? 'host' : 'unclear'
}

const splitWords = (text: string): readonly string[] => text.toLowerCase().match(/[\w.-]+/g) ?? []

/** Returns the last key on a line, such as `seeds` for both `SEEDS=db1,` and `- seeds: db1,`. */
function getLastKey(line: string): string {
  return splitWords(line.slice(0, Math.max(line.lastIndexOf('='), line.lastIndexOf(':'), 0))).at(-1) ?? ''
}

/** Checks whether the next word starts a command, and so names a program. */
function startsCommand(line: string, last: string): boolean {
  const before = trimEndChars(line, ' \t"\'[>-')
  return last === 'exec' || /(?:&&|[|;]|\b(?:command|entrypoint)["']?:)$/.test(before)
}
