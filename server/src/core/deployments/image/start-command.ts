/**
 * What a container runs: the image's entry point, which writes the configuration; Cassandra past it, with the files as
 * they are; or something that is no server at all.
 */
import { isSince, parseVersion } from '../../catalog/release.ts'
import { findMappedSpan, type MappedText, wholeFileText } from '../../source/placed-text.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'
import { findContainerFile } from './configuration-files.ts'
import type { Container } from './container.ts'

export type StartCommand =
  /** `missing`: the path that it is called by is not there. `scripts`: what runs before it. */
  | {
      readonly kind: 'entry-point'
      readonly missingScript?: { readonly path: string; readonly span: Span }
      readonly scripts: readonly SourceFile[]
    }
  | { readonly kind: 'bypassed'; readonly span: Span; readonly scripts: readonly SourceFile[] }
  | { readonly kind: 'helper'; readonly program: string }
  /** A program that is not here. */
  | { readonly kind: 'unknown'; readonly span: Span }

/** Tools of the image, and what only waits or says something. */
const helperPattern =
  /^(?:cqlsh|nodetool|sstable\w*|cassandra-stress|sleep|tail|echo|printf|true|cat|ls|curl|wget|nc|python3?|java)$/
/** Programs that run the words behind them; those of `named` take a name first. */
const wrapperPattern = /^(?:tini|dumb-init|catatonit|env|nohup|exec|sudo|numactl|time|nice|ionice)$/
const wrapperWithOperandPattern = /^(?:gosu|su-exec|setpriv|chroot)$/
const shellPattern = /^(?:ba|da|a|k|z)?sh$/

interface CommandContext {
  readonly container: Container
  /** Names of the entry point's script, without folder. */
  readonly entryPointPattern: RegExp
  readonly version: string | undefined
  readonly scripts: SourceFile[]
}

export function analyzeStartCommand(
  container: Container,
  version: string | undefined,
  entryPointPattern: RegExp,
): StartCommand {
  const { entryPoint, command } = container
  const context: CommandContext = { container, entryPointPattern, version, scripts: [] }
  if (!entryPoint && !command) return { kind: 'entry-point', scripts: [] }
  // Without an entry point of its own the words go to the image's.
  if (!entryPoint) return analyzeEntryPointArgs(context, command!, {})
  const argv = [...entryPoint, ...(command ?? [])]
  return argv.length === 0 ? { kind: 'entry-point', scripts: [] } : analyzeArgv(context, argv, 0)
}

/** The entry point runs other programs than Cassandra as they are. */
function analyzeEntryPointArgs(
  context: CommandContext,
  argv: readonly MappedText[],
  extra: Pick<Extract<StartCommand, { kind: 'entry-point' }>, 'missingScript'>,
): StartCommand {
  const first = argv[0]?.text
  if (first === undefined || first === 'cassandra' || first.startsWith('-'))
    return { kind: 'entry-point', ...extra, scripts: context.scripts }
  return analyzeArgv(context, argv, 0)
}

const maxDepth = 5

function analyzeArgv(context: CommandContext, argv: readonly MappedText[], depth: number): StartCommand {
  const { container, entryPointPattern, scripts } = context
  const [first, ...args] = argv
  const span = (first && findMappedSpan(first)) ?? container.declaration
  if (!first || depth > maxDepth) return { kind: 'unknown', span }
  const program = baseName(first.text)
  if (entryPointPattern.test(program))
    return analyzeEntryPointArgs(context, args, detectMissingScript(context, first, span))
  if (program === 'cassandra') return { kind: 'bypassed', span, scripts }
  if (helperPattern.test(program)) return { kind: 'helper', program }
  if (wrapperPattern.test(program) || wrapperWithOperandPattern.test(program))
    return analyzeArgv(context, unwrapCommand(program, args), depth + 1)
  if (shellPattern.test(program)) return analyzeShell(context, args, depth + 1)
  const script = findScript(container, first.text)
  if (script) return analyzeScript(context, wholeFileText(script), script, depth + 1)
  // `wait-for-it.sh db:9042 -- docker-entrypoint.sh cassandra -f`
  const programIndex = args.findIndex(({ text }) => entryPointPattern.test(baseName(text)) || text === 'cassandra')
  return programIndex < 0 ? { kind: 'unknown', span } : analyzeArgv(context, args.slice(programIndex), depth + 1)
}

function unwrapCommand(program: string, argv: readonly MappedText[]): readonly MappedText[] {
  const isOption = ({ text }: MappedText) => text.startsWith('-') || /^\w+=/.test(text)
  const first = argv.findIndex(word => !isOption(word))
  return first < 0 ? [] : argv.slice(wrapperWithOperandPattern.test(program) ? first + 1 : first)
}

/** `bash -c TEXT`, `bash SCRIPT`. */
function analyzeShell(context: CommandContext, argv: readonly MappedText[], depth: number): StartCommand {
  const option = argv.findIndex(({ text }) => /^-\w*c$/.test(text))
  const text = option < 0 ? undefined : argv[option + 1]
  if (text) return analyzeScript(context, text, undefined, depth)
  const path = argv.find(word => !/^[-+]/.test(word.text))
  const script = path && findScript(context.container, path.text)
  if (script) return analyzeScript(context, wholeFileText(script), script, depth)
  return { kind: 'unknown', span: (path && findMappedSpan(path)) ?? context.container.declaration }
}

function findScript(container: Container, path: string): SourceFile | undefined {
  if (!path.includes('/')) return undefined
  const slash = path.lastIndexOf('/')
  const containerFile = findContainerFile(container, [path.slice(0, slash)], path.slice(slash + 1))
  return typeof containerFile === 'object' ? containerFile.file : undefined
}

/** What tells most of all commands of a script: the entry point, then the server, then anything unknown. */
function analyzeScript(
  context: CommandContext,
  text: MappedText,
  file: SourceFile | undefined,
  depth: number,
): StartCommand {
  if (file) context.scripts.push(file)
  const relevantPattern = /cassandra|cqlsh|nodetool|\.sh\b|"\$@"/i
  const relevant = parseShellCommands(text).filter(({ words }) => words.some(word => relevantPattern.test(word.text)))
  const results = relevant.map(command => analyzeArgv(context, toArgv(context, command), depth))
  const order: readonly StartCommand['kind'][] = ['entry-point', 'bypassed', 'helper']
  const best = order.flatMap(kind => results.find(result => result.kind === kind) ?? [])[0]
  return best ?? { kind: 'unknown', span: findMappedSpan(text) ?? context.container.declaration }
}

/** Without variables that are set for it, and with the container's command for `"$@"`. */
function toArgv({ container }: CommandContext, { words }: ShellCommand): readonly MappedText[] {
  const first = words.findIndex(word => !/^\w+=/.test(word.text))
  const command = container.command ?? []
  return words.slice(Math.max(0, first)).flatMap(word => (word.text === '$@' ? command : [word]))
}

/** Images from 4.0 on have the entry point on the PATH only; those before had a link at the root as well. */
function detectMissingScript({ version }: CommandContext, { text }: MappedText, span: Span) {
  const series = version === undefined ? undefined : parseVersion(version)?.series
  return text === '/docker-entrypoint.sh' && series && isSince(series, '4.0')
    ? { missingScript: { path: text, span } }
    : {}
}
