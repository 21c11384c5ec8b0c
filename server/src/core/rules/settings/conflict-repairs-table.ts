/**
 * What mends a start-up conflict. Where the missing half of what the operator wants is known, it is written; only else
 * one of the two settings goes.
 */
import { isSince } from '../../catalog/release.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import type { StartRefusal } from '../../validation/cassandra-yaml/start/start-refusal.ts'
import { appendLines, deleteEntry, replace } from '../line-edits.ts'
import type { Fix, Neighbourhood } from '../rule.ts'
import { entryAt } from './entry-words.ts'

interface Conflict {
  readonly refusal: StartRefusal
  readonly node: Node
  readonly neighbours: readonly Node[]
  /** The settings by the names that the file or the release has for them. */
  readonly a: string
  readonly b: string
}

/** A value to write, or without one a line to take away. Nothing where only a person can tell. */
interface Change {
  readonly name: string
  readonly value?: string | undefined
}

const first = ({ a }: Conflict): readonly Change[] => [{ name: a }]
const write = (name: string, value: string | number | undefined): readonly Change[] =>
  value === undefined ? [] : [{ name, value: String(value) }]
const duration = ({ node, a }: Conflict, millis: number): readonly Change[] =>
  write(a, isSince(node.release.line, '4.1') && !a.endsWith('_in_ms') ? `${millis}ms` : millis)
const factorOf = ({ node, a, b }: Conflict): readonly Change[] => write(b, knownValue(numberSetting(node, a)))

const repairs: { readonly [check: string]: (conflict: Conflict) => readonly Change[] } = {
  'periodic-without-period': conflict => duration(conflict, 10_000),
  'group-without-window': conflict => duration(conflict, 1000),
  'batch-without-window': ({ a }) => write(a, 2),
  'commitlog-access-with-compression': ({ a }) => write(a, 'auto'),
  'commitlog-access-standard': ({ a }) => write(a, 'auto'),
  'tokens-without-count': ({ b, refusal }) => write(b, refusal.found),
  // Nodes of a datacenter have equally many tokens: where the others have fewer, one of these is too many.
  'token-count-differs': ({ b, refusal, node, neighbours }) =>
    neighbours.some(other => other !== node && String(knownValue(other.tokenCount)) === refusal.against)
      ? []
      : write(b, refusal.found),
  'wildcard-rpc-address': ({ node, b }) => write(b, knownValue(node.addresses.effectiveBroadcast)),
  'wildcard-address': ({ node, a }) => write(a, node.declared.address?.value),
  'authorizer-without-login': ({ b }) => write(b, 'PasswordAuthenticator'),
  'rf-below-minimum': factorOf,
  'rf-above-maximum': factorOf,
  'scripted-functions': ({ a }) => write(a, 'false'),
  'mutation-larger-than-half-segment': first,
  'validations-above-compactors': first,
  'function-threads-off': first,
  'message-larger-than-reserve': first,
  'message-larger-than-flight': first,
  'bti-in-compatibility-mode': first,
  'dynamic-snitch-without-delay': first,
}

export function repairsOf(node: Node, refusal: StartRefusal, { nodesAround }: Neighbourhood): readonly Fix[] {
  const [a = '', b = ''] = refusal.settings
  const known = Object.hasOwn(repairs, refusal.check) ? repairs[refusal.check] : undefined
  const changes = known ? known({ refusal, node, neighbours: nodesAround(node), a, b }) : eitherSide(refusal.settings)
  return changes.flatMap(({ name, value }) => (value === undefined ? removal(node, name) : writing(node, name, value)))
}

/** Either may go, where it is a line of its own and nothing that every start needs. */
function eitherSide(settings: readonly string[]): readonly Change[] {
  if (settings.length < 2) return []
  return settings.filter(name => !needed.has(name) && !/_address$/.test(name)).map(name => ({ name }))
}

function removal(node: Node, name: string): readonly Fix[] {
  const entry = entryAt(node.yaml?.root, name)?.entry
  return entry ? [{ title: `Remove ${name}`, safe: false, edits: [deleteEntry(entry)] }] : []
}

function writing(node: Node, name: string, value: string): readonly Fix[] {
  const root = node.yaml?.root
  const entry = entryAt(root, name)?.entry
  const title = `Write ${name}: ${value}`
  if (!entry) return root ? [{ title, safe: false, edits: [appendLines(root.span, `${name}: ${value}`)] }] : []
  return entry.value?.kind === 'scalar' ? [{ title, safe: false, edits: [replace(entry.value.span, value)] }] : []
}

const needed = new Set([
  'commitlog_sync',
  'partitioner',
  'endpoint_snitch',
  'seed_provider',
  'client_encryption_options',
  'server_encryption_options',
  'authenticator',
  'data_file_directories',
  'commitlog_directory',
])
