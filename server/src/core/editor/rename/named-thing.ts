/**
 * Another name for a cluster, a datacenter, a rack, a keyspace or a node, wherever it is written. Names that follow
 * from something else are refused with what they follow from.
 */

import { longestKeyspaceName, systemKeyspaceOf } from '../../catalog/cql-replication.ts'
import { nameInCql } from '../../catalog/cql-words.ts'
import { newestLine } from '../../catalog/releases/release-lines.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { writtenAt } from '../../source/rendered-file.ts'
import { type Span, spanOf, textAt } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { hostWordsAround, isHostByName } from '../names/declared-hosts.ts'
import type { MentionedThing } from '../names/mentioned-thing.ts'
import { type Mention, mentionAt, mentionsOf, namesInSchema } from '../names/mentions.ts'
import { keyspaceQualifiers } from './keyspace-qualifiers.ts'
import { placeInWords, type Renameable } from './renaming.ts'

/** Undefined where no such name stands. */
export function namedThingAt(snapshot: Snapshot, path: string, offset: number): Result<Renameable> | undefined {
  const here = mentionAt(snapshot, path, offset)
  if (!here || here.thing.kind === 'address') return undefined
  const { thing, name, span } = here
  const fixed = whyFixed(thing, name)
  if (fixed !== undefined) return err(fixed)
  const rename = (newName: string) => renameThing(snapshot, here, newName)
  const warning = thing.kind === 'node' ? warningOf(thing) : undefined
  const kind = kindOf(thing) as Renameable['kind']
  return ok({ span, name, kind, within: withinOf(thing), ...(warning ? { warning } : {}), rename })
}

function warningOf({ deployment }: Node): string | undefined {
  switch (deployment?.form) {
    case 'compose':
      return 'Compose makes a new container: data in a volume without a name stays with the old one.'
    case 'ansible':
      return 'Ansible connects to the new name where the host has no ansible_host.'
    default:
      return undefined
  }
}

function kindOf(thing: MentionedThing) {
  return thing.kind === 'missing' ? thing.of : thing.kind
}

function withinOf(thing: MentionedThing): object | undefined {
  if (thing.kind === 'rack') return thing.datacenter
  return 'cluster' in thing ? thing.cluster : undefined
}

function nodesOf(thing: MentionedThing): readonly Node[] {
  if (thing.kind === 'node') return [thing]
  return 'nodes' in thing ? thing.nodes : []
}

const operators = new Set<string>(['k8ssandra', 'cass-operator', 'casskop', 'instaclustr'])

/** Names that no edit of these files changes. */
function whyFixed(thing: MentionedThing, name: string): string | undefined {
  if (kindOf(thing) === 'keyspace' && systemKeyspaceOf(name, newestLine))
    return `${name} is Cassandra's own keyspace and keeps its name.`
  const nodes = nodesOf(thing)
  const operated = nodes.find(({ deployment }) => deployment && operators.has(deployment.form))
  if (operated) {
    const place = `declared in ${operated.span.file.path} to an operator`
    return `${name} is ${place}, which makes pods and services by that name: what runs keeps it.`
  }
  if (thing.kind === 'datacenter' || thing.kind === 'rack') return whyPlaceIsFixed(thing.nodes, name)
  if (thing.kind !== 'node') return undefined
  const { deployed, declared, files } = thing
  if (isHostByName(thing)) return whyHostIsFixed(thing)
  if (deployed) return `${name} is declared in ${thing.span.file.path}, and others reach the node by that name.`
  if (declared.files) return undefined
  return `${name} has its name from the path ${files[0]?.path ?? ''}: rename the folder, and foretell.yaml follows.`
}

/** One line may make many hosts, and files may belong to a host by their own names. */
function whyHostIsFixed(node: Node): string | undefined {
  const place = writtenAt(node.span)
  if (textAt(place) !== node.name) return `${placeInWords(place)}, makes the name ${node.name} from ${textAt(place)}.`
  const own = node.deployment && [...node.deployment.uses].find(path => isVariablesOf(path, node.name))
  return own && `${own} belongs to ${node.name} by its own name: rename both by hand.`
}

function isVariablesOf(path: string, host: string): boolean {
  const of = /(?:^|\/)host_vars\/([^/]+)/.exec(path)?.[1]
  return of === host || of?.replace(/\.(?:ya?ml|json)$/, '') === host
}

function whyPlaceIsFixed(nodes: readonly Node[], name: string): string | undefined {
  const from = new Set(nodes.map(({ location }) => location.from))
  if (from.has('simple-snitch')) return `${name} is what SimpleSnitch calls it, whatever files say.`
  if (from.has('rack-inferring'))
    return `${name} follows from the addresses of its nodes: RackInferringSnitch reads it there.`
  return undefined
}

function renameThing(snapshot: Snapshot, { thing, name }: Mention, newName: string): Result<readonly TextEdit[]> {
  const wrong = whyNoName(thing, newName) ?? (newName === name ? undefined : whyTaken(snapshot, thing, newName))
  if (wrong !== undefined) return err(wrong)
  const unclear = thing.kind === 'node' ? whyUnclear(snapshot, thing, newName) : undefined
  if (unclear !== undefined) return err(unclear)
  const edits: TextEdit[] = []
  for (const span of placesOfThing(snapshot, thing, name)) {
    const other = mentionsOf(snapshot).find(one => one.thing !== thing && isSamePlace(one.span, span))
    if (other && kindOf(other.thing) === kindOf(thing))
      return err(
        `${placeInWords(span)}, names another ${kindOf(thing)} ${name}, too: give each a line of its own first.`,
      )
    if (textAt(span) !== name && textAt(span).toLowerCase() !== name)
      return err(`${placeInWords(span)}, makes the name ${name} of something else.`)
    edits.push(editOf(span, thing, newName))
  }
  return ok(edits)
}

