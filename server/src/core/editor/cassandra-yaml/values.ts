/**
 * What may stand behind a key of a cassandra.yaml: words of enums, units behind a number, classes, datacenters and
 * addresses of the workspace.
 */
import { offeredClasses } from '../../catalog/bundled-classes.ts'
import { compactionStrategiesOf } from '../../catalog/cql-table-options.ts'
import { type QuantityType, quantityType, unitsOf } from '../../catalog/quantity.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { catalogueOf, classShape, enumOf, type FoundProperty } from '../../catalog/settings-catalogue.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { whereabouts } from '../../reports/losable-things.ts'
import { knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, CompletionKind } from '../editor-types.ts'
import type { SettingsCursor } from './cursor.ts'
import { nodesOfFile } from './of-nodes.ts'
import { resolveKeys } from './place.ts'
import { isSecret, sayDefault } from './words.ts'

type Offer = Omit<CompletionItem, 'replace'>

/** Values of the last key of `cursor`, or items of its list. */
export function settingValues(
  snapshot: Snapshot,
  path: string,
  line: ReleaseLine,
  cursor: SettingsCursor,
): readonly CompletionItem[] {
  const { keys, typed, replace } = cursor
  const last = keys.at(-1)
  const resolved = resolveKeys(line, keys)
  if (!last || !resolved) return []
  const offers =
    namesFor(snapshot, path, last.key) ??
    offersFor({
      line,
      path: keys.map(({ key }) => key),
      key: last.key,
      found: resolved.found,
      typed,
      isItem: cursor.writes === 'item',
    })
  return offers.map(offer => ({ ...offer, replace }))
}

function offer(label: string, kind: CompletionKind, rank: number, detail?: string): Offer {
  return { label, kind, insertText: label, rank, ...(detail === undefined ? {} : { detail }) }
}

/** Words of a fixed choice; the one that the release has by itself is marked. */
function wordOffers(words: readonly string[], fallback: unknown): readonly Offer[] {
  return words.map((word, rank) => offer(word, 'value', rank, word === String(fallback) ? 'default' : undefined))
}

/** What is being written: the value of a key, or an item of its list. */
interface ValuePlace {
  readonly line: ReleaseLine
  /** Keys from the top of the file; the last is `key`. */
  readonly path: readonly string[]
  readonly key: string
  /** Missing for free keys and parameters. */
  readonly found: FoundProperty | undefined
  readonly typed: string
  readonly isItem: boolean
}

function offersFor(place: ValuePlace): readonly Offer[] {
  const { line, key, found, isItem } = place
  if (isSecret(key)) return []
  const classes = classesAt(place)
  if (classes.length > 0)
    return namesClassAsText(place) ? classes.map((name, rank) => offer(name, 'value', rank, 'class')) : []
  if (key === 'inherits' || !found) return []
  const isList = found.type.endsWith('[]') || found.type === 'List' || found.type === 'Set'
  if (isItem && !isList) return []
  const type = isList ? (found.of?.[0] ?? 'Object') : found.type
  const fallback = found.property.default
  const quantity = quantityType(type)
  if (quantity) return quantityOffers(quantity, fallback, place.typed)
  if (type === 'boolean' || type === 'Boolean') return wordOffers(['true', 'false'], fallback)
  const words = enumOf(line, type)
  if (words) return wordOffers(words, isList ? undefined : fallback)
  return isList ? [] : textOffers(place, found)
}

/** Classes that the key names, or that the block names whose `class_name` is being written. */
function classesAt({ line, path, key }: ValuePlace): readonly string[] {
  if (key !== 'class_name') return classesFor(line, key)
  const holder = path.includes('configurations') ? 'configurations' : path.at(-2)
  return holder === undefined ? [] : classesFor(line, holder)
}

/** Whether the name of a class may stand behind the key itself, not only behind `class_name` in a block. */
function namesClassAsText({ line, key, found }: ValuePlace): boolean {
  if (key === 'class_name' || found?.type === 'String') return true
  const constructors = classShape(line, found?.type ?? '')?.constructors ?? []
  return constructors.some(parameters => parameters.length === 1 && parameters[0] === 'String')
}

/** Units behind a number that is begun; without one the default. */
function quantityOffers(quantity: QuantityType, fallback: unknown, typed: string): readonly Offer[] {
  const digits = /^\d+/.exec(typed)?.[0]
  if (digits === undefined) return typeof fallback === 'string' ? [offer(fallback, 'value', 0, 'default')] : []
  return unitsOf(quantity).map((unit, rank) => ({
    ...offer(`${digits}${unit}`, 'unit', rank),
    detail: unitNames[unit] ?? unit,
  }))
}

