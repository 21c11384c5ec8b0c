/** Options of Java and variables of cassandra-env.sh: what they are, and which this node's Java takes. */
import { flagIn, type JavaFlag, javaFlagNames, javasLike } from '../../catalog/java-flags.ts'
import { javaFlagsProse, javaSizesProse, scriptVariables } from '../../catalog/java-options-prose.ts'
import { addTo } from '../../collections/groups.ts'
import { list } from '../../format/words.ts'
import { javaOfRelease, javasOf } from '../../rules/jvm/java-of-release-table.ts'
import { unlockFlag } from '../../rules/jvm/option-refusal-words.ts'
import { lineStarts, lineText, positionAt } from '../../source/line-index.ts'
import { spanOf } from '../../source/span.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, Hover } from '../editor-types.ts'

type JavaFile = ParsedJvmOptions | ParsedEnvironmentScript

export function javaOptionHoverAt(snapshot: Snapshot, parsed: JavaFile, offset: number): Hover | undefined {
  const { file } = parsed
  const { line } = positionAt(file, offset)
  const start = lineStarts(file)[line]!
  for (const { 0: word, index } of lineText(file, line).matchAll(
    /-XX:[+-]?\w+|-X(?:m[sxn]|ss)(?=\d)|\b[A-Z_]{6,}\b/g,
  )) {
    const span = spanOf(file, start + index, start + index + word.length)
    if (offset < span.start || offset > span.end) continue
    const markdown = pageOf(word, javasReading(snapshot, parsed))
    if (markdown !== undefined) return { span, markdown }
  }
  return undefined
}

function pageOf(word: string, javas: readonly number[]): string | undefined {
  const size = javaSizesProse[word]
  if (size !== undefined) return `**${word}**\n\n${size}`
  const variable = scriptVariables.find(({ name }) => name === word)
  if (variable) return `**${variable.name}**\n\n${variable.meaning}\n\nFor example: \`${variable.example}\``
  const name = /^-XX:[+-]?(\w+)$/.exec(word)?.[1]
  return name === undefined ? undefined : flagPage(name, javas)
}

/** Undefined for a flag that no Java has that was asked. */
function flagPage(name: string, javas: readonly number[]): string | undefined {
  const answers = new Map<string, number[]>()
  for (const java of javas) {
    const answer = flagIn(java, name)
    if (answer === 'unknown') return undefined
    const said = answerWords(answer)
    addTo(answers, said, java)
  }
  const lines = [...answers].map(([said, those]) => `Java ${list(those.map(String), those.length)}: ${said}.`)
  const prose = javaFlagsProse[name]
  return [`**-XX:${name}**`, ...(prose === undefined ? [] : [prose]), lines.join('  \n')].join('\n\n')
}

function answerWords(answer: JavaFlag | 'ignored' | 'none'): string {
  if (typeof answer === 'object') return flagWords(answer)
  return answer === 'ignored' ? 'taken, and does nothing' : '**refused**'
}

const types = { boolean: 'on with +, off with -', number: 'whole number', decimal: 'number', text: 'text' } as const

function flagWords({ type, least, most, lock }: JavaFlag): string {
  const from = least === undefined ? '' : ` from ${least}`
  const to = most === undefined ? '' : ` to ${most}`
  return `${types[type]}${from}${to}${lock ? `, only behind ${unlockFlag(lock)}` : ''}`
}

/** Those that were asked and that may read the file: of its node, else of the release that the file is judged as. */
function javasReading(snapshot: Snapshot, parsed: JavaFile): readonly number[] {
  const java = parsed.kind === 'jvm-options' ? parsed.java : undefined
  const node = snapshot.nodes.find(({ files }) => files.includes(parsed.file))
  const { line } = snapshot.releaseOfOthers(parsed.file.path)
  const ofRelease = java === undefined ? (javaOfRelease(line)?.usual ?? [8]) : [java]
  const javas = node ? javasOf(node, { java }) : ofRelease
  return [...new Set(javas.flatMap(javasLike))].sort((a, b) => a - b)
}

export function javaOptionCompletionsAt(
  snapshot: Snapshot,
  parsed: JavaFile,
  offset: number,
): readonly CompletionItem[] {
  const { file } = parsed
  const { line, column } = positionAt(file, offset)
  const before = lineText(file, line).slice(0, column)
  if (before.trimStart().startsWith('#')) return []
  const option = /(?:^|[\s"'])(-[\w:+-]*)$/.exec(before)?.[1]
  const isScript = parsed.kind === 'cassandra-env'
  const word = option ?? /^\s*(\w*)$/.exec(before)?.[1]
  if (word === undefined) return []
  const replace = spanOf(file, offset - word.length, offset)
  if (isScript && option === undefined)
    return scriptVariables.map(({ name, meaning, example }) => ({
      label: name,
      kind: 'key',
      documentation: meaning,
      insertText: `${name}="${example}"`,
      replace,
    }))
  return [...sizes, ...flagsOf(javasReading(snapshot, parsed))].map(item => ({ ...item, replace }))
}

type Offer = Omit<CompletionItem, 'replace'>

const sizes = Object.entries(javaSizesProse).map(
  ([label, documentation]): Offer => ({
    label,
    kind: 'key',
    detail: 'size',
    documentation,
    insertText: label,
    rank: 0,
  }),
)

/** Flags that all of these Javas take; those that somebody explained come first, those behind a lock last. */
function flagsOf(javas: readonly number[]): readonly Offer[] {
  return javaFlagNames().flatMap((name): readonly Offer[] => {
    const answers = javas.map(java => flagIn(java, name))
    const [flag] = answers
    if (typeof flag !== 'object' || answers.some(answer => typeof answer !== 'object')) return []
    const text = flag.type === 'boolean' ? `-XX:+${name}` : `-XX:${name}=`
    const documentation = flagPage(name, javas)!
    const known = Object.hasOwn(javaFlagsProse, name) ? 1 : 2
    const rank = flag.lock ? 3 : known
    return [
      { label: text.replace('=', ''), kind: 'key', detail: flagWords(flag), documentation, insertText: text, rank },
    ]
  })
}
