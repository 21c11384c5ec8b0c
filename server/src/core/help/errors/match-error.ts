/** Finds the row of the tables that explains one entry of a log. */

import { lazy } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { type KnownError, precedences } from './known-error.ts'
import { exceptionNamePattern } from './log-entries.ts'
import { containsAnyPhrase, findPhraseEnd, parsePhrase, splitWords } from './phrases.ts'
import { emptyStatementStrings, findQuotedStatement } from './quoted-statement.ts'
import { knownErrors } from './tables/all-errors.ts'
import { truncateFailure } from './tables/requests.ts'

export interface RowMatch {
  readonly row: KnownError
  /** The row is a wrapper, and no row knows the exception in it. */
  readonly hasUnknownCause: boolean
}

/** A phrase can match only if its longest word is present, so the others are never tried. */
const getPhrasesByWord = lazy(() => {
  const phrases = knownErrors
    .flatMap(row => row.messages.map(message => ({ row, phrase: parsePhrase(message) })))
    .map(({ row, phrase }, order) => {
      const literals = phrase.flat().filter(word => word !== '*')
      return { row, phrase, literals, order, rank: precedences.indexOf(row.precedence ?? 'normal') }
    })

  return groupBy(phrases, ({ literals }) => literals.toSorted((a, b) => b.length - a.length)[0])
})

/** The exceptions that say nothing beyond the message of the wrapper. */
const carriers = new Set(
  splitWords(`AllNodesFailedException NoHostAvailableException NoHostAvailableError TransportException DriverError
    ConnectionException ConnectionInitException DriverException ExecutionException CompletionException
    RuntimeException IOException ConfigurationException ClosedChannelException StacklessClosedChannelException`),
)

/** The strongest precedence wins, then the innermost cause, then the longest phrase, then the earlier row. */
export function matchLogEntry(messages: readonly string[]): RowMatch | undefined {
  const verb = findQuotedStatement(messages.join(' '))?.verb
  const messageWords = messages.map(emptyStatementStrings).map(splitWords)
  const words = messageWords.flat()
  const depths = messageWords.flatMap((message, depth) => message.map(() => depth))
  const present = new Set(words)

  const matches = [...present]
    .flatMap(word => getPhrasesByWord().get(word) ?? [])
    .filter(({ literals }) => literals.every(word => present.has(word)))
    .sort((a, b) => a.order - b.order)
    .filter(({ row: { within } }) => !within || containsAnyPhrase(words, within))
    .flatMap(candidate => {
      const end = findPhraseEnd(words, candidate.phrase)
      if (end === undefined) return []
      // Java repeats the message of a cause in the exceptions around it.
      const repeated = messageWords.findLastIndex(message => findPhraseEnd(message, candidate.phrase) !== undefined)
      return { ...candidate, end, depth: Math.max(depths[end - 1]!, repeated) }
    })

  // A harmless message may start with the words of a fatal one.
  const notices = matches.filter(({ row }) => row.precedence === 'notice')
  const [best] = matches
    .filter(({ row, phrase }) =>
      notices.every(notice => row.precedence === 'notice' || findPhraseEnd(notice.literals, phrase) === undefined),
    )
    .sort((a, b) => a.rank - b.rank || b.depth - a.depth || b.literals.length - a.literals.length)
  if (!best) return undefined

  const isTruncation = ['unavailable', 'timeout'].includes(best.row.kind) && verb === 'truncate'
  if (isTruncation) return { row: truncateFailure, hasUnknownCause: false }

  const innerWords = new Set(words.slice(best.end))
  const exceptions = splitWords(messages.join(' ').match(exceptionNamePattern)?.join(' ') ?? '')
  const hasUnknownCause =
    best.row.precedence === 'wrapper' && exceptions.some(name => innerWords.has(name) && !carriers.has(name))
  return { row: best.row, hasUnknownCause }
}
