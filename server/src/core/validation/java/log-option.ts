/** `-Xlog:what:output:decorators:options`, as Java from 9 on reads it. */
import { logDecorators, logTags } from '../../catalog/java-flags.ts'

const levels = /^(?:off|trace|debug|info|warning|error)$/i
const commands = /^(?:help|disable|async)$/i

/** What Java does not understand in the text behind `-Xlog:`; undefined when it takes all. */
export function refusedPartOfLogOption(text: string): string | undefined {
  if (commands.test(text)) return undefined
  const [selections = '', output = '', decorators = '', options = ''] = partsOf(text)
  return (
    listed(selections).find(selection => !isSelection(selection)) ??
    listed(decorators).find(decorator => !logDecorators.has(decorator.toLowerCase())) ??
    (/^(?!file=)[a-z]+=/.test(output) ? output : undefined) ??
    (/^std(?:out|err)$/.test(output) ? undefined : listed(options).find(option => !isOption(option)))
  )
}

/** Colons in quotes belong to a file's name. */
function partsOf(text: string): readonly string[] {
  const parts = ['']
  let isQuoted = false
  for (const letter of text) {
    if (letter === '"') isQuoted = !isQuoted
    if (letter === ':' && !isQuoted) parts.push('')
    else parts[parts.length - 1] += letter
  }
  return parts
}

const listed = (text: string): readonly string[] => (text === '' ? [] : text.split(','))

/** `gc+heap*=debug` */
function isSelection(text: string): boolean {
  const [tags = '', level] = text.split('=')
  if (level !== undefined && !levels.test(level)) return false
  return tags
    .replace(/\*$/, '')
    .split('+')
    .every(tag => logTags.has(tag.toLowerCase()))
}

const isOption = (text: string): boolean =>
  /^(?:filecount=(?:\d{1,3}|1000)|filesize=\d+[kmgt]?|foldmultilines=(?:true|false))$/i.test(text)
