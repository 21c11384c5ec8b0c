/**
 * Determines what a container runs: the image's entrypoint, which writes the configuration; Cassandra directly, with
 * unmodified files; or a program that is not a server.
 */
import { isSince, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { findMappedSpan, type MappedText, mapWholeFile } from '../../source/mapped-text.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'
import { findContainerFile } from './configuration-files.ts'
import type { Container } from './container.ts'

export type ContainerStartCommand =
  /**
   * `missingScript` is set if the entrypoint is called by a path that does not exist. `scripts` run before the
   * entrypoint.
   */
  | {
      readonly kind: 'entry-point'
      readonly missingScript?: { readonly path: string; readonly span: Span }
      readonly scripts: readonly SourceFile[]
    }
  | { readonly kind: 'bypassed'; readonly span: Span; readonly scripts: readonly SourceFile[] }
  | { readonly kind: 'helper'; readonly program: string }
  /** A program that is not in the workspace. */
  | { readonly kind: 'unknown'; readonly span: Span }

/** Tools in the image, and commands that only wait or print. */
const helperPattern =
  /^(?:cqlsh|nodetool|sstable\w*|cassandra-stress|sleep|tail|echo|printf|true|cat|ls|curl|wget|nc|python3?|java)$/
/** Programs that run their arguments as a command. Those in `wrapperWithOperandPattern` take a name first. */
const wrapperPattern = /^(?:tini|dumb-init|catatonit|env|nohup|exec|sudo|numactl|time|nice|ionice)$/
const wrapperWithOperandPattern = /^(?:gosu|su-exec|setpriv|chroot)$/
const shellPattern = /^(?:ba|da|a|k|z)?sh$/

interface CommandContext {
  readonly container: Container
  /** Matches the file name of the entrypoint script. */
  readonly entryPointPattern: RegExp
  readonly version: string | undefined
  readonly scripts: SourceFile[]
}

export function analyzeStartCommand(
  container: Container,
  version: string | undefined,
  entryPointPattern: RegExp,
): ContainerStartCommand {
  const { entryPoint, command } = container
  const context: CommandContext = { container, entryPointPattern, version, scripts: [] }
  if (!entryPoint && !command) return { kind: 'entry-point', scripts: [] }
  // Without an entrypoint override, the command is passed to the image's entrypoint.
  if (!entryPoint) return analyzeEntryPointArgs(context, command!, {})
  const argv = [...entryPoint, ...(command ?? [])]
  return argv.length === 0 ? { kind: 'entry-point', scripts: [] } : analyzeArgv(context, argv, 0)
}

/**
 * Analyzes the arguments of the entrypoint, which runs any program other than Cassandra without writing the
 * configuration.
 */
function analyzeEntryPointArgs(
  context: CommandContext,
  argv: readonly MappedText[],
  extra: Pick<Extract<ContainerStartCommand, { kind: 'entry-point' }>, 'missingScript'>,
): ContainerStartCommand {
  const first = argv[0]?.text
  if (first === undefined || first === 'cassandra' || first.startsWith('-'))
    return { kind: 'entry-point', ...extra, scripts: context.scripts }
  return analyzeArgv(context, argv, 0)
}

const maxDepth = 5

function analyzeArgv(context: CommandContext, argv: readonly MappedText[], depth: number): ContainerStartCommand {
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
  if (script) return analyzeScript(context, mapWholeFile(script), script, depth + 1)
  // `wait-for-it.sh db:9042 -- docker-entrypoint.sh cassandra -f`
  const programIndex = args.findIndex(({ text }) => entryPointPattern.test(baseName(text)) || text === 'cassandra')
  return programIndex < 0 ? { kind: 'unknown', span } : analyzeArgv(context, args.slice(programIndex), depth + 1)
}

function unwrapCommand(program: string, argv: readonly MappedText[]): readonly MappedText[] {
  const isOption = ({ text }: MappedText) => text.startsWith('-') || /^\w+=/.test(text)
  const first = argv.findIndex(word => !isOption(word))
  return first < 0 ? [] : argv.slice(wrapperWithOperandPattern.test(program) ? first + 1 : first)
}

/** Analyzes `bash -c TEXT` and `bash SCRIPT`. */
function analyzeShell(context: CommandContext, argv: readonly MappedText[], depth: number): ContainerStartCommand {
  const option = argv.findIndex(({ text }) => /^-\w*c$/.test(text))
  const text = option < 0 ? undefined : argv[option + 1]
  if (text) return analyzeScript(context, text, undefined, depth)
  const path = argv.find(word => !/^[-+]/.test(word.text))
  const script = path && findScript(context.container, path.text)
  if (script) return analyzeScript(context, mapWholeFile(script), script, depth)
  return { kind: 'unknown', span: (path && findMappedSpan(path)) ?? context.container.declaration }
}

function findScript(container: Container, path: string): SourceFile | undefined {
  if (!path.includes('/')) return undefined
  const slash = path.lastIndexOf('/')
  const containerFile = findContainerFile(container, [path.slice(0, slash)], path.slice(slash + 1))
  return typeof containerFile === 'object' ? containerFile.file : undefined
}

/**
 * Analyzes the commands of a script and returns the most significant result: the entrypoint, then the server, then a
 * helper, and otherwise unknown.
 */
function analyzeScript(
  context: CommandContext,
  text: MappedText,
  file: SourceFile | undefined,
  depth: number,
): ContainerStartCommand {
  if (file) context.scripts.push(file)
  const relevantPattern = /cassandra|cqlsh|nodetool|\.sh\b|"\$@"/i
  const relevant = parseShellCommands(text).filter(({ words }) => words.some(word => relevantPattern.test(word.text)))
  const results = relevant.map(command => analyzeArgv(context, toArgv(context, command), depth))
  const order: readonly ContainerStartCommand['kind'][] = ['entry-point', 'bypassed', 'helper']
  const best = order.flatMap(kind => results.find(result => result.kind === kind) ?? [])[0]
  return best ?? { kind: 'unknown', span: findMappedSpan(text) ?? context.container.declaration }
}

/**
 * Returns a command's argv without leading variable assignments, and with `"$@"` replaced by the container's command.
 */
function toArgv({ container }: CommandContext, { words }: ShellCommand): readonly MappedText[] {
  const first = words.findIndex(word => !/^\w+=/.test(word.text))
  const command = container.command ?? []
  return words.slice(Math.max(0, first)).flatMap(word => (word.text === '$@' ? command : [word]))
}

/**
 * Detects a call to `/docker-entrypoint.sh`. From 4.0, images only have the entrypoint on the PATH; older images also
 * had a link in the root folder.
 */
function detectMissingScript({ version }: CommandContext, { text }: MappedText, span: Span) {
  const series = version === undefined ? undefined : parseCassandraVersion(version)?.series
  return text === '/docker-entrypoint.sh' && series && isSince(series, '4.0')
    ? { missingScript: { path: text, span } }
    : {}
}
