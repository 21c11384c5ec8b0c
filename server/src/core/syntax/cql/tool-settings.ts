/** Finds the options that a file gives a migration tool. It is a text search, which works on any format. */

import { memoize } from '../../cache/memoize.ts'
import type { MigrationToolName, ToolOption } from '../../catalog/migration-tools.ts'
import { migrationToolNames, migrationTools } from '../../catalog/migration-tools.ts'
import { unique } from '../../collections/lists.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'

/** The values that the files give each option. One that they leave out has its default. */
export type ToolOptions = { readonly [O in ToolOption]?: readonly string[] }

/** Stands for a value that the text does not show. */
export const unseenValue = '*'

export interface ToolSettings {
  readonly tool: MigrationToolName
  /** False for a text that may configure the tool for another database. */
  readonly isForCassandra: boolean
  readonly options: ToolOptions
}

const variablePattern = /\{\{[^{}\n]{0,200}\}\}|\$\$?(?:\{[^{}\n]{0,200}\}|\([^()\n]{0,200}\)|\w{1,99})|%[sdv]/g

/** Drops comment lines and replaces variables. `${KEYSPACE:-shop}` becomes its default. */
const toPlainText = (text: string): string =>
  text
    .replace(/^[ \t]{0,99}(?:#|\/\/).*/gm, '')
    .replace(/\$\{\w{1,99}:-?([\w.]{1,99})\}/g, '$1')
    .replace(variablePattern, unseenValue)

/** Selects the lines below `cassandra.migration`, which YAML may spell as two levels. */
function selectOwnSection(text: string): string {
  const parents: { readonly indent: number; readonly key: string }[] = []
  return text
    .split('\n')
    .flatMap(line => {
      const indent = line.search(/\S/)
      if (indent < 0) return []
      while (parents.length > 0 && parents.at(-1)!.indent >= indent) parents.pop()
      const whole = [...parents.map(({ key }) => key), line.trim()].join('.')
      parents.push({ indent, key: line.trim().split(':', 1)[0]!.slice(0, 99) })
      return whole.startsWith('cassandra.migration.') ? whole : []
    })
    .join('\n')
}

export const listToolSettings = memoize(({ path, text: written }: SourceFile): readonly ToolSettings[] => {
  if (!/flyway|migrat/i.test(baseName(path)) && !/flyway|migrat/i.test(written)) return []
  const whole = toPlainText(written)
  return migrationToolNames.flatMap(tool => {
    const { sign, cassandraSign } = migrationTools[tool]
    const text =
      tool === 'cassandra-migration' && /\.(?:ya?ml|properties)$/.test(path) ? selectOwnSection(whole) : whole
    const isForCassandra = cassandraSign.test(text)
    if (!sign.test(`${baseName(path)}\n${text}`)) return []
    if (!isForCassandra && /jdbc:\w|\b(?:postgres(?:ql)?|mysql):\/\//.test(text)) return []
    const options = readOptions(tool, text)
    if (tool === 'golang-migrate') return { tool, isForCassandra, options: addUrlDefaults(options, text) }
    if (tool !== 'Flyway' || !isForCassandra || !/jdbc:cassandra:|cassandra:\/\//.test(text))
      return { tool, isForCassandra, options }
    // `.cql` scripts suggest that the suffix is set out of sight, unless these are Flyway's whole settings.
    return {
      tool,
      isForCassandra,
      options: {
        ...(text.includes('jdbc:cassandra:') && { driver: ['jdbc'] }),
        ...(options.locations && { suffixes: ['.sql'] }),
        ...options,
      },
    }
  })
})

/** A key in properties, YAML, TOML, XML, a URL, a variable, a flag or a call. */
const keyPattern = /(?<![\w./-])-{0,2}([a-z][\w.-]{0,99})["']?[ \t]{0,9}(?:[?:]?=|[:>(])/gi
const listOptions: ReadonlySet<string> = new Set<ToolOption>(['locations', 'keyspace', 'suffixes'])

function readOptions(tool: MigrationToolName, text: string): ToolOptions {
  const found = Array.from(text.matchAll(keyPattern), ({ 0: match, 1: key, index }) => ({
    names: key!.split('.').map(part =>
      part
        .toLowerCase()
        .replace(/[_-]/g, '')
        .replace(/^(?:spring)?flyway/, ''),
    ),
    rest: text.slice(index + match.length, index + match.length + 300),
  }))
  return Object.fromEntries(
    Object.entries(migrationTools[tool].options).flatMap(([option, [keys]]) => {
      const own = found.filter(({ names }) => names.some(name => name !== '' && keys.split(' ').includes(name)))
      const values = own.flatMap(({ rest }) => readValues(rest).slice(0, listOptions.has(option) ? undefined : 1))
      return own.length > 0 ? [[option, unique(values)]] : []
    }),
  )
}

/** Reads `a`, `a,b` or `["a", "b"]` from the start of a text. */
function readValues(text: string): readonly string[] {
  const items = text.split(/[\n&<)\]]/, 1)[0]!.split(',')
  const values = items.map(item => item.replace(/["'[]/g, ' ').trim().split(/\s/, 1)[0]!)
  return values.map(value => (value === '' || value.includes(unseenValue) ? unseenValue : value))
}

/** A URL to which no variable can add an option. */
const closedUrlPattern =
  /^[^/]{1,300}\/(?:\w{1,48}|\*)(?:\?[\w-]{1,40}=[^&]{0,200}(?:&[\w-]{1,40}=[^&]{0,200}){0,20})?$/

/** Each URL of golang-migrate is complete by itself, so an option that it leaves out has its default there. */
function addUrlDefaults(stated: ToolOptions, text: string): ToolOptions {
  const urls = Array.from(text.matchAll(/cassandra:\/\/([^\s"'`]{0,999})(["'`] ?[+*])?/g), ([, url, appended]) => ({
    options: readOptions('golang-migrate', url!.slice(url!.indexOf('?'))),
    keyspace: /^[^/]{1,300}\/(\w{1,48})(?:\?|$)/.exec(url!)?.[1] ?? unseenValue,
    isClosed: !appended && closedUrlPattern.test(url!),
  }))
  const complete = (option: 'multiStatement' | 'level', withoutUrl: readonly string[]): readonly string[] => {
    const fallback = migrationTools['golang-migrate'].options[option]![1]!
    const values = urls.flatMap(({ options, isClosed }) => options[option] ?? (isClosed ? fallback : unseenValue))
    return unique([...(stated[option] ?? []), ...(urls.length > 0 ? values : withoutUrl)])
  }
  // A program can pass a session of its own, which has its own level, and the other options in a struct.
  const inStruct = stated.multiStatement ?? [text.includes('cassandra.Config{') ? 'false' : unseenValue]
  return {
    multiStatement: complete('multiStatement', inStruct),
    level: complete('level', [unseenValue]),
    keyspace: urls.map(({ keyspace }) => keyspace),
  }
}

/** Checks whether a file says something about how migrations run on Cassandra. */
export const configuresTool = (file: SourceFile): boolean =>
  listToolSettings(file).some(
    ({ tool, isForCassandra, options }) =>
      isForCassandra ||
      Object.values(options).some(values => tool === 'Flyway' || values.some(value => value !== unseenValue)),
  )
