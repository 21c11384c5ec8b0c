/**
 * Guardrails: single bounds and pairs of thresholds (GuardrailsOptions), and the thresholds that DatabaseDescriptor
 * compares itself.
 */
import { isBefore, isSince } from '../../../catalog/release.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { catalogueOf } from '../../../catalog/settings-catalogue.ts'
import { knownValue } from '../../../source/fact.ts'
import { isMap, type LoadedValue, unknownValue } from '../load/loaded-value.ts'
import { isForeignClass } from './addresses.ts'
import { amountOf, fieldOf, hasSetting, isSet, nameOf, placeOf, type StartConfig } from './start-config.ts'
import { conflict, refusalOf, type StartRefusal, type WantedForm } from './start-refusal.ts'

interface ThresholdPair {
  /** `tables` for `tables_warn_threshold` and `tables_fail_threshold`. */
  readonly name: string
  readonly since: ReleaseLine
  /** number: −1 switches off, otherwise above 0. */
  readonly kind: 'count' | 'size' | 'percentage' | 'time' | 'minimum' | 'read-size'
}

const pairs: readonly ThresholdPair[] = [
  { name: 'keyspaces', since: '4.1', kind: 'count' },
  { name: 'tables', since: '4.1', kind: 'count' },
  { name: 'columns_per_table', since: '4.1', kind: 'count' },
  { name: 'secondary_indexes_per_table', since: '4.1', kind: 'count' },
  { name: 'materialized_views_per_table', since: '4.1', kind: 'count' },
  { name: 'page_size', since: '4.1', kind: 'count' },
  { name: 'partition_keys_in_select', since: '4.1', kind: 'count' },
  { name: 'in_select_cartesian_product', since: '4.1', kind: 'count' },
  { name: 'items_per_collection', since: '4.1', kind: 'count' },
  { name: 'fields_per_udt', since: '4.1', kind: 'count' },
  { name: 'data_disk_usage_percentage', since: '4.1', kind: 'percentage' },
  { name: 'collection_size', since: '4.1', kind: 'size' },
  { name: 'minimum_replication_factor', since: '4.1', kind: 'minimum' },
  { name: 'maximum_replication_factor', since: '5.0', kind: 'count' },
  { name: 'vector_dimensions', since: '5.0', kind: 'count' },
  { name: 'partition_tombstones', since: '5.0', kind: 'count' },
  { name: 'sai_sstable_indexes_per_query', since: '5.0', kind: 'count' },
  { name: 'partition_size', since: '5.0', kind: 'size' },
  { name: 'column_value_size', since: '5.0', kind: 'size' },
  { name: 'collection_map_size', since: '6.0', kind: 'size' },
  { name: 'collection_set_size', since: '6.0', kind: 'size' },
  { name: 'collection_list_size', since: '6.0', kind: 'size' },
  { name: 'column_ascii_value_size', since: '6.0', kind: 'size' },
  { name: 'column_blob_value_size', since: '6.0', kind: 'size' },
  { name: 'column_text_and_varchar_value_size', since: '6.0', kind: 'size' },
  { name: 'column_varchar_value_size', since: '6.0', kind: 'size' },
  { name: 'maximum_timestamp', since: '5.0', kind: 'time' },
  { name: 'minimum_timestamp', since: '5.0', kind: 'time' },
  { name: 'coordinator_read_size', since: '4.1', kind: 'read-size' },
  { name: 'local_read_size', since: '4.1', kind: 'read-size' },
  { name: 'row_index_read_size', since: '4.1', kind: 'read-size' },
]

export function* guardrailRefusals(config: StartConfig): Iterable<StartRefusal> {
  if (isBefore(config.line, '4.1')) return
  for (const pair of pairs) {
    const warn = `${pair.name}_warn_threshold`
    const fail = `${pair.name}_fail_threshold`
    if (!isSince(config.line, pair.since) || (!hasSetting(config, warn) && !hasSetting(config, fail))) continue
    yield* bound(config, warn, pair)
    yield* bound(config, fail, pair)
    yield* order(config, warn, fail, pair)
  }
  yield* replicationFactors(config)
  yield* properties(config)
  yield* diskSize(config)
  yield* writeThresholds(config)
  yield* driverVersions(config)
  yield* classesOfPolicies(config)
}

