/** Instructions of a Dockerfile with their places, and the words of their two forms. */
import { concatMapped, type MappedText, sliceMapped, wholeFileText } from '../../source/placed-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { joinSegments, scanWord } from '../../syntax/shell/shell-words.ts'

export interface DockerInstruction {
  /** In upper case: `FROM`. */
  readonly name: string
  /** Behind the name; lines that go on are one. */
  readonly args: MappedText
}

/** Dockerfiles are small; of anything bigger only the beginning is read. */
const maxDockerfileLength = 100_000

export function parseDockerfile(file: SourceFile): readonly DockerInstruction[] {
  const text = sliceMapped(wholeFileText(file), 0, maxDockerfileLength)
  const instructions: DockerInstruction[] = []
  let parts: MappedText[] = []
  const flush = () => {
    const instruction = concatMapped(parts)
    parts = []
    const name = /^\s*([A-Za-z]+)\s+/.exec(instruction.text)
    if (name) instructions.push({ name: name[1]!.toUpperCase(), args: sliceMapped(instruction, name[0].length) })
  }
  for (const { 0: line, index } of text.text.matchAll(/[^\n]+/g)) {
    if (/^\s*(?:#|$)/.test(line)) continue
    const continuation = /\\[ \t\r]*$/.exec(line)
    parts.push(sliceMapped(text, index, index + (continuation?.index ?? line.trimEnd().length)))
    if (!continuation) flush()
  }
  flush()
  return instructions
}

/** `["a", "b"]`, or undefined for the other form. */
export function parseExecForm(args: MappedText): readonly MappedText[] | undefined {
  const list = /^\s*\[([\s\S]*)\]\s*$/.exec(args.text)
  if (!list) return undefined
  const start = args.text.indexOf('[') + 1
  return [...list[1]!.matchAll(/"((?:[^"\\]|\\[\s\S]?)*)"?/g)].map(({ 1: word, index }) =>
    sliceMapped(args, start + index + 1, start + index + 1 + word!.length),
  )
}

/** Words between blanks, without their quotes. */
export function splitShellForm(args: MappedText): readonly MappedText[] {
  const words: MappedText[] = []
  for (let offset = 0; offset < args.text.length; ) {
    const whitespaceLength = /^\s+/.exec(args.text.slice(offset, offset + 1000))?.[0].length ?? 0
    offset += whitespaceLength
    if (whitespaceLength > 0 || offset >= args.text.length) continue
    const word = scanWord(args.text, offset, 'shell')
    words.push(joinSegments(args, word.segments))
    offset = word.end
  }
  return words
}
