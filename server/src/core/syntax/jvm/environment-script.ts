/**
 * cassandra-env.sh, read without running it: variables set to literals, flags added to JVM_OPTS, and under which
 * conditions.
 */
import { hasTemplateSuffix, holdsControlStructure, holdsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { spanOf } from '../../source/span.ts'
import { textBefore } from '../../strings/text-ends.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import { type ShellOperator, tokenizeShell } from '../shell/shell-lexer.ts'
import type { ShellWord } from '../shell/shell-words.ts'
import { depthAfter } from '../yaml/template-depth.ts'
import type { JvmOptionLine, ParsedEnvironmentScript, ScriptAssignment } from './jvm-options.ts'

/** What is known of whether a part of the script runs. */
type Runs = 'always' | 'maybe' | 'never'

type ExpandableText = Pick<ShellWord, 'text' | 'expands'>

interface Block {
  readonly kind: 'if' | 'other' | 'parenthesis'
  /** Whether this part runs, seen from the whole script. */
  runs: Runs
  readonly outer: Runs
  /** Whether an earlier branch of the same `if` is taken. */
  taken: Runs
}

/** What the reading of a script carries along. */
interface Script {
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
  const script = emptyScript(file)
  if (!conflict) follow(script)
  return {
    kind: 'cassandra-env',
    file,
    assignments: script.assignments,
    flags: script.flags,
    calls: script.calls,
    template: hasTemplateSuffix(file.path) || (!conflict && isSteered(file.text)),
    problems: conflict ? [conflict] : [],
  }
}

function emptyScript(file: SourceFile): Script {
  return {
    file,
    assignments: [],
    flags: [],
    calls: [],
    variables: new Map(),
    blocks: [],
    isTemplated: linesUnderTemplateControl(file.text),
    condition: undefined,
    command: [],
    chained: false,
  }
}

/** Whether a template steers what is no comment. */
function isSteered(text: string): boolean {
  return holdsControlStructure(text.replace(/^[ \t]*#(?!\}).*$/gm, ''))
}

function follow(script: Script): void {
  for (const token of tokenizeShell(script.file.text, 'template')) {
    if (token.kind === 'operator') takeOperator(script, token)
    else if (token.kind === 'word') takeWord(script, token)
  }
  endCommand(script)
}

function takeOperator(script: Script, token: ShellOperator): void {
  const joins = token.text === '&&' || token.text === '||'
  if (script.condition && joins) {
    script.condition.push({ text: token.text, expands: false })
    return
  }
  // `name (`: a function's definition, or an array; neither is a call.
  if (token.text === '(') script.command = []
  endCommand(script)
  script.chained = joins || token.text === '|'
  if (token.text === '(') openUncertain(script, 'parenthesis')
  if (token.text === ')' && script.blocks.at(-1)?.kind === 'parenthesis') script.blocks.pop()
}

function takeWord(script: Script, token: ShellWord): void {
  const keyword = token.startsWithQuote ? '' : token.text
  if (script.condition && keyword !== 'then') script.condition.push(token)
  else if (script.command.length > 0) script.command.push(token)
  else takeFirstWord(script, token, keyword)
}

/** A word where a keyword may stand. */
function takeFirstWord(script: Script, token: ShellWord, keyword: string): void {
  switch (keyword) {
    case 'if':
      script.blocks.push({ kind: 'if', runs: runsHere(script), outer: runsHere(script), taken: 'never' })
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
      openUncertain(script, 'other')
      break
    case 'for':
    case 'while':
    case 'until':
    case 'case':
      openUncertain(script, 'other')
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

function runsHere(script: Script): Runs {
  return script.blocks.at(-1)?.runs ?? 'always'
}

/** A block that may run, if what is around it does. */
function openUncertain(script: Script, kind: Block['kind']): void {
  const outer = runsHere(script)
  script.blocks.push({ kind, runs: both(outer, 'maybe'), outer, taken: 'never' })
}

function enterThen(script: Script): void {
  const block = script.blocks.at(-1)
  if (block?.kind === 'if' && script.condition) {
    const holds = evaluate(script.condition, script.variables)
    block.runs = both(block.outer, both(holds, opposite(block.taken)))
    block.taken = either(block.taken, holds)
  }
  script.condition = undefined
}

function enterElse(script: Script): void {
  const block = script.blocks.at(-1)
  if (block) block.runs = both(block.outer, opposite(block.taken))
}

function both(a: Runs, b: Runs): Runs {
  if (a === 'never' || b === 'never') return 'never'
  return a === 'always' && b === 'always' ? 'always' : 'maybe'
}

function either(a: Runs, b: Runs): Runs {
  return opposite(both(opposite(a), opposite(b)))
}

function opposite(runs: Runs): Runs {
  if (runs === 'maybe') return 'maybe'
  return runs === 'always' ? 'never' : 'always'
}

function endCommand(script: Script): void {
  const runs = runsHere(script)
  if (script.command.length > 0 && !script.condition && runs !== 'never')
    readCommand(script, runs === 'always' && !script.chained)
  script.command = []
}

/** Assignments up to the first word that is none: that one, when it is the command's first, is a call. */
function readCommand(script: Script, certain: boolean): void {
  for (const [index, word] of script.command.entries()) {
    if (index === 0 && /^(?:export|local|readonly|declare)$/.test(word.text)) continue
    const assigned = /^([A-Za-z_]\w*)\+?=/.exec(word.text)
    if (!assigned) {
      if (index === 0) script.calls.push({ name: word.text, span: spanOf(script.file, word.start, word.end) })
      return
    }
    const assignment = assignmentOf(script, word, assigned, certain)
    script.assignments.push(assignment)
    script.variables.set(assignment.name, assignment.placeholder || !assignment.certain ? undefined : assignment.value)
    if (assignment.name === 'JVM_OPTS' || assignment.name === 'JVM_EXTRA_OPTS') takeFlags(script, assignment)
  }
}

/** `NAME=value` or `NAME+=value`; `assigned` is what stands before the value. */
function assignmentOf(
  { file, isTemplated }: Script,
  word: ShellWord,
  assigned: RegExpExecArray,
  certain: boolean,
): ScriptAssignment {
  const value = word.text.slice(assigned[0].length)
  const start = Math.min(word.start + assigned[0].length, word.end)
  const quote = /^["']/.test(file.text.charAt(start)) && start + 1 < word.end ? 1 : 0
  return {
    name: assigned[1]!,
    value,
    span: spanOf(file, word.start, word.end),
    valueSpan: spanOf(file, start + quote, Math.max(start + quote, word.end - quote)),
    // Without quotes a template's placeholder is cut at its first blank.
    placeholder: word.expands || holdsPlaceholder(value) || value.includes('{{') || value.includes('<%'),
    certain: certain && !isTemplated(word.start),
  }
}

/** `[ "$A" = "b" ]`, `[ "x$A" != "x" ]` with variables that the script has set; anything else is "maybe". */
function evaluate(words: readonly ExpandableText[], variables: ReadonlyMap<string, string | undefined>): Runs {
  if (words.length !== 5 || !/^\[\[?$/.test(words[0]!.text) || !/^\]\]?$/.test(words[4]!.text)) return 'maybe'
  const left = expand(words[1]!, variables)
  const right = expand(words[3]!, variables)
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
function expand(word: ExpandableText, variables: ReadonlyMap<string, string | undefined>): string | undefined {
  if (!word.expands) return word.text
  if (/[`]|\$[({]/.test(word.text.replace(/\$\{[A-Za-z_]\w*\}/g, ''))) return undefined
  let known = true
  const text = word.text.replace(/\$\{?([A-Za-z_]\w*)\}?/g, (_, name: string) => {
    if (variables.has(name)) {
      const value = variables.get(name)
      if (value === undefined) known = false
      return value ?? ''
    }
    if (name !== 'LOCAL_JMX') known = false
    return ''
  })
  return known ? text : undefined
}

/** What Java gets as one word each: quoted blanks and those of a template's placeholder do not end it. */
function* flagWords(text: string): Generator<{ readonly start: number; readonly written: string }> {
  for (let start = 0; start < text.length; ) {
    let end = start
    for (let next = afterPart(text, end); next > end; next = afterPart(text, end)) end = next
    if (end > start) yield { start, written: text.slice(start, end) }
    start = Math.max(end, start + 1)
  }
}

const longestPlaceholder = 1000

/** After the placeholder, the quoted text or the character that stands there; the same place where a word ends. */
function afterPart(text: string, at: number): number {
  const sign = text[at]
  if (sign === undefined || /\s/.test(sign)) return at
  if (sign === '\\') return Math.min(at + 2, text.length)
  if (sign === '"' || sign === "'") return text.indexOf(sign, at + 1) + 1 || at
  const closing = { '{{': '}}', '<%': '%>' }[text.slice(at, at + 2)]
  const inside = closing === undefined ? '' : textBefore(text.slice(at + 2, at + 2 + longestPlaceholder), '\n')
  const close = closing === undefined ? -1 : inside.indexOf(closing)
  return close < 0 ? at + 1 : at + 2 + close + 2
}

/** The flags that an assignment adds. */
function takeFlags({ file, variables, flags }: Script, assignment: ScriptAssignment): void {
  const source = file.text.slice(assignment.valueSpan.start, assignment.valueSpan.end)
  for (const word of flagWords(source)) {
    const { written } = word
    if (!written.startsWith('-')) continue
    const start = assignment.valueSpan.start + word.start
    const text = expand({ text: written, expands: written.includes('$') }, variables)
    flags.push({
      text: text ?? written,
      span: spanOf(file, start, start + written.length),
      placeholder: text === undefined || holdsPlaceholder(text),
      taken: true,
      certain: assignment.certain,
    })
  }
}

function linesUnderTemplateControl(text: string): (offset: number) => boolean {
  if (!/\{%|<%|\{\{/.test(text)) return () => false
  const starts: number[] = []
  const ends: number[] = []
  let depth = 0
  let start = 0
  while (start < text.length) {
    const next = text.indexOf('\n', start)
    const end = next < 0 ? text.length : next + 1
    const after = depthAfter(text.slice(start, end), depth)
    if (depth > 0 || after > 0) {
      if (ends.at(-1) === start) ends[ends.length - 1] = end
      else {
        starts.push(start)
        ends.push(end)
      }
    }
    depth = after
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
