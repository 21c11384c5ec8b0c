/**
 * Parser for cassandra-env.sh. Without running the script, it finds the variables that are set to literals, the flags
 * that are added to JVM_OPTS, and whether each of them is conditional.
 */

import { containsPlaceholder, hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { substringBefore } from '../../strings/trim.ts'
import { blankLeftoverMarkers } from '../leftover-markers.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import { type ShellOperator, tokenizeShell } from '../shell/shell-lexer.ts'
import { findExpansionEnd, type ShellWord } from '../shell/shell-words.ts'
import { maskTemplateTags, templateTagEnds } from '../template-tags.ts'
import type { ParsedEnvironmentScript, ScriptAssignment, ScriptFlag } from './jvm-options.ts'

/** Whether a part of the script runs, in three-valued logic. */
type Execution = 'always' | 'maybe' | 'never'

type ExpandableText = Pick<ShellWord, 'text' | 'expands'>

interface Block {
  readonly kind: 'if' | 'other' | 'parenthesis'
  /** Whether this block runs, taking all enclosing blocks into account. */
  runs: Execution
  readonly outer: Execution
  /** Whether an earlier branch of the same `if` is taken. */
  branchTaken: Execution
}

/** The state of the script parser. */
interface ScriptState {
  readonly file: SourceFile
  readonly assignments: ScriptAssignment[]
  readonly flags: ScriptFlag[]
  readonly expansions: Span[]
  readonly calls: ParsedEnvironmentScript['calls'][number][]
  /** The variables that the script has set so far. An unknown value is undefined. */
  readonly variables: Map<string, string | undefined>
  /** The stack of open blocks, innermost last. */
  readonly blocks: Block[]
  /** Returns whether an offset is inside a template control structure. */
  readonly isTemplated: (offset: number) => boolean
  /** The words between `if` or `elif` and `then`. */
  condition: ExpandableText[] | undefined
  /** The words of the current command so far. */
  command: ShellWord[]
  /** The current command depends on the result of the previous one. */
  chained: boolean
}

/**
 * Parses cassandra-env.sh. An `if` is evaluated when it compares variables that the script itself has set. Loops,
 * functions and `case` are treated as code that may or may not run.
 */
export function parseEnvironmentScript(file: SourceFile): ParsedEnvironmentScript {
  const conflict = findMergeConflict(file)
  const script = createScriptState(file)
  if (!conflict) interpret(script)
  return {
    kind: 'cassandra-env',
    file,
    assignments: script.assignments,
    flags: script.flags,
    expansions: script.expansions,
    calls: script.calls,
    template: hasTemplateSuffix(file.path) || (!conflict && maskTemplateTags(file).hasStatements),
    problems: conflict ? [conflict] : [],
  }
}

function createScriptState(file: SourceFile): ScriptState {
  return {
    file,
    assignments: [],
    flags: [],
    expansions: [],
    calls: [],
    variables: new Map(),
    blocks: [],
    isTemplated: maskTemplateTags(file).isConditional,
    condition: undefined,
    command: [],
    chained: false,
  }
}

function interpret(script: ScriptState): void {
  for (const token of tokenizeShell(
    blankLeftoverMarkers(script.file, 'shell', maskTemplateTags(script.file).text),
    'template',
  )) {
    if (token.kind === 'operator') handleOperator(script, token)
    else if (token.kind === 'word') handleWord(script, token)
  }
  endCommand(script)
}

function handleOperator(script: ScriptState, token: ShellOperator): void {
  const isLogical = token.text === '&&' || token.text === '||'
  if (script.condition && isLogical) {
    script.condition.push({ text: token.text, expands: false })
    return
  }
  // `name (` starts a function definition or an array, not a call.
  if (token.text === '(') script.command = []
  endCommand(script)
  script.chained = isLogical || token.text === '|'
  if (token.text === '(') openConditional(script, 'parenthesis')
  if (token.text === ')' && script.blocks.at(-1)?.kind === 'parenthesis') script.blocks.pop()
}

function handleWord(script: ScriptState, token: ShellWord): void {
  const keyword = token.startsWithQuote ? '' : token.text
  if (script.condition && keyword !== 'then') script.condition.push(token)
  else if (script.command.length > 0) script.command.push(token)
  else handleFirstWord(script, token, keyword)
}

/** Handles the first word of a command, which may be a keyword. */
function handleFirstWord(script: ScriptState, token: ShellWord, keyword: string): void {
  switch (keyword) {
    case 'if':
      // The words up to `then` are collected as the condition, which decides whether the branch runs.
      script.blocks.push({ kind: 'if', runs: getExecution(script), outer: getExecution(script), branchTaken: 'never' })
      script.condition = []
      break
    case 'elif':
      script.condition = []
      break
    case 'then':
      enterThen(script)
      break
    case 'else':
      enterElse(script)
      break
    case 'fi':
    case 'esac':
    case 'done':
    case '}':
      script.blocks.pop()
      script.condition = undefined
      break
    case '{':
      openConditional(script, 'other')
      break
    case 'for':
    // These blocks are not evaluated, so what they contain may or may not run.
    case 'while':
    case 'until':
    case 'case':
      openConditional(script, 'other')
      script.command.push(token)
      break
    // These words are skipped, so that the next word is handled as the first one.
    case 'do':
    case '!':
    case 'function':
      break
    default:
      script.command.push(token)
  }
}

function getExecution(script: ScriptState): Execution {
  return script.blocks.at(-1)?.runs ?? 'always'
}

/** Opens a block that may or may not run if the enclosing block does. */
function openConditional(script: ScriptState, kind: Block['kind']): void {
  const outer = getExecution(script)
  script.blocks.push({ kind, runs: and(outer, 'maybe'), outer, branchTaken: 'never' })
}

function enterThen(script: ScriptState): void {
  const block = script.blocks.at(-1)
  if (block?.kind === 'if' && script.condition) {
    const result = evaluateCondition(script.condition, script.variables)
    block.runs = and(block.outer, and(result, not(block.branchTaken)))
    block.branchTaken = or(block.branchTaken, result)
  }
  script.condition = undefined
}

function enterElse(script: ScriptState): void {
  const block = script.blocks.at(-1)
  if (block) block.runs = and(block.outer, not(block.branchTaken))
}

function and(a: Execution, b: Execution): Execution {
  if (a === 'never' || b === 'never') return 'never'
  return a === 'always' && b === 'always' ? 'always' : 'maybe'
}

function or(a: Execution, b: Execution): Execution {
  return not(and(not(a), not(b)))
}

function not(runs: Execution): Execution {
  if (runs === 'maybe') return 'maybe'
  return runs === 'always' ? 'never' : 'always'
}

function endCommand(script: ScriptState): void {
  const runs = getExecution(script)
  if (script.command.length > 0 && !script.condition && runs !== 'never')
    recordCommand(script, runs === 'always' && !script.chained)
  script.command = []
}

/** Records the assignments at the start of a command. If the first word is not an assignment, records it as a call. */
function recordCommand(script: ScriptState, unconditional: boolean): void {
  for (const [index, word] of script.command.entries()) {
    if (index === 0 && /^(?:export|local|readonly|declare)$/.test(word.text)) continue
    const match = /^([A-Za-z_]\w*)\+?=/.exec(word.text)
    if (!match) {
      if (index === 0) script.calls.push({ name: word.text, span: createSpan(script.file, word.start, word.end) })
      return
    }
    const assignment = parseAssignment(script, word, match, unconditional)
    script.assignments.push(assignment)
    script.variables.set(
      assignment.name,
      assignment.placeholder || !assignment.unconditional ? undefined : assignment.value,
    )
    if (assignment.name === 'JVM_OPTS' || assignment.name === 'JVM_EXTRA_OPTS') recordFlags(script, assignment)
  }
}

/** Parses `NAME=value` or `NAME+=value`. `match` covers the text before the value. */
function parseAssignment(
  { file, isTemplated }: ScriptState,
  word: ShellWord,
  match: RegExpExecArray,
  unconditional: boolean,
): ScriptAssignment {
  const value = word.text.slice(match[0].length)
  const start = Math.min(word.start + match[0].length, word.end)
  const quote = /^["']/.test(file.text.charAt(start)) && start + 1 < word.end ? 1 : 0
  return {
    name: match[1]!,
    value,
    span: createSpan(file, word.start, word.end),
    valueSpan: createSpan(file, start + quote, Math.max(start + quote, word.end - quote)),
    // An unquoted template placeholder is split at its first space, so only its opening delimiter is in this word.
    placeholder: word.expands || containsPlaceholder(value) || value.includes('{{') || value.includes('<%'),
    unconditional: unconditional && !isTemplated(word.start),
  }
}

/**
 * Evaluates conditions such as `[ "$A" = "b" ]` and `[ "x$A" != "x" ]` over variables that the script has set. Any
 * other condition is `maybe`.
 */
function evaluateCondition(
  words: readonly ExpandableText[],
  variables: ReadonlyMap<string, string | undefined>,
): Execution {
  if (words.length !== 5 || !/^\[\[?$/.test(words[0]!.text) || !/^\]\]?$/.test(words[4]!.text)) return 'maybe'
  const left = expandVariables(words[1]!, variables)
  const right = expandVariables(words[3]!, variables)
  if (left === undefined || right === undefined) return 'maybe'
  const equal = left === right
  switch (words[2]!.text) {
    case '=':
    case '==':
      return equal ? 'always' : 'never'
    case '!=':
      return equal ? 'never' : 'always'
    default:
      return 'maybe'
  }
}

/**
 * Expands the variables in a word, or returns undefined if a value is unknown. A variable that only operators set
 * (`LOCAL_JMX`) is treated as empty if the script never sets it.
 */
function expandVariables(word: ExpandableText, variables: ReadonlyMap<string, string | undefined>): string | undefined {
  if (!word.expands) return word.text
  if (/[`]|\$[({]/.test(word.text.replace(/\$\{[A-Za-z_]\w*\}/g, ''))) return undefined
  let isKnown = true
  const text = word.text.replace(/\$\{?([A-Za-z_]\w*)\}?/g, (_, name: string) => {
    if (variables.has(name)) {
      const value = variables.get(name)
      if (value === undefined) isKnown = false
      return value ?? ''
    }
    if (name !== 'LOCAL_JMX') isKnown = false
    return ''
  })
  return isKnown ? text : undefined
}

/**
 * Splits text into the arguments that Java receives. Spaces inside quotes, a shell expansion or a template placeholder
 * do not split an argument.
 */
function* splitArguments(text: string): Generator<{ readonly start: number; readonly raw: string }> {
  for (let start = 0; start < text.length; ) {
    let end = start
    for (let next = skipWordPart(text, end); next > end; next = skipWordPart(text, end)) end = next
    if (end > start) yield { start, raw: text.slice(start, end) }
    start = Math.max(end, start + 1)
  }
}

const maxPlaceholderLength = 1000

/**
 * Returns the offset after the placeholder, expansion, quoted text or character at `offset`, or `offset` itself at the
 * end of a word.
 */
function skipWordPart(text: string, offset: number): number {
  const character = text[offset]
  if (character === undefined || /\s/.test(character)) return offset
  if (character === '\\') return Math.min(offset + 2, text.length)
  if (character === '"' || character === "'") return text.indexOf(character, offset + 1) + 1 || offset
  const expansionEnd = findExpansionEnd(text, offset)
  if (expansionEnd !== undefined) return expansionEnd
  const closing = templateTagEnds[text.slice(offset, offset + 2)]
  const inside =
    closing === undefined ? '' : substringBefore(text.slice(offset + 2, offset + 2 + maxPlaceholderLength), '\n')
  const close = closing === undefined ? -1 : inside.indexOf(closing)
  return close < 0 ? offset + 1 : offset + 2 + close + 2
}

/** Records the flags that an assignment adds. */
function recordFlags({ file, variables, flags, expansions }: ScriptState, assignment: ScriptAssignment): void {
  const source = maskTemplateTags(file).text.slice(assignment.valueSpan.start, assignment.valueSpan.end)
  for (const word of splitArguments(source)) {
    const { raw } = word
    const start = assignment.valueSpan.start + word.start
    const span = createSpan(file, start, start + raw.length)
    if (!raw.startsWith('-')) {
      if (/[$`]/.test(raw) || containsPlaceholder(raw)) expansions.push(span)
      continue
    }
    const text = expandVariables({ text: raw, expands: /[$`]/.test(raw) }, variables)
    flags.push({
      text: text ?? raw,
      span,
      assignment,
      placeholder: text === undefined || containsPlaceholder(text),
      passedToJvm: true,
      unconditional: assignment.unconditional,
    })
  }
}
