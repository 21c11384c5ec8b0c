/** Makes the text of a rule safe to show. */

import { escapeControlCharacters } from '../format/escape.ts'
import { hasCommand, renderText, type Wording } from '../format/text.ts'
import { redactMessage } from '../source/redact-secrets.ts'

/** Longer than any normal message. A message that quotes a file with one very long line is truncated in the middle. */
const maxMessageLength = 1000

/** Rules quote file contents, which may include a secret key in the wrong field, or a line break in a name. */
export function sanitizeMessage(message: string): string {
  return truncateMessage(redactMessage(message)).replace(/[\r\n]/g, escapeControlCharacters)
}

/** Like `sanitizeMessage`. A text keeps its commands as parts only if it is safe as it is. */
export function sanitizeText(wording: Wording): Wording {
  const plain = renderText(wording)
  const safe = sanitizeMessage(plain)
  return hasCommand(wording) && safe === plain ? wording : safe
}

function truncateMessage(message: string): string {
  if (message.length <= maxMessageLength) return message
  return `${message.slice(0, maxMessageLength / 2)} … ${message.slice(-maxMessageLength / 4)}`
}
