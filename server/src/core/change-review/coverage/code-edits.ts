/** Finds the statements in source code that delete data, and that an edit adds. Foretell cannot tell when they run. */

import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { Span } from '../../source/span.ts'
import { findCodeStatements } from '../../syntax/source-code/driver-use.ts'
import { readStringValue } from '../../syntax/source-code/filled-strings.ts'
import { hasFileText, type Snapshot } from '../../workspace/snapshot.ts'

interface Deletion {
  readonly span: Span
  readonly keyword: string
  /** The same for a statement that was only moved or formatted. */
  readonly key: string
}

const deletionPattern = /^(?:(drop) (?:keyspace|schema|table|columnfamily)|(truncate)|alter table \S{1,200} (drop))\b/

function listDeletions(snapshot: Snapshot, other: Snapshot): readonly Deletion[] {
  const edited = [...snapshot.parsed.values()].filter(({ file }) => !hasFileText(other, file))
  return edited
    .filter(({ file }) => !['test-setup', 'fixture'].includes(snapshot.getPurpose(file.path)))
    .flatMap(({ file }) => {
      const { statements, schemaStatements = [] } = findCodeStatements(file)
      return [...statements, ...schemaStatements].flatMap(({ string, span, recipient }) => {
        const key = string ? readStringValue(file.text, string).trim().replace(/\s+/g, ' ').toLowerCase() : ''
        const keyword = deletionPattern.exec(key)?.slice(1).find(Boolean)
        return keyword && recipient.kind !== 'sql' ? { span, keyword: keyword.toUpperCase(), key } : []
      })
    })
}

export function listNewDeletions(
  before: Snapshot,
  after: Snapshot,
  isExplained: (span: Span) => boolean,
): readonly NotAnalyzed[] {
  const old = listDeletions(before, after).map(({ key }) => key)
  const isOld = (key: string): boolean => old.includes(key) && old.splice(old.indexOf(key), 1).length > 0
  const added = listDeletions(after, before).filter(({ key, span }) => !isOld(key) && !isExplained(span))

  return added
    .filter(({ span }, index) => span.file !== added[index - 1]?.span.file)
    .map(({ span, keyword }) =>
      notAnalyzedAt(
        span,
        `A ${keyword} was added to this code. It deletes data, and Foretell cannot tell when it runs.`,
        ['settings'],
      ),
    )
}
