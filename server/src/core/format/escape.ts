/**
 * Escaping for terminals, CI logs, JSON, Markdown, HTML and URIs.
 *
 * Names of files, keyspaces and hosts are untrusted input, and programs read Foretell's output too. Each output format
 * has one encoder, so that a name cannot inject a command, a link or an extra line.
 */

const controlCharacterPattern = /[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g

/** Keeps a name on one line by escaping control characters as JSON does: `\n`, `\u001b`. */
export function escapeControlCharacters(name: string): string {
  return name.replace(controlCharacterPattern, char => {
    const shortEscape = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }[char]
    return shortEscape ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
}

/** GitHub Actions and Azure Pipelines runners treat this as the start of a command, anywhere in a line. */
const legacyCommandPrefix = '##['

/**
 * Escapes CI runner commands in terminal output. Afterwards no line contains `##[`, and none starts with `::`, ignoring
 * leading whitespace and color codes.
 */
export function escapeCiCommands(text: string): string {
  return text
    .replace(/^((?:[^\S\n\r\u2028\u2029]|\u001b\[\d{1,3}m)*):(?=:)/gm, '$1: ')
    .replaceAll(legacyCommandPrefix, '## [')
}

/** Escapes the message of a GitHub Actions workflow command. */
export function escapeWorkflowData(text: string): string {
  const escaped = text.replaceAll(legacyCommandPrefix, '## [')
  return escaped.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
}

/** Escapes a property value of a GitHub Actions workflow command. */
export function escapeWorkflowProperty(text: string): string {
  return escapeWorkflowData(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
}

/**
 * Serializes a value as JSON that a CI runner can print without finding a command in it. The parsed value is unchanged.
 */
export function stringifyCiSafeJson(value: unknown, replacer?: (key: string, value: unknown) => unknown): string {
  return JSON.stringify(value, replacer, 2).replaceAll(legacyCommandPrefix, '##\\u005b')
}

/**
 * Escapes text for a Markdown line or table cell, so that it cannot form a link, image, mention, code span or HTML.
 * Mentions and bare URLs are detected after backslash escapes are processed, so a zero-width space (U+200B) breaks them
 * up instead.
 */
export function escapeMarkdownText(text: string): string {
  return joinIntoOneLine(text)
    .replace(/[\\`*~[\]|]/g, '\\$&')
    .replace(/&(?=[#\w]{1,40};)/g, '&amp;')
    .replaceAll('<', '&lt;')
    .replace(/@(?=\w)|:(?=\/\/)|(?<!:)\/(?=\/\S)|\bwww(?=\.)|#(?=\d)/gi, '$&\u200b')
}

/** Escapes text for HTML, so that it cannot start an element, an attribute or an entity. */
export function escapeHtml(text: string): string {
  const entities: Readonly<Record<string, string>> = {
    '&': '&amp;',
    '<': '&lt;',
    '>': '&gt;',
    '"': '&quot;',
    "'": '&#39;',
  }
  return text.replace(/[&<>"']/g, char => entities[char]!)
}

/** Renders a message as HTML. Text in backticks becomes a `code` element, and everything is escaped. */
export function renderHtmlText(text: string): string {
  const parts = escapeHtml(text).split('`')
  if (parts.length % 2 === 0) return parts.join('`')
  return parts.map((part, index) => (index % 2 === 0 ? part : `<code>${part}</code>`)).join('')
}

/** Formats a name as bold Markdown. */
export function formatBold(name: string): string {
  return `**${escapeMarkdownText(name)}**`
}

function joinIntoOneLine(text: string): string {
  if (!/[\r\n]/.test(text)) return text
  const lines = text.split(/[\r\n]/).map(line => line.trim())
  return lines.filter(line => line !== '').join(' ')
}

/**
 * Formats text as a code span for a Markdown table cell. The delimiter is longer than any run of backticks in the text.
 */
export function formatCodeSpan(text: string): string {
  const longestRun = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length))
  const fence = '`'.repeat(longestRun + 1)
  const padding = longestRun > 0 ? ' ' : ''
  return `${fence}${padding}${escapeControlCharacters(text).replaceAll('|', '\\|')}${padding}${fence}`
}

/**
 * Renders a message as inline Markdown. Text in backticks becomes a code span, and the rest is escaped. The result is
 * not safe inside raw HTML, where backticks do not form a code span.
 */
export function renderMarkdownText(text: string): string {
  const parts = joinIntoOneLine(text).split('`')
  // An empty span would vanish, and the text on its two sides could join into a mention or a URL.
  if (parts.length % 2 === 0 || text.includes('``')) return escapeMarkdownText(text)
  return parts.map((part, index) => (index % 2 === 0 ? escapeMarkdownText(part) : renderCodePart(part))).join('')
}

/** Keeps pipes outside the code span, because inside one the escaping backslash is visible except in a table. */
function renderCodePart(code: string): string {
  return code
    .split('|')
    .map(piece => piece && formatCodeSpan(piece))
    .join('\\|')
}

/** Encodes a path as a URI, including `#` and `?`. It is relative, except for another drive or share. */
export function encodePathAsUri(path: string): string {
  const uri = path
    .replace(/\p{Surrogate}/gu, '\ufffd')
    .split('/')
    .map(encodeURIComponent)
    .join('/')
  return uri.startsWith('//') ? `file:${uri}` : uri.replace(/^([A-Za-z])%3A\//, 'file:///$1:/')
}

/** Quotes a word if necessary, so that a shell reads it as one literal argument. */
export function quoteShellWord(word: string): string {
  return /^[\w.,:@%+/][\w.,:@%+/-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
}

/** Formats a string as a scalar that every YAML parser reads as that same string. */
export function formatYamlScalar(text: string): string {
  const isPlain = /^[A-Za-z_/][\w./-]*$/.test(text) && !/^(?:true|false|yes|no|on|off|null|y|n)$/i.test(text)
  return isPlain ? text : `"${text.replace(/[\\"]/g, '\\$&')}"`
}
