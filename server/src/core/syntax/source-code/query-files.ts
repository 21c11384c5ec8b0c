/** The files that source code may load its statements from: their names in the code, and the statements in them. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { createSpan } from '../../source/span.ts'
import { isOtherDatabaseDump } from '../cql/schema-candidates.ts'
import type { StatementForm } from './code-statements.ts'
import { findStatementForm } from './code-statements.ts'
import type { SourceCodeString } from './string-expressions.ts'
import { mayBeExecuted } from './string-expressions.ts'

/** The name is what the code writes of the path. It is only an extension if the program computes the rest. */
export interface NamedFile {
  readonly name: string
  readonly span: Span
}

const namePattern = /(?<![\w.-])[\w.-]{0,99}\.(?:cql|sql|ya?ml|json|properties|txt|xml|toml)(?![\w.])/gi

/** Lists the names in strings and in Go's `//go:embed`. */
export function listNamedFiles(file: SourceFile, strings: readonly SourceCodeString[]): readonly NamedFile[] {
  const embedded = [...file.text.matchAll(/^\/\/go:embed .{1,300}/gm)].map(({ index, 0: line }) => ({
    start: index,
    end: index + line.length,
  }))
  const texts = strings.filter(mayBeExecuted).flatMap(({ parts }) => parts.filter(({ kind }) => kind === 'text'))
  return [...embedded, ...texts].flatMap(({ start, end }) =>
    [...file.text.slice(start, end).matchAll(namePattern)].map(({ index, 0: name }) => ({
      name,
      span: createSpan(file, start + index, start + index + name.length),
    })),
  )
}

const verbPattern = /\b(?:select|insert\s{1,9}into|update|delete|truncate|begin batch)\s/gi
const maxStatementLength = 1000

/** Finds the statements that need more than a plain read or write, in a file whose format is not parsed. */
export const findDemandingStatements = memoize(
  (file: SourceFile): readonly { readonly span: Span; readonly form: StatementForm }[] => {
    const { path, text } = file
    if (!/\.(?:sql|ya?ml|properties|txt)$/i.test(path) || !/\s(?:IF|if)\s|TRUNCATE|BEGIN BATCH/.test(text)) return []
    if (isOtherDatabaseDump(text)) return []
    const verbs = [...text.matchAll(verbPattern)]
    return verbs.flatMap(({ index, 0: verb }, position) => {
      const end = Math.min(verbs[position + 1]?.index ?? text.length, index + maxStatementLength)
      const query = text.slice(index, end).split(';', 1)[0]!
      const form = verb.startsWith('BEGIN')
        ? 'batch'
        : findStatementForm(verb.startsWith('TRUNCATE') ? query.split(/["'\n]/, 1)[0]! : query)
      return form && form !== 'schema' ? { form, span: createSpan(file, index, index + verb.length - 1) } : []
    })
  },
)
