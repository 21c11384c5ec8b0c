/** Locates the plaintext password of a role statement. The password itself is never returned. */

import { containsPlaceholder } from '../../source/placeholder.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { isWithheldSecret } from '../../source/withheld-secret.ts'
import { isCqlSymbol, isCqlWord } from '../../syntax/cql/cursor.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { CqlRoleStatement } from '../../syntax/cql/syntax-tree.ts'

export interface RolePassword {
  readonly span: Span
  readonly isSuperuser: boolean
  /** The value is a word such as `REDACTED`. */
  readonly isWithheld: boolean
}

/** Reads `PASSWORD = '…' AND SUPERUSER = true` of a role, and `PASSWORD '…' SUPERUSER` of a user. */
export function findRolePassword({ span, name }: CqlRoleStatement): RolePassword | undefined {
  if (!name) return undefined
  const tokens = tokenizeCql(span.file.text, name.span.end, span.end).filter(token => !isCqlSymbol(token, '='))
  // Without WITH after the name, the name may be a misplaced password.
  if (!isCqlWord(tokens[0], 'with')) return undefined
  const index = tokens.findIndex(token => isCqlWord(token, 'password'))
  const value = index < 0 || isCqlWord(tokens[index - 1], 'hashed') ? undefined : tokens[index + 1]
  if (value?.kind !== 'string' || value.text === '' || containsPlaceholder(value.text)) return undefined
  const isSuperuser = tokens.some((token, i) => isCqlWord(token, 'superuser') && tokens[i + 1]?.text !== 'false')
  return {
    span: createSpan(span.file, value.start, value.end),
    isSuperuser,
    isWithheld: isWithheldSecret(value.text, 'password'),
  }
}