const forms: { readonly [K in ThresholdPair['kind']]: WantedForm | undefined } = {
  count: 'count-guardrail',
  minimum: 'count-guardrail',
  percentage: 'percentage-guardrail',
  size: 'size-guardrail',
  time: undefined,
  'read-size': undefined,
}

/** −1, or a positive number; sizes not 0. */
function* bound(config: StartConfig, name: string, { kind }: ThresholdPair): Iterable<StartRefusal> {
  const form = forms[kind]
  const field = fieldOf(config, name)
  const amount = knownValue(amountOf(config, name))
  if (form === undefined || !field || amount === undefined) return
  const isSize = kind === 'size'
  const tooLarge = kind === 'percentage' && amount > 100
  if ((amount > 0 && !tooLarge) || (amount === -1 && !isSize)) return
  yield refusalOf(config, name, {
    kind: 'out-of-range',
    check: name,
    settings: [nameOf(config, name)],
    wanted: { kind: 'form', form },
    ...(field.node?.kind === 'scalar' ? { found: field.node.text } : {}),
    ...(isSize ? {} : { nearest: tooLarge ? '100' : '-1' }),
  })
}

function* order(config: StartConfig, warn: string, fail: string, { kind }: ThresholdPair): Iterable<StartRefusal> {
  const low = knownValue(amountOf(config, warn))
  const high = knownValue(amountOf(config, fail))
  if (low === undefined || high === undefined) return
  const countsOff = kind !== 'size' && kind !== 'read-size'
  if (countsOff && (low === -1 || high === -1)) return
  const wrong = kind === 'minimum' ? high > low : high < low
  if (!wrong || (!isSet(config, warn) && !isSet(config, fail))) return
  const [first, second] = isSet(config, fail) ? [fail, warn] : [warn, fail]
  yield {
    kind: 'conflict',
    check: kind === 'minimum' ? 'guardrail-minimum-order' : 'guardrail-order',
    settings: [nameOf(config, fail), nameOf(config, warn)],
    at: placeOf(config, first),
    ...(isSet(config, second) ? { others: [{ name: nameOf(config, second), at: placeOf(config, second) }] } : {}),
    found: String(high),
    against: String(low),
  }
}

function* replicationFactors(config: StartConfig): Iterable<StartRefusal> {
  const standard = knownValue(amountOf(config, 'default_keyspace_rf'))
  if (standard === undefined) return
  const [minimum, maximum] = ['minimum_replication_factor_fail_threshold', 'maximum_replication_factor_fail_threshold']
  const least = knownValue(amountOf(config, minimum))
  if (least !== undefined && least > standard)
    yield conflict(config, 'rf-below-minimum', [minimum, 'default_keyspace_rf'])
  const most = knownValue(amountOf(config, maximum))
  if (most !== undefined && most !== -1 && most < standard)
    yield conflict(config, 'rf-above-maximum', [maximum, 'default_keyspace_rf'])
}

/** Without these a keyspace cannot be made. */
const requiredKeyspaceOptions = ['replication']

function* properties(config: StartConfig): Iterable<StartRefusal> {
  for (const what of ['table', 'keyspace'] as const)
    for (const kind of ['warned', 'ignored', 'disallowed']) {
      const name = `${what}_properties_${kind}`
      const value = fieldOf(config, name)?.value
      if (!Array.isArray(value)) continue
      const taken = propertiesOf(what, config.line)
      const bad = (value as readonly unknown[]).filter(
        item => typeof item === 'string' && !taken.includes(item.toLowerCase()),
      )
      if (bad.length === 0) continue
      yield refusalOf(config, name, {
        kind: 'bad-value',
        check: `${what}-properties`,
        settings: [nameOf(config, name)],
        found: bad.join(', '),
        wanted: { kind: 'names', names: taken },
      })
    }
}

