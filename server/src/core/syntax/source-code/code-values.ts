/** Reads the value that source code gives to one setting of a driver. */

import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Located, located, type Span } from '../../source/span.ts'
import { type Code, findLastGroup, findPlainString, joinTokens, listItems, type TokenRange } from './call-arguments.ts'
import { type ResolvedValue, resolveValue } from './constants.ts'
import { findRetryPolicyName, isProgrammaticLoader } from './driver-policies.ts'
import type { DriverSetting } from './driver-table.ts'
import type { ProgrammingLanguage } from './languages.ts'
import { readLevelName } from './level-names.ts'
import { findLevelSource, type LevelSource } from './level-sources.ts'
import { findInjectedProperty } from './spring-values.ts'

export interface CodeValue {
  readonly setting: DriverSetting
  /** The whole expression. A list of hosts has one value for each item. */
  readonly span: Span
  /** The contents of a string, a number, or a consistency level as CQL spells it. Undefined if it is computed. */
  readonly literal?: Located<string> | undefined
  /** The environment variable that supplies the value. `literal` is then its default. */
  readonly variable?: string | undefined
  /** The placeholder of the Spring property that supplies the value. */
  readonly property?: string | undefined
  /** Where a computed level comes from. It is `table` for a list of all levels, from which the code chooses. */
  readonly source?: LevelSource | 'table' | undefined
  /** The port that is written beside a host. */
  readonly port?: CodeValue | undefined
  /** Set for a level that only such statements can get. */
  readonly onlyFor?: 'reads' | 'writes' | undefined
}

export const isLevelSetting = ({ setting }: Pick<CodeValue, 'setting'>): boolean => /level$/i.test(setting)

export interface CodeFile extends Code {
  readonly file: SourceFile
  readonly language: ProgrammingLanguage
}

export const toSpan = ({ file, tokens }: CodeFile, { first, end }: TokenRange): Span =>
  createSpan(file, tokens[first]!.start, tokens[end - 1]!.end)

export function readValues(code: CodeFile, setting: DriverSetting, range: TokenRange): readonly CodeValue[] {
  const span = toSpan(code, range)
  if (setting === 'hosts') return readHosts(code, range, 0).map(host => ({ ...host, span }))
  const value = resolveValue(code, range)
  if (setting === 'options') {
    const text = joinTokens(code, value)
    const isWritten = /^[[{]/.test(text) && (value.first === range.first || !/\.\.\.|\*\*/.test(text))
    return isWritten || isProgrammaticLoader(code, range) ? [] : [{ setting, span }]
  }
  if (setting === 'retryPolicy' || setting === 'localLevels') {
    const text = setting === 'retryPolicy' ? findRetryPolicyName(code, range) : readFlag(code, value)
    return [{ setting, span, literal: text === undefined ? undefined : located(text, span) }]
  }
  if (!isLevelSetting({ setting })) return [{ setting, span, ...readLiteral(code, value) }]
  const level = readLevelName(code, value)
  const literal = level === undefined ? undefined : located(level, toSpan(code, value))
  const origin = literal ? {} : { source: findLevelSource(code, range), property: findInjectedProperty(code, range) }
  return [{ setting, span, literal, variable: value.variable, ...origin }]
}

/** Driver 3 has a call without an argument in place of `true`. */
function readFlag(code: CodeFile, value: ResolvedValue): string | undefined {
  const text = joinTokens(code, value)
  if (text.startsWith('allowRemoteDCs')) return 'true'
  return value.variable === undefined && (text === 'true' || text === 'false') ? text : undefined
}

function readLiteral(
  code: CodeFile,
  { first, end, variable }: ResolvedValue,
): Pick<CodeValue, 'literal' | 'variable' | 'property'> {
  const { tokens, file } = code
  const token = end - first === 1 ? tokens[first] : undefined
  const contents = /^\d{1,5}$/.test(token?.text ?? '') ? token : findPlainString(token)
  const span = contents && contents.end > contents.start ? createSpan(file, contents.start, contents.end) : undefined
  return {
    literal: span && located(getSpanText(span), span),
    variable,
    property: findInjectedProperty(code, { first, end }),
  }
}

/** What may precede the brackets of a literal list or address. */
const hostListPattern =
  /^(?:|\[\]string|(?:List|Set)\.of|Arrays\.asList|Collections\.singleton(?:List)?|listOf|(?:new )?InetSocketAddress(?:\.createUnresolved)?)$/
const maxListDepth = 3

function readHosts(code: CodeFile, written: TokenRange, depth: number): readonly Omit<CodeValue, 'span'>[] {
  const range = resolveValue(code, written)
  const value = { setting: 'hosts', ...readLiteral(code, range) } as const
  const open = findLastGroup(code, range)
  if (open === undefined || depth > maxListDepth) return [value]
  const prefix = code.source.slice(code.tokens[range.first]!.start, code.tokens[open]!.start)
  const items = listItems(code, open).filter(({ first, end }) => end > first)
  const [host, port] = items
  if (!host || !hostListPattern.test(prefix)) return [value]
  if (prefix.includes('InetSocketAddress') || (depth > 0 && prefix === ''))
    return [
      port
        ? { ...value, ...readLiteral(code, resolveValue(code, host)), port: readValues(code, 'port', port)[0] }
        : value,
    ]
  return items
    .flatMap(item => readHosts(code, item, depth + 1))
    .map(item => ({ ...item, variable: range.variable ?? item.variable }))
}
