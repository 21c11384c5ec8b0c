/** Finds the slips in YAML, WireGuard files and JVM options. */

import { unique } from '../../collections/lists.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { parseWireGuard } from '../../syntax/wireguard/parser.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import { parseToolYaml } from '../../syntax/yaml/tool-yaml.ts'
import { yamlDialects } from '../../syntax/yaml/tool-yaml-dialects.ts'
import type { YamlProblem } from '../../syntax/yaml/yaml-problem.ts'
import { validateJavaOption } from '../java/java-option.ts'
import { findWgQuickUpErrors } from '../wireguard/wg-quick-up.ts'
import { correctFile, correctSlip, getLineSpan, listRewrites, type Rewrite, type Slip } from './slip.ts'

const yamlRewrites: readonly Rewrite[] = [
  [/^[ -]{0,40}[\w.]{1,99}:()[^\s:]/d, ' '],
  [/^ {0,40}-()[a-z"']/di, ' '],
  [/^[ -]{0,40}[\w.]{1,99}( ?= ?)/d, ': '],
  [/^[ -]{0,40}[\w.]{1,99}() [^\s:]{1,200}$/d, ':'],
  [/^[ -]{0,40}[\w.]{1,99}() ["']/d, ':'],
  [/^[ -]{0,40}[\w.]{1,99}()$/d, ':'],
  [/^[^'"#]{1,200}'[^'\]}]{0,500}()[\]}]?$/d, "'"],
  [/^[^'"#]{1,200}"[^"\]}]{0,500}()[\]}]?$/d, '"'],
  [/^[^[#]{1,200}\[[^\]#]{0,500}()$/d, ']'],
  [/^[^{#]{1,200}\{[^}#]{0,500}()$/d, ' }'],
  [/["']() ["']/d, ','],
  [/(\u00a0)/dg, ' '],
]

/** An unclosed quote is noticed only at the next quote, which may be in a comment far below. */
const maxLinesBack = 100
/** Each attempt parses the file again. */
const maxYamlAttempts = 8
const maxYamlLength = 300_000

type YamlReader = 'cassandra' | keyof typeof yamlDialects

const isReadable = (file: SourceFile, reader: YamlReader): boolean =>
  reader === 'cassandra'
    ? parseCassandraYaml(file).problems.length === 0
    : !parseToolYaml(file, yamlDialects[reader]).problem

/** Finds the slip at or above a syntax error, if it is the only one in the file. */
export function findYamlSlip({ kind, span: error }: YamlProblem, reader: YamlReader): Slip | undefined {
  const { file } = error
  // A repeated key is valid syntax. An edit nearby could only move it to another mapping.
  if (kind === 'duplicate-key' || file.text.length > maxYamlLength) return undefined
  const above = [getLineSpan(error)]
  while (above.length < maxLinesBack && above.at(-1)!.start > 0)
    above.push(getLineSpan({ ...error, start: above.at(-1)!.start - 1 }))
  const lines = above.filter(line => /^[^#]/.test(getSpanText(line).trim()))
  return [...lines.flatMap(line => listRewrites(line, yamlRewrites)), ...listIndentations(lines)]
    .slice(0, maxYamlAttempts)
    .find(slip => isReadable(correctFile(file, slip), reader))
}

/** Aligns the line of the error, or the one before it, with the keys above. The smallest shift comes first. */
function listIndentations(lines: readonly Span[]): readonly Slip[] {
  const measure = (line: Span, pattern: RegExp) => Math.max(0, getSpanText(line).search(pattern))
  // A line without a key would become valid as the continuation of a value.
  if (!lines[0] || !/^\s{0,99}(?:- |[\w.-]{1,99}:(?: |$))/.test(getSpanText(lines[0]))) return []
  return lines.slice(0, 2).flatMap((line, index) => {
    const span = createSpan(line.file, line.start, line.start + measure(line, /\S/))
    const own = getSpanText(span).replaceAll('\t', '    ').length
    const columns = lines.slice(index + 1, index + 4).flatMap(other => [measure(other, /[^ -]/), measure(other, /\S/)])
    return unique([...columns, 0, own])
      .filter(column => ' '.repeat(column) !== getSpanText(span))
      .sort((a, b) => Math.abs(a - own) - Math.abs(b - own))
      .slice(0, 3)
      .map((column): Slip => [{ span, newText: ' '.repeat(column) }])
  })
}

/** Finds a missing space in a value that is still valid YAML, as in `- seeds:"db1"`. */
export function findSpaceSlip({ file, start, end }: Span): Slip | undefined {
  for (let offset = start; offset < end; offset = file.text.indexOf('\n', offset) + 1 || end) {
    const [slip] = listRewrites(getLineSpan({ file, start: offset, end }), yamlRewrites.slice(0, 2))
    if (slip) return slip
  }
  return undefined
}

const wireGuardRewrites: readonly Rewrite[] = [
  [/^\s{0,40}[a-z]{1,30}() \S/di, ' ='],
  [/^\s{0,40}()[a-z]{1,30}\]/di, '['],
  [/([;,])$/d, ''],
  [/(["'])/dg, ''],
  [/(\\)/dg, '/'],
  [/(;)/dg, ','],
  [/[\da-f]() {1,9}[\da-f]/dgi, ','],
  [/^\s{0,40}Endpoint.{1,300}\w([ ;,])\d{1,5}$/di, ':'],
  [/^\s{0,40}Endpoint ?= ?\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}(\.)\d{1,5}$/di, ':'],
  [/Key ?= ?[\w+/]{43}()$/d, '='],
]

/** Each attempt parses the file again, so this limits its length times the number of its errors. */
const maxWireGuardWork = 4_000_000

const listWireGuardErrors = (parsed: ParsedWireGuard): readonly { readonly span: Span }[] => [
  ...parsed.errors,
  ...findWgQuickUpErrors(parsed),
]

export function findWireGuardSlip(error: Span, parsed: ParsedWireGuard): Slip | undefined {
  if (listWireGuardErrors(parsed).length * error.file.text.length > maxWireGuardWork) return undefined

  const line = getLineSpan(error)
  return listRewrites(line, wireGuardRewrites).find(slip => {
    const errors = listWireGuardErrors(parseWireGuard(correctFile(error.file, slip)))
    const end = line.start + correctSlip(line, slip).length
    return errors.every(({ span }) => span.start < line.start || span.start > end)
  })
}

const javaRewrites: readonly Rewrite[] = [
  [/^-X(?:m[xsn]|ss)([ =:]{1,3})\d/d, ''],
  [/^-Xm[xsn]\d{1,2}()$/d, 'G'],
  [/^-Xm[xsn]\d{3,5}()$/d, 'M'],
  [/^-X(xm)\d/d, 'mx'],
  [/^-X(sm)\d/d, 'ms'],
  [/^-(-)[XD]/d, ''],
  [/^-X():/d, 'X'],
  [/^-XX()[^:]/d, ':'],
  [/^-XX:()\w{1,99}$/d, '+'],
  [/^-XX:( )/d, ''],
  [/^-XX:\w{1,99}( ?= | =|[ :])\w/d, '='],
]

export function findJavaOptionSlip(option: Span, javaVersions: readonly number[]): Slip | undefined {
  const line = getLineSpan(option)
  const preceding = { ignoresUnknown: false, unlocked: new Set<never>() }
  return listRewrites(line, javaRewrites).find(
    slip => !validateJavaOption(correctSlip(line, slip), javaVersions, preceding),
  )
}
