/**
 * Adjusts the lexemes of the `yaml` package to libyaml and its ports, which differ from YAML 1.2. The lines
 * of a quoted scalar or flow collection need no indentation, and tabs are allowed in fewer places.
 */
import { CST, Lexer } from 'yaml'
import type { YamlDialect } from './tool-yaml-dialects.ts'
import type { YamlLexerProblem } from './yaml-problem.ts'

/** The text being parsed, and what has been found in it so far. */
export interface ToolYamlScan {
  readonly text: string
  readonly dialect: YamlDialect
  readonly problems: YamlLexerProblem[]
  /** The quoted scalars and outermost flow collections that span lines. Each may be one that was left open. */
  readonly multilineValues: { readonly start: number; readonly end: number }[]
}

interface Lexeme {
  readonly source: string
  readonly type: CST.TokenType | 'text' | null
  readonly start: number
  readonly end: number
}

export function* lexToolYaml(scan: ToolYamlScan): Generator<string> {
  const checkTabs = createTabCheck(scan)
  for (let offset: number | undefined = 0; offset !== undefined; ) {
    const from: number = offset
    offset = undefined
    for (const group of groupFlowCollections(lexFrom(scan.text, from))) {
      const { start } = group[0]!
      // A new lexer that starts at this value sees it at the top level, where it needs no indentation.
      if (start > from && group.some(isCutShort)) {
        offset = start
        break
      }
      recordMultilineValues(group, scan)
      for (const lexeme of group.length > 1 ? convertLoneDashes(group, scan.text) : group) yield checkTabs(lexeme)
    }
  }
}

const isQuoted = ({ type }: Lexeme) => type === 'single-quoted-scalar' || type === 'double-quoted-scalar'
const isFlowStart = ({ type }: Lexeme) => type === 'flow-map-start' || type === 'flow-seq-start'
const isFlowEnd = ({ type }: Lexeme) => type === 'flow-map-end' || type === 'flow-seq-end'

/** The package ends a flow collection or quoted scalar at the first line that is not indented enough. */
function isCutShort(lexeme: Lexeme): boolean {
  return lexeme.type === 'flow-error-end' || (isQuoted(lexeme) && !isQuoteClosed(lexeme.source))
}

/** Yields the lexemes of each outermost flow collection together, and every other lexeme alone. */
function* groupFlowCollections(lexemes: Iterable<Lexeme>): Generator<readonly Lexeme[]> {
  let group: Lexeme[] = []
  let depth = 0
  for (const lexeme of lexemes) {
    group.push(lexeme)
    depth += Number(isFlowStart(lexeme)) - Number(isFlowEnd(lexeme))
    if (depth > 0 && lexeme.type !== 'flow-error-end') continue
    yield group
    group = []
    depth = 0
  }
  if (group.length > 0) yield group
}

/** As in `[cat, -]`, a lone dash in brackets is a plain scalar. The package adds an empty one before a comma. */
function convertLoneDashes(group: readonly Lexeme[], text: string): readonly Lexeme[] {
  return group.flatMap((lexeme): readonly Lexeme[] => {
    const { type, start, end } = lexeme
    if (start === end && text.startsWith('-,', start - 1)) return []
    if (type !== 'seq-item-ind' || !',]}'.includes(text[end]!)) return [lexeme]
    return [
      { source: CST.SCALAR, type: 'scalar', start, end: start },
      { ...lexeme, type: 'text' },
    ]
  })
}

function recordMultilineValues(group: readonly Lexeme[], { multilineValues }: ToolYamlScan): void {
  for (const lexeme of group)
    if (isQuoted(lexeme) && (lexeme.source.includes('\n') || isCutShort(lexeme))) multilineValues.push(lexeme)
  if (group.length > 1 && group.some(({ source }) => source.includes('\n')))
    multilineValues.push({ start: group[0]!.start, end: group.at(-1)!.end })
}

function* lexFrom(text: string, from: number): Generator<Lexeme> {
  let [start, isText] = [from, false]
  for (const source of new Lexer().lex(text.slice(from))) {
    const type: Lexeme['type'] = isText ? 'text' : CST.tokenType(source)
    isText = type === 'scalar'
    const isMarker = isText || type === 'doc-mode' || type === 'flow-error-end'
    const end = isMarker ? start : start + source.length
    // A lexer that starts in the middle of a document must not begin a new one.
    if (type !== 'doc-mode' || from === 0 || start > from) yield { source, type, start, end }
    start = end
  }
}

function isQuoteClosed(source: string): boolean {
  const escapeCharacter = source[0] === '"' ? '\\' : "'"
  let escapes = 0
  while (source.length - 2 - escapes > 0 && source[source.length - 2 - escapes] === escapeCharacter) escapes++
  return source.length > 1 && source.at(-1) === source[0] && escapes % 2 === 0
}

/**
 * Creates a function that reports the tabs that libyaml rejects, which are those in places where a block key could
 * start. It returns each lexeme with its separating tabs replaced, so that the package does not apply its own rules.
 */
function createTabCheck({ text, dialect, problems }: ToolYamlScan): (lexeme: Lexeme) => string {
  let [depth, canStartKey] = [0, true]
  let previous: Lexeme['type'] = null

  const isTabAllowed = ({ source, end }: Lexeme): boolean => {
    if (depth > 0 || !canStartKey) return true
    // Where a key could start, a tab before content would be indentation. It can only pass on a line without content.
    const next = text[end] ?? '\n'
    if (!'#\r\n'.includes(next)) return false
    // The blank lines after a plain scalar are scanned with it, and tabs may follow their indentation.
    return previous === 'comment' ? dialect.allowsTabsAfterComments : previous === 'text' && source[0] !== '\t'
  }

  return lexeme => {
    const { type, source, start } = lexeme
    if (type === 'space') {
      const tab = source.indexOf('\t')
      if (tab < 0) return source
      if (!isTabAllowed(lexeme))
        problems.push({ detail: { kind: 'tab-as-blank' }, start: start + tab, end: start + tab + 1 })
      return ' '.repeat(source.length)
    }

    if (isFlowStart(lexeme)) depth++
    else if (isFlowEnd(lexeme)) depth = Math.max(0, depth - 1)
    if (type === 'doc-mode' || type === 'byte-order-mark') return source
    // A key can start at the beginning of a line, and after `-` or `?`.
    canStartKey = type === 'newline' || type === 'seq-item-ind' || type === 'explicit-key-ind'
    if (type !== 'newline') previous = type
    return source
  }
}
