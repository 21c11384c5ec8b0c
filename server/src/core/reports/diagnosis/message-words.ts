/** Compares lines of the workspace with an error message by their words, so that a message needs no pattern. */
import { sumBy, unique } from '../../collections/lists.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import { getLineStarts, getLineText } from '../../source/line-index.ts'
import { isDeploymentDefault, resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { listConfigurationPaths, type Snapshot } from '../../workspace/snapshot.ts'

/** A line with a lower score shares only common words with the message. */
export const namedScore = 1

/** Scores a zero-based line, together with further names that belong to it. */
export type LineScorer = (file: SourceFile, line: number, names?: readonly string[]) => number

const maxLineLength = 1000

/** Leading and trailing punctuation belongs to the sentence, not to the word. */
const splitWords = (text: string): readonly string[] => text.match(/\w(?:[\w.-]{0,200}\w)?/g) ?? []

/** Settings, options, classes, addresses and most host names cannot be mistaken for words of a sentence. */
const isDistinctive = (word: string): boolean => /[_.]|[a-z][A-Z\d]|\d[a-zA-Z]|[a-z]-\d/.test(word)

const removeSpaces = (text: string): string => text.replace(/\s/g, '')

export function createLineScorer({ entry, facts, kind }: ErrorReading): LineScorer {
  const words = new Set(splitWords(entry))
  const named = new Set([facts.keyspace, facts.table, facts.column, facts.datacenter])
  // A rejection quotes the names that it is about, and cqlsh and the migration tools name the script.
  const isRejection = kind === 'query'
  if (isRejection) for (const [, name] of entry.matchAll(/'(?:\w{1,48}\.)?(\w{1,48})'/g)) named.add(name)

  const weigh = (word: string): number => {
    if (!words.has(word)) return 0
    // A setting says more than its value, which other lines may have too.
    if (word.includes('_')) return 2 * namedScore
    return isDistinctive(word) || named.has(word) || entry.includes(`=${word} `) ? namedScore : 0.05
  }

  const quoted = facts.quotedLine && removeSpaces(facts.quotedLine)
  return (file, line, names = []) => {
    // Words in a comment at the end of the line do not count.
    const whole = getLineText(file, line).slice(0, maxLineLength)
    const text = whole.split(/(?:^|\s)(?:#|\/\/|-- )/)[0]!
    const isQuoted = quoted !== undefined && [text, whole].map(removeSpaces).includes(quoted)
    const isNumbered = facts.line === line + 1 && baseName(file.path) === baseName(facts.file ?? 'cassandra.yaml')

    // A line that the message quotes outweighs several shared words. A line number alone stays below `namedScore`, so
    // it needs further evidence.
    const shared = sumBy(unique([text, ...names].flatMap(splitWords)), weigh)
    const isScript = isRejection && names.length > 0 && words.has(baseName(file.path))
    return shared + (isQuoted || isScript ? 10 : 0) + (isNumbered ? 0.5 : 0)
  }
}

/** Finds the lines of the configuration that have the most in common with the message. */
export function findNamedLines(snapshot: Snapshot, score: LineScorer): readonly Span[] {
  const { parsed, renderedFiles, clients } = snapshot
  const written = listConfigurationPaths(snapshot).map(path => parsed.get(path)!)
  const configuration = [...written, ...renderedFiles].filter(({ kind }) => kind !== 'saved-output')
  const files = unique([...configuration.map(({ file }) => file), ...clients.map(({ span }) => span.file)])
  const lines = files.flatMap(file =>
    getLineStarts(file).flatMap((start, line) => {
      const points = Math.floor(score(file, line))
      if (points < namedScore) return []
      // The value is at the end, and is what a deployment fills in.
      const end = start + getLineText(file, line).trimEnd().length
      const span = createSpan(file, end - 1, end)
      return isDeploymentDefault(span) ? [] : { points, span: resolveOrigin(span) }
    }),
  )
  const best = lines.reduce((max, { points }) => Math.max(max, points), 0)
  return lines.filter(({ points }) => points === best).map(({ span }) => span)
}
