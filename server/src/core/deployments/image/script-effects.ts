/**
 * Finds what a shell script does to a node's configuration: the variables that it sets, the files that it copies into
 * the configuration folder, and the files that it changes in any other way. The script is not run, so any program that
 * is given a configuration file counts as a change, unless it is known to only read.
 */
import { unique } from '../../collections/lists.ts'
import {
  concatMappedText,
  createComputedMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import { baseName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'
import type { ContainerVariable } from './container.ts'

export type ConfigFileKind = 'yaml' | 'rackdc' | 'topology' | 'jvm'

export interface ConfigEdit {
  readonly files: readonly ConfigFileKind[]
  readonly span: Span
  /** The sed expressions or appended lines. Undefined if the command may replace the whole file. */
  readonly expressions?: readonly string[]
  /** The text of the whole script. */
  readonly script: string
  /** Set for a `cp` that always runs and has literal paths. */
  readonly copy?: { readonly sources: readonly string[]; readonly target: string }
}

export interface ScriptEffects {
  /** A value that the script computes, or sets only under a condition, is a placeholder. */
  readonly variables: ReadonlyMap<string, ContainerVariable>
  readonly edits: readonly ConfigEdit[]
}

const filePatterns: { readonly [kind in ConfigFileKind]: RegExp } = {
  yaml: /cassandra\.ya?ml(?![\w.-])|\$\{?CASSANDRA_(?:YAML|CONF_FILE)\b/,
  rackdc: /cassandra-rackdc\.properties(?![\w.-])/,
  topology: /cassandra-topology\.properties(?![\w.-])/,
  jvm: /(?:cassandra-env\.sh|jvm\d{0,2}(?:-server)?\.options)(?![\w.-])/,
}
const allFileKinds = Object.keys(filePatterns) as readonly ConfigFileKind[]
const folderPattern = /\/etc\/cassandra|\/cassandra\/conf|\$\{?CASSANDRA_CONF/
/** Matches the configuration folder itself, and a wildcard or variable in it. */
const wholeFolderPattern = /(?:\/etc\/cassandra|\/cassandra\/conf|\$\{?CASSANDRA_CONF(?:IG|_DIR)?\}?)(?:\/?\.?$|\/[*$])/

const readOnlyPrograms: ReadonlySet<string> = new Set(
  `. [ [[ case cassandra cat cd chgrp chmod chown cmp cqlsh declare diff docker-entrypoint.sh echo egrep export for grep
  head local ls mkdir nodetool printf readonly source stat tail test touch wc`.split(/\s+/),
)
const copyPrograms: ReadonlySet<string> = new Set(['cp', 'install', 'ln', 'mv', 'rsync', 'scp'])
const lineEditors: ReadonlySet<string> = new Set(['sed', 'perl', 'yq', 'crudini'])
const declarationPrograms: ReadonlySet<string> = new Set(['export', 'env', 'declare', 'local', 'readonly'])
const branchPattern = /\b(?:if|case|for|test|function)\s|\|\||\[ |\(\)/
const assignmentPattern = /^[A-Za-z_]\w*=/

export function analyzeScriptEffects(scripts: readonly MappedText[]): ScriptEffects {
  const variables = new Map<string, ContainerVariable>()
  const edits: ConfigEdit[] = []
  /** The script's variables that hold a configuration path. */
  const paths = new Map<string, string>()
  for (const script of scripts) {
    const isConditional = branchPattern.test(script.text)
    for (const command of parseShellCommands(script)) {
      recordAssignments(command, isConditional, { variables, paths })
      const edit = findEdit(command, paths)
      if (!edit) continue
      const { copy, ...rest } = edit
      edits.push({ ...rest, script: script.text, ...(copy && !isConditional ? { copy } : {}) })
    }
  }
  return { variables, edits }
}

interface ScriptVariables {
  readonly variables: Map<string, ContainerVariable>
  readonly paths: Map<string, string>
}

const maxPathLength = 300

function recordAssignments({ words }: ShellCommand, isConditional: boolean, state: ScriptVariables): void {
  const { variables, paths } = state
  const [first = '', second = ''] = words.map(({ text }) => text)

  const setUnknown = (name: string, span: Span) =>
    variables.set(name, { value: createComputedMappedText(`\${${name}}`, span), name: span })
  // Paths are tracked apart from values, so that `sed -i … "$CONF/cassandra.yaml"` is recognized as an edit.
  const rememberPath = (name: string, text: string) => {
    const path = expandPaths(text, paths).slice(-maxPathLength)
    if (folderPattern.test(path) || classifyPath(path).length > 0) paths.set(name, path)
  }

  if (first === 'for') for (const { text } of words.slice(3)) rememberPath(second, text)
  if (first === 'unset' || first === 'read')
    for (const word of words.slice(1)) if (word.text !== '') setUnknown(word.text, findMappedSpan(word)!)

  // The assignments are the leading words, as in `A=1 B=2 command`. Only an exported one reaches the server.
  const isDeclaration = declarationPrograms.has(first)
  const rest = isDeclaration ? words.slice(1).filter(({ text }) => !text.startsWith('-')) : words
  const end = rest.findIndex(({ text }) => !assignmentPattern.test(text))
  const isExported = first === 'export' || first === 'env' || end >= 0

  for (const word of end < 0 ? rest : rest.slice(0, end)) {
    const equals = word.text.indexOf('=')
    const [name, value] = [word.text.slice(0, equals), sliceMappedText(word, equals + 1)]
    const span = findMappedSpan(sliceMappedText(word, 0, equals))!
    rememberPath(name, value.text)
    // A value is known only if it is a literal, and is set once and unconditionally.
    if (isConditional || !isExported || variables.has(name) || /[$`]/.test(value.text)) setUnknown(name, span)
    else variables.set(name, { value, name: span })
  }
}

function expandPaths(text: string, paths: ReadonlyMap<string, string>): string {
  if (paths.size === 0) return text
  return text.replace(/\$\{(\w+)\}|\$(\w+)/g, (match, braced, bare) => paths.get(braced ?? bare) ?? match)
}

function classifyPath(path: string): readonly ConfigFileKind[] {
  const named = allFileKinds.filter(kind => filePatterns[kind].test(path))
  return named.length === 0 && wholeFolderPattern.test(path) ? allFileKinds : named
}

function findEdit(command: ShellCommand, paths: ScriptVariables['paths']): Omit<ConfigEdit, 'script'> | undefined {
  // The program is the first word after `sudo` and any assignments.
  const start = command.words.findIndex(({ text }) => !assignmentPattern.test(text) && text !== 'sudo')
  const [first, ...rest] = start < 0 ? [] : command.words.slice(start)
  const span = first && findMappedSpan(first)
  if (!span) return undefined
  const program = baseName(first.text)
  const args = rest.map(({ text }) => expandPaths(text, paths))
  const operands = args.filter(arg => !arg.startsWith('-'))

  // A redirection into a configuration file is an edit, whatever the program. For `echo … >>`, the added line is known.
  const redirected = command.outputFile ? classifyPath(expandPaths(command.outputFile.text, paths)) : []
  if (redirected.length > 0) {
    const isAppendedText = command.appendsOutput && /^(?:echo|printf)$/.test(program)
    const lines = isAppendedText ? operands.join(' ') : command.appendsOutput && command.input?.text
    return { files: redirected, span, ...(lines ? { expressions: [lines] } : {}) }
  }

  if (copyPrograms.has(program)) return findCopyEdit(program, operands, span)
  if (
    readOnlyPrograms.has(program) ||
    (program === 'sed' && !args.some(arg => /^-[a-zA-Z]{0,3}i|^--in-place/.test(arg)))
  )
    return undefined

  const files = unique(operands.flatMap(classifyPath))
  const expressions = operands.filter(operand => classifyPath(operand).length === 0)
  return files.length === 0 ? undefined : { files, span, ...(lineEditors.has(program) ? { expressions } : {}) }
}

function findCopyEdit(
  program: string,
  operands: readonly string[],
  span: Span,
): Omit<ConfigEdit, 'script'> | undefined {
  const [sources, target = ''] = [operands.slice(0, -1), operands.at(-1)]
  // A backup into another folder changes nothing.
  if (target.startsWith('/') && !folderPattern.test(target)) return undefined
  const mayBeFolder = (source: string) => !/\.\w+$/.test(source) || /[*$]/.test(baseName(source))
  const isFolderTarget = wholeFolderPattern.test(target) && !sources.some(mayBeFolder)
  const files = isFolderTarget ? unique(sources.flatMap(classifyPath)) : classifyPath(target)
  if (files.length === 0) return undefined
  const isLiteral = program === 'cp' && operands.every(path => path.startsWith('/') && !/[$`?]/.test(path))
  return { files, span, ...(isLiteral ? { copy: { sources, target } } : {}) }
}

/** Returns the shell code of an argv: the text after `sh -c`, or else the words themselves. */
export function toShellCode(argv: readonly MappedText[]): MappedText {
  const words = argv.filter(({ text }) => text !== '')
  const code = /sh$/.test(words[0]?.text ?? '') && words[1]?.text.startsWith('-') ? words[2] : undefined
  return code ?? concatMappedText(words.flatMap(word => [word, createComputedMappedText(' ', findMappedSpan(word)!)]))
}
