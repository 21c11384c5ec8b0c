/**
 * Document symbols for cassandra.yaml: the settings, with nested options as children. Values of secrets are omitted.
 */
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { YamlEntry, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DocumentSymbol } from '../editor-types.ts'
import { formatSettingValue } from './setting-messages.ts'

export function getCassandraYamlSymbols(yaml: ParsedCassandraYaml): readonly DocumentSymbol[] {
  return (yaml.root?.entries ?? []).map(createSymbol)
}

function createSymbol(entry: YamlEntry): DocumentSymbol {
  const detail = formatDetail(entry)
  const symbol: DocumentSymbol = {
    name: entry.key.text === '' ? '(no key)' : entry.key.text,
    kind: entry.value && entry.value.kind !== 'scalar' ? 'section' : 'setting',
    span: entry.span,
    nameSpan: entry.key.span,
    children: listChildSymbols(entry.value).filter(
      child => child.span.start >= entry.span.start && child.span.end <= entry.span.end,
    ),
  }
  return detail === undefined ? symbol : { ...symbol, detail }
}

function listChildSymbols(node: YamlNode | undefined): readonly DocumentSymbol[] {
  if (node?.kind === 'mapping') return node.entries.map(createSymbol)
  return node?.kind === 'sequence' ? node.items.flatMap(listChildSymbols) : []
}

function formatDetail({ key, value }: YamlEntry): string | undefined {
  if (value?.kind === 'scalar')
    return value.text === '' ? undefined : formatSettingValue(value.text, key.text, undefined)
  if (value?.kind !== 'sequence' || value.items.some(item => item?.kind !== 'scalar')) return undefined
  return formatSettingValue(
    value.items.map(item => (item?.kind === 'scalar' ? item.text : '')),
    key.text,
    undefined,
  )
}
