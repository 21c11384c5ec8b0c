/** Completion for foretell.yaml: the keys that are valid at the cursor, and the values of each key. */

import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { allRules } from '../../rules/all-rules.ts'
import { createSpan } from '../../source/span.ts'
import { takeSuffixWhile } from '../../strings/trim.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { suggestAssertionWords } from './assertion-completion.ts'
import { findProjectConfigCursorContext, type ProjectConfigCursorContext } from './completion-context.ts'
import { findProjectConfigNameKind, type ProjectConfigNameKind, toConfigKeyPathPattern } from './config-names.ts'
import {
  describeProjectConfigKeyType,
  findProjectConfigKeySchema,
  getListItemSchema,
  isListKeySchema,
  listKeySchemaUnits,
  type ProjectConfigKeySchema,
} from './key-schema.ts'
import { isClusterName } from './occurrences.ts'
import { getProjectConfigKeySnippet } from './snippets.ts'

type Suggestion = Omit<CompletionItem, 'replace'>

/** Returns the completion items at an offset of foretell.yaml. Returns an empty list when nothing applies. */
export function getProjectConfigCompletions(
  snapshot: Snapshot,
  { file }: ParsedForetellYaml,
  offset: number,
): readonly CompletionItem[] {
  const cursor = findProjectConfigCursorContext(file, offset)
  if (!cursor) return []

  const scope = cursor.keys[0] === 'clusters' ? cursor.keys[1] : undefined
  const clusters = snapshot.clusters.filter(
    cluster => cluster.config.file?.path === file.path && (scope === undefined || isClusterName(cluster, scope)),
  )
  const schema = findProjectConfigKeySchema(cursor.keys)
  if (!schema) return []

  const item = getListItemSchema(schema)
  const hasKeys = item.properties !== undefined || typeof item.additionalProperties === 'object'
  if (cursor.target === 'key' && hasKeys)
    return suggestKeys(clusters, cursor, item).map(suggestion => ({ ...suggestion, replace: cursor.word }))
  if (hasKeys) return []

  const keyPattern = toConfigKeyPathPattern(cursor.keys)
  if (keyPattern === 'assertions') {
    const currentWord = takeSuffixWhile(cursor.prefix, char => !/[\s,]/.test(char))
    const replace = createSpan(file, offset - currentWord.length, cursor.word.end)
    const before = cursor.prefix.slice(0, cursor.prefix.length - currentWord.length)
    return suggestAssertionWords(clusters, before).map(suggestion => ({
      ...suggestion,
      replace,
    }))
  }

  // A complete word already precedes the cursor. In a list, the prefix covers only the current item.
  if (/\s/.test(cursor.prefix.trim())) return []
  return suggestValues(clusters, cursor, schema).map(suggestion => ({ ...suggestion, replace: cursor.word }))
}

/**
 * Suggests the keys that the block does not have yet. In a block that is keyed by name, suggests names from the
 * workspace.
 */
function suggestKeys(
  clusters: readonly Cluster[],
  cursor: ProjectConfigCursorContext,
  block: ProjectConfigKeySchema,
): readonly Suggestion[] {
  const { keys, siblingKeys, hasColon, inFlow } = cursor

  // In a block such as `nodes`, the keys are names. If a name takes a block of settings, its braces are inserted too.
  const nameKind = findProjectConfigNameKind(toConfigKeyPathPattern([...keys, '*']))
  if (nameKind && !block.properties) {
    const hasSettings = typeof block.additionalProperties === 'object' && block.additionalProperties.properties
    const separator = hasSettings ? ': { $0 }' : ': '
    const suffix = hasColon ? '' : separator
    return suggestNames(clusters, nameKind, cursor)
      .filter(({ label }) => !siblingKeys.has(label))
      .map(suggestion => ({
        ...suggestion,
        insertText: `${suggestion.insertText}${suffix}`,
        snippet: suffix.includes('$0'),
      }))
  }

  return Object.entries(block.properties ?? {}).flatMap(([key, schema]): readonly Suggestion[] => {
    if (siblingKeys.has(key) || schema.deprecated) return []
    // A snippet brings its own colon and may span lines, so it fits neither before a colon nor inside `{ … }`.
    const snippet = hasColon || inFlow ? undefined : getProjectConfigKeySnippet([...keys, key], clusters)
    return [
      {
        label: key,
        kind: snippet === undefined ? 'key' : 'snippet',
        detail: describeProjectConfigKeyType([...keys, key], schema),
        ...(schema.description === undefined ? {} : { documentation: schema.description }),
        insertText: snippet ?? (hasColon ? key : `${key}: `),
        ...(snippet === undefined ? {} : { snippet: true }),
        rank: 1,
      },
    ]
  })
}

