/** Finds the row of the tables that explains one entry of a log. */
import { type KnownError, precedences } from './known-error.ts'
import { exceptionNamePattern, type LogEntry } from './log-entries.ts'
import { containsAnyPhrase, findPhraseEnd, parsePhrase, splitWords } from './phrases.ts'
import { knownErrors } from './tables/all-errors.ts'

export interface RowMatch {
  readonly row: KnownError
  /** The row is a wrapper, and no row knows the exception in it. */
  readonly hasUnknownCause: boolean
}

const rowPhrases = knownErrors.flatMap(row =>
  row.messages.map(message => {
    const phrase = parsePhrase(message)
    const literals = phrase.flat().filter(word => word !== '*')
    return { row, phrase, literals, rank: precedences.indexOf(row.precedence ?? 'normal') }
  }),
)

/** The exceptions that say nothing beyond the message of the wrapper. */
const carriers = new Set(
  splitWords(`AllNodesFailedException NoHostAvailableException NoHostAvailableError TransportException DriverError
    ConnectionException ConnectionInitException DriverException ExecutionException CompletionException
    RuntimeException IOException ConfigurationException ClosedChannelException StacklessClosedChannelException`),
)

/** The strongest precedence wins, then the innermost cause, then the longest phrase, then the earlier row. */
export function matchLogEntry({ messages }: LogEntry): RowMatch | undefined {
  const messageWords = messages.map(splitWords)
  const words = messageWords.flat()
  const depths = messageWords.flatMap((message, depth) => message.map(() => depth))
  const present = new Set(words)
  const [best] = rowPhrases
    .filter(({ literals }) => literals.every(word => present.has(word)))
    .filter(({ row: { within } }) => !within || containsAnyPhrase(words, within))
    .flatMap(candidate => {
      const end = findPhraseEnd(words, candidate.phrase)
      if (end === undefined) return []
      // Java repeats the message of a cause in the exceptions around it.
      const repeated = messageWords.findLastIndex(message => findPhraseEnd(message, candidate.phrase) !== undefined)
      return { ...candidate, end, depth: Math.max(depths[end - 1]!, repeated) }
    })
    .sort((a, b) => a.rank - b.rank || b.depth - a.depth || b.literals.length - a.literals.length)
  if (!best) return undefined
  const innerWords = new Set(words.slice(best.end))
  const exceptions = splitWords(messages.join(' ').match(exceptionNamePattern)?.join(' ') ?? '')
  const hasUnknownCause =
    best.row.precedence === 'wrapper' && exceptions.some(name => innerWords.has(name) && !carriers.has(name))
  return { row: best.row, hasUnknownCause }
}
