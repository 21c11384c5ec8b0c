/**
 * Hover and completion for JVM options and cassandra-env.sh variables: what they do, and which options the node's Java
 * version accepts.
 */

import {
  getJavaFlagStatus,
  type JavaFlag,
  listJavaFlagNames,
  listNearestProbedJavas,
} from '../../catalog/java-flags.ts'
import { envScriptVariables, javaFlagDescriptions, javaSizeDescriptions } from '../../catalog/java-options-prose.ts'
import { findJavaSupport } from '../../catalog/java-support.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import { getUnlockFlag } from '../../rules/shared/java-option-messages.ts'
import { listJavaVersionsForFlag } from '../../rules/shared/java-support.ts'
import { getLineStarts, getLineText, offsetToPosition } from '../../source/line-index.ts'
import { createSpan } from '../../source/span.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, Hover } from '../editor-types.ts'

type JavaFile = ParsedJvmOptions | ParsedEnvironmentScript

export function getJavaOptionHover(snapshot: Snapshot, parsed: JavaFile, offset: number): Hover | undefined {
  const { file } = parsed
  const { line } = offsetToPosition(file, offset)
  const start = getLineStarts(file)[line]!
  for (const { 0: word, index } of getLineText(file, line).matchAll(
    /-XX:[+-]?\w+|-X(?:m[sxn]|ss)(?=\d)|\b[A-Z_]{6,}\b/g,
  )) {
    const span = createSpan(file, start + index, start + index + word.length)
    if (offset < span.start || offset > span.end) continue
    const markdown = renderOptionDocs(word, listJavaVersions(snapshot, parsed))
    if (markdown !== undefined) return { span, markdown }
  }
  return undefined
}

function renderOptionDocs(word: string, javaVersions: readonly number[]): string | undefined {
  const size = javaSizeDescriptions[word]
  if (size !== undefined) return `**${word}**\n\n${size}`
  const variable = envScriptVariables.find(({ name }) => name === word)
  if (variable) return `**${variable.name}**\n\n${variable.description}\n\nFor example: \`${variable.example}\``
  const name = /^-XX:[+-]?(\w+)$/.exec(word)?.[1]
  return name === undefined ? undefined : renderFlagDocs(name, javaVersions)
}

/** Renders the documentation of a flag. Returns undefined for a flag that none of the cataloged Java versions has. */
function renderFlagDocs(name: string, javaVersions: readonly number[]): string | undefined {
  const versionsByText = new Map<string, number[]>()
  for (const java of javaVersions) {
    const support = getJavaFlagStatus(java, name)
    if (support === 'unknown') return undefined
    const text = describeSupport(support)
    addToGroup(versionsByText, text, java)
  }
  const lines = [...versionsByText].map(
    ([text, versions]) => `Java ${formatList(versions.map(String), versions.length)}: ${text}.`,
  )
  const prose = javaFlagDescriptions[name]
  return [`**-XX:${name}**`, ...(prose === undefined ? [] : [prose]), lines.join('  \n')].join('\n\n')
}

function describeSupport(support: JavaFlag | 'ignored' | 'none'): string {
  if (typeof support === 'object') return describeFlag(support)
  return support === 'ignored' ? 'accepted, but has no effect' : '**rejected** as an unrecognized option'
}

const typeDescriptions = {
  boolean: 'boolean (+ enables, - disables)',
  number: 'integer',
  decimal: 'number',
  text: 'string',
} as const

function describeFlag({ type, min, max, lock }: JavaFlag): string {
  const from = min === undefined ? '' : ` from ${min}`
  const to = max === undefined ? '' : ` ${min === undefined ? 'up to' : 'to'} ${max}`
  return `${typeDescriptions[type]}${from}${to}${lock ? `, must come after ${getUnlockFlag(lock)}` : ''}`
}

/**
 * Lists the cataloged Java versions that may read the file: those of its node, or else those of the Cassandra version
 * that the file is checked against.
 */
function listJavaVersions(snapshot: Snapshot, parsed: JavaFile): readonly number[] {
  const java = parsed.kind === 'jvm-options' ? parsed.java : undefined
  const node = snapshot.nodes.find(({ files }) => files.some(({ path }) => path === parsed.file.path))
  const { series } = snapshot.getFallbackVersion(parsed.file.path)
  const defaultVersions = java === undefined ? (findJavaSupport(series)?.defaultVersions ?? [8]) : [java]
  const javaVersions = node ? listJavaVersionsForFlag(node, { java }) : defaultVersions
  return unique(javaVersions.flatMap(listNearestProbedJavas)).sort((a, b) => a - b)
}

export function getJavaOptionCompletions(
  snapshot: Snapshot,
  parsed: JavaFile,
  offset: number,
): readonly CompletionItem[] {
  const { file } = parsed
  const { line, column } = offsetToPosition(file, offset)
  const before = getLineText(file, line).slice(0, column)
  if (before.trimStart().startsWith('#')) return []
  const option = /(?:^|[\s"'])(-[\w:+-]*)$/.exec(before)?.[1]
  const isScript = parsed.kind === 'cassandra-env'
  const word = option ?? /^\s*(\w*)$/.exec(before)?.[1]
  if (word === undefined) return []
  const replace = createSpan(file, offset - word.length, offset)
  if (isScript && option === undefined)
    return envScriptVariables.map(({ name, description, example }) => ({
      label: name,
      kind: 'key',
      documentation: description,
      insertText: `${name}="${example}"`,
      replace,
    }))
  return [...sizeSuggestions, ...suggestFlags(listJavaVersions(snapshot, parsed))].map(item => ({ ...item, replace }))
}

type Suggestion = Omit<CompletionItem, 'replace'>

const sizeSuggestions = Object.entries(javaSizeDescriptions).map(
  ([label, documentation]): Suggestion => ({
    label,
    kind: 'key',
    detail: 'size',
    documentation,
    insertText: label,
    rank: 0,
  }),
)

/**
 * Suggests the flags that all the given Java versions accept. Flags with a description come first, and flags that must
 * be unlocked come last.
 */
function suggestFlags(javaVersions: readonly number[]): readonly Suggestion[] {
  return listJavaFlagNames().flatMap((name): readonly Suggestion[] => {
    const flags = javaVersions.map(java => getJavaFlagStatus(java, name))
    const [flag] = flags
    if (typeof flag !== 'object' || flags.some(support => typeof support !== 'object')) return []
    const text = flag.type === 'boolean' ? `-XX:+${name}` : `-XX:${name}=`
    const documentation = renderFlagDocs(name, javaVersions)!
    const baseRank = Object.hasOwn(javaFlagDescriptions, name) ? 1 : 2
    const rank = flag.lock ? 3 : baseRank
    return [
      { label: text.replace('=', ''), kind: 'key', detail: describeFlag(flag), documentation, insertText: text, rank },
    ]
  })
}
