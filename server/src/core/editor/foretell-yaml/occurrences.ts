/**
 * Resolves the names in foretell.yaml to the entities of a cluster, including the names in assertions and in the
 * entities of suppressions.
 */

import { type AssertedEntity, listAssertedEntities } from '../../assertions/assertion-result.ts'
import { memoize } from '../../cache/memoize.ts'
import type { Cluster, Rack } from '../../model/cluster/cluster.ts'
import { datacenterEntity, keyspaceEntity, missingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { parseAssertion } from '../../project-config/assertion.ts'
import { knownValue } from '../../source/fact.ts'
import { createSpan, getSpanText, type Located, located, type Span } from '../../source/span.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { NamedEntity } from '../occurrences/named-entity.ts'
import { collectNamesInProjectConfig, type NameInProjectConfig } from './config-names.ts'

type EntityKind = 'datacenter' | 'rack' | 'node' | 'keyspace'

interface ResolvedName {
  readonly entity: NamedEntity
  readonly name: string
  readonly span: Span
}

/**
 * Resolves the names in a cluster's foretell.yaml. A name that matches nothing resolves to a missing entity of the
 * expected kind.
 */
export function resolveProjectConfigNames(
  cluster: Cluster,
  names: readonly NameInProjectConfig[],
): readonly ResolvedName[] {
  return names.flatMap(({ kind, text, span, nodeName, scope }): readonly ResolvedName[] => {
    if (scope !== undefined && !isClusterName(cluster, scope)) return []
    const name = located(text, span)
    switch (kind) {
      case 'rule':
        return []
      case 'assertion':
        return resolveAssertionNames(cluster, name)
      case 'entity':
        return resolveEntityId(cluster, name)
      case 'rack': {
        const node = cluster.nodes.find(candidate => candidate.name === nodeName)
        const rack = node && findRack(cluster, node, text)
        return rack ? [{ entity: rack, name: text, span }] : []
      }
      case 'cluster':
        return isClusterName(cluster, text) ? [{ entity: cluster, name: text, span }] : []
      default:
        return [resolveName(cluster, kind, name)]
    }
  })
}

/**
 * Checks a name against the cluster's name, which includes its folder if two clusters share a name, and against the
 * `cluster_name` of its nodes.
 */
export function isClusterName({ name, nodes }: Cluster, text: string): boolean {
  return name === text || nodes.some(({ clusterName }) => knownValue(clusterName) === text)
}

/** Returns the names in a foretell.yaml. Memoized, because every query about names needs them. */
export const getNamesInProjectConfig = memoize(({ root }: ParsedForetellYaml) => collectNamesInProjectConfig(root))

function resolveName(
  cluster: Cluster,
  kind: Exclude<EntityKind, 'rack'>,
  { value, span }: Located<string>,
): ResolvedName {
  return { entity: findEntity(cluster, kind, value), name: value, span }
}

function findEntity(cluster: Cluster, kind: Exclude<EntityKind, 'rack'>, name: string): NamedEntity {
  switch (kind) {
    case 'datacenter':
      return datacenterEntity(cluster, name)
    case 'keyspace':
      return keyspaceEntity(cluster, name)
    case 'node':
      return cluster.nodes.find(node => node.name === name) ?? missingEntity(cluster, 'node', name)
  }
}

function findRack(cluster: Cluster, { location }: Node, name: string): Rack | undefined {
  const { datacenter } = location
  return cluster.datacenters
    .find(candidate => datacenter.kind === 'known' && candidate.name === datacenter.value)
    ?.racks.find(rack => rack.name === name)
}

function resolveAssertionNames(cluster: Cluster, text: Located<string>): readonly ResolvedName[] {
  const assertion = parseAssertion(text)
  return assertion.kind === 'unreadable'
    ? []
    : listAssertedEntities(assertion).flatMap(name => resolveAssertionName(cluster, name))
}

function resolveAssertionName(cluster: Cluster, { unit, name, span }: AssertedEntity): readonly ResolvedName[] {
  const unquoted = stripQuotes(span)
  const [first, second] = splitLocated(located(name, unquoted), '/')
  switch (unit) {
    case 'rack':
      return second && first ? resolveRackNames(cluster, first, second) : []
    case 'tunnel':
      return [first, second].flatMap(end => (end ? resolveNodeName(cluster, end) : []))
    case 'link':
      return [first, second].flatMap(end => (end ? resolveName(cluster, 'datacenter', end) : []))
    case 'zone':
      return []
    case 'gateway':
      return resolveNodeName(cluster, located(name, unquoted))
    case 'datacenter or node':
      return [
        resolveName(
          cluster,
          cluster.nodes.some(node => node.name === name) ? 'node' : 'datacenter',
          located(name, unquoted),
        ),
      ]
    default:
      return [resolveName(cluster, unit, located(name, unquoted))]
  }
}

/** Resolves a node name. A host that does not run Cassandra is not an entity with occurrences elsewhere. */
function resolveNodeName(cluster: Cluster, name: Located<string>): readonly ResolvedName[] {
  return cluster.nodes.some(node => node.name === name.value) ? [resolveName(cluster, 'node', name)] : []
}

function resolveRackNames(
  cluster: Cluster,
  datacenterName: Located<string>,
  name: Located<string>,
): readonly ResolvedName[] {
  const datacenter = datacenterEntity(cluster, datacenterName.value)
  const resolved: ResolvedName[] = [{ entity: datacenter, name: datacenterName.value, span: datacenterName.span }]
  const rack =
    datacenter.kind === 'missing' ? undefined : datacenter.racks.find(candidate => candidate.name === name.value)
  if (rack) resolved.push({ entity: rack, name: name.value, span: name.span })
  return resolved
}

/** The kinds of the parts that follow the cluster name in `kind:cluster/…`. */
const entityIdParts: Readonly<Record<string, readonly EntityKind[]>> = {
  cluster: [],
  datacenter: ['datacenter'],
  rack: ['datacenter', 'rack'],
  node: ['node'],
  keyspace: ['keyspace'],
  table: ['keyspace'],
  setting: ['node'],
  peer: ['node'],
  prefix: ['node'],
  tunnel: ['node', 'node'],
}

function resolveEntityId(cluster: Cluster, id: Located<string>): readonly ResolvedName[] {
  const colon = id.value.indexOf(':')
  const kind = id.value.slice(0, Math.max(0, colon))
  if (!Object.hasOwn(entityIdParts, kind)) return colon < 0 ? resolveBareName(cluster, id) : []
  const { file, start, end } = id.span
  const [clusterName, ...parts] = splitLocated(
    located(id.value.slice(colon + 1), createSpan(file, start + colon + 1, end)),
    '/',
  )
  if (clusterName?.value !== cluster.name) return []
  const [first, second] = parts.flatMap(part => splitLocated(part, '|'))
  const resolved: ResolvedName[] = [{ entity: cluster, name: clusterName.value, span: clusterName.span }]
  const [expected] = entityIdParts[kind]!
  if (kind === 'rack') return first && second ? [...resolved, ...resolveRackNames(cluster, first, second)] : resolved
  if (kind === 'tunnel')
    return [...resolved, ...[first, second].flatMap(end => (end ? resolveNodeName(cluster, end) : []))]
  if (!first || !expected || expected === 'rack') return resolved
  return expected === 'node'
    ? [...resolved, ...resolveNodeName(cluster, first)]
    : [...resolved, resolveName(cluster, expected, first)]
}

/** Resolves the last part of an entity id on its own, if exactly one entity has that name. */
function resolveBareName(cluster: Cluster, name: Located<string>): readonly ResolvedName[] {
  const kinds = ['keyspace', 'datacenter', 'node'] as const
  const resolved = kinds.map(kind => resolveName(cluster, kind, name)).filter(({ entity }) => entity.kind !== 'missing')
  return resolved.length === 1 ? resolved : []
}

/** Splits a value into parts with their spans. Returns no parts if the source text differs from the value. */
function splitLocated({ value, span }: Located<string>, separator: string): readonly Located<string>[] {
  if (getSpanText(span) !== value) return []
  let start = span.start
  return value.split(separator).map(part => {
    const partSpan = createSpan(span.file, start, start + part.length)
    start += part.length + separator.length
    return located(part, partSpan)
  })
}

function stripQuotes(span: Span): Span {
  const text = getSpanText(span)
  return text.length >= 2 && text.startsWith('"') && text.endsWith('"')
    ? createSpan(span.file, span.start + 1, span.end - 1)
    : span
}
