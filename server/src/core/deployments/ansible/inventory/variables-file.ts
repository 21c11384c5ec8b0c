/**
 * Reads variable files (group_vars, host_vars, defaults, vars) as Ansible loads them: YAML 1.1 with `!vault` and
 * `!unsafe`. Each variable is cached by its own text, so editing one variable preserves the identity of the others.
 */

import { memoize } from '../../../cache/memoize.ts'
import { createExcerptFactory, type ExcerptFactory } from '../../../source/excerpt.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import { detectFileEncryption } from '../../../syntax/encrypted-file.ts'
import { parseYamlBoolean, parseYamlInteger } from '../../../syntax/yaml/snake-yaml.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import type { YamlMapping, YamlNode, YamlScalar, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import { resolvePyYamlType } from '../jinja/pyyaml-types.ts'
import {
  createJinjaDict,
  createJinjaInteger,
  createJinjaList,
  createJinjaString,
  type JinjaUnknownValue,
  type JinjaValue,
  jinjaBooleanValue,
  jinjaNoneValue,
  jinjaUnknownValue,
} from '../jinja/value.ts'
import type { FileReader, RepositoryFiles } from '../plays/repository.ts'
import { followsVaultConvention, vaultPrefix } from './vault-convention.ts'

export interface AnsibleVariableSet {
  readonly values: ReadonlyMap<string, JinjaValue>
  /** The value of every other variable, if the source cannot be read and so may set any variable. */
  readonly fallback?: JinjaUnknownValue | undefined
  /** Limits `fallback` to the variables with this prefix. */
  readonly fallbackPrefix?: string
}

export const noVariables: AnsibleVariableSet = { values: new Map() }

/** Looks up a variable in sets that are ordered from highest to lowest precedence. */
export function findVariable(sets: readonly AnsibleVariableSet[], name: string): JinjaValue | undefined {
  for (const { values, fallback, fallbackPrefix = '' } of sets) {
    const value = values.get(name) ?? (name.startsWith(fallbackPrefix) ? fallback : undefined)
    if (value) return value
  }
  return undefined
}

/** Creates the value of a variable that a source may or may not set. */
export const createUncertainValue = (gaps: readonly SkippedInput[]): JinjaUnknownValue => ({
  kind: 'unknown',
  maybeUndefined: 'file',
  gaps,
})

/** Creates the variables of a source that cannot be read. `cause` is a clause that says why. */
export function createUnreadableVariables(span: Span, cause: string): AnsibleVariableSet {
  const reason = `${cause}, so every Ansible variable that it could override is unknown.`
  return { values: new Map(), fallback: createUncertainValue([{ span, reason }]) }
}

/** Converts the value of a `vars` keyword. */
export function toVariableSet(node: YamlNode | undefined): AnsibleVariableSet {
  if (!node || isNull(node)) return noVariables
  // Older versions of Ansible also accept a list of mappings.
  const mappings = node.kind === 'sequence' ? node.items : [node]
  if (!mappings.every(item => item?.kind === 'mapping'))
    return createUnreadableVariables(node.span, '`vars` is not a mapping here')
  const entries = mappings.flatMap(mapping => mapping.entries)
  return { values: new Map(entries.map(({ key, value }) => [key.text, toJinjaValue(value)])) }
}

export const isUtf16 = ({ encoding }: SourceFile): boolean => encoding?.startsWith('utf-16') === true

export function readVariablesFile(file: SourceFile, reader: FileReader): AnsibleVariableSet {
  const { cache } = reader
  const isConventionalVault = followsVaultConvention(file, reader)
  return cache.getOrCompute(`variables ${file.path}`, [file, isConventionalVault], () => {
    const start = createSpan(file, 0, 0)
    if (isConventionalVault) {
      const reason = 'This file is encrypted, so the settings that depend on its variables are unknown.'
      return {
        values: new Map(),
        fallback: createUncertainValue([{ span: start, reason }]),
        fallbackPrefix: vaultPrefix,
      }
    }
    if (detectFileEncryption(file.text)) return createUnreadableVariables(start, 'This file is encrypted')
    if (isUtf16(file))
      return createUnreadableVariables(start, 'This file is saved as UTF-16, which Ansible cannot read')
    const { root, problem } = parseAnsibleYaml(file)
    if (problem) return createUnreadableVariables(problem.span, 'This file has a syntax error')
    if (!root || isNull(root)) return noVariables
    if (root.kind !== 'mapping') return createUnreadableVariables(start, 'This file is not a mapping of variables')
    return { values: readVariableMapping(root, createExcerptFactory(file, cache)) }
  })
}

/** Reads the files of a group or host by their key in `AnsibleFiles.variables`. */
export const readKeyedVariables = (key: string, reader: FileReader): readonly AnsibleVariableSet[] =>
  reader.ask(listVariableFiles, key).map(file => readVariablesFile(file, reader))

