/** Document symbols (the outline) entry point: dispatches to the provider for each kind of file. */

import { isQuotable } from '../project-config/config-secrets.ts'
import { isSecretValue, redactMessage, redactSetting } from '../source/redact-secrets.ts'
import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlMapping, YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getCassandraYamlSymbols } from './cassandra-yaml/symbols.ts'
import { getCqlSymbols } from './cql/symbols.ts'
import type { DocumentSymbol } from './editor-types.ts'
import { getWireGuardSymbols } from './wireguard/annotations.ts'

export function getDocumentSymbols(snapshot: Snapshot, path: string): readonly DocumentSymbol[] {
  const parsed = snapshot.parsed.get(path)
  return parsed ? collectSymbols(parsed, snapshot).map(redactSymbol) : []
}

/** Redacts a symbol, because a secret key can be pasted where a name belongs. */
function redactSymbol(symbol: DocumentSymbol): DocumentSymbol {
  const { name, detail, children } = symbol
  return {
    ...symbol,
    name: redactMessage(redactSetting(name)),
    ...(detail !== undefined && { detail: redactMessage(redactSetting(detail)) }),
    children: children.map(redactSymbol),
  }
}

function collectSymbols(parsed: ParsedFile, snapshot: Snapshot): readonly DocumentSymbol[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
      return getCassandraYamlSymbols(parsed)
    case 'wireguard':
      return getWireGuardSymbols(parsed, snapshot)
    case 'foretell-yaml':
      return parsed.root ? dropLogins(listMappingSymbols(parsed.root, 0)) : []
    case 'rackdc':
    case 'topology':
      return parsed.entries.map(({ key, value, keySpan, span }) => ({
        name: key,
        kind: parsed.kind === 'topology' ? 'node' : 'setting',
        span,
        // Editors reject an outline in which a name lies outside the range of its symbol.
        nameSpan: isWithin(keySpan, span) ? keySpan : span,
        children: [],
        ...(value && !isSecretValue(key, value) ? { detail: value } : {}),
      }))
    case 'jvm-options':
      return parsed.lines.map(({ text, span }) => createLineSymbol(text, span))
    case 'cassandra-env':
      return parsed.assignments.map(({ name, span }) => createLineSymbol(name, span))
    case 'cql':
      return getCqlSymbols(parsed)
    default:
      return []
  }
}

/** In `{ password: a,b }`, YAML takes a part of the secret for a key. */
const dropLogins = (symbols: readonly DocumentSymbol[]): readonly DocumentSymbol[] =>
  symbols.flatMap(symbol => (isQuotable(symbol.nameSpan) ? { ...symbol, children: dropLogins(symbol.children) } : []))

/** Deeper levels of a configuration file are not useful in an outline. */
const maxDepth = 4

function listMappingSymbols(mapping: YamlMapping, depth: number): readonly DocumentSymbol[] {
  return mapping.entries.map(({ key, value, span }) => {
    const children = value && depth < maxDepth ? listChildSymbols(value, depth + 1) : []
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

function listChildSymbols(node: YamlNode, depth: number): readonly DocumentSymbol[] {
  if (node.kind === 'mapping') return listMappingSymbols(node, depth)
  if (node.kind === 'sequence')
    return node.items.flatMap(item => (item && depth < maxDepth ? listChildSymbols(item, depth + 1) : []))
  return []
}

/** Creates the symbol for a line of options, with the text of the line as its name. */
function createLineSymbol(line: string, span: Span): DocumentSymbol {
  return { name: line, kind: 'setting', span, nameSpan: span, children: [] }
}

function isWithin(inner: Span, outer: Span): boolean {
  return inner.start >= outer.start && inner.end <= outer.end
}
