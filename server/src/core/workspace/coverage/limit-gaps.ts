/** Lists the parts of files that the readers skip because of a limit. A deployment reader throws instead. */

import { describeLimit, type InputLimit, inputLimits } from '../../source/limits.ts'
import { allAspects, type NotAnalyzed, withAspects } from '../../source/not-analyzed.ts'
import type { Span } from '../../source/span.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { countKeyspaceStatements, isOtherDatabaseDump } from '../../syntax/cql/schema-candidates.ts'
import { detectFileKindByName, isSchemaCandidate } from '../../syntax/file-kind.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'

export function listLimitGaps(parsed: ParsedFile): readonly NotAnalyzed[] {
  const limit = findExceededLimit(parsed)
  if (!limit) return []
  const reason = `Only a part of it was read, because it has ${describeLimit(limit)}.`
  const isSchema = limit !== inputLimits.scriptLength
  return [
    withAspects({ file: parsed.file.path, reason, kind: 'limit' }, isSchema ? ['replication', 'settings'] : allAspects),
  ]
}

function hasTooManyTokens(text: string, { start, end }: Pick<Span, 'start' | 'end'>): boolean {
  const { max } = inputLimits.cqlTokens
  return end - start > max && tokenizeCql(text, start, end).length > max
}

function findExceededLimit(parsed: ParsedFile): InputLimit | undefined {
  if (parsed.kind === 'cql') {
    const ranges = [...parsed.statements.map(({ span }) => span), ...listQueryRanges(parsed)]
    return ranges.some(range => hasTooManyTokens(parsed.file.text, range)) ? inputLimits.cqlTokens : undefined
  }
  const { kind, file } = parsed
  const { scriptLength, embeddedStatements } = inputLimits
  if (detectFileKindByName(file.path) === 'image-script')
    return file.text.length > scriptLength.max && /cassandra/i.test(file.text) ? scriptLength : undefined
  if (kind !== 'unrecognised' || !isSchemaCandidate(file.path) || isOtherDatabaseDump(file.text)) return undefined
  return countKeyspaceStatements(file.text) > embeddedStatements.max ? embeddedStatements : undefined
}