/** Texts and numbers: the few words that Cassandra takes of some, the default of the others. */
function textOffers({ key, typed }: ValuePlace, found: FoundProperty): readonly Offer[] {
  const fallback = found.property.default
  if (key === 'selected_format') return wordOffers(['big', 'bti'], fallback)
  if (key === 'require_client_auth') return wordOffers(['true', 'false'], undefined)
  if (typeof fallback === 'object' || fallback === undefined || fallback === '') return []
  if (typed !== '' || found.renamed || sayDefault(found, key) === undefined) return []
  return [offer(String(fallback), 'value', 0, 'default')]
}

const unitNames: { readonly [unit: string]: string } = {
  ns: 'nanoseconds',
  us: 'microseconds',
  ms: 'milliseconds',
  s: 'seconds',
  m: 'minutes',
  h: 'hours',
  d: 'days',
  B: 'bytes',
  'B/s': 'bytes a second',
}

function classesFor(line: ReleaseLine, key: string): readonly string[] {
  const { bundled } = catalogueOf(line)
  if (key === 'configurations') return (bundled.Memtable$Factory ?? []).map(name => name.replace(/\$?Factory$/, ''))
  if (key === 'default_compaction') return compactionStrategiesOf(line)
  return offeredClasses(line, key)
}

/** Names of the workspace, for the keys that take such; undefined for others. */
function namesFor(snapshot: Snapshot, path: string, key: string): readonly Offer[] | undefined {
  const owners = nodesOfFile(snapshot, path)
  switch (key) {
    case 'hinted_handoff_disabled_datacenters':
    case 'ignore_dcs':
      return clustersFor(snapshot, path).flatMap(cluster =>
        cluster.datacenters.map(({ name }, rank) => offer(name, 'name', rank, `datacenter of ${cluster.name}`)),
      )
    case 'cluster_name': {
      const others = snapshot.nodes.filter(node => !owners?.nodes.includes(node))
      const names = new Set(others.flatMap(node => knownValue(node.clusterName) ?? []))
      return names.size > 0
        ? [...names].map((name, rank) => offer(name, 'name', rank, 'as other nodes have it'))
        : undefined
    }
    case 'seeds':
      return clustersFor(snapshot, path)
        .flatMap(cluster => cluster.nodes)
        .flatMap((node, rank) => {
          const address = addressOf(node)
          return address === undefined ? [] : [offer(address, 'name', rank, `${node.name} · ${whereabouts(node)}`)]
        })
    case 'listen_address':
    case 'broadcast_address':
    case 'rpc_address':
    case 'broadcast_rpc_address': {
      const addresses = new Set(
        owners?.nodes.filter(({ counted }) => counted).flatMap(node => node.knownAs.map(address => String(address))) ??
          [],
      )
      return [...addresses].map((address, rank) => offer(address, 'name', rank, owners!.nodes[0]!.name))
    }
    default:
      return undefined
  }
}

/** Its own cluster; of a node that stands alone, as before it has seeds, all that bear its cluster's name, else all. */
function clustersFor(snapshot: Snapshot, path: string): readonly Cluster[] {
  const owners = nodesOfFile(snapshot, path)
  const own = owners?.cluster
  if (own && own.nodes.length > 1) return [own]
  const name = owners?.nodes[0] && knownValue(owners.nodes[0].clusterName)
  const named = snapshot.clusters.filter(
    cluster => name !== undefined && cluster.nodes.some(node => knownValue(node.clusterName) === name),
  )
  return named.length > 0 ? named : snapshot.clusters
}

function addressOf(node: Node): string | undefined {
  return knownValue(node.addresses.effectiveBroadcast) ?? node.knownAs[0]
}

/**
 * Two nodes of each datacenter, in different racks where there are several; with commas. Examples where nothing is
 * known.
 */
export function suggestedSeeds(snapshot: Snapshot, path: string): string {
  const [cluster] = [...clustersFor(snapshot, path)].sort((a, b) => b.nodes.length - a.nodes.length)
  const seeds = (cluster?.datacenters ?? []).flatMap(({ racks, nodes }) => {
    const [first, second] = racks
    const chosen = first && second ? [first.nodes[0]!, second.nodes[0]!] : nodes.slice(0, 2)
    return chosen.flatMap(node => addressOf(node) ?? [])
  })
  return seeds.length > 0 ? seeds.join(',') : '10.0.0.1,10.0.0.2'
}
