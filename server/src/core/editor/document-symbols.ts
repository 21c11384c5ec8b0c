/** Outline of a file: which feature answers for which kind of file. */

import { isSecretValue, sentenceWithoutSecrets } from '../source/hidden-secret.ts'
import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlMapping, YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { settingsSymbols } from './cassandra-yaml/symbols.ts'
import { cqlSymbolsOf } from './cql/symbols.ts'
import type { DocumentSymbol } from './editor-types.ts'
import { wireguardSymbolsOf } from './wireguard/annotations.ts'

export function documentSymbolsOf(snapshot: Snapshot, path: string): readonly DocumentSymbol[] {
  const parsed = snapshot.parsed.get(path)
  return parsed ? symbolsOf(parsed, snapshot).map(symbolWithoutSecrets) : []
}

/** A key may be pasted where a name belongs. */
function symbolWithoutSecrets(symbol: DocumentSymbol): DocumentSymbol {
  const { name, detail, children } = symbol
  return {
    ...symbol,
    name: sentenceWithoutSecrets(name),
    ...(detail !== undefined && { detail: sentenceWithoutSecrets(detail) }),
    children: children.map(symbolWithoutSecrets),
  }
}

function symbolsOf(parsed: ParsedFile, snapshot: Snapshot): readonly DocumentSymbol[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
      return settingsSymbols(parsed)
    case 'wireguard':
      return wireguardSymbolsOf(parsed, snapshot)
    case 'foretell-yaml':
      return parsed.root ? mappingSymbols(parsed.root, 0) : []
    case 'rackdc':
    case 'topology':
      return parsed.entries.map(({ key, value, keySpan, span }) => ({
        name: key,
        kind: parsed.kind === 'topology' ? 'node' : 'setting',
        span,
        // An editor refuses an outline in which a name lies outside its thing.
        nameSpan: isWithin(keySpan, span) ? keySpan : span,
        children: [],
        ...(value && !isSecretValue(key, value) ? { detail: value } : {}),
      }))
    case 'jvm-options':
      return parsed.lines.map(({ text, span }) => settingOfLine(text, span))
    case 'cassandra-env':
      return parsed.assignments.map(({ name, span }) => settingOfLine(name, span))
    case 'cql':
      return cqlSymbolsOf(parsed)
    default:
      return []
  }
}

/** Deeper than this nothing in a configuration is worth an outline. */
const deepest = 4

function mappingSymbols(mapping: YamlMapping, depth: number): readonly DocumentSymbol[] {
  return mapping.entries.map(({ key, value, span }) => {
    const children = value && depth < deepest ? childrenOf(value, depth + 1) : []
    // Values are not shown: some are passwords.
    return {
      name: key.text,
      kind: children.length ? ('section' as const) : ('setting' as const),
      span,
      nameSpan: key.span,
      children,
    }
  })
}

function childrenOf(node: YamlNode, depth: number): readonly DocumentSymbol[] {
  if (node.kind === 'mapping') return mappingSymbols(node, depth)
  if (node.kind === 'sequence')
    return node.items.flatMap(item => (item && depth < deepest ? childrenOf(item, depth + 1) : []))
  return []
}

/** A line of options is its own name. */
function settingOfLine(line: string, span: Span): DocumentSymbol {
  return { name: line, kind: 'setting', span, nameSpan: span, children: [] }
}

function isWithin(inner: Span, outer: Span): boolean {
  return inner.start >= outer.start && inner.end <= outer.end
}
