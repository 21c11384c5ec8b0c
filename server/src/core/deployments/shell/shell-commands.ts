/**
 * Commands of a shell script, each with its words, what is piped into it and the here-document that it reads. Any text
 * has commands; conditions and loops are not followed.
 */
import { cut, joined, type PlacedText } from '../../source/placed-text.ts'
import { expandedDocument, readWord, type ShellWord } from './shell-words.ts'

export interface ShellCommand {
  readonly words: readonly ShellWord[]
  /** Whose output it reads. */
  readonly from?: ShellCommand
  /** What `<<` and `<<<` give it to read. */
  readonly input?: PlacedText
  /** The file behind `<`. */
  readonly inputFile?: PlacedText
}

type Draft = { -readonly [K in keyof ShellCommand]: ShellCommand[K] } & { words: ShellWord[] }

interface Document {
  readonly command: Draft
  readonly end: ShellWord
  readonly dropsTabs: boolean
}

interface Reading {
  readonly script: PlacedText
  readonly commands: ShellCommand[]
  command: Draft
  /** Here-documents whose bodies come after this line. */
  readonly documents: Document[]
  at: number
}

const keywords = new Set(['if', 'then', 'elif', 'else', 'while', 'until', 'do', '!', '{', 'time', 'exec', 'fi', 'done'])

/** Linear in the text. */
export function shellCommands(script: PlacedText): readonly ShellCommand[] {
  const reading: Reading = { script, commands: [], command: { words: [] }, documents: [], at: 0 }
  while (reading.at < script.text.length) takeNext(reading)
  endCommand(reading)
  return reading.commands
}

const blanks = /(?:[ \t\r]|\\\r?\n)+/y
const redirection = /&?[<>]+[&|-]?/y

function takeNext(reading: Reading): void {
  const { script, at } = reading
  const { text } = script
  const sign = text[at]!
  blanks.lastIndex = redirection.lastIndex = at
  const blank = blanks.exec(text)
  const arrow = redirection.exec(text)
  if (blank) reading.at += blank[0].length
  else if (sign === '#') reading.at = lineEnd(text, at)
  else if (sign === '\n') endLine(reading)
  else if (arrow && !text.startsWith('(', at + arrow[0].length)) redirect(reading, arrow[0])
  else if (';&|()<>'.includes(sign)) endOnSign(reading, sign)
  else takeWord(reading)
}

function takeWord(reading: Reading): void {
  const { word, end } = readWord(reading.script, reading.at)
  reading.at = end
  const { words } = reading.command
  // `2>`: the number of a file.
  if (/^\d$/.test(word.value.text) && /[<>]/.test(reading.script.text[end] ?? '')) return
  if (words.length === 0 && !word.isQuoted && keywords.has(word.value.text)) return
  words.push(word)
}

function endOnSign(reading: Reading, sign: string): void {
  const { text } = reading.script
  const isDoubled = text[reading.at + 1] === sign && sign !== '('
  const isPipe = sign === '|' && !isDoubled
  const before = reading.command
  const hasWords = before.words.length > 0
  endCommand(reading)
  if (isPipe && hasWords) reading.command.from = before
  reading.at += isDoubled || text.startsWith('|&', reading.at) ? 2 : 1
}

function endCommand(reading: Reading): void {
  const { command } = reading
  if (command.words.length > 0) reading.commands.push(command)
  // A pipe may be followed by a new line.
  if (command.words.length > 0 || !command.from) reading.command = { words: [] }
}

/** `<`, `<<`, `<<<` give something to read; all others take the output away. */
function redirect(reading: Reading, sign: string): void {
  const { script, command } = reading
  blanks.lastIndex = reading.at + sign.length
  const start = reading.at + sign.length + (blanks.exec(script.text)?.[0].length ?? 0)
  if (start >= script.text.length || '\n;&|()'.includes(script.text[start]!)) {
    reading.at = start
    return
  }
  const { word, end } = readWord(script, start)
  reading.at = end
  if (sign === '<') command.inputFile = word.value
  if (sign === '<<<') command.input = word.value
  if (sign === '<<' || sign === '<<-') reading.documents.push({ command, end: word, dropsTabs: sign === '<<-' })
}

function endLine(reading: Reading): void {
  const { script } = reading
  reading.at++
  for (const document of reading.documents.splice(0)) {
    const lines: PlacedText[] = []
    for (let isBody = true; isBody && reading.at < script.text.length; ) {
      const end = Math.min(lineEnd(script.text, reading.at) + 1, script.text.length)
      const tabs = document.dropsTabs ? /^\t*/.exec(script.text.slice(reading.at, end))![0].length : 0
      const line = cut(script, reading.at + tabs, end)
      isBody = line.text.replace(/\r?\n$/, '') !== document.end.value.text
      if (isBody) lines.push(line)
      reading.at = end
    }
    const body = joined(lines)
    document.command.input = document.end.hasQuotes ? body : expandedDocument(body)
  }
  endCommand(reading)
}

function lineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? text.length : end
}
