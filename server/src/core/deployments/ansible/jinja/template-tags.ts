/** Scanner for the tags of a Jinja template, including the whitespace that Ansible removes around them. */

export interface JinjaTag {
  readonly kind: 'statement' | 'output' | 'comment' | 'raw'
  /** The statement keyword, such as `if`, `endif` or `set`. Empty for other tags. */
  readonly keyword: string
  /** The end of the text before the tag, after whitespace control. */
  readonly dataEnd: number
  readonly start: number
  readonly end: number
  /** The start of the text after the tag, after whitespace control. */
  readonly nextStart: number
  /** The content of the tag after its keyword. For `raw`, the text of the block. */
  readonly contentStart: number
  readonly contentEnd: number
}

export interface JinjaWhitespaceOptions {
  readonly trimBlocks: boolean
  readonly lstripBlocks: boolean
}

export interface JinjaTemplateOptions extends JinjaWhitespaceOptions {
  /** The offset after the line that sets the options. */
  readonly start: number
}

export const defaultJinjaWhitespace: JinjaWhitespaceOptions = { trimBlocks: true, lstripBlocks: false }

/**
 * Parses a first line such as `#jinja2: trim_blocks:False, lstrip_blocks: True`, which configures Ansible and is not
 * part of the output.
 */
export function parseJinjaOptionsHeader(text: string, defaults: JinjaWhitespaceOptions): JinjaTemplateOptions {
  if (!text.startsWith('#jinja2:')) return { start: 0, ...defaults }
  const end = text.indexOf('\n')
  const line = end < 0 ? text : text.slice(0, end)
  const readOption = (name: string, defaultValue: boolean) => {
    const [, afterName = ''] = line.toLowerCase().split(name)
    const value = /^\s*:\s*["']?(\w+)/.exec(afterName)?.[1]
    return value === undefined ? defaultValue : /^(?:true|yes|on|1)$/i.test(value)
  }
  return {
    start: end < 0 ? text.length : end + 1,
    trimBlocks: readOption('trim_blocks', defaults.trimBlocks),
    lstripBlocks: readOption('lstrip_blocks', defaults.lstripBlocks),
  }
}

const tagStartPattern = /\{[{%#]/g
/** Matches quoted strings, brackets and possible closing delimiters. */
const tagContentPattern = /'(?:[^'\\]|\\[\s\S]?)*'?|"(?:[^"\\]|\\[\s\S]?)*"?|[([{]|[-+]?[%}]\}|[)\]}]/g

/** Finds the first tag at or after an offset. Returns undefined if that tag is never closed. */
export function findNextJinjaTag(text: string, from: number, options: JinjaTemplateOptions): JinjaTag | undefined {
  tagStartPattern.lastIndex = from
  const match = tagStartPattern.exec(text)
  if (!match) return undefined
  const start = match.index
  if (match[0] === '{#') return readComment(text, from, start, options)

  // In `{%- if x -%}`, the signs are modifiers for whitespace. They belong to the tag, but not to its content.
  const close = match[0] === '{{' ? '}}' : '%}'
  const modifierLength = /[-+]/.test(text[start + 2] ?? '') ? 1 : 0
  const contentEnd = findTagEnd(text, start + 2 + modifierLength, close)
  if (contentEnd === undefined) return undefined
  const isStatement = close === '%}'
  const end = text.startsWith(close, contentEnd) ? contentEnd + 2 : contentEnd + 3

  // Only a statement has a keyword, such as `if`.
  const keywordPattern = isStatement ? /\w*/y : undefined
  let offset = start + 2 + modifierLength
  while (offset < contentEnd && /\s/.test(text[offset]!)) offset++
  if (keywordPattern) keywordPattern.lastIndex = offset
  const keyword = keywordPattern?.exec(text)?.[0] ?? ''

  const tag: JinjaTag = {
    kind: isStatement ? 'statement' : 'output',
    keyword,
    dataEnd: findDataEnd(text, from, start, isStatement && options.lstripBlocks),
    start,
    end,
    nextStart: findDataStart(text, end, isStatement && options.trimBlocks),
    contentStart: offset + keyword.length,
    contentEnd,
  }
  return keyword === 'raw' ? readRawBlock(text, tag, options) : tag
}

/** Returns the offset of the delimiter that closes a tag, including a `-` before it. */
function findTagEnd(text: string, from: number, close: string): number | undefined {
  tagContentPattern.lastIndex = from
  let depth = 0
  for (let match = tagContentPattern.exec(text); match; match = tagContentPattern.exec(text)) {
    const [token] = match
    if (token.endsWith(close) && !/^['"]/.test(token) && (depth === 0 || close === '%}')) return match.index
    if (/^[([{]$/.test(token)) depth++
    else if (/^[)\]}]$/.test(token)) depth--
    else if (/^[-+]?\}\}$/.test(token)) {
      // The first brace closes a bracket, and the second may start the closing delimiter.
      depth--
      tagContentPattern.lastIndex = match.index + token.length - 1
    }
  }
  return undefined
}

function readComment(text: string, from: number, start: number, options: JinjaTemplateOptions): JinjaTag | undefined {
  const contentEnd = text.indexOf('#}', start + 2)
  if (contentEnd < 0) return undefined
  return {
    kind: 'comment',
    keyword: '',
    dataEnd: findDataEnd(text, from, start, options.lstripBlocks),
    start,
    end: contentEnd + 2,
    nextStart: findDataStart(text, contentEnd + 2, options.trimBlocks),
    contentStart: start + 2,
    contentEnd,
  }
}

const endRawPattern = /\{%([-+]?)\s*endraw\s*[-+]?%\}/g

function readRawBlock(text: string, tag: JinjaTag, options: JinjaTemplateOptions): JinjaTag | undefined {
  endRawPattern.lastIndex = tag.end
  const match = endRawPattern.exec(text)
  if (!match) return undefined
  // Whitespace after the `raw` tag itself is only removed by `-`.
  const contentStart = text[tag.end - 3] === '-' ? tag.nextStart : tag.end
  const end = match.index + match[0].length
  return {
    ...tag,
    kind: 'raw',
    end,
    nextStart: findDataStart(text, end, options.trimBlocks),
    contentStart,
    contentEnd: match[1] === '-' ? skipWhitespaceBackward(text, contentStart, match.index) : match.index,
  }
}

function skipWhitespaceBackward(text: string, from: number, end: number): number {
  let offset = end
  while (offset > from && /\s/.test(text[offset - 1]!)) offset--
  return offset
}

function findDataEnd(text: string, from: number, start: number, lstripBlocks: boolean): number {
  const modifier = text[start + 2]
  if (modifier === '-') return skipWhitespaceBackward(text, from, start)
  if (!lstripBlocks || modifier === '+') return start
  let offset = start
  while (offset > from && (text[offset - 1] === ' ' || text[offset - 1] === '\t')) offset--
  return offset === 0 || text[offset - 1] === '\n' || text[offset - 1] === '\r' ? offset : start
}

function findDataStart(text: string, end: number, trimBlocks: boolean): number {
  const modifier = text[end - 3]
  if (modifier === '-') {
    let offset = end
    while (offset < text.length && /\s/.test(text[offset]!)) offset++
    return offset
  }
  if (!trimBlocks || modifier === '+') return end
  if (text.startsWith('\r\n', end)) return end + 2
  return text[end] === '\n' || text[end] === '\r' ? end + 1 : end
}
