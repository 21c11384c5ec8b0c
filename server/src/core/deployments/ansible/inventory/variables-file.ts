/**
 * Files of variables (group_vars, host_vars, defaults, vars) as Ansible loads them: YAML 1.1 with `!vault` and
 * `!unsafe`. Each variable is remembered by its own text, so that an edit of one leaves the others the same.
 */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { memo } from '../../../cache/memo.ts'
import { type Excerpts, excerptsOf } from '../../../source/excerpt.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { type Span, spanOf } from '../../../source/span.ts'
import { readBoolean, readInteger } from '../../../syntax/yaml/snake-yaml.ts'
import { parseYamlDocument } from '../../../syntax/yaml/yaml-document.ts'
import type { YamlMapping, YamlNode, YamlScalar, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { plainType } from '../jinja/python-yaml.ts'
import { dictionary, list, nothing, text, truth, unknownValue, type Value, whole } from '../jinja/value.ts'

export interface Variables {
  readonly values: ReadonlyMap<string, Value>
  /** Encrypted, or no mapping: any variable may be set there. */
  readonly isClosed: boolean
}

const isEncrypted = (file: SourceFile): boolean => file.text.startsWith('$ANSIBLE_VAULT')

export function readVariables(file: SourceFile, cache: GenerationalCache): Variables {
  return cache.getOrCompute(`variables ${file.path}`, [file], () => {
    if (isEncrypted(file)) return { values: new Map(), isClosed: true }
    const { root } = parseYamlDocument(file)
    if (root?.kind !== 'mapping') return { values: new Map(), isClosed: root !== undefined && !isNull(root) }
    return { values: valuesOf(root, excerptsOf(file, cache)), isClosed: false }
  })
}

const isNull = (node: YamlNode): boolean => node.kind === 'scalar' && node.text.trim() === ''

/** Names and values of a mapping, the last of each name. */
export function valuesOf(mapping: YamlMapping, excerpt: Excerpts): ReadonlyMap<string, Value> {
  const values = new Map<string, Value>()
  for (const { key, value, span } of mapping.entries) {
    const { start, end } = span
    const isOwn = key.span.file === span.file && key.span.start === start
    const part = isOwn && !/(?:^|[\s[{,:-])[*&][\w-]|<<\s*:/.test(span.file.text.slice(start, end))
    // An alias needs what it names, which stands elsewhere.
    values.set(key.text, part ? valueOfExcerpt(excerpt(start, end)) : valueOfNode(value))
  }
  return values
}

const valueOfExcerpt = memo((excerpt: SourceFile): Value => {
  const { root } = parseYamlDocument(excerpt)
  return root?.kind === 'mapping' ? valueOfNode(root.entries[0]?.value) : nothing
})

/** What a node of a file of variables means to Ansible. */
export function valueOfNode(node: YamlNode | undefined): Value {
  if (!node) return nothing
  return node.kind === 'scalar' ? scalarValue(node) : valueOfCollection(node)
}

/** Once for each, however many aliases name it. */
const valueOfCollection = memo((node: YamlMapping | YamlSequence): Value => {
  if (node.kind === 'sequence') return list(node.items.map(valueOfNode), node.span)
  const entries = new Map<string, Value>()
  const keys = new Map<string, Value>()
  for (const { key, value } of node.entries) {
    keys.set(key.text, key.style === 'plain' ? scalarValue(key) : textValue(key))
    entries.set(key.text, valueOfNode(value))
  }
  return dictionary(entries, keys, node.span)
})

function scalarValue(scalar: YamlScalar): Value {
  const { style, tag, span } = scalar
  if (tag === '!vault' || tag === '!vault-encrypted') return { ...unknownValue, at: span }
  if (tag === '!unsafe') return text(scalar.text, exactSpan(scalar))
  return style === 'plain' && tag !== '!!str' ? plainValue(scalar) : textValue(scalar)
}

function plainValue(scalar: YamlScalar): Value {
  const { text: written, span } = scalar
  switch (plainType(written)) {
    case 'float':
      return { kind: 'fraction', value: Number(written.replaceAll('_', '')), at: span }
    case 'special':
      return written === '=' ? textValue(scalar) : { ...unknownValue, at: span }
    case 'bool':
      return truth(readBoolean(written) ?? false, span)
    case 'null':
      return { ...nothing, at: span }
    case 'int': {
      const number = readInteger(written)
      return number === undefined ? { ...unknownValue, at: span } : whole(number, span)
    }
    case 'timestamp':
      // A day is written as it was; a time is not.
      return written.length === 10 ? textValue(scalar) : { ...unknownValue, at: span }
    default:
      return textValue(scalar)
  }
}

/** What Ansible fills in when it is read, or a text as it is. */
export function textOrTemplate(written: string, at: Span): Value {
  if (!/\{[{%#]/.test(written)) return text(written, at)
  const isExact = at.end - at.start === written.length && at.file.text.startsWith(written, at.start)
  return { kind: 'template', text: written, at, isExact }
}

const textValue = (scalar: YamlScalar): Value => textOrTemplate(scalar.text, exactSpan(scalar))

/** The characters alone where they stand as they are, else the whole scalar. */
function exactSpan({ text: written, span, style }: YamlScalar): Span {
  if (style !== 'single-quoted' && style !== 'double-quoted') return span
  const inner = spanOf(span.file, span.start + 1, Math.max(span.start + 1, span.end - 1))
  return span.file.text.startsWith(written, inner.start) && inner.end - inner.start === written.length ? inner : span
}
