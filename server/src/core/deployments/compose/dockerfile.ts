/** Parser for Dockerfile instructions and for their arguments in exec form and shell form. Spans are preserved. */
import { concatMappedText, type MappedText, mapWholeFile, sliceMappedText } from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { joinShellWordSegments, scanShellWord } from '../../syntax/shell/shell-words.ts'

export interface DockerInstruction {
  /** The keyword in upper case, such as `FROM`. */
  readonly name: string
  /** The text after the keyword, with continuation lines joined. */
  readonly args: MappedText
}

/** Dockerfiles are small. Only this many characters of a larger file are read. */
const maxDockerfileLength = 100_000

export function parseDockerfile(file: SourceFile): readonly DockerInstruction[] {
  const text = sliceMappedText(mapWholeFile(file), 0, maxDockerfileLength)
  const instructions: DockerInstruction[] = []
  let parts: MappedText[] = []
  const flush = () => {
    const instruction = concatMappedText(parts)
    parts = []
    const name = /^\s*([A-Za-z]+)\s+/.exec(instruction.text)
    if (name) instructions.push({ name: name[1]!.toUpperCase(), args: sliceMappedText(instruction, name[0].length) })
  }
  for (const { 0: line, index } of text.text.matchAll(/[^\n]+/g)) {
    if (/^\s*(?:#|$)/.test(line)) continue
    const continuation = /\\[ \t\r]*$/.exec(line)
    parts.push(sliceMappedText(text, index, index + (continuation?.index ?? line.trimEnd().length)))
    if (!continuation) flush()
  }
  flush()
  return instructions
}

/** Parses the exec form, `["a", "b"]`. Returns undefined for the shell form. */
export function parseExecForm(args: MappedText): readonly MappedText[] | undefined {
  const list = /^\s*\[([\s\S]*)\]\s*$/.exec(args.text)
  if (!list) return undefined
  const start = args.text.indexOf('[') + 1
  return [...list[1]!.matchAll(/"((?:[^"\\]|\\[\s\S]?)*)"?/g)].map(({ 1: word, index }) =>
    sliceMappedText(args, start + index + 1, start + index + 1 + word!.length),
  )
}

/** Splits the shell form into words at whitespace, and removes quotes. */
export function splitShellForm(args: MappedText): readonly MappedText[] {
  const words: MappedText[] = []
  for (let offset = 0; offset < args.text.length; ) {
    const whitespaceLength = /^\s+/.exec(args.text.slice(offset, offset + 1000))?.[0].length ?? 0
    offset += whitespaceLength
    if (whitespaceLength > 0 || offset >= args.text.length) continue
    const word = scanShellWord(args.text, offset, 'shell')
    words.push(joinShellWordSegments(args, word.segments))
    offset = word.end
  }
  return words
}
