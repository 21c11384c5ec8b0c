/**
 * Fixes for conflicts between settings that prevent startup.
 *
 * If the value that would complete the intended configuration is known, the fix sets it. Only otherwise does it remove
 * one of the two settings.
 */
import { isSince } from '../../catalog/cassandra-version.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import type { Fix, FixContext } from '../rule.ts'
import { addSetting, deleteYamlEntry, replaceSpan } from '../shared/line-edits.ts'
import { findOwnAddress } from '../shared/own-address.ts'
import { findYamlEntryByPath } from './entry-lookup.ts'

interface Conflict {
  readonly error: StartupError
  readonly node: Node
  readonly neighbors: readonly Node[]
  /** `a` and `b` are the conflicting settings, named as in the file or the Cassandra version. */
  readonly a: string
  readonly b: string
}

/** A value to set, or a line to remove if there is no value. No change is offered if the user has to decide. */
interface SettingChange {
  readonly name: string
  readonly value?: string | undefined
}

const removeFirst = ({ a }: Conflict): readonly SettingChange[] => [{ name: a }]
const setValue = (name: string, value: string | number | undefined): readonly SettingChange[] =>
  value === undefined ? [] : [{ name, value: String(value) }]
const setDuration = ({ node, a }: Conflict, millis: number): readonly SettingChange[] =>
  setValue(a, isSince(node.version.series, '4.1') && !a.endsWith('_in_ms') ? `${millis}ms` : millis)
const copyFirstToSecond = ({ node, a, b }: Conflict): readonly SettingChange[] =>
  setValue(b, knownValue(getNumberSetting(node, a)))

const changesByCheck: { readonly [check: string]: (conflict: Conflict) => readonly SettingChange[] } = {
  'periodic-without-period': conflict => setDuration(conflict, 10_000),
  'group-without-window': conflict => setDuration(conflict, 1000),
  'batch-without-window': ({ a }) => setValue(a, 2),
  'commitlog-access-with-compression': ({ a }) => setValue(a, 'auto'),
  'commitlog-access-standard': ({ a }) => setValue(a, 'auto'),
  'tokens-without-count': ({ b, error }) => setValue(b, error.actual),
  // Nodes of a datacenter have the same number of tokens. If another node has the configured count, the token list is
  // what is wrong.
  'token-count-differs': ({ b, error, node, neighbors }) =>
    neighbors.some(neighbor => neighbor !== node && String(knownValue(neighbor.tokenCount)) === error.conflictingValue)
      ? []
      : setValue(b, error.actual),
  'wildcard-rpc-address': ({ node, b }) => setValue(b, knownValue(node.addresses.effectiveBroadcast)),
  'wildcard-address': ({ node, a, neighbors }) => setValue(a, findOwnAddress(node, neighbors)),
  'authorizer-without-login': ({ b }) => setValue(b, 'PasswordAuthenticator'),
  'rf-below-minimum': copyFirstToSecond,
  'rf-above-maximum': copyFirstToSecond,
  'scripted-functions': ({ a }) => setValue(a, 'false'),
  // Only the user knows the password. To remove the other setting would turn TLS off, and hide the findings about it.
  'tls-without-keystore-password': () => [],
  'shared-keystore-without-password': () => [],
  'mutation-larger-than-half-segment': removeFirst,
  'validations-above-compactors': removeFirst,
  'function-threads-off': removeFirst,
  'message-larger-than-reserve': removeFirst,
  'message-larger-than-flight': removeFirst,
  'bti-in-compatibility-mode': removeFirst,
  'dynamic-snitch-without-delay': removeFirst,
}

/** Builds the fixes for a startup conflict between settings. */
export function buildSettingConflictFixes(
  node: Node,
  error: StartupError,
  { getClusterNodes }: FixContext,
): readonly Fix[] {
  const [a = '', b = ''] = error.settings
  const getChanges = Object.hasOwn(changesByCheck, error.check) ? changesByCheck[error.check] : undefined
  const changes = getChanges
    ? getChanges({ error, node, neighbors: getClusterNodes(node), a, b })
    : removeEither(error.settings)
  return changes.flatMap(({ name, value }) =>
    value === undefined ? buildRemoveFix(node, name) : buildSetFix(node, name, value),
  )
}

/** Offers to remove either setting, if it has its own line and is not required for startup. */
function removeEither(settings: readonly string[]): readonly SettingChange[] {
  if (settings.length < 2) return []
  return settings.filter(name => !requiredSettings.has(name) && !/_address$/.test(name)).map(name => ({ name }))
}

function buildRemoveFix(node: Node, name: string): readonly Fix[] {
  const entry = findYamlEntryByPath(node.yaml?.root, name)?.entry
  return entry ? [{ title: `Remove ${name}`, safe: false, caution: 'guess', edits: [deleteYamlEntry(entry)] }] : []
}

function buildSetFix(node: Node, name: string, value: string): readonly Fix[] {
  const root = node.yaml?.root
  const entry = findYamlEntryByPath(root, name)?.entry
  const caution = name === 'authenticator' ? 'locks-out' : undefined
  const fix = { title: `Set ${name} to ${value}`, safe: false, caution } as const
  if (!entry) return root ? [{ ...fix, edits: [addSetting(root.span, `${name}: ${value}`)] }] : []
  return entry.value?.kind === 'scalar' ? [{ ...fix, edits: [replaceSpan(entry.value.span, value)] }] : []
}

const requiredSettings = new Set([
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
