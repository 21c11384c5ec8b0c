/** Instructions of a Dockerfile with their places, and the words of their two forms. */
import { cut, joined, type PlacedText, wholeFile } from '../../source/placed-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { joinSegments, scanWord } from '../../syntax/shell/shell-words.ts'

export interface DockerInstruction {
  /** In upper case: `FROM`. */
  readonly name: string
  /** Behind the name; lines that go on are one. */
  readonly rest: PlacedText
}

/** Dockerfiles are small; of anything bigger only the beginning is read. */
const farEnough = 100_000

export function dockerInstructions(file: SourceFile): readonly DockerInstruction[] {
  const text = cut(wholeFile(file), 0, farEnough)
  const instructions: DockerInstruction[] = []
  let parts: PlacedText[] = []
  const end = () => {
    const whole = joined(parts)
    parts = []
    const name = /^\s*([A-Za-z]+)\s+/.exec(whole.text)
    if (name) instructions.push({ name: name[1]!.toUpperCase(), rest: cut(whole, name[0].length) })
  }
  for (const { 0: line, index } of text.text.matchAll(/[^\n]+/g)) {
    if (/^\s*(?:#|$)/.test(line)) continue
    const goesOn = /\\[ \t\r]*$/.exec(line)
    parts.push(cut(text, index, index + (goesOn?.index ?? line.trimEnd().length)))
    if (!goesOn) end()
  }
  end()
  return instructions
}

/** `["a", "b"]`, or undefined for the other form. */
export function wordsInBrackets(rest: PlacedText): readonly PlacedText[] | undefined {
  const list = /^\s*\[([\s\S]*)\]\s*$/.exec(rest.text)
  if (!list) return undefined
  const start = rest.text.indexOf('[') + 1
  return [...list[1]!.matchAll(/"((?:[^"\\]|\\[\s\S]?)*)"?/g)].map(({ 1: word, index }) =>
    cut(rest, start + index + 1, start + index + 1 + word!.length),
  )
}

/** Words between blanks, without their quotes. */
export function plainWords(rest: PlacedText): readonly PlacedText[] {
  const words: PlacedText[] = []
  for (let at = 0; at < rest.text.length; ) {
    const blank = /^\s+/.exec(rest.text.slice(at, at + 1000))?.[0].length ?? 0
    at += blank
    if (blank > 0 || at >= rest.text.length) continue
    const word = scanWord(rest.text, at, 'shell')
    words.push(joinSegments(rest, word.segments))
    at = word.end
  }
  return words
}