function propertiesOf(what: 'table' | 'keyspace', line: ReleaseLine): readonly string[] {
  const { tableOptions = [], keyspaceOptions = [] } = catalogueOf(line).words
  return what === 'table' ? tableOptions : keyspaceOptions.filter(one => !requiredKeyspaceOptions.includes(one))
}

function* diskSize(config: StartConfig): Iterable<StartRefusal> {
  const name = 'data_disk_usage_max_disk_size'
  if (!isSet(config, name) || knownValue(amountOf(config, name)) !== 0) return
  yield refusalOf(config, name, {
    kind: 'out-of-range',
    check: name,
    settings: [nameOf(config, name)],
    wanted: { kind: 'form', form: 'size-guardrail' },
    found: '0',
  })
}

function* writeThresholds(config: StartConfig): Iterable<StartRefusal> {
  if (isBefore(config.line, '6.0')) return
  const amount = (name: string): number | undefined => knownValue(amountOf(config, name))
  const check = 'write-threshold-below-tracked'
  const tombstones = amount('write_tombstone_warn_threshold')
  const tracked = amount('min_tracked_partition_tombstone_count')
  if (tombstones !== undefined && tracked !== undefined && tombstones >= 0 && tombstones < tracked)
    yield conflict(config, check, ['write_tombstone_warn_threshold', 'min_tracked_partition_tombstone_count'])
  const size = amount('write_size_warn_threshold')
  const least = amount('min_tracked_partition_size')
  if (size !== undefined && least !== undefined && size < least)
    yield conflict(config, check, ['write_size_warn_threshold', 'min_tracked_partition_size'])
}

const version = /^\d+\.\d+\.\d+(?:-[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*)?(?:\+[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*)?$/

function* driverVersions(config: StartConfig): Iterable<StartRefusal> {
  for (const name of ['minimum_client_driver_versions_warned', 'minimum_client_driver_versions_disallowed']) {
    const value = fieldOf(config, name)?.value
    if (!isMap(value)) continue
    const bad = [...value.entries].filter(
      ([, text]) => text !== unknownValue && !version.test(String(text).trim().replace(/^[vV]/, '')),
    )
    if (bad.length === 0) continue
    yield refusalOf(config, name, {
      kind: 'bad-value',
      check: 'driver-version',
      settings: [nameOf(config, name)],
      found: bad.map(([key]) => key).join(', '),
      wanted: { kind: 'form', form: 'version' },
    })
  }
}

/** Classes that check and make passwords and names of roles; a name without a dot is one of this package. */
const policyPackage = 'org.apache.cassandra.db.guardrails.'
const policyClasses = {
  validator_class_name: ['CassandraPasswordValidator', 'NoOpValidator'],
  generator_class_name: ['CassandraPasswordGenerator', 'UUIDRoleNameGenerator', 'NoOpGenerator'],
} as const

function* classesOfPolicies(config: StartConfig): Iterable<StartRefusal> {
  if (isBefore(config.line, '6.0')) return
  for (const policy of ['password_policy', 'role_name_policy'])
    for (const [key, names] of Object.entries(policyClasses)) {
      const value = fieldOf(config, policy)?.value
      const written = isMap(value) ? value.entries.get(key) : undefined
      if (written === undefined || isTakenClass(written, names)) continue
      const found = typeof written === 'object' ? undefined : String(written)
      yield {
        kind: 'unknown-class',
        check: key,
        settings: [`${policy}.${key}`],
        at: placeOf(config, `${policy}.${key}`, policy),
        ...(found === undefined ? {} : { found }),
        wanted: { kind: 'names', names },
      }
    }
}

/** Whatever stands there, its text is taken for a name; an empty one for none. */
function isTakenClass(written: LoadedValue, names: readonly string[]): boolean {
  if (written === null || written === '' || written === unknownValue) return true
  if (typeof written === 'object') return false
  const found = String(written)
  const simple = found.startsWith(policyPackage) ? found.slice(policyPackage.length) : found
  return isForeignClass(simple) || names.includes(simple)
}
