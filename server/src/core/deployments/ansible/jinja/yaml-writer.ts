/**
 * Emits YAML like PyYAML does for Ansible's `to_nice_yaml`: block style, quotes only where needed, and long strings
 * folded. Each key and value keeps its span, and an unknown value becomes a placeholder.
 */
import { formatPythonFloat } from './python-format.ts'
import { resolvePyYamlType } from './pyyaml-types.ts'
import {
  concatJinjaStrings,
  createJinjaString,
  isIndeterminateJinjaValue,
  type JinjaStringValue,
  type JinjaValue,
  jinjaUnknownValue,
} from './value.ts'

export interface YamlDumpOptions {
  readonly indent: number
  readonly width: number
  /** Sort keys alphabetically. */
  readonly sortKeys: boolean
}

interface Writer extends YamlDumpOptions {
  readonly parts: JinjaStringValue[]
  column: number
  isSupported: boolean
}

const maxDepth = 30

/** Serializes a list or dictionary. Returns unknown if PyYAML would use a style that is not supported here. */
export function dumpJinjaValueAsYaml(value: JinjaValue, options: YamlDumpOptions): JinjaValue {
  const writer: Writer = { ...options, parts: [], column: 0, isSupported: true }
  if (value.kind !== 'list' && value.kind !== 'dictionary') return jinjaUnknownValue
  if (isScalar(value)) return createJinjaString(`${formatPlainScalar(value)}\n`, value.span)
  writeNode(writer, value, 0, 0)
  return writer.isSupported ? concatJinjaStrings(writer.parts) : jinjaUnknownValue
}

const isScalar = (value: JinjaValue): boolean => {
  if (value.kind === 'list') return value.items.length === 0
  return value.kind === 'dictionary' ? value.entries.size === 0 : true
}

function write(writer: Writer, part: JinjaStringValue): void {
  writer.parts.push(part)
  const lastNewline = part.text.lastIndexOf('\n')
  writer.column = lastNewline < 0 ? writer.column + part.text.length : part.text.length - lastNewline - 1
}

const padToColumn = (writer: Writer, column: number): void =>
  write(writer, createJinjaString(' '.repeat(Math.max(0, column - writer.column))))

/** Writes a block at the given column. Its first line may continue the current line. */
function writeNode(writer: Writer, value: JinjaValue, column: number, depth: number): void {
  if (depth > maxDepth) writer.isSupported = false
  else if (value.kind === 'list') {
    for (const item of value.items) {
      padToColumn(writer, column)
      write(writer, createJinjaString('-'))
      writeItem(writer, item, column, depth)
    }
  } else if (value.kind === 'dictionary') {
    const names = [...value.entries.keys()]
    for (const name of writer.sortKeys ? names.sort() : names) {
      padToColumn(writer, column)
      writeKey(writer, value.keys?.get(name) ?? createJinjaString(name))
      write(writer, createJinjaString(':'))
      writeEntry(writer, value.entries.get(name)!, column, depth)
    }
  }
}

function writeItem(writer: Writer, item: JinjaValue, column: number, depth: number): void {
  if (isScalar(item)) writeLine(writer, item, column)
  else writeNode(writer, item, column + writer.indent, depth + 1)
}

function writeEntry(writer: Writer, value: JinjaValue, column: number, depth: number): void {
  if (isScalar(value)) {
    writeLine(writer, value, column)
    return
  }
  write(writer, createJinjaString('\n'))
  // A list is not indented relative to its key.
  writeNode(writer, value, value.kind === 'list' ? column : column + writer.indent, depth + 1)
}

function writeLine(writer: Writer, value: JinjaValue, column: number): void {
  write(writer, createJinjaString(' '))
  writeScalar(writer, value, column + writer.indent)
  write(writer, createJinjaString('\n'))
}

function writeKey(writer: Writer, key: JinjaValue): void {
  if (key.kind !== 'text' || key.text.length > 120 || /\n/.test(key.text)) {
    if (key.kind !== 'whole' && key.kind !== 'truth') writer.isSupported = false
  }
  writeScalar(writer, key, Number.POSITIVE_INFINITY)
}

const placeholder = '{{ unknown }}'

/**
 * `column` is where the continuation lines of a folded string start. It is infinite if the string must not be folded.
 */
function writeScalar(writer: Writer, value: JinjaValue, column: number): void {
  if (isIndeterminateJinjaValue(value) || value.kind === 'thing' || value.kind === 'routine') {
    write(writer, { kind: 'text', text: placeholder, span: value.span, isPartial: true })
    return
  }
  if (value.kind !== 'text') {
    write(writer, createJinjaString(formatPlainScalar(value), value.span))
    return
  }
  const style = chooseScalarStyle(value.text)
  if (!style) writer.isSupported = false
  else if (style === 'plain' && writer.column + value.text.length <= writer.width) write(writer, value)
  else if (style === 'plain') write(writer, createJinjaString(fold(writer, value.text, column), value.span))
  else {
    const inner = value.text.replaceAll("'", "''")
    write(writer, createJinjaString("'"))
    write(
      writer,
      inner === value.text && writer.column + inner.length <= writer.width
        ? value
        : foldQuoted(writer, inner, column, value),
    )
    write(writer, createJinjaString("'"))
  }
}

const foldQuoted = (writer: Writer, inner: string, column: number, value: JinjaStringValue): JinjaStringValue =>
  createJinjaString(fold(writer, inner, column), value.span)

function formatPlainScalar(value: JinjaValue): string {
  switch (value.kind) {
    case 'whole':
    case 'truth':
      return String(value.value)
    case 'fraction':
      return formatPythonFloat(value.value).replace(/^([^.]*)e/, '$1.0e')
    case 'list':
      return '[]'
    case 'dictionary':
      return '{}'
    default:
      return 'null'
  }
}

/** Folds a string by replacing a space with a line break once the line is full. */
function fold(writer: Writer, value: string, column: number): string {
  if (column === Number.POSITIVE_INFINITY) return value
  let currentColumn = writer.column
  const parts = value.split(/( +)/)
  const isInner = (i: number) => (i > 1 || parts[0] !== '') && (i < parts.length - 2 || parts.at(-1) !== '')
  return parts
    .map((part, i) => {
      const isBreak = i % 2 === 1 && part === ' ' && currentColumn > writer.width && isInner(i)
      currentColumn = isBreak ? column : currentColumn + part.length
      return isBreak ? `\n${' '.repeat(column)}` : part
    })
    .join('')
}

const leadingIndicatorPattern = /^[#,[\]{}&*!|>'"%@`]|^[-?:](?:\s|$)|^(?:---|\.\.\.)/
const innerIndicatorPattern = /:(?:\s|$)|\s#/

/** Returns undefined for a string that needs escapes or contains line breaks. */
function chooseScalarStyle(value: string): 'plain' | 'single' | undefined {
  if (/[^\x20-\x7e\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/.test(value)) return undefined
  if (value === '' || /^ | $/.test(value) || leadingIndicatorPattern.test(value) || innerIndicatorPattern.test(value))
    return 'single'
  return resolvePyYamlType(value) === 'str' ? 'plain' : 'single'
}
