/**
 * cassandra-env.sh, read without running it: variables set to literals, flags added to JVM_OPTS, and under which
 * conditions.
 */
import { containsControlStructure, containsPlaceholder, hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { substringBefore } from '../../strings/text-ends.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import { type ShellOperator, tokenizeShell } from '../shell/shell-lexer.ts'
import type { ShellWord } from '../shell/shell-words.ts'
import { advanceTemplateDepth } from '../yaml/template-depth.ts'
import type { JvmOptionLine, ParsedEnvironmentScript, ScriptAssignment } from './jvm-options.ts'

/** What is known of whether a part of the script runs. */
type Execution = 'always' | 'maybe' | 'never'

type ExpandableText = Pick<ShellWord, 'text' | 'expands'>

interface Block {
  readonly kind: 'if' | 'other' | 'parenthesis'
  /** Whether this part runs, seen from the whole script. */
  runs: Execution
  readonly outer: Execution
  /** Whether an earlier branch of the same `if` is taken. */
  branchTaken: Execution
}

/** What the reading of a script carries along. */
interface ScriptState {
  readonly file: SourceFile
  readonly assignments: ScriptAssignment[]
  readonly flags: JvmOptionLine[]
  readonly calls: ParsedEnvironmentScript['calls'][number][]
  /** Variables that the script has set; undefined where the value is not known. */
  readonly variables: Map<string, string | undefined>
  /** The open blocks, the innermost last. */
  readonly blocks: Block[]
  /** Whether an offset lies under a template's control structure. */
  readonly isTemplated: (offset: number) => boolean
  /** The words after `if` or `elif`, until `then`. */
  condition: ExpandableText[] | undefined
  /** The words of the command so far. */
  command: ShellWord[]
  /** What the command before it does decides whether this one runs. */
  chained: boolean
}

/**
 * Follows `if` with comparisons of variables that the script itself has set; loops, functions and `case` are "maybe".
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
    calls: script.calls,
    template: hasTemplateSuffix(file.path) || (!conflict && hasTemplateControl(file.text)),
    problems: conflict ? [conflict] : [],
  }
}

function createScriptState(file: SourceFile): ScriptState {
  return {
    file,
    assignments: [],
    flags: [],
    calls: [],
    variables: new Map(),
    blocks: [],
    isTemplated: createTemplateLookup(file.text),
    condition: undefined,
    command: [],
    chained: false,
  }
}

/** Whether a template steers what is no comment. */
function hasTemplateControl(text: string): boolean {
  return containsControlStructure(text.replace(/^[ \t]*#(?!\}).*$/gm, ''))
}

function interpret(script: ScriptState): void {
  for (const token of tokenizeShell(script.file.text, 'template')) {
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
  // `name (`: a function's definition, or an array; neither is a call.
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

/** A word where a keyword may stand. */
function handleFirstWord(script: ScriptState, token: ShellWord, keyword: string): void {
  switch (keyword) {
    case 'if':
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
    case 'while':
    case 'until':
    case 'case':
      openConditional(script, 'other')
      script.command.push(token)
      break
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

/** A block that may run, if what is around it does. */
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

/** Assignments up to the first word that is none: that one, when it is the command's first, is a call. */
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

/** `NAME=value` or `NAME+=value`; `assigned` is what stands before the value. */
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
    // Without quotes a template's placeholder is cut at its first blank.
    placeholder: word.expands || containsPlaceholder(value) || value.includes('{{') || value.includes('<%'),
    unconditional: unconditional && !isTemplated(word.start),
  }
}

/** `[ "$A" = "b" ]`, `[ "x$A" != "x" ]` with variables that the script has set; anything else is "maybe". */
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
 * A word with its variables filled in; a variable that the script never sets is taken as unset when it is one that only
 * operators set.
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

/** What Java gets as one word each: quoted blanks and those of a template's placeholder do not end it. */
function* splitArguments(text: string): Generator<{ readonly start: number; readonly raw: string }> {
  for (let start = 0; start < text.length; ) {
    let end = start
    for (let next = skipWordPart(text, end); next > end; next = skipWordPart(text, end)) end = next
    if (end > start) yield { start, raw: text.slice(start, end) }
    start = Math.max(end, start + 1)
  }
}

const maxPlaceholderLength = 1000

/** After the placeholder, the quoted text or the character that stands there; the same place where a word ends. */
function skipWordPart(text: string, offset: number): number {
  const character = text[offset]
  if (character === undefined || /\s/.test(character)) return offset
  if (character === '\\') return Math.min(offset + 2, text.length)
  if (character === '"' || character === "'") return text.indexOf(character, offset + 1) + 1 || offset
  const closing = { '{{': '}}', '<%': '%>' }[text.slice(offset, offset + 2)]
  const inside =
    closing === undefined ? '' : substringBefore(text.slice(offset + 2, offset + 2 + maxPlaceholderLength), '\n')
  const close = closing === undefined ? -1 : inside.indexOf(closing)
  return close < 0 ? offset + 1 : offset + 2 + close + 2
}

/** The flags that an assignment adds. */
function recordFlags({ file, variables, flags }: ScriptState, assignment: ScriptAssignment): void {
  const source = file.text.slice(assignment.valueSpan.start, assignment.valueSpan.end)
  for (const word of splitArguments(source)) {
    const { raw } = word
    if (!raw.startsWith('-')) continue
    const start = assignment.valueSpan.start + word.start
    const text = expandVariables({ text: raw, expands: raw.includes('$') }, variables)
    flags.push({
      text: text ?? raw,
      span: createSpan(file, start, start + raw.length),
      placeholder: text === undefined || containsPlaceholder(text),
      passedToJvm: true,
      unconditional: assignment.unconditional,
    })
  }
}

function createTemplateLookup(text: string): (offset: number) => boolean {
  if (!/\{%|<%|\{\{/.test(text)) return () => false
  const starts: number[] = []
  const ends: number[] = []
  let depth = 0
  let start = 0
  while (start < text.length) {
    const next = text.indexOf('\n', start)
    const end = next < 0 ? text.length : next + 1
    const nextDepth = advanceTemplateDepth(text.slice(start, end), depth)
    if (depth > 0 || nextDepth > 0) {
      if (ends.at(-1) === start) ends[ends.length - 1] = end
      else {
        starts.push(start)
        ends.push(end)
      }
    }
    depth = nextDepth
    start = end
  }
  return offset => {
    let low = 0
    let high = starts.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (starts[middle]! <= offset) low = middle + 1
      else high = middle
    }
    return low > 0 && offset < ends[low - 1]!
  }
}
