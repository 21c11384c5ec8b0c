/**
 * Placeholders of templates. A value that holds one is unknown, never wrong: `{{…}} {%…%} {#…#} <%…%> ${…} $(…) $NAME
 * @@NAME@@ __NAME__`, a whole value `<words>`, and what SOPS encrypted (`ENC[…]`). Each is at most a thousand
 * characters long, so that hostile text costs linear time.
 */

const variablePattern = /\$[A-Za-z_]\w*|@@\w{1,99}@@|(?<![A-Za-z0-9])__[A-Za-z]\w{0,99}?__(?![A-Za-z0-9])/
const encryptedValuePattern = /\bENC\[(?:AES256_GCM|PKCS7|GPG),/
const angleBracketValuePattern = /^\s*["']?<[A-Za-z][\w .-]*>["']?\s*$/
const controlKeywordPattern =
  /\{\{-?[ \t]*(?:if|range|with|else|end|template|include|define)\b|^[ \t]*%[ \t]*(?:if|for|end)\b/m
const templateSuffixPattern = /\.(?:j2|erb|epp|tmpl|tpl|template)$/i

/** Whether a value holds a placeholder, so that what it will be is unknown. Linear in the value. */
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
 * Whether a text is steered by control structures of a template language (conditions, loops, includes). Linear in the
 * text.
 */
export function containsControlStructure(text: string): boolean {
  if (!/[{<%]/.test(text)) return false
  return hasDelimiterPair(text, '{%', '%}') || hasStatementTag(text) || controlKeywordPattern.test(text)
}

const maxPlaceholderLength = 999

/** Whether some opening mark is closed within the length of a placeholder. */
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

/** `<% … %>` that is no expression (`<%=`). */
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

/** As `encloses`, within one line. */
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

/** Whether a file's name ends like a template's. */
export function hasTemplateSuffix(path: string): boolean {
  return templateSuffixPattern.test(path)
}

/** The path without a template's suffix: `cassandra.yaml.j2` → `cassandra.yaml`. */
export function stripTemplateSuffix(path: string): string {
  return path.replace(templateSuffixPattern, '')
}
