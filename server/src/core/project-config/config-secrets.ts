/**
 * Hides logins in foretell.yaml. No key takes one, but people guess that one does, and write it in any form:
 * `authentication: app/hunter2`, or a list below `login:`.
 */

import { getLineText, offsetToPosition } from '../source/line-index.ts'
import { isSecretName, maskSecret, redactLineInContext, redactSetting } from '../source/redact-secrets.ts'
import type { SourceFile } from '../source/source-file.ts'
import { getSpanText, type Span } from '../source/span.ts'

const loginKeyPattern =
  /(?<![\w.-])(?:auth|authent\w{0,12}|logins?|user(?:s|name)?|superuser|accounts?|creds|cqlsh|jmx)["']?[ \t]{0,20}[:=]/i
/** The keys below these are names, and a keyspace may well be called `auth`. */
const namesPattern = /(?:clusters|datacenters|keyspaces|nodes): {0,20}\{? {0,20}$/
/** What `authentication` does take, and slips of it. */
const booleanPattern = /^ {0,20}["']?(?:[true]{3,5}|[false]{4,6}|yes|no|on|off|<true\|false>)["']? {0,20}(?:[,}]|$)/i

const searchedLines = 50

/** Redacts a zero-based line, keeping its length. */
export function redactConfigLine(file: SourceFile, line: number): string {
  const text = redactSetting(redactLineInContext(index => getLineText(file, index), line))
  const ancestors = listAncestors(file, line)

  const isInLogin = ancestors.some((ancestor, index) => {
    const isName = namesPattern.test(ancestors[index + 1] ?? '')
    return !isName && (isSecretName(ancestor.split(':', 1)[0]!) || findLogin(ancestor, '') !== undefined)
  })
  const start = isInLogin ? /^[\s-]*(?:\w{1,40}:(?= |$))?/.exec(text)![0].length : findLogin(text, ancestors[0] ?? '')

  return start === undefined ? text : text.slice(0, start) + maskSecret(text.slice(start))
}

/** Checks whether a message may quote a span. */
export function isQuotable(span: Span): boolean {
  const { line, column } = offsetToPosition(span.file, span.start)
  const text = getSpanText(span)
  return redactConfigLine(span.file, line).slice(column, column + text.length) === text
}

/** Returns the offset after the key of a login. */
function findLogin(text: string, parent: string): number | undefined {
  const match = loginKeyPattern.exec(text)
  if (!match) return undefined

  const before = text.slice(0, match.index)
  const end = match.index + match[0].length
  const isName = namesPattern.test(before.trim() === '' ? parent : before)
  return isName || booleanPattern.test(text.slice(end)) ? undefined : end
}

/** Lists the lines that a line is nested in, the nearest first. The items of a list may be level with its key. */
function listAncestors(file: SourceFile, line: number): readonly string[] {
  const getIndent = (text: string): number => text.search(/[^\s-]/)
  const ancestors: string[] = []
  let indent = getIndent(getLineText(file, line))

  for (let above = line - 1; above >= Math.max(0, line - searchedLines) && indent > 0; above--) {
    const text = getLineText(file, above).split('#', 1)[0]!
    if (getIndent(text) < 0 || getIndent(text) >= indent) continue
    ancestors.push(text)
    indent = getIndent(text)
  }
  return ancestors
}