function suggestValues(
  clusters: readonly Cluster[],
  cursor: ProjectConfigCursorContext,
  schema: ProjectConfigKeySchema,
): readonly Suggestion[] {
  const { keys, prefix, isQuoted, inFlow } = cursor
  const item = getListItemSchema(schema)
  const nameKind = findProjectConfigNameKind(toConfigKeyPathPattern(keys))
  if (nameKind && !toConfigKeyPathPattern(keys).endsWith('.*')) {
    const names = suggestNames(clusters, nameKind, cursor)
    const isBare = !isListKeySchema(schema) || inFlow
    return isBare ? names : names.map(suggestion => ({ ...suggestion, insertText: `[${suggestion.insertText}]` }))
  }
  const key = keys.at(-1)!
  if (key === 'cassandra' || key === 'upgradeTo')
    return allVersionSeries.map((series, index) =>
      suggestValue(isQuoted ? series : `"${series}"`, series, allVersionSeries.length - index),
    )
  const words = item.enum?.map(String) ?? item.examples
  if (words) return words.map((word, index) => suggestValue(word === 'off' && !isQuoted ? '"off"' : word, word, index))
  if (item.type === 'boolean') return ['true', 'false'].map((word, index) => suggestValue(word, word, index))
  const number = /^\d+(?:\.\d+)?/.exec(prefix)?.[0]
  if (number === undefined) return []
  return listKeySchemaUnits(item).map((unit, index) => ({
    ...suggestValue(`${number}${unit}`, `${number}${unit}`, index),
    kind: 'unit',
  }))
}

function suggestValue(insertText: string, label: string, rank: number): Suggestion {
  return { label, kind: 'value', insertText, rank }
}

function suggestNames(
  clusters: readonly Cluster[],
  kind: ProjectConfigNameKind,
  { keys, isQuoted }: ProjectConfigCursorContext,
): readonly Suggestion[] {
  if (kind === 'rule')
    return allRules.map(({ id, title }) => ({ label: id, kind: 'name', detail: title, insertText: id, rank: 1 }))
  const names = unique(clusters.flatMap(cluster => listNames(cluster, kind, keys)))
  return names.map(name => ({
    label: name,
    kind: 'name',
    detail: kind,
    insertText: isQuoted || /^[A-Za-z][\w.-]*$/.test(name) ? name : `"${name}"`,
    rank: 1,
  }))
}

function listNames(cluster: Cluster, kind: ProjectConfigNameKind, keys: readonly string[]): readonly string[] {
  const { name, datacenters, nodes, keyspaces } = cluster
  switch (kind) {
    case 'cluster':
      return [name]
    case 'datacenter':
      return datacenters.map(datacenter => datacenter.name)
    case 'rack': {
      const nodeDatacenter = nodes.find(node => node.name === keys[1])?.location.datacenter
      const candidates = datacenters.filter(
        datacenter => nodeDatacenter?.kind !== 'known' || datacenter.name === nodeDatacenter.value,
      )
      return candidates.flatMap(({ racks }) => racks.map(rack => rack.name))
    }
    case 'node':
      return nodes.map(node => node.name)
    case 'keyspace':
      return keyspaces.map(keyspace => keyspace.name)
    case 'entity':
      return [
        ...datacenters.map(datacenter => `datacenter:${name}/${datacenter.name}`),
        ...nodes.map(node => `node:${name}/${node.name}`),
        ...keyspaces.map(keyspace => `keyspace:${name}/${keyspace.name}`),
      ]
    default:
      return []
  }
}
