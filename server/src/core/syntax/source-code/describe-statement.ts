/** Collects what a source file does with one statement: who gets it, whether text is added, and how it is sent. */

import type { SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import type { Code } from './call-arguments.ts'
import type { StatementPlace } from './code-statements.ts'
import { listDriverCalls } from './driver-calls.ts'
import { drivers } from './driver-table.ts'
import { findExtension } from './extended-strings.ts'
import { readStringValue } from './filled-strings.ts'
import type { ProgrammingLanguage } from './languages.ts'
import { findRecipient } from './query-recipient.ts'
import { findStringRange, findStringUses, includeFormatting } from './receiving-calls.ts'

export function describeStatement(
  code: Code & { readonly file: SourceFile; readonly language: ProgrammingLanguage },
  { index, ...statement }: StatementPlace,
  importsDriver: boolean,
) {
  const { string, form } = statement
  const { start, end } = string ?? code.tokens[index]!
  const { calls = [], isWhole = false, isFormatted = false } = string ? findStringUses(code, string) : {}
  const tag =
    code.tokens[index]!.kind === 'string' || !string ? /^\w{0,30}/.exec(code.source.slice(start, end))![0] : ''
  const recipient = findRecipient(
    code,
    { tag, text: string ? readStringValue(code.source, string) : '', calls },
    importsDriver,
  )
  const query = form === 'schema' || recipient.kind === 'sql' ? undefined : string
  const driver = drivers.find(({ languages }) => languages.includes(code.language))
  return {
    ...statement,
    isBesideDriver: importsDriver,
    recipient,
    isWhole,
    hasBoundFields: isWhole && !isFormatted && code.language === 'python',
    span: createSpan(code.file, start, end),
    extension: query && findExtension(code, query, calls),
    driverCalls:
      query && driver ? listDriverCalls(code, driver, includeFormatting(code, findStringRange(code, query))) : [],
  }
}
