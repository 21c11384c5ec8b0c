/** The operators, separators and brackets of other languages, and the characters that a word processor puts in. */

import { findLineEnd } from '../../syntax/cql/lexer.ts'
import { findClosingToken, getToken, isAt, isInBraces } from './cql-fault.ts'
import { type HabitMatcher, insert, matchAt, removeWithSpace, replace, replaceEnds, replaceWithWord } from './habit.ts'

const matchHashComment: HabitMatcher = (fault, { start }) =>
  isAt(fault, 0, '#') && {
    reason: '# does not start a comment',
    help: 'Start the comment with `--`',
    corrections: [replace({ start, end: start + 1 }, '--')],
    confidence: fault.query ? 'certain' : 'safe',
  }

const plainSymbols: Readonly<Record<string, string>> = { '≤': '<=', '≥': '>=', '≠': '!=' }

/** Returns what was typed before a word processor or an input method replaced it. `rest` is the rest of the line. */
function findPlainText(character: string, previous: string, rest: string): string | undefined {
  if (/[\u200b-\u200f\u2060\ufeff\u00ad]/.test(character)) return ''
  if (/[\s\u0085]/.test(character)) return ' '
  if (/[\u2010-\u2015\u2212]/.test(character)) {
    // A dash before words was the `--` of a comment.
    const startsComment = !/\w/.test(previous) && /^ ?[a-z]/i.test(rest) && !rest.includes(';')
    return startsComment ? '--' : '-'
  }
  const narrow = character.normalize('NFKC')
  return plainSymbols[character] ?? (/^[(),:;<=>?[\]{}]$/.test(narrow) ? narrow : undefined)
}

const matchPastedCharacter: HabitMatcher = ({ text }, token) => {
  if (token.kind !== 'refused' || token.text < '\u0080') return false
  const rest = text.slice(token.end, findLineEnd(text, token.end))
  const plain = findPlainText(token.text, text[token.start - 1] ?? '', rest)
  if (plain === undefined) return false

  const isInvisible = plain.trim() === ''
  return {
    reason: `it has ${isInvisible ? 'an invisible' : 'a typographic'} character`,
    help:
      plain === '' ? 'Delete the character' : `Replace it with ${isInvisible ? 'an ordinary space' : `\`${plain}\``}`,
    corrections: [replace(token, plain)],
    confidence: 'certain',
  }
}

const operators: Readonly<Record<string, string>> = {
  '===': '=',
  '==': '=',
  ':=': '=',
  '<>': '!=',
  '=<': '<=',
  '=>': '>=',
  '&&': 'AND',
}
const operatorPattern = /===?|:=|<>|=<|=>|&&/y

/** The parser rejects the first or the second character. */
const matchOperator: HabitMatcher = (fault, { start }) => {
  const { text, query } = fault
  const range = matchAt(operatorPattern, text, start - 1) ?? matchAt(operatorPattern, text, start)
  if (!range || isInBraces(fault)) return false

  const written = text.slice(range.start, range.end)
  const operator = operators[written]!
  // Outside a query, `<>` is an empty list of types. After SET, `=>` is no comparison.
  if (!query && operator !== '=') return false
  return {
    reason: `CQL has no operator ${written}`,
    help: operator === '!=' ? 'Write `!=`, which works only after IF' : `Write \`${operator}\``,
    corrections: [operator === 'AND' ? replaceWithWord(text, range, operator) : replace(range, operator)],
  }
}

const mapSeparatorPattern = /=>?/y

const matchEqualsInMap: HabitMatcher = (fault, { start }) => {
  const range = isInBraces(fault) && matchAt(mapSeparatorPattern, fault.text, start)
  return (
    range && {
      reason: 'a map needs a colon between a key and its value',
      help: 'Write `:` after each key',
      corrections: [replace(range, ':')],
      confidence: fault.query ? undefined : 'safe',
    }
  )
}

const matchMissingCommaInMap: HabitMatcher = fault =>
  !fault.query &&
  isInBraces(fault) &&
  isAt(fault, 1, ':', '=') &&
  !isAt(fault, -1, ',', ':', '{') &&
  !isAt(fault, 0, 'and') && {
    help: 'Insert the missing comma',
    corrections: [insert(getToken(fault, -1)!.end, ',')],
    confidence: 'safe',
  }

