/**
 * What a container runs: the image's entry point, which writes the configuration; Cassandra past it, with the files as
 * they are; or something that is no server at all.
 */
import { isSince, parseRelease } from '../../catalog/release.ts'
import { type PlacedText, placeOf, wholeFile } from '../../source/placed-text.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'
import { fileInContainer } from './configuration-files.ts'
import type { Container } from './container.ts'

export type StartCommand =
  /** `missing`: the path that it is called by is not there. `scripts`: what runs before it. */
  | {
      readonly kind: 'entry-point'
      readonly missing?: { readonly path: string; readonly at: Span }
      readonly scripts: readonly SourceFile[]
    }
  | { readonly kind: 'bypassed'; readonly at: Span; readonly scripts: readonly SourceFile[] }
  | { readonly kind: 'helper'; readonly program: string }
  /** A program that is not here. */
  | { readonly kind: 'unknown'; readonly at: Span }

/** Tools of the image, and what only waits or says something. */
const helpers =
  /^(?:cqlsh|nodetool|sstable\w*|cassandra-stress|sleep|tail|echo|printf|true|cat|ls|curl|wget|nc|python3?|java)$/
/** Programs that run the words behind them; those of `named` take a name first. */
const wrappers = /^(?:tini|dumb-init|catatonit|env|nohup|exec|sudo|numactl|time|nice|ionice)$/
const named = /^(?:gosu|su-exec|setpriv|chroot)$/
const shells = /^(?:ba|da|a|k|z)?sh$/

interface Question {
  readonly container: Container
  /** Names of the entry point's script, without folder. */
  readonly entryPoint: RegExp
  readonly release: string | undefined
  readonly scripts: SourceFile[]
}

export function startCommandOf(container: Container, release: string | undefined, entryPoint: RegExp): StartCommand {
  const { entryPoint: first, command } = container
  const question: Question = { container, entryPoint, release, scripts: [] }
  if (!first && !command) return { kind: 'entry-point', scripts: [] }
  // Without an entry point of its own the words go to the image's.
  if (!first) return byEntryPoint(question, command!, {})
  const words = [...first, ...(command ?? [])]
  return words.length === 0 ? { kind: 'entry-point', scripts: [] } : ofWords(question, words, 0)
}

/** The entry point runs other programs than Cassandra as they are. */
function byEntryPoint(
  question: Question,
  words: readonly PlacedText[],
  found: Pick<Extract<StartCommand, { kind: 'entry-point' }>, 'missing'>,
): StartCommand {
  const first = words[0]?.text
  if (first === undefined || first === 'cassandra' || first.startsWith('-'))
    return { kind: 'entry-point', ...found, scripts: question.scripts }
  return ofWords(question, words, 0)
}

const deepest = 5

function ofWords(question: Question, words: readonly PlacedText[], depth: number): StartCommand {
  const { container, entryPoint, scripts } = question
  const [first, ...others] = words
  const at = (first && placeOf(first)) ?? container.declaration
  if (!first || depth > deepest) return { kind: 'unknown', at }
  const program = baseName(first.text)
  if (entryPoint.test(program)) return byEntryPoint(question, others, missingPath(question, first, at))
  if (program === 'cassandra') return { kind: 'bypassed', at, scripts }
  if (helpers.test(program)) return { kind: 'helper', program }
  if (wrappers.test(program) || named.test(program)) return ofWords(question, behind(program, others), depth + 1)
  if (shells.test(program)) return ofShell(question, others, depth + 1)
  const script = scriptAt(container, first.text)
  if (script) return ofScript(question, wholeFile(script), script, depth + 1)
  // `wait-for-it.sh db:9042 -- docker-entrypoint.sh cassandra -f`
  const later = others.findIndex(({ text }) => entryPoint.test(baseName(text)) || text === 'cassandra')
  return later < 0 ? { kind: 'unknown', at } : ofWords(question, others.slice(later), depth + 1)
}

function behind(program: string, words: readonly PlacedText[]): readonly PlacedText[] {
  const isOption = ({ text }: PlacedText) => text.startsWith('-') || /^\w+=/.test(text)
  const first = words.findIndex(word => !isOption(word))
  return first < 0 ? [] : words.slice(named.test(program) ? first + 1 : first)
}

/** `bash -c TEXT`, `bash SCRIPT`. */
function ofShell(question: Question, words: readonly PlacedText[], depth: number): StartCommand {
  const option = words.findIndex(({ text }) => /^-\w*c$/.test(text))
  const text = option < 0 ? undefined : words[option + 1]
  if (text) return ofScript(question, text, undefined, depth)
  const path = words.find(word => !/^[-+]/.test(word.text))
  const script = path && scriptAt(question.container, path.text)
  if (script) return ofScript(question, wholeFile(script), script, depth)
  return { kind: 'unknown', at: (path && placeOf(path)) ?? question.container.declaration }
}

function scriptAt(container: Container, path: string): SourceFile | undefined {
  if (!path.includes('/')) return undefined
  const slash = path.lastIndexOf('/')
  const found = fileInContainer(container, [path.slice(0, slash)], path.slice(slash + 1))
  return typeof found === 'object' ? found.file : undefined
}

/** What tells most of all commands of a script: the entry point, then the server, then anything unknown. */
function ofScript(question: Question, text: PlacedText, file: SourceFile | undefined, depth: number): StartCommand {
  if (file) question.scripts.push(file)
  const mentions = /cassandra|cqlsh|nodetool|\.sh\b|"\$@"/i
  const asked = parseShellCommands(text).filter(({ words }) => words.some(word => mentions.test(word.text)))
  const answers = asked.map(command => ofWords(question, wordsOf(question, command), depth))
  const order: readonly StartCommand['kind'][] = ['entry-point', 'bypassed', 'helper']
  const telling = order.flatMap(kind => answers.find(answer => answer.kind === kind) ?? [])[0]
  return telling ?? { kind: 'unknown', at: placeOf(text) ?? question.container.declaration }
}

/** Without variables that are set for it, and with the container's command for `"$@"`. */
function wordsOf({ container }: Question, { words }: ShellCommand): readonly PlacedText[] {
  const first = words.findIndex(word => !/^\w+=/.test(word.text))
  const command = container.command ?? []
  return words.slice(Math.max(0, first)).flatMap(word => (word.text === '$@' ? command : [word]))
}

/** Images from 4.0 on have the entry point on the PATH only; those before had a link at the root as well. */
function missingPath({ release }: Question, { text }: PlacedText, at: Span) {
  const line = release === undefined ? undefined : parseRelease(release)?.line
  return text === '/docker-entrypoint.sh' && line && isSince(line, '4.0') ? { missing: { path: text, at } } : {}
}
