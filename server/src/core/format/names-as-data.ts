/**
 * Names of files, keyspaces and hosts are other people's words, and what is printed is read by programs, too: for each
 * reader one encoder, so that no name becomes a command, a link or a line of its own.
 */

const controlCharacterPattern = /[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g

/** A name on one line: control characters are shown as JSON writes them, `\n` and `\u001b`. */
export function escapeControlCharacters(name: string): string {
  return name.replace(controlCharacterPattern, char => {
    const shortEscape = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }[char]
    return shortEscape ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
}

/** A runner of GitHub Actions or Azure takes this for a command wherever it stands in a line. */
const legacyCommandPrefix = '##['

/**
 * Text for a terminal, which may be a runner's: no line begins with `::`, blanks and colours before it not counted, and
 * none has `##[`.
 */
export function escapeCiCommands(text: string): string {
  return text
    .replace(/^((?:[^\S\n\r\u2028\u2029]|\u001b\[\d{1,3}m)*):(?=:)/gm, '$1: ')
    .replaceAll(legacyCommandPrefix, '## [')
}

/** The text of a workflow command of GitHub Actions. */
export function escapeWorkflowData(text: string): string {
  const escaped = text.replaceAll(legacyCommandPrefix, '## [')
  return escaped.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
}

/** A property of a workflow command. */
export function escapeWorkflowProperty(text: string): string {
  return escapeWorkflowData(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
}

/** JSON for programs: it means the same, and a runner that prints it finds no command. */
export function stringifyCiSafeJson(value: unknown, replacer?: (key: string, value: unknown) => unknown): string {
  return JSON.stringify(value, replacer, 2).replaceAll(legacyCommandPrefix, '##\\u005b')
}

/**
 * Words in a line or a cell of Markdown that stay words: no link, picture, mention, code or HTML. Mentions and bare
 * addresses are found after escapes are read, so that an empty sign (U+200B) parts them.
 */
export function escapeMarkdownText(text: string): string {
  return joinIntoOneLine(text)
    .replace(/[\\`*~[\]|]/g, '\\$&')
    .replace(/&(?=[#\w]{1,40};)/g, '&amp;')
    .replaceAll('<', '&lt;')
    .replace(/@(?=\w)|:(?=\/\/)|\bwww(?=\.)|#(?=\d)/gi, '$&\u200b')
}

/** Words in HTML that stay words: no element, no attribute and no entity begins in them. */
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

/** A name that stands out. */
export function formatBold(name: string): string {
  return `**${escapeMarkdownText(name)}**`
}

function joinIntoOneLine(text: string): string {
  if (!text.includes('\n')) return text
  const lines = text.split('\n').map(line => line.trim())
  return lines.filter(line => line !== '').join(' ')
}

/** Code in a cell of Markdown: its fence is longer than any in the text. */
export function formatCodeSpan(text: string): string {
  const longestRun = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length))
  const fence = '`'.repeat(longestRun + 1)
  const padding = longestRun > 0 ? ' ' : ''
  return `${fence}${padding}${escapeControlCharacters(text).replaceAll('|', '\\|')}${padding}${fence}`
}

/** A path as a relative address: `#` and `?` are letters of it. */
export function encodePathAsUri(path: string): string {
  return path
    .replace(/\p{Surrogate}/gu, '\ufffd')
    .split('/')
    .map(encodeURIComponent)
    .join('/')
}
