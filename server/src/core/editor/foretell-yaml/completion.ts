/** What may be written at the cursor of a foretell.yaml: keys by their place, and for each what it takes. */
import { releaseLines } from '../../catalog/releases/release-lines.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { allRules } from '../../rules/all-rules.ts'
import { spanOf } from '../../source/span.ts'
import { endingOf } from '../../strings/text-ends.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { type ForetellCursor, foretellCursorAt } from './cursor.ts'
import { isList, itemOf, type KeySchema, schemaAt, typeInWords, unitsOf } from './keys.ts'
import { type ForetellName, nameAt, placeOf } from './names-by-place.ts'
import { promiseOffers } from './promise-completion.ts'
import { snippetOfKey } from './snippets.ts'

type Offer = Omit<CompletionItem, 'replace'>

/** Total: where nothing fits, nothing is offered. */
export function foretellCompletionsAt(
  snapshot: Snapshot,
  { file }: ParsedForetellYaml,
  offset: number,
): readonly CompletionItem[] {
  const cursor = foretellCursorAt(file, offset)
  if (!cursor) return []
  const clusters = snapshot.clusters.filter(({ declared }) => declared.file?.path === file.path)
  const schema = schemaAt(cursor.keys)
  if (!schema) return []
  const item = itemOf(schema)
  const hasKeys = item.properties !== undefined || typeof item.additionalProperties === 'object'
  if (cursor.writes === 'key' && hasKeys)
    return keysOf(clusters, cursor, item).map(offer => ({ ...offer, replace: cursor.word }))
  if (hasKeys) return []
  const place = placeOf(cursor.keys)
  if (place === 'assertions') {
    const begun = endingOf(cursor.typed, sign => !/[\s,]/.test(sign))
    const replace = spanOf(file, offset - begun.length, cursor.word.end)
    const before = cursor.typed.slice(0, cursor.typed.length - begun.length)
    return promiseOffers(clusters, before).map(offer => ({ ...offer, replace }))
  }
  // A word that is written already stands between, except in lists.
  if (/\s/.test(cursor.typed.trim())) return []
  return valuesOf(clusters, cursor, schema).map(offer => ({ ...offer, replace: cursor.word }))
}

/** Keys that are not there yet; of blocks that are named, names of the workspace. */
function keysOf(clusters: readonly Cluster[], cursor: ForetellCursor, block: KeySchema): readonly Offer[] {
  const { keys, present, hasColon, inFlow } = cursor
  const named = nameAt(placeOf([...keys, '*']))
  if (named && !block.properties) {
    const hasSettings = typeof block.additionalProperties === 'object' && block.additionalProperties.properties
    const value = hasSettings ? ': { $0 }' : ': '
    const after = hasColon ? '' : value
    return namesFor(clusters, named, cursor)
      .filter(({ label }) => !present.has(label))
      .map(offer => ({ ...offer, insertText: `${offer.insertText}${after}`, snippet: after.includes('$0') }))
  }
  return Object.entries(block.properties ?? {}).flatMap(([key, schema]): readonly Offer[] => {
    if (present.has(key)) return []
    const snippet = hasColon || inFlow ? undefined : snippetOfKey([...keys, key], clusters)
    return [
      {
        label: key,
        kind: snippet === undefined ? 'key' : 'snippet',
        detail: typeInWords([...keys, key], schema),
        ...(schema.description === undefined ? {} : { documentation: schema.description }),
        insertText: snippet ?? (hasColon ? key : `${key}: `),
        ...(snippet === undefined ? {} : { snippet: true }),
        rank: 1,
      },
    ]
  })
}

function valuesOf(clusters: readonly Cluster[], cursor: ForetellCursor, schema: KeySchema): readonly Offer[] {
  const { keys, typed, isQuoted, inFlow } = cursor
  const item = itemOf(schema)
  const named = nameAt(placeOf(keys))
  if (named && !placeOf(keys).endsWith('.*')) {
    const names = namesFor(clusters, named, cursor)
    const isOpen = !isList(schema) || inFlow
    return isOpen ? names : names.map(offer => ({ ...offer, insertText: `[${offer.insertText}]` }))
  }
  const key = keys.at(-1)!
  if (key === 'cassandra' || key === 'upgradeTo')
    return releaseLines.map((line, at) => value(isQuoted ? line : `"${line}"`, line, releaseLines.length - at))
  if (item.enum) return item.enum.map((word, at) => value(word === 'off' && !isQuoted ? '"off"' : word, word, at))
  if (item.type === 'boolean') return ['true', 'false'].map((word, at) => value(word, word, at))
  const number = /^\d+(?:\.\d+)?/.exec(typed)?.[0]
  if (number === undefined) return []
  return unitsOf(item).map((unit, at) => ({ ...value(`${number}${unit}`, `${number}${unit}`, at), kind: 'unit' }))
}

function value(insertText: string, label: string, rank: number): Offer {
  return { label, kind: 'value', insertText, rank }
}

function namesFor(
  clusters: readonly Cluster[],
  kind: ForetellName,
  { keys, isQuoted }: ForetellCursor,
): readonly Offer[] {
  if (kind === 'rule')
    return allRules.map(({ id, title }) => ({ label: id, kind: 'name', detail: title, insertText: id, rank: 1 }))
  const names = [...new Set(clusters.flatMap(cluster => namesIn(cluster, kind, keys)))]
  return names.map(name => ({
    label: name,
    kind: 'name',
    detail: kind === 'entity' ? 'thing' : kind,
    insertText: isQuoted || /^[A-Za-z][\w.-]*$/.test(name) ? name : `"${name}"`,
    rank: 1,
  }))
}

function namesIn(cluster: Cluster, kind: ForetellName, keys: readonly string[]): readonly string[] {
  const { name, datacenters, nodes, keyspaces } = cluster
  switch (kind) {
    case 'cluster':
      return [name]
    case 'datacenter':
      return datacenters.map(one => one.name)
    case 'rack': {
      const node = nodes.find(one => one.name === keys[1])?.location.datacenter
      const own = datacenters.filter(one => node?.kind !== 'known' || one.name === node.value)
      return own.flatMap(({ racks }) => racks.map(rack => rack.name))
    }
    case 'node':
      return nodes.map(one => one.name)
    case 'keyspace':
      return keyspaces.map(one => one.name)
    case 'entity':
      return [
        ...datacenters.map(one => `datacenter:${name}/${one.name}`),
        ...nodes.map(one => `node:${name}/${one.name}`),
        ...keyspaces.map(one => `keyspace:${name}/${one.name}`),
      ]
    default:
      return []
  }
}
