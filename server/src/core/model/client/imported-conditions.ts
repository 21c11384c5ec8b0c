/** Finds the writes that a constant of another file turns into transactions, as in `"INSERT …" + Clauses.ONCE`. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { listConditionConstants } from '../../syntax/source-code/code-statements.ts'
import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { parseStatement } from './statement-text.ts'

const listNames = memoize(({ path, text }: SourceFile) =>
  detectProgrammingLanguage(path) ? listConditionConstants(text) : [],
)

const toTransaction = memoize(
  (statement: CodeStatement): CodeStatement => ({ ...statement, form: 'transaction', hasImportedCondition: true }),
)

/** Imports are not followed, so any constant of that name counts. */
export function createConditionMarker(files: readonly SourceFile[]): (statement: CodeStatement) => CodeStatement {
  const owners = files.filter(file => listNames(file).length > 0)
  return statement => {
    const { form, string, span } = statement
    const names = form ? [] : owners.filter(file => file !== span.file).flatMap(listNames)
    const hasCondition = string?.parts.some(
      ({ kind, start, end }) =>
        kind === 'expression' &&
        getSpanText({ ...span, start, end })
          .split(/\W/)
          .some(word => names.includes(word)),
    )
    return hasCondition && parseStatement(statement)?.query.kind !== 'select' ? toTransaction(statement) : statement
  }
}
