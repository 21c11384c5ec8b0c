/** Writes the calls of Spring Data's keyspace builder as the CREATE KEYSPACE statements that they send. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { concatMappedText, createComputedMappedText, type MappedText } from '../../source/mapped-text.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { isSpringConfigName } from '../../syntax/client-config.ts'
import {
  type Code,
  createCode,
  findLastGroup,
  getText,
  listCodeArguments,
  listItems,
  readString,
  type TokenRange,
} from '../../syntax/source-code/call-arguments.ts'
import { isConditional } from '../../syntax/source-code/conditions.ts'
import { resolveValue } from '../../syntax/source-code/constants.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { tokenizeSourceCode } from '../../syntax/source-code/source-lexer.ts'
import { findInjectedProperty, getPropertyKey, resolveGetter } from '../../syntax/source-code/spring-values.ts'
import { parseSpringFile, toUniformName } from '../../syntax/spring/spring-documents.ts'
import { maxStatementsPerFile } from './keyspace-statement.ts'
import { createCqlPlaceholder } from './placeholders.ts'

/** Returns the value of a property's placeholder, or undefined if the files do not show one. */
type PropertyLookup = (placeholder: string) => string | undefined

const getCode = memoize((file: SourceFile): Code | undefined => {
  const language = detectProgrammingLanguage(file.path)
  const hasBuilder = language && file.text.includes('springframework.data.cassandra.core.cql.keyspace')
  return hasBuilder ? createCode(file.text, tokenizeSourceCode(file.text, language)) : undefined
})

export function findBuiltKeyspaces(file: SourceFile, files: ReadonlyMap<string, SourceFile>): readonly MappedText[] {
  const code = getCode(file)
  if (!code) return []
  const places = ['CreateKeyspaceSpecification', 'SpecificationBuilder'].map(owner => `${owner}.createKeyspace()`)
  const isImported = /\.keyspace\.\w{1,40}\.createKeyspace[;\r\n]/.test(file.text)
  const builder = { code, file, lookUp: (placeholder: string) => lookUpProperty(placeholder, file, files) }
  const chains = listCodeArguments(code, new Set(isImported ? ['.createKeyspace()'] : places))
  const calls = code.tokens.flatMap(({ text }, index) => (isReplicationCall(text) ? index : []))
  const isIn = (index: number, { first, end }: TokenRange) => first <= index && index < end
  return chains.slice(0, maxStatementsPerFile).map(chain => {
    // A call on a variable, such as `specification.withSimpleReplication(3)`, may be for any of the keyspaces.
    const own = calls.filter(call => isIn(call, chain) || !chains.some(other => isIn(call, other)))
    const [call] = own
    const isCertain =
      own.length === 1 &&
      (isIn(call!, chain) ||
        (chains.length === 1 && !isConditional(file.text, code.tokens[call!]!.start, code.tokens[chain.first]!.start)))
    return writeStatement(builder, chain.first, isCertain ? call : undefined)
  })
}

const isReplicationCall = (name: string): boolean =>
  name === 'withSimpleReplication' || name === 'withNetworkReplication'

interface Builder {
  readonly code: Code
  readonly file: SourceFile
  readonly lookUp: PropertyLookup
}

type Part = string | MappedText

function writeStatement(builder: Builder, create: number, call: number | undefined): MappedText {
  const { code } = builder
  const join = (parts: readonly Part[], at: number): MappedText =>
    concatMappedText(
      parts.map(part =>
        typeof part === 'string' ? createComputedMappedText(part, toSpan(builder, { first: at, end: at + 1 })) : part,
      ),
    )
  const [name = { first: create, end: create + 1 }] = listItems(code, create + 1)
  const map = call === undefined ? undefined : writeMap(builder, call)
  const replication = map ? join(map, call!) : createCqlPlaceholder('replication', toSpan(builder, name))
  return join(
    ['CREATE KEYSPACE IF NOT EXISTS ', writeValue(builder, name), ' WITH replication = ', replication],
    create,
  )
}

function writeMap(builder: Builder, call: number): readonly Part[] | undefined {
  const { code } = builder
  const items = listItems(code, call + 1)
  if (getText(code, call) === 'withSimpleReplication')
    return ["{'class': 'SimpleStrategy', 'replication_factor': ", items[0] ? writeValue(builder, items[0]) : '1', '}']
  const pairs = items.map(item => {
    const open = findLastGroup(code, resolveValue(code, item))
    return open !== undefined && ['of', 'dcr'].includes(getText(code, open - 1)) ? listItems(code, open) : []
  })
  if (pairs.length === 0 || pairs.some(({ length }) => length !== 2)) return undefined
  const entries = pairs.flatMap(([name, rf]) => [", '", writeValue(builder, name!), "': ", writeValue(builder, rf!)])
  return ["{'class': 'NetworkTopologyStrategy'", ...entries, '}']
}

const toSpan = ({ code: { tokens }, file }: Builder, { first, end }: TokenRange): Span =>
  createSpan(file, tokens[first]!.start, tokens[Math.max(first, end - 1)]!.end)

function writeValue(builder: Builder, range: TokenRange): MappedText {
  const { code, lookUp } = builder
  const span = toSpan(builder, range)
  const { first, end, variable } = resolveGetter(code, range)
  const property = findInjectedProperty(code, range)
  const literal =
    end === first + 1 && !variable
      ? (readString(code, first) ?? /^(\d{1,3})[lL]?$/.exec(getText(code, first))?.[1])
      : undefined
  const value = (property === undefined ? literal : lookUp(property)) ?? ''
  return /^[\w-]{1,48}$/.test(value)
    ? createComputedMappedText(value, span)
    : createCqlPlaceholder(getSpanText(span), span)
}

/** A property is known if all profiles of its module agree on it, and no other file may pass another value. */
function lookUpProperty(
  placeholder: string,
  file: SourceFile,
  files: ReadonlyMap<string, SourceFile>,
): string | undefined {
  const key = getPropertyKey(placeholder)
  const module = `${file.path.split('src/main/', 1)[0]}src/main/`
  const variables = [key, key.replaceAll('-', '')].map(name => name.toUpperCase().replace(/[.-]/g, '_'))
  const values: string[] = []
  let hasMainValue = false
  for (const other of files.values()) {
    if (other.path.includes('src/test/') || detectProgrammingLanguage(other.path)) continue
    if (!isSpringConfigName(other.path) || !other.path.startsWith(module)) {
      if ([...variables, key].some(name => other.text.includes(name))) return undefined
      continue
    }
    for (const [index, document] of parseSpringFile(other).documents.entries())
      for (const { text } of document.filter(({ name }) => toUniformName(name) === toUniformName(key))) {
        values.push(text.trim())
        hasMainValue ||= index === 0 && !baseName(other.path).includes('-')
      }
  }
  const fallback = placeholder.slice(key.length + 3, -1)
  const [value, second] = unique(hasMainValue || fallback === '' ? values : [...values, fallback])
  return second === undefined && placeholder.indexOf('}') === placeholder.length - 1 ? value : undefined
}