/** A host has its name where others call it, too, and a word may mean something else there. */
function whyUnclear(snapshot: Snapshot, node: Node, newName: string): string | undefined {
  const taken = hostWordsAround(snapshot, node, newName).find(({ means }) => means === 'host')
  if (taken && newName !== node.name) return `${newName} is taken: it stands in ${placeInWords(taken.span)}.`
  const places = mentionsOf(snapshot).flatMap(({ thing, span }) => (thing === node ? span : []))
  const unclear = hostWordsAround(snapshot, node, node.name).find(
    ({ means, span }) => means === 'unclear' && !places.some(place => isSamePlace(place, span)),
  )
  return unclear && `${node.name} may mean something else in ${placeInWords(unclear.span)}: rename it by hand.`
}

/** Every place that names a thing. */
export function placesOfThing(snapshot: Snapshot, thing: MentionedThing, name: string): readonly Span[] {
  const places = mentionsOf(snapshot).flatMap(mention => (mention.thing === thing ? mention.span : []))
  if (thing.kind === 'node' && isHostByName(thing)) {
    const called = hostWordsAround(snapshot, thing, name).flatMap(({ means, span }) => (means === 'host' ? span : []))
    // Seeds may call it by another name, which it keeps.
    return uniquePlaces([...places.filter(place => textAt(place) === name), ...called])
  }
  if (kindOf(thing) !== 'keyspace') return places
  const schemas = [...snapshot.parsed.values()].filter(parsed => parsed.kind === 'cql')
  const carried = schemas
    .filter(parsed => namesInSchema(snapshot, parsed)('keyspace', name) === thing)
    .flatMap(parsed => keyspaceQualifiers(parsed, name))
  return uniquePlaces([...places, ...carried])
}

function uniquePlaces(places: readonly Span[]): readonly Span[] {
  const seen = new Set<string>()
  return places.filter(({ file, start, end }) => {
    const key = `${start} ${end} ${file.path}`
    return !seen.has(key) && seen.add(key)
  })
}

export function isSamePlace(a: Span, b: Span): boolean {
  return a.file.path === b.file.path && a.start === b.start && a.end === b.end
}

function whyNoName(thing: MentionedThing, name: string): string | undefined {
  switch (kindOf(thing)) {
    case 'keyspace':
      if (systemKeyspaceOf(name, newestLine)) return `${name} is a keyspace of Cassandra itself.`
      return /^\w+$/.test(name) && name.length <= longestKeyspaceName
        ? undefined
        : `Cassandra refuses the name: a keyspace has at most ${longestKeyspaceName} letters, digits and _.`
    case 'cluster':
      return /^[\w.-]+(?: [\w.-]+)*$/.test(name)
        ? undefined
        : 'Write letters, digits, _, - and . with single blanks: other signs mean something in some of the files.'
    default:
      return /^[\w.-]+$/.test(name)
        ? undefined
        : 'Write letters, digits, _, - and . alone: other signs mean something in some of the files.'
  }
}

/** A name that nothing has may become one that something has: so typing errors are mended. */
function whyTaken({ clusters }: Snapshot, thing: MentionedThing, name: string): string | undefined {
  const taken = (all: readonly { readonly name: string }[], what: string) =>
    all.some(one => one.name === name) ? `There is a ${what} ${name} already: the two would become one.` : undefined
  switch (thing.kind) {
    case 'datacenter':
      return taken(thing.cluster.datacenters, 'datacenter')
    case 'rack':
      return taken(thing.datacenter.racks, 'rack')
    case 'keyspace':
      return taken(thing.cluster?.keyspaces ?? [], 'keyspace')
    case 'node':
      return taken(clusters.find(({ nodes }) => nodes.includes(thing))?.nodes ?? [], 'node')
    case 'cluster': {
      const names = clusters.flatMap(({ nodes }) => nodes.flatMap(node => knownValue(node.clusterName) ?? []))
      return taken(
        names.map(one => ({ name: one })),
        'cluster',
      )
    }
    default:
      return undefined
  }
}

/** The name as its place needs it. */
function editOf(span: Span, thing: MentionedThing, name: string): TextEdit {
  const { file, start, end } = span
  const [before, after] = [file.text.charAt(start - 1), file.text.charAt(end)]
  const isQuoted = before === after && (before === '"' || before === "'")
  const isYaml = /\.ya?ml$/i.test(file.path)
  if (kindOf(thing) === 'keyspace' && !isYaml) {
    if (isQuoted) return { at: spanOf(file, start - 1, end + 1), newText: nameInCql(name) }
    return { at: span, newText: nameInCql(name) }
  }
  // YAML takes these words for numbers, truths and nothing.
  const needsQuotes = isYaml && !isQuoted && /^(?:[-+.\d].*|true|false|null|yes|no|on|off|[yn])$/i.test(name)
  const isWholeWord = !/[\w./|:-]/.test(before) && !/[\w./|-]/.test(after)
  return { at: span, newText: needsQuotes && isWholeWord ? `"${name}"` : name }
}
