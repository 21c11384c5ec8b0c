/** What the names in a foretell.yaml mean in a cluster: also the words of promises, and the things of suppressions. */

import { type NamedThing, namedIn } from '../../assertions/things-of-a-promise.ts'
import { memo } from '../../cache/memo.ts'
import type { Cluster, Rack } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { parseAssertion } from '../../model/project-config/assertion.ts'
import { datacenterNamed, keyspaceNamed, missingIn } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { type Located, located, type Span, spanOf, textAt } from '../../source/span.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { MentionedThing } from '../names/mentioned-thing.ts'
import { type NameInYaml, namesInYaml } from './names-by-place.ts'

type Kind = 'datacenter' | 'rack' | 'node' | 'keyspace'

interface Mentioned {
  readonly thing: MentionedThing
  readonly name: string
  readonly span: Span
}

/** Names in the foretell.yaml that speaks of a cluster. Of a name that nothing has, what it would be. */
export function mentionsInForetell(cluster: Cluster, names: readonly NameInYaml[]): readonly Mentioned[] {
  return names.flatMap(({ kind, text, span, ofNode }): readonly Mentioned[] => {
    const name = located(text, span)
    switch (kind) {
      case 'rule':
        return []
      case 'promise':
        return namedInPromise(cluster, name)
      case 'entity':
        return namedInEntity(cluster, name)
      case 'rack': {
        const node = cluster.nodes.find(one => one.name === ofNode)
        const rack = node && rackOf(cluster, node, text)
        return rack ? [{ thing: rack, name: text, span }] : []
      }
      case 'cluster':
        return isNameOf(cluster, text) ? [{ thing: cluster, name: text, span }] : []
      default:
        return [mentioned(cluster, kind, name)]
    }
  })
}

/** With its folder where two clusters have one name, and as its nodes have it. */
function isNameOf({ name, nodes }: Cluster, text: string): boolean {
  return name === text || nodes.some(({ clusterName }) => knownValue(clusterName) === text)
}

/** Remembered: every question about names asks for them. */
export const namesOfForetell = memo(({ root }: ParsedForetellYaml) => namesInYaml(root))

function mentioned(cluster: Cluster, kind: Exclude<Kind, 'rack'>, { value, span }: Located<string>): Mentioned {
  return { thing: thingNamed(cluster, kind, value), name: value, span }
}

function thingNamed(cluster: Cluster, kind: Exclude<Kind, 'rack'>, name: string): MentionedThing {
  switch (kind) {
    case 'datacenter':
      return datacenterNamed(cluster, name)
    case 'keyspace':
      return keyspaceNamed(cluster, name)
    case 'node':
      return cluster.nodes.find(node => node.name === name) ?? missingIn(cluster, 'node', name)
  }
}

function rackOf(cluster: Cluster, { location }: Node, name: string): Rack | undefined {
  const { datacenter } = location
  return cluster.datacenters
    .find(one => datacenter.kind === 'known' && one.name === datacenter.value)
    ?.racks.find(rack => rack.name === name)
}

function namedInPromise(cluster: Cluster, promise: Located<string>): readonly Mentioned[] {
  const read = parseAssertion(promise)
  return read.kind === 'unreadable' ? [] : namedIn(read).flatMap(thing => namedByWord(cluster, thing))
}

function namedByWord(cluster: Cluster, { unit, name, span }: NamedThing): readonly Mentioned[] {
  const bare = withoutQuotes(span)
  const [first, second] = partsOf(located(name, bare), '/')
  switch (unit) {
    case 'rack':
      return second && first ? rackWithDatacenter(cluster, first, second) : []
    case 'tunnel':
      return [first, second].flatMap(end => (end ? nodeNamed(cluster, end) : []))
    case 'gateway':
      return nodeNamed(cluster, located(name, bare))
    case 'datacenter or node':
      return [
        mentioned(cluster, cluster.nodes.some(node => node.name === name) ? 'node' : 'datacenter', located(name, bare)),
      ]
    default:
      return [mentioned(cluster, unit, located(name, bare))]
  }
}

/** A host without Cassandra is no thing that has a name elsewhere. */
function nodeNamed(cluster: Cluster, name: Located<string>): readonly Mentioned[] {
  return cluster.nodes.some(node => node.name === name.value) ? [mentioned(cluster, 'node', name)] : []
}

function rackWithDatacenter(cluster: Cluster, inside: Located<string>, name: Located<string>): readonly Mentioned[] {
  const datacenter = datacenterNamed(cluster, inside.value)
  const found: Mentioned[] = [{ thing: datacenter, name: inside.value, span: inside.span }]
  const rack = datacenter.kind === 'missing' ? undefined : datacenter.racks.find(one => one.name === name.value)
  if (rack) found.push({ thing: rack, name: name.value, span: name.span })
  return found
}

/** What the parts of `kind:cluster/…` name, the cluster first. */
const partsOfEntities: Readonly<Record<string, readonly Kind[]>> = {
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

function namedInEntity(cluster: Cluster, entity: Located<string>): readonly Mentioned[] {
  const colon = entity.value.indexOf(':')
  const kind = entity.value.slice(0, Math.max(0, colon))
  if (!Object.hasOwn(partsOfEntities, kind)) return colon < 0 ? namedAlone(cluster, entity) : []
  const { file, start, end } = entity.span
  const [own, ...parts] = partsOf(located(entity.value.slice(colon + 1), spanOf(file, start + colon + 1, end)), '/')
  if (own?.value !== cluster.name) return []
  const [first, second] = parts.flatMap(part => partsOf(part, '|'))
  const found: Mentioned[] = [{ thing: cluster, name: own.value, span: own.span }]
  const [expected] = partsOfEntities[kind]!
  if (kind === 'rack') return first && second ? [...found, ...rackWithDatacenter(cluster, first, second)] : found
  if (kind === 'tunnel') return [...found, ...[first, second].flatMap(end => (end ? nodeNamed(cluster, end) : []))]
  if (!first || !expected || expected === 'rack') return found
  return expected === 'node'
    ? [...found, ...nodeNamed(cluster, first)]
    : [...found, mentioned(cluster, expected, first)]
}

/** The last part of a name, where only one thing has it. */
function namedAlone(cluster: Cluster, name: Located<string>): readonly Mentioned[] {
  const kinds = ['keyspace', 'datacenter', 'node'] as const
  const found = kinds.map(kind => mentioned(cluster, kind, name)).filter(({ thing }) => thing.kind !== 'missing')
  return found.length === 1 ? found : []
}

/** Parts with their places; none where the text stands otherwise in the file. */
function partsOf({ value, span }: Located<string>, sign: string): readonly Located<string>[] {
  if (textAt(span) !== value) return []
  let from = span.start
  return value.split(sign).map(part => {
    const place = spanOf(span.file, from, from + part.length)
    from += part.length + sign.length
    return located(part, place)
  })
}

function withoutQuotes(span: Span): Span {
  const text = textAt(span)
  return text.length >= 2 && text.startsWith('"') && text.endsWith('"')
    ? spanOf(span.file, span.start + 1, span.end - 1)
    : span
}
