/**
 * Names of files, keyspaces and hosts are other people's words, and what is printed is read by programs, too: for each
 * reader one encoder, so that no name becomes a command, a link or a line of its own.
 */

const controls = /[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g

/** A name on one line: control characters are shown as JSON writes them, `\n` and `\u001b`. */
export function nameOnOneLine(name: string): string {
  return name.replace(controls, sign => {
    const known = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }[sign]
    return known ?? `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
}

/** A runner of GitHub Actions or Azure takes this for a command wherever it stands in a line. */
const oldCommand = '##['

/**
 * Text for a terminal, which may be a runner's: no line begins with `::`, blanks and colours before it not counted, and
 * none has `##[`.
 */
export function textWithoutCommands(text: string): string {
  return text.replace(/^((?:[^\S\n\r\u2028\u2029]|\u001b\[\d{1,3}m)*):(?=:)/gm, '$1: ').replaceAll(oldCommand, '## [')
}

/** The text of a workflow command of GitHub Actions. */
export function workflowData(text: string): string {
  const whole = text.replaceAll(oldCommand, '## [')
  return whole.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
}

/** A property of a workflow command. */
export function workflowProperty(text: string): string {
  return workflowData(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
}

/** JSON for programs: it means the same, and a runner that prints it finds no command. */
export function jsonForPrograms(value: unknown, shown?: (key: string, value: unknown) => unknown): string {
  return JSON.stringify(value, shown, 2).replaceAll(oldCommand, '##\\u005b')
}

/**
 * Words in a line or a cell of Markdown that stay words: no link, picture, mention, code or HTML. Mentions and bare
 * addresses are found after escapes are read, so that an empty sign (U+200B) parts them.
 */
export function markdownWords(text: string): string {
  return onOneLine(text)
    .replace(/[\\`*~[\]|]/g, '\\$&')
    .replace(/&(?=[#\w]{1,40};)/g, '&amp;')
    .replaceAll('<', '&lt;')
    .replace(/@(?=\w)|:(?=\/\/)|\bwww(?=\.)|#(?=\d)/gi, '$&\u200b')
}

/** Words in HTML that stay words: no element, no attribute and no entity begins in them. */
export function htmlWords(text: string): string {
  const signs: Readonly<Record<string, string>> = {
    '&': '&amp;',
    '<': '&lt;',
    '>': '&gt;',
    '"': '&quot;',
    "'": '&#39;',
  }
  return text.replace(/[&<>"']/g, sign => signs[sign]!)
}

/** A name that stands out. */
export function boldName(name: string): string {
  return `**${markdownWords(name)}**`
}

function onOneLine(text: string): string {
  if (!text.includes('\n')) return text
  const lines = text.split('\n').map(line => line.trim())
  return lines.filter(line => line !== '').join(' ')
}

/** Code in a cell of Markdown: its fence is longer than any in the text. */
export function markdownCode(text: string): string {
  const longest = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length))
  const fence = '`'.repeat(longest + 1)
  const room = longest > 0 ? ' ' : ''
  return `${fence}${room}${nameOnOneLine(text).replaceAll('|', '\\|')}${room}${fence}`
}

/** A path as a relative address: `#` and `?` are letters of it. */
export function pathAsUri(path: string): string {
  return path
    .replace(/\p{Surrogate}/gu, '\ufffd')
    .split('/')
    .map(encodeURIComponent)
    .join('/')
}