const matchTrailingComma: HabitMatcher = (fault, token) => {
  if (fault.syntaxError?.mistake === 'trailing-comma')
    return {
      reason: 'a comma follows the last entry of a map',
      help: 'Remove the comma before `}`',
      corrections: [replace(token, '')],
      confidence: 'safe',
    }

  // In `SELECT id, from FROM mail`, the first `from` is a column.
  const startsClause = fault.query !== undefined && isAt(fault, 0, 'from', 'where') && !isAt(fault, 1, ',', '=', 'from')
  const endsList = isAt(fault, -1, ',') && (startsClause || isAt(fault, 0, ')', ']', '}'))
  if (!endsList) return false
  const comma = getToken(fault, -1)!
  return {
    help: 'Remove the comma after the last item',
    place: comma,
    corrections: [replace(comma, startsClause && comma.end === token.start ? ' ' : '')],
  }
}

/** Each list of CQL has its own separator. The result parses only with the one that belongs there. */
const matchSeparator: HabitMatcher = (fault, token) => {
  const { text, tokens, index, query, syntaxError } = fault
  const write = (word: string) => ({
    help: `Replace with \`${word}\``,
    corrections: [replaceWithWord(text, token, word)],
  })

  if (syntaxError?.mistake === 'and-between-assignments') {
    const previous = getToken(fault, -1)!
    return { help: 'Replace AND with a comma', corrections: [insert(previous.end, ','), removeWithSpace(text, token)] }
  }

  const hasEarlier = (word: string) => tokens.slice(0, index).some(({ kind, text }) => kind === 'word' && text === word)
  const startsItem = getToken(fault, 1)?.kind !== 'symbol' && !isAt(fault, 1, 'and', 'with')
  if (query)
    return isAt(fault, 0, ',', 'where') && startsItem && ['where', 'if', 'using'].some(hasEarlier) && write('AND')
  if (hasEarlier('with')) return isAt(fault, 0, ',', 'with') && startsItem && !isInBraces(fault) && write('AND')
  return isAt(fault, 0, 'and') && write('WITH')
}

/** As in `id: uuid`, `SET age: 3` and `WITH comment: 'x'`. */
const matchColon: HabitMatcher = (fault, token) => {
  if (!isAt(fault, 0, ':') || isInBraces(fault)) return false
  return fault.syntaxError?.wanted === 'type'
    ? {
        help: 'Remove the colon before the type',
        corrections: [replace(token, fault.text[token.end] === ' ' ? '' : ' ')],
      }
    : { help: 'Replace the colon with `=`', corrections: [replaceWithWord(fault.text, token, '=')] }
}

const matchTypeBrackets: HabitMatcher = fault => {
  // `set` is reserved, so the parser rejects the word itself, and not the bracket after it.
  const offset = isAt(fault, 0, 'set') ? 1 : 0
  const opensParameters =
    !fault.query &&
    isAt(fault, offset - 1, 'list', 'set', 'map', 'tuple', 'frozen') &&
    isAt(fault, offset, '(', '[') &&
    getToken(fault, offset + 1)?.kind === 'word'
  const closing = opensParameters && findClosingToken(fault, offset)
  return (
    closing && {
      reason: 'the parameters of a type need angle brackets',
      help: 'Use `<` and `>`, as in `list<text>`',
      corrections: replaceEnds({ start: getToken(fault, offset)!.start, end: closing.end }, '<', '>'),
    }
  )
}

const matchListAfterIn: HabitMatcher = (fault, { start }) => {
  const closing = isAt(fault, -1, 'in') && isAt(fault, 0, '[', '{') && findClosingToken(fault)
  return (
    closing && {
      reason: 'the values after IN need parentheses',
      help: 'Write `IN (…)`',
      corrections: replaceEnds({ start, end: closing.end }, '(', ')'),
    }
  )
}

export const punctuationHabits: readonly HabitMatcher[] = [
  matchHashComment,
  matchPastedCharacter,
  matchOperator,
  matchEqualsInMap,
  matchMissingCommaInMap,
  matchTrailingComma,
  matchSeparator,
  matchColon,
  matchTypeBrackets,
  matchListAfterIn,
]
