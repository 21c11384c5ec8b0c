/** Finds the statements that source code sends, as strings or through a mapper, and the levels that are set on each. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { findCqlCommentEnd } from '../cql/lexer.ts'
import { type Code, findTokenAt, getText, joinTokens, readValue, type TokenRange } from './call-arguments.ts'
import { isConditional } from './conditions.ts'
import { findAssignment, isAssignedOnce, listOwnUses, listUses, readLineBefore } from './constants.ts'
import { type FilledString, readStringValue } from './filled-strings.ts'
import { listStringReads, senderPattern } from './receiving-calls.ts'
import { mayBeExecuted, type SourceCodeString } from './string-expressions.ts'

export type StatementForm = 'transaction' | 'batch' | 'truncate' | 'schema'

export interface StatementPlace {
  /** Its first token. */
  readonly index: number
  /** Undefined if a mapper or a query builder writes the text. */
  readonly string?: FilledString
  /** What the code shows about a statement whose text cannot be parsed. */
  readonly form?: StatementForm | undefined
}

/** By the index of the first token. */
export type StatementPlaces = ReadonlyMap<number, StatementPlace>

const queryPattern = /^(?:select|insert\s{1,99}into|update|delete|begin|use)[\s*]/i
const verbs = ['select', 'insert', 'update', 'delete']
const writePattern = /\binsert\s{1,99}into\s|\bwhere\s{1,99}(?:\w{1,99}\s{0,9}(?:=|\sin\b)|value|[%{$"'`(\\])/i
const conditionPattern = /[\s)?"'`]if\s{1,99}(?:(?:not\s{1,99})?exists\b|[\w".[\]']{1,99}\s{0,9}(?:[=<>!]|in\b))/i
/** Reads, schema changes and the procedures of SQL have an IF that is no transaction. */
const otherConditionPattern = /^(?:select|use)|exists ?\(|\b(?:create|drop|then)\s/i
/** The end of a statement, such as ` IF total = ?`. In a schema statement, a name follows `IF EXISTS`. */
const fragmentPattern =
  /(?:^|[\s)?])(if)\s{1,9}(?:(?:not )?exists[\s;]{0,99}(?:$|using\s)|[\w".[\]']{1,99} ?(?:[<>!]?=|[<>]| in) ?(?:$|[?:%{'(\d]|value|null|true|false))/i

/** A message may have an "if" too, so one in lower case counts only at the start or after a marker. */
function isConditionFragment(text: string): boolean {
  const match = fragmentPattern.exec(text)
  if (!match || otherConditionPattern.test(text)) return false
  return match[1] === 'IF' || /^(?:value)?$|(?:\?|%s)\)?$/.test(text.slice(0, match.index).trim())
}

const conditionConstantPattern = /\b(\w{1,60})(?:: ?\w{1,9})? {0,40}[:=]\s{0,40}["'`]( {0,9}if [^"`\n]{1,99}?)["'`]/gi

/** A text search for names such as `ONCE` in `ONCE = " IF NOT EXISTS"`, which other files may append to a write. */
export const listConditionConstants = (text: string): readonly string[] =>
  /["'`] {0,9}if /i.test(text)
    ? [...text.matchAll(conditionConstantPattern)].flatMap(([, name, value]) =>
        isConditionFragment(`${value}`) ? name! : [],
      )
    : []

/** The name may be a field, such as `%s`. Without `TABLE`, a message such as "Truncate failed" looks the same. */
const truncatePattern = /^truncate\s{1,99}(?:(?:table|columnfamily)\s{1,99})?[^\s;]{1,200}[\s;]{0,99}$/i
const schemaPattern =
  /^(?:create|alter|drop)\s{1,99}(?:keyspace|table|columnfamily|type|index|custom|materialized|function|aggregate|or replace|trigger|role|user)\s|^(?:grant|revoke)\s/i
const systemReadPattern =
  /^select\s[^;]{1,500}\sfrom\s{1,99}system(?:_(?:schema|views|virtual_schema|traces|distributed|auth))?\./i

/** Finds what the text of a statement shows without a parser. It must start with the first word. */
export function findStatementForm(query: string): StatementForm | undefined {
  if (schemaPattern.test(query)) return 'schema'
  if (truncatePattern.test(query)) return 'truncate'
  return !otherConditionPattern.test(query) && mentionsCondition(query) ? 'transaction' : undefined
}

/** A text search, for files and strings that are not parsed. */
export const mentionsCondition = (text: string): boolean => writePattern.test(text) && conditionPattern.test(text)

/** Each pattern matches a name with the two tokens after it. Names that other libraries have too need the import. */
const mapperForms: readonly { form: StatementForm; pattern: RegExp; needsImport?: true }[] = [
  { form: 'transaction', pattern: /^(?:if_not_exists|if_exists|iff|ifNotExists|withIf(?:Not)?Exists)\(/ },
  { form: 'transaction', pattern: /^(?:Map)?(?:Scan|ExecuteBatch|Exec)CAS(?:Context|Release)?\(/ },
  { form: 'transaction', pattern: /^if(?:Not)?Exists[:=]true$/ },
  {
    form: 'transaction',
    pattern: /^(?:ifExists|ifColumn|ifCondition|ifRaw|if_|onlyIf)\(|^customIfClause=/,
    needsImport: true,
  },
  // Optimistic locking in Spring Data, and a condition of the Node.js mapper.
  {
    form: 'transaction',
    pattern: /^@Version(?!ed|s)|^when:\{/,
    needsImport: true,
  },
  {
    form: 'batch',
    pattern: /^(?:BatchStatement|BatchQuery|batch|batchOps)\(|^(?:LoggedBatch|LOGGED)[,)]/,
    needsImport: true,
  },
  {
    form: 'truncate',
    pattern: /^(?:QueryBuilder|\w{0,30}(?:[tT]emplate|[oO]perations))\.truncate$/,
    needsImport: true,
  },
  { form: 'schema', pattern: /^SchemaBuilder\.|^(?:create|alter|drop)(?:Keyspace|Table)\("/, needsImport: true },
  // The query builder of gocqlx.
  { form: 'transaction', pattern: /^(?:Unique|Existing)\(\)|^(?:Get|Exec)CAS(?:Release)?\(/, needsImport: true },
]

/** A schema change has `IF NOT EXISTS` too, and only a logged batch needs more than its writes. */
const otherMeanings: { readonly [F in StatementForm]?: RegExp } = {
  transaction:
    /(?:create|drop|alter|add)_?(?:keyspace|table|index|type|column|materialized|schema|extension|constraint)|SchemaBuilder|Specification/i,
  batch: /unlogged|counter|logged:false|^(?:def|func|async)/i,
}

/** Skips whitespace, comments and the margin of Scala and Kotlin. */
function findFirstWord(text: string): number {
  let offset = 0
  while (offset < text.length) {
    const next = /[\s|]/.test(text[offset]!) ? offset + 1 : findCqlCommentEnd(text, offset)
    if (next === undefined) break
    offset = next
  }
  return offset
}

function hasMisspelledVerb(query: string, { callee = '' }: SourceCodeString): boolean {
  const verb = senderPattern.test(callee) ? /^([a-z]{4,8})\s/i.exec(query)?.[1] : undefined
  return verb !== undefined && findClosestName(verb.toLowerCase(), verbs) !== undefined
}

/** Returns a test for the constants that are only used inside these statements. */
function createPartTest(code: Code, statements: readonly FilledString[]): (string: FilledString) => boolean {
  const uses = groupBy(
    statements.flatMap(({ constants }) => constants),
    ({ start }) => start,
  )
  return string => {
    const ends = uses.get(string.start)?.map(({ use }) => use.end)
    return ends !== undefined && !listStringReads(code, string)?.some(read => !ends.includes(code.tokens[read]!.end))
  }
}

/** Checks for a condition that the program may append to a write, in a way that was not followed. */
function isLooseCondition(code: Code, string: FilledString, importsDriver: boolean): boolean {
  if (!isConditionFragment(readStringValue(code.source, string))) return false
  const reads = listStringReads(code, string) ?? []
  const offsets = reads.length > 0 ? reads.map(read => code.tokens[read]!.start) : [string.start]
  return offsets.some(offset => {
    const before = code.source.slice(Math.max(0, offset - 500), offset)
    const verb = before.match(/["'`]\s{0,99}(?:create|drop|alter|insert|update|delete)\s/gi)?.at(-1) ?? ''
    if (/create|drop|alter/i.test(verb) && !senderPattern.test(string.callee ?? '')) return false
    return (
      importsDriver ||
      senderPattern.test(string.callee ?? '') ||
      writePattern.test(before + code.source.slice(offset, offset + 500))
    )
  })
}

export function findStatements(code: Code, strings: readonly FilledString[], importsDriver: boolean): StatementPlaces {
  const { source, tokens } = code
  const candidates = strings.filter(mayBeExecuted).map(string => {
    const text = readStringValue(source, string)
    const query = text.slice(findFirstWord(text))
    const form = findStatementForm(query)
    const isQuery = queryPattern.test(query) || (importsDriver && hasMisspelledVerb(query, string))
    return { string, form, isStatement: isQuery || form === 'schema' || form === 'truncate' }
  })
  const isPart = createPartTest(
    code,
    candidates.flatMap(({ string, isStatement }) => (isStatement ? string : [])),
  )
  const places = new Map<number, StatementPlace>()
  for (const { string, form, isStatement } of candidates.filter(({ string }) => !isPart(string))) {
    const index = findTokenAt(code, string.start)
    if (isStatement) places.set(index, { index, string, form })
    else if (isLooseCondition(code, string, importsDriver)) places.set(index, { index, form: 'transaction' })
  }
  for (const index of tokens.keys()) {
    const form = findMapperForm(code, index, importsDriver)
    if (!form) continue
    const isKnown =
      form === 'transaction' && findStatementsAround(code, places, index).some(place => place.form === form)
    if (!isKnown) places.set(index, { index, form })
  }
  return places
}

/** Lists the strings that have a schema statement after a `;`, a quote or a line break, and not at their start. */
export const listSchemaScripts = ({ source }: Code, strings: readonly FilledString[]): readonly string[] =>
  strings
    .filter(mayBeExecuted)
    .map(string => readStringValue(source, string))
    .filter(
      text =>
        /(?:[;"'\n]|^value)[ \t]{0,99}(?:create|alter)\s/i.test(text) &&
        !schemaPattern.test(text.slice(findFirstWord(text))),
    )

function findMapperForm(code: Code, index: number, importsDriver: boolean): StatementForm | undefined {
  if (
    !/if|CAS|batch|logged|@|when|builder|template|operations|table|keyspace|unique|existing/i.test(getText(code, index))
  )
    return undefined
  const text = joinTokens(code, { first: index, end: index + 3 })
  const { form } =
    mapperForms.find(({ pattern, needsImport }) => pattern.test(text) && (importsDriver || !needsImport)) ?? {}
  if (!form || /^\w{1,30}\(false$/i.test(text)) return undefined
  const whole = listExpressions(code, index).at(-1)!
  const context = [whole, findValueOfName(code, whole.first) ?? whole].map(range => joinTokens(code, range))
  return context.some(part => otherMeanings[form]?.test(part)) ? undefined : form
}

/** These limits keep the work for one level constant. */
const maxExpressionTokens = 300
const maxNames = 3
const maxNesting = 6

/** Lists the arguments and items that contain a token, from the innermost to the whole statement of the program. */
function listExpressions(code: Code, index: number): readonly TokenRange[] {
  const ranges: TokenRange[] = []
  for (let inner = index; ranges.length < maxNesting; inner = code.enclosing[inner]!) {
    const open = code.enclosing[inner]!
    const isBlock = open < 0 || (getText(code, open) === '{' && !/^[(,=:[]$/.test(getText(code, open - 1)))
    let first = inner
    while (first > open + 1 && inner - first < maxExpressionTokens && !startsItem(code, first, open, isBlock)) first--
    ranges.push({ first, end: Math.min(readValue(code, inner).end, inner + maxExpressionTokens) })
    if (isBlock) break
  }
  return ranges
}

function startsItem(code: Code, index: number, open: number, isBlock: boolean): boolean {
  const { startsLine, kind } = code.tokens[index]!
  if (code.enclosing[index - 1] !== open || code.enclosing[index] !== open) return false
  const before = getText(code, index - 1)
  const continuesLine = /^[.=+]$/.test(before) || (getText(code, index).startsWith('@') && before === ')')
  return /^[,;]$/.test(before) || (isBlock && startsLine && kind !== 'symbol' && !continuesLine)
}

/** Returns the last value that a name was given, or its only one. */
function findValueOfName(code: Code, index: number): TokenRange | undefined {
  const own = listOwnUses(code, index)
  const uses = own.includes(index) ? own : listUses(code, index)
  const values = uses.flatMap(use => findAssignment(code, use) ?? [])
  const value = values.findLast(({ end }) => end <= index) ?? (values.length === 1 ? values[0] : undefined)
  // A string that is sent from several places may have another level in each.
  const isShared = value && code.tokens[value.first]?.kind === 'string' && uses.length > 2 * values.length
  return isShared || findAssignment(code, index) ? undefined : value
}

/** Lists the statements in a range, or else those of the first name in it that holds any. */
function findStatementsIn(
  code: Code,
  places: StatementPlaces,
  range: TokenRange,
  search: { readonly seen: Set<string>; readonly depth: number; readonly isStrict: boolean },
): readonly StatementPlace[] {
  const indexes = Array.from(
    { length: Math.min(range.end - range.first, maxExpressionTokens) },
    (_, i) => range.first + i,
  )
  const { seen, depth, isStrict } = search

  // In `a ? first : second`, either statement may be meant, so a strict search gives up.
  if (isStrict && indexes.slice(1).some(index => /^(?:\?|\||else|or)$/.test(getText(code, index)))) return []

  const direct = indexes.flatMap(index => places.get(index) ?? [])
  // A name that holds several statements does not show which one is meant.
  if (direct.length > 0 || depth === maxNames) return depth > 0 && direct.length > 1 ? [] : direct

  // Names are followed to their values: `bound` leads to `prepared.bind()`, and `prepared` leads to the string. A
  // strict search follows a name only if it is assigned once, or directly before the range.
  for (const index of indexes) {
    const value =
      seen.has(getText(code, index)) || seen.size > maxExpressionTokens ? undefined : findValueOfName(code, index)
    const isCertain = value && (!isStrict || value.end + 1 >= range.first || isAssignedOnce(code, index))
    const found = isCertain
      ? findStatementsIn(code, places, value, { ...search, seen: seen.add(getText(code, index)), depth: depth + 1 })
      : []
    if (found.length > 0) return found
  }
  return []
}

/**
 * A strict search gives up where the code may choose another statement: at a condition, or at a name that can change.
 */
function findStatementsAround(
  code: Code,
  places: StatementPlaces,
  index: number,
  isStrict = false,
): readonly StatementPlace[] {
  const seen = new Set<string>()
  for (const range of places.size > 0 ? listExpressions(code, index) : []) {
    const found = findStatementsIn(code, places, range, { seen, depth: 0, isStrict })
    if (found.length > 0) return found
  }
  return []
}

export interface LevelBinding {
  /** The statements that always get the level. */
  readonly statements: readonly StatementPlace[]
  /** Set if no others can get it. `nothing` is for schema changes, TRUNCATE and the system tables. */
  readonly onlyFor: 'reads' | 'writes' | 'nothing' | undefined
}

/** Finds the statements of the level at an index: beside it, or beside the name of its options. */
export function bindLevel(code: Code, places: StatementPlaces, index: number): LevelBinding {
  const open = code.enclosing[index]!
  const isInOptions = getText(code, open) === '{' && getText(code, open - 1) === '='
  const uses = isInOptions
    ? listUses(code, open - 2).filter(use => findValueOfName(code, use)?.first === open)
    : [index]
  const statements = uses.flatMap(use =>
    findStatementsAround(code, places, use).filter(
      place => !isConditional(code.source, code.tokens[use]!.start, code.tokens[place.index]!.start),
    ),
  )
  const certain = uses.map(use => findStatementsAround(code, places, use, true))
  const isExported = isInOptions && /\bexport/.test(readLineBefore(code, open))
  if (uses.length === 0 || isExported || certain.some(({ length }) => length === 0))
    return { statements, onlyFor: undefined }
  const [kind = 'nothing', other] = unique(certain.flat().flatMap(place => classifyPlace(code, place) ?? []))
  return { statements, onlyFor: other ? undefined : kind }
}

function classifyPlace({ source }: Code, { string, form }: StatementPlace): 'reads' | 'writes' | undefined {
  const text = string ? readStringValue(source, string) : ''
  const query = text.slice(findFirstWord(text))
  if (form === 'schema' || form === 'truncate' || systemReadPattern.test(query) || /^use\s/i.test(query))
    return undefined
  return /^(?:insert|update|delete|begin)/i.test(query) || form ? 'writes' : 'reads'
}
