/**
 * Expands the shell variables that have one literal value throughout a script. Conditions and loops are not evaluated,
 * so any other variable stays as written, which parsers treat as unknown.
 */
import { groupBy } from '../../collections/group-by.ts'
import { concatMappedText, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import { tokenizeShell } from '../../syntax/shell/shell-lexer.ts'
import type { ShellSegment } from '../../syntax/shell/shell-words.ts'

/** The variables that a script starts with. */
export type ShellEnvironment = ReadonlyMap<string, { readonly value: MappedText }>

/** Such a value is never split into words, and needs no quoting. */
const literalPattern = /^[\w.-]{1,200}$/
const secretNamePattern = /pass|pwd|secret|token|credential/i
/** An assignment that is not indented and is the only command on its line. */
const assignmentPattern =
  /^(?<prefix>(?:export |readonly |declare -r )?(?<name>\w{1,100})=["']?)(?<value>[\w.-]{1,200})["']?(?=[ \t]{0,99}(?:[\r\n]|$)|[ \t]{1,99}#)/gm
/** A reference to a variable, or a use of its name that may assign it, such as `NAME=`, `read NAME` and `for NAME`. */
const mentionPattern =
  /(?<![\w$])(?<!\$\{)(?<bare>[A-Za-z_]\w*)|\$(?<plain>[A-Za-z_]\w*)|\$\{(?<braced>\w{1,100})(?<closed>\})?/g
/** These commands may assign any variable. */
const opaqueCommandPattern = /(?:^|[;&|])[ \t]{0,99}(?:source|eval|\.)[ \t]/gm

interface Constant {
  readonly value: MappedText
  /** The offset of the assignment, or -1 for a variable of the environment. */
  readonly offset: number
}

export function expandShellConstants(script: MappedText, environment: ShellEnvironment): MappedText {
  if (!script.text.includes('$')) return script
  const mentions = [...script.text.matchAll(mentionPattern)]
  const isQuoted = markLiteralText(script.text)
  const constants = findConstants(script, environment, mentions, isQuoted)
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: reference, index, groups } of mentions) {
    const constant = constants.get(groups!.plain ?? (groups!.closed ? groups!.braced! : ''))
    if (!constant || isQuoted[index] || script.text[index - 1] === '\\') continue
    // A finding about a password would show the line that assigns it.
    if (
      script.text
        .slice(Math.max(0, index - 20), index)
        .toLowerCase()
        .includes('password')
    )
      continue
    parts.push(sliceMappedText(script, offset, index), constant.value)
    offset = index + reference.length
  }
  return parts.length === 0 ? script : concatMappedText([...parts, sliceMappedText(script, offset)])
}

function findConstants(
  script: MappedText,
  environment: ShellEnvironment,
  mentions: readonly RegExpExecArray[],
  isQuoted: Uint8Array,
): ReadonlyMap<string, Constant> {
  const candidates = new Map<string, Constant>(
    [...environment].map(([name, { value }]) => [name, { value, offset: -1 }]),
  )
  for (const { index, groups } of script.text.matchAll(assignmentPattern)) {
    const start = index + groups!.prefix!.length
    const value = sliceMappedText(script, start, start + groups!.value!.length)
    if (!isQuoted[index]) candidates.set(groups!.name!, { value, offset: index })
  }
  const lastOpaqueOffset = [...script.text.matchAll(opaqueCommandPattern)].at(-1)?.index ?? -1
  const mentionsByName = groupBy(mentions, ({ groups }) => groups!.bare ?? groups!.plain ?? groups!.braced)
  const isConstant = ([name, { value, offset }]: readonly [string, Constant]) => {
    const uses = mentionsByName.get(name) ?? []
    const assignmentCount = uses.filter(use => mayAssign(script.text, use)).length
    return (
      literalPattern.test(value.text) &&
      !secretNamePattern.test(name) &&
      offset >= lastOpaqueOffset &&
      assignmentCount === (offset < 0 ? 0 : 1) &&
      uses.every(({ index }) => index >= offset)
    )
  }
  return new Map([...candidates].filter(isConstant))
}

/** A name may also be a word of CQL, as in `CREATE KEYSPACE $KEYSPACE`. */
function mayAssign(script: string, { 0: name, index, groups }: RegExpExecArray): boolean {
  if (groups!.bare === undefined) return false
  const before = script.slice(Math.max(0, index - 200), index)
  const line = before.slice(before.lastIndexOf('\n') + 1)
  const isAssigned = /^(?:[-+*/]?=|\+\+|--|\[)/.test(script.slice(index + name.length, index + name.length + 2))
  return isAssigned || /\b(?:read|for|select|unset|local|let|getopts|mapfile) |printf -v|\(\(/.test(line)
}

/** Marks the characters that the shell does not expand: those in single quotes and in quoted here-documents. */
function markLiteralText(script: string): Uint8Array {
  const marks = new Uint8Array(script.length)
  const mark = ({ start, end }: ShellSegment) => marks.fill(1, start, end)
  // A here-document's body follows the line of its command, so all tokens are read first.
  for (const token of [...tokenizeShell(script, 'shell')]) {
    const word = token.kind === 'redirection' ? token.target : token
    if (word?.kind !== 'word') continue
    for (const segment of word.segments) if (segment.isSingleQuoted) mark(segment)
    if (token.kind === 'redirection' && word.hasQuotes) token.body?.forEach(mark)
  }
  return marks
}
