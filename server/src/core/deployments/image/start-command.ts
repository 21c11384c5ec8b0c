/**
 * Determines what a container runs: the image's entrypoint, which writes the configuration; Cassandra directly, with
 * unmodified files; or a program that is not a server.
 */
import { isSince, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { findMappedSpan, type MappedText, mapWholeFile } from '../../source/mapped-text.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'
import { findContainerFile, getMountedFile } from './configuration-files.ts'
import type { Container } from './container.ts'

type StartedProgram =
  /** `missingScript` is set if the entrypoint is called by a path that does not exist. */
  | {
      readonly kind: 'entry-point'
      readonly missingScript?: { readonly path: string; readonly span: Span }
      readonly args: readonly MappedText[]
    }
  | { readonly kind: 'bypassed'; readonly span: Span; readonly args: readonly MappedText[] }
  | { readonly kind: 'helper'; readonly program: string }
  /** A program that is not in the workspace, or a replacement for the entrypoint. */
  | { readonly kind: 'unknown'; readonly span: Span }

/** What runs before the program. */
interface StartScripts {
  readonly scripts: SourceFile[]
  /** The shell code of the script files, of `sh -c` and of `env`. */
  readonly shellCode: MappedText[]
  /** The paths of the scripts that are not in the workspace. */
  readonly unreadScripts: MappedText[]
}

export type ContainerStartCommand = StartedProgram & StartScripts

/** Tools in the image, and commands that only wait or print. */
const helperPattern =
  /^(?:cqlsh|nodetool|sstable\w*|cassandra-stress|sleep|tail|echo|printf|true|cat|ls|curl|wget|nc|python3?|java)$/
/** Programs that run their arguments as a command. Those in `wrapperWithOperandPattern` take a name first. */
const wrapperPattern = /^(?:tini|dumb-init|catatonit|env|nohup|exec|sudo|numactl|time|nice|ionice)$/
const wrapperWithOperandPattern = /^(?:gosu|su-exec|setpriv|chroot)$/
const shellPattern = /^(?:(?:ba|da|a|k|z)?sh|source|\.)$/
/** Programs whose arguments are names of files or users, such as `cassandra`, and never a command. */
const fileToolPattern = /^(?:chown|chgrp|chmod|cp|mv|rm|ln|mkdir|sed|grep|id|test|\[\[?)$/
/** Scripts that only wait for another service, and the libraries of the Bitnami image. */
const harmlessScriptPattern = /wait[^/]{0,50}$|^\/opt\/bitnami\/scripts\//i

interface CommandContext extends StartScripts {
  readonly container: Container
  /** Matches the file name of the entrypoint script. */
  readonly entryPointPattern: RegExp
  readonly version: string | undefined
}

export function analyzeStartCommand(
  container: Container,
  version: string | undefined,
  entryPointPattern: RegExp,
): ContainerStartCommand {
  const { entryPoint, command = [] } = container
  const scripts: StartScripts = { scripts: [], shellCode: [], unreadScripts: [] }
  const context: CommandContext = { container, entryPointPattern, version, ...scripts }
  const argv = [...(entryPoint ?? []), ...command]
  // Without an entrypoint override, the command is passed to the image's entrypoint.
  const program =
    entryPoint && argv.length > 0 ? analyzeArgv(context, argv, 0) : analyzeEntryPointArgs(context, command, {}, 0)
  // A copy of the entrypoint reads variables by computed names, so it may apply any of them.
  const mayApplyVariables =
    program.kind === 'bypassed' &&
    scripts.shellCode.some(({ text }) => text.includes('${!')) &&
    [...container.variables.keys()].some(name => name.startsWith('CASSANDRA_'))
  return { ...(mayApplyVariables ? { kind: 'unknown', span: program.span } : program), ...scripts }
}

/**
 * Analyzes the arguments of the entrypoint, which runs any program other than Cassandra without writing the
 * configuration.
 */
function analyzeEntryPointArgs(
  context: CommandContext,
  args: readonly MappedText[],
  extra: Pick<Extract<StartedProgram, { kind: 'entry-point' }>, 'missingScript'>,
  depth: number,
): StartedProgram {
  const first = args[0]?.text
  if (first !== undefined && first !== 'cassandra' && !first.startsWith('-')) return analyzeArgv(context, args, depth)
  const replacement = context.container.mounts.find(({ target }) => target === '/usr/local/bin/docker-entrypoint.sh')
  if (!replacement) return { kind: 'entry-point', ...extra, args }
  const script = findScript(context, replacement.target)
  if (script) recordScript(context, mapWholeFile(script), script)
  return { kind: 'unknown', span: replacement.span }
}

/** Beyond this depth of wrappers and scripts, the program is unknown. */
const maxDepth = 10

function analyzeArgv(context: CommandContext, argv: readonly MappedText[], depth: number): StartedProgram {
  const { container, entryPointPattern } = context
  const [first, ...args] = argv
  const span = (first && findMappedSpan(first)) ?? container.declaration
  if (!first || depth > maxDepth) return { kind: 'unknown', span }

  const program = baseName(first.text)
  const script = findScript(context, first.text)
  const isNewScript = script && !context.scripts.includes(script)
  // A script of the workspace that is run by its path is not the image's entrypoint, even if it has the same name.
  if (entryPointPattern.test(program) && !(isNewScript && first.text.includes('/')))
    return analyzeEntryPointArgs(context, args, detectMissingScript(context, first, span), depth + 1)

  if (program === 'cassandra') return { kind: 'bypassed', span, args }
  if (helperPattern.test(program)) return { kind: 'helper', program }
  if (fileToolPattern.test(program)) return { kind: 'unknown', span }

  // A wrapper or a shell only starts another command, which is analyzed in turn.
  if (program === 'env' && depth === 0) context.shellCode.push(...args.filter(({ text }) => /^\w+=/.test(text)))
  if (wrapperPattern.test(program) || wrapperWithOperandPattern.test(program))
    return analyzeArgv(context, unwrapCommand(program, args), depth + 1)
  if (shellPattern.test(program)) return analyzeShell(context, args, depth + 1)
  return analyzeOtherProgram(context, [first, ...args], script, depth)
}

function analyzeOtherProgram(
  context: CommandContext,
  [first, ...args]: readonly [MappedText, ...MappedText[]],
  script: SourceFile | undefined,
  depth: number,
): StartedProgram {
  const { container, entryPointPattern, scripts } = context
  const span = findMappedSpan(first) ?? container.declaration
  const result =
    script && !scripts.includes(script) ? analyzeScript(context, { file: script, args }, depth + 1) : undefined
  if (result && result.kind !== 'unknown') return result
  if (!script && /\.(?:sh|bash|py)$/.test(first.text)) recordUnreadScript(context, first)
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
function analyzeShell(context: CommandContext, argv: readonly MappedText[], depth: number): StartedProgram {
  const option = argv.findIndex(({ text }) => /^-[a-z]{0,5}c[a-z]{0,5}$/.test(text))
  const text = option < 0 ? undefined : argv.slice(option + 1).find(word => word.text !== '--')
  if (text) return analyzeScript(context, { text, args: argv.slice(argv.indexOf(text) + 2) }, depth)
  const pathIndex = argv.findIndex(word => !/^[-+]/.test(word.text))
  const path = argv[pathIndex]
  if (!path) return { kind: 'unknown', span: context.container.declaration }
  const script = findScript(context, path.text)
  if (script && !context.scripts.includes(script))
    return analyzeScript(context, { file: script, args: argv.slice(pathIndex + 1) }, depth)
  if (context.entryPointPattern.test(baseName(path.text))) return analyzeArgv(context, argv.slice(pathIndex), depth)
  if (!script) recordUnreadScript(context, path)
  return { kind: 'unknown', span: findMappedSpan(path) ?? context.container.declaration }
}

/** Looking for a script by its name compares each mount with all others. With more mounts, it is listed as unread. */
const maxSearchedMounts = 200

/**
 * Finds a script in the mounts. PATH, `cd` and the working directory of a base image are not modeled, so a path that
 * depends on them matches the only script of that name.
 */
function findScript({ container, shellCode }: CommandContext, path: string): SourceFile | undefined {
  const name = baseName(path)
  const findIn = (folder: string) => getMountedFile(findContainerFile(container, [folder], name))
  if (path.startsWith('/')) return findIn(dirName(path))
  const hasMoved = shellCode.some(({ text }) => /\b(?:cd|pushd) /.test(text))
  const direct = hasMoved ? undefined : findIn(dirName(joinPath(container.workingDir ?? '/', path)))
  const isCertain = !hasMoved && container.workingDir !== undefined && path.includes('/') && !path.includes('$')
  if (direct || isCertain || container.mounts.length > maxSearchedMounts) return direct
  const folders = container.mounts.map(({ target }) => (baseName(target) === name ? dirName(target) : target))
  const [file, other] = new Set(folders.flatMap(folder => findIn(folder) ?? []))
  return other ? undefined : file
}

function recordScript(context: CommandContext, text: MappedText, file: SourceFile | undefined): void {
  if (file) context.scripts.push(file)
  context.shellCode.push(text)
}

function recordUnreadScript({ unreadScripts }: CommandContext, path: MappedText): void {
  if (path.text !== '' && !harmlessScriptPattern.test(path.text)) unreadScripts.push(path)
}

/** A script file or the text of `sh -c`, with the arguments that `"$@"` stands for. */
type ScriptCall = ({ readonly file: SourceFile } | { readonly text: MappedText }) & {
  readonly args: readonly MappedText[]
}

/**
 * Analyzes the commands of a script and returns the most significant result: the entrypoint, then the server, then a
 * helper, and otherwise unknown.
 */
function analyzeScript(context: CommandContext, call: ScriptCall, depth: number): StartedProgram {
  const text = 'file' in call ? mapWholeFile(call.file) : call.text
  recordScript(context, text, 'file' in call ? call.file : undefined)
  const relevantPattern = /cassandra|cqlsh|nodetool|\.(?:sh|bash|py)\b|^(?:\$\{?[@*]\}?|source|\.)$/i
  const relevant = parseShellCommands(text).filter(({ words }) => words.some(word => relevantPattern.test(word.text)))
  const results = relevant.map(command => analyzeArgv(context, toArgv(command, call.args), depth))
  const order: readonly StartedProgram['kind'][] = ['entry-point', 'bypassed', 'helper']
  const best = order.flatMap(kind => results.find(result => result.kind === kind) ?? [])[0]
  return best ?? { kind: 'unknown', span: findMappedSpan(text) ?? context.container.declaration }
}

/** Returns a command's argv without leading variable assignments, and with `args` in place of `"$@"`. */
function toArgv({ words }: ShellCommand, args: readonly MappedText[]): readonly MappedText[] {
  const first = words.findIndex(word => !/^\w+=/.test(word.text))
  return first < 0 ? [] : words.slice(first).flatMap(word => (/^\$\{?[@*]\}?$/.test(word.text) ? args : [word]))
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
