/** Validates `-Xlog:what:output:decorators:options` as Java 9 and later parse it. */
import { xlogDecorators, xlogTags } from '../../catalog/java-flags.ts'

const levelPattern = /^(?:off|trace|debug|info|warning|error)$/i
const commandPattern = /^(?:help|disable|async)$/i

/** Finds the part of the text after `-Xlog:` that Java rejects. Returns undefined if the text is valid. */
export function findInvalidXlogPart(text: string): string | undefined {
  if (commandPattern.test(text)) return undefined
  const [selections = '', output = '', decorators = '', options = ''] = splitAtColons(text)
  return (
    splitList(selections).find(selection => !isValidSelection(selection)) ??
    splitList(decorators).find(decorator => !xlogDecorators.has(decorator.toLowerCase())) ??
    (/^(?!file=)[a-z]+=/.test(output) ? output : undefined) ??
    (/^std(?:out|err)$/.test(output) ? undefined : splitList(options).find(option => !isValidOutputOption(option)))
  )
}

/** Splits the text at colons, except inside quotes, where a colon is part of a file name. */
function splitAtColons(text: string): readonly string[] {
  const parts = ['']
  let isQuoted = false
  for (const char of text) {
    if (char === '"') isQuoted = !isQuoted
    if (char === ':' && !isQuoted) parts.push('')
    else parts[parts.length - 1] += char
  }
  return parts
}

const splitList = (text: string): readonly string[] => (text === '' ? [] : text.split(','))

/** Validates a selection such as `gc+heap*=debug`. */
function isValidSelection(text: string): boolean {
  const [tags = '', level] = text.split('=')
  if (level !== undefined && !levelPattern.test(level)) return false
  return tags
    .replace(/\*$/, '')
    .split('+')
    .every(tag => xlogTags.has(tag.toLowerCase()))
}

const isValidOutputOption = (text: string): boolean =>
  /^(?:filecount=(?:\d{1,3}|1000)|filesize=\d+[kmgt]?|foldmultilines=(?:true|false))$/i.test(text)
