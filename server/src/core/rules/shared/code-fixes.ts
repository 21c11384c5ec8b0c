/** Limits the fixes for a statement in source code to those that edit its literal text. */

import { isEditable } from '../../model/client/statement-text.ts'
import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'
import type { Violation } from '../rule.ts'

export const withLiteralFixes = (statement: CodeStatement, violation: Violation): Violation =>
  isEditable(statement, violation.span) ? violation : { ...violation, fixes: () => [] }
