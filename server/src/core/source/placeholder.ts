/**
 * Detects template placeholders. A value that contains one is unknown, never invalid.
 *
 * The recognized forms are `{{…}} {%…%} {#…#} <%…%> ${…} $(…) $NAME @@NAME@@ __NAME__`, a whole value `<words>`, and
 * SOPS-encrypted values (`ENC[…]`). A placeholder is at most a thousand characters long, so that malicious input takes
 * linear time.
 */

const variablePattern = /\$[A-Za-z_]\w*|@@\w{1,99}@@|(?<![A-Za-z0-9])__[A-Za-z]\w{0,99}?__(?![A-Za-z0-9])/
const encryptedValuePattern = /\bENC\[(?:AES256_GCM|PKCS7|GPG),/
const angleBracketValuePattern = /^\s*["']?<[A-Za-z][\w .-]*>["']?\s*$/
const controlKeywordPattern =
  /\{\{-?[ \t]*(?:if|range|with|else|end|template|include|define)\b|^[ \t]*%[ \t]*(?:if|for|end)\b/m
const templateSuffixPattern = /\.(?:j2|erb|epp|tmpl|tpl|template)$/i

/** Checks whether a value contains a placeholder, which makes its final value unknown. Runs in linear time. */
export function containsPlaceholder(value: string): boolean {
  if (!/[{<$@_[]/.test(value)) return false
  return (
    encryptedValuePattern.test(value) ||
    hasDelimiterPair(value, '{{', '}}') ||
    hasDelimiterPair(value, '{%', '%}') ||
    hasDelimiterPair(value, '{#', '#}') ||
    hasDelimiterPair(value, '<%', '%>') ||
    hasInlineDelimiterPair(value, '${', '}') ||
    hasInlineDelimiterPair(value, '$(', ')') ||
    variablePattern.test(value) ||
    (value.length <= maxPlaceholderLength && angleBracketValuePattern.test(value))
  )
}

/**
 * Checks whether a text contains control structures of a template language: conditions, loops or includes. Runs in
 * linear time.
 */
export function containsControlStructure(text: string): boolean {
  if (!/[{<%]/.test(text)) return false
  return hasDelimiterPair(text, '{%', '%}') || hasStatementTag(text) || controlKeywordPattern.test(text)
}

const maxPlaceholderLength = 999

/** Checks whether some opening delimiter is closed within the maximum length of a placeholder. */
function hasDelimiterPair(text: string, opening: string, closing: string): boolean {
  let end = -1
  for (let start = text.indexOf(opening); start >= 0; start = text.indexOf(opening, start + 1)) {
    const contentStart = start + opening.length
    if (end < contentStart) end = text.indexOf(closing, contentStart)
    if (end < 0) return false
    if (end - contentStart <= maxPlaceholderLength) return true
  }
  return false
}

/** Checks for a `<% … %>` tag that is not an expression (`<%=`). */
function hasStatementTag(text: string): boolean {
  let end = -1
  for (let start = text.indexOf('<%'); start >= 0; start = text.indexOf('<%', start + 2)) {
    if (text[start + 2] === '=') continue
    if (end < start + 2) end = text.indexOf('%>', start + 2)
    if (end < 0) return false
    if (end - start - 2 <= maxPlaceholderLength) return true
  }
  return false
}

/** Like `hasDelimiterPair`, but both delimiters must be on one line. */
function hasInlineDelimiterPair(text: string, opening: string, closing: string): boolean {
  let end = -1
  let lineEnd = -1
  for (let start = text.indexOf(opening); start >= 0; start = text.indexOf(opening, start + 1)) {
    const contentStart = start + opening.length
    if (end < contentStart) end = text.indexOf(closing, contentStart)
    if (end < 0) return false
    if (lineEnd < contentStart) lineEnd = text.indexOf('\n', contentStart)
    if (lineEnd < 0) lineEnd = text.length
    if (end < lineEnd && end - contentStart <= maxPlaceholderLength) return true
  }
  return false
}

/** Checks for a header with which an Ansible template replaces the delimiters of Jinja. */
export const hasCustomDelimiters = (text: string): boolean => /^#jinja2:.{0,500}(?:_string|_prefix)/.test(text)

const keyPlaceholderPrefix = '{{public-key-of:'

/** Creates the placeholder for a WireGuard public key that is unknown, but belongs to a known host. */
export const createKeyPlaceholder = (host: string): string => `${keyPlaceholderPrefix}${host}}}`

/** Returns the host of a placeholder that `createKeyPlaceholder` has created. */
export function parseKeyPlaceholder(value: string): string | undefined {
  return value.startsWith(keyPlaceholderPrefix) ? value.slice(keyPlaceholderPrefix.length, -2) : undefined
}

/** Checks whether a path ends with a template extension, such as `.j2`. */
export function hasTemplateSuffix(path: string): boolean {
  return templateSuffixPattern.test(path)
}

/** Removes a template extension: `cassandra.yaml.j2` → `cassandra.yaml`. */
export function stripTemplateSuffix(path: string): string {
  return path.replace(templateSuffixPattern, '')
}