const listVariableFiles = ({ variables }: RepositoryFiles, key: string): readonly SourceFile[] =>
  variables.get(key) ?? []

const isNull = (node: YamlNode): boolean => node.kind === 'scalar' && /^(?:|~|null)$/.test(node.text.trim())

/** Reads the variables of a mapping. The last of several entries with the same name wins. */
export function readVariableMapping(mapping: YamlMapping, excerpt: ExcerptFactory): ReadonlyMap<string, JinjaValue> {
  const values = new Map<string, JinjaValue>()
  for (const { key, value, span } of mapping.entries) {
    const { start, end } = span
    const startsAtKey = key.span.file === span.file && key.span.start === start
    const isSelfContained = startsAtKey && !/(?:^|[\s[{,:-])[*&][\w-]|<<\s*:/.test(span.file.text.slice(start, end))
    // An alias depends on an anchor elsewhere in the file, so it cannot be parsed as an excerpt.
    values.set(key.text, isSelfContained ? parseExcerptValue(excerpt(start, end)) : toJinjaValue(value))
  }
  return values
}

const parseExcerptValue = memoize((excerpt: SourceFile): JinjaValue => {
  const { root } = parseAnsibleYaml(excerpt)
  return root?.kind === 'mapping' ? toJinjaValue(root.entries[0]?.value) : jinjaNoneValue
})

/** Converts a YAML node to the value that Ansible loads. */
export function toJinjaValue(node: YamlNode | undefined): JinjaValue {
  if (!node) return jinjaNoneValue
  return node.kind === 'scalar' ? convertScalar(node) : convertCollection(node)
}

/** Memoized, so that a collection is converted once however many aliases refer to it. */
const convertCollection = memoize((node: YamlMapping | YamlSequence): JinjaValue => {
  const value = convertItems(node)
  const reason = 'This value is too large or too deeply nested to evaluate, so it is unknown.'
  return value.kind === 'unknown' ? { ...value, gaps: [{ span: node.span, reason }] } : value
})

function convertItems(node: YamlMapping | YamlSequence): JinjaValue {
  if (node.kind === 'sequence') return createJinjaList(node.items.map(toJinjaValue), node.span)
  const entries = new Map<string, JinjaValue>()
  const keys = new Map<string, JinjaValue>()
  for (const { key, value } of node.entries) {
    keys.set(key.text, key.style === 'plain' ? convertScalar(key) : convertString(key))
    entries.set(key.text, toJinjaValue(value))
  }
  return createJinjaDict(entries, keys, node.span)
}

function convertScalar(scalar: YamlScalar): JinjaValue {
  const { style, tag, span } = scalar
  if (tag === '!vault' || tag === '!vault-encrypted') return { ...jinjaUnknownValue, span }
  if (tag === '!unsafe') return createJinjaString(scalar.text, getContentSpan(scalar))
  return style === 'plain' && tag !== '!!str' ? convertPlainScalar(scalar) : convertString(scalar)
}

function convertPlainScalar(scalar: YamlScalar): JinjaValue {
  const { text, span } = scalar
  switch (resolvePyYamlType(text)) {
    case 'float':
      return { kind: 'fraction', value: Number(text.replaceAll('_', '')), span }
    case 'special':
      return text === '=' ? convertString(scalar) : { ...jinjaUnknownValue, span }
    case 'bool':
      return jinjaBooleanValue(parseYamlBoolean(text) ?? false, span)
    case 'null':
      return { ...jinjaNoneValue, span }
    case 'int': {
      const number = parseYamlInteger(text)
      return number === undefined ? { ...jinjaUnknownValue, span } : createJinjaInteger(number, span)
    }
    case 'timestamp':
      // A date renders as it was written, but a time does not.
      return text.length === 10 ? convertString(scalar) : { ...jinjaUnknownValue, span }
    default:
      return convertString(scalar)
  }
}

/**
 * Returns a template if the text contains Jinja syntax, which Ansible renders on access, and a plain string otherwise.
 */
export function toJinjaStringOrTemplate(text: string, span: Span): JinjaValue {
  if (!/\{[{%#]/.test(text)) return createJinjaString(text, span)
  const isExact = span.end - span.start === text.length && span.file.text.startsWith(text, span.start)
  return { kind: 'template', text, span, isExact }
}

const convertString = (scalar: YamlScalar): JinjaValue => toJinjaStringOrTemplate(scalar.text, getContentSpan(scalar))

/** Returns the span of a scalar's content if the content appears verbatim, and of the whole scalar otherwise. */
function getContentSpan({ text, span, style }: YamlScalar): Span {
  if (style !== 'single-quoted' && style !== 'double-quoted') return span
  const inner = createSpan(span.file, span.start + 1, Math.max(span.start + 1, span.end - 1))
  return span.file.text.startsWith(text, inner.start) && inner.end - inner.start === text.length ? inner : span
}
