/** Parser for Dockerfile instructions and for their arguments in exec form and shell form. Spans are preserved. */
import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import { concatMappedText, type MappedText, mapWholeFile, sliceMappedText } from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { joinShellWordSegments, scanShellWord } from '../../syntax/shell/shell-words.ts'

export interface DockerInstruction {
  /** The keyword in upper case, such as `FROM`. */
  readonly name: string
  readonly span: Span
  /** The text after the keyword, with continuation lines joined, followed by the lines of its here-document. */
  readonly args: MappedText
}

export function parseDockerfile(file: SourceFile): readonly DockerInstruction[] {
  const text = mapWholeFile(file)
  const instructions: DockerInstruction[] = []
  let parts: MappedText[] = []
  let start = 0
  let heredocEnd: string | undefined

  const flush = () => {
    const instruction = concatMappedText(parts)
    parts = []
    const keyword = /^\s*([A-Za-z]+)\s+(?=\S)/.exec(instruction.text)
    if (!keyword) return
    const span = createSpan(file, start, start + keyword[0].trimEnd().length)
    instructions.push({ name: keyword[1]!.toUpperCase(), span, args: sliceMappedText(instruction, keyword[0].length) })
    throwIfOverLimit(inputLimits.dockerfileInstructions, instructions.length, span)
  }

  for (const { 0: line, index } of text.text.matchAll(/[^\n]+/g)) {
    if (heredocEnd !== undefined) {
      parts.push(sliceMappedText(text, index - 1, index + line.trimEnd().length))
      if (line.trim() === heredocEnd) heredocEnd = undefined
      if (heredocEnd === undefined) flush()
      continue
    }

    if (/^\s*(?:#|$)/.test(line)) continue
    if (parts.length === 0) start = index
    const continuation = /\\[ \t\r]*$/.exec(line)
    parts.push(sliceMappedText(text, index, index + (continuation?.index ?? line.trimEnd().length)))
    heredocEnd = continuation ? undefined : /(?<!<)<<-?["']?([A-Za-z_]\w*)/.exec(line)?.[1]
    if (!continuation && heredocEnd === undefined) flush()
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
