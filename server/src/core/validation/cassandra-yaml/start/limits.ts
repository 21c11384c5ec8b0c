/** Limits that settings set each other: functions, messages, threads, formats, thresholds of the newest release. */
import { parseQuantity, quantityType } from '../../../catalog/quantity.ts'
import { isBefore, isBetween, isSince } from '../../../catalog/release.ts'
import { catalogueOf } from '../../../catalog/settings-catalogue.ts'
import { knownValue } from '../../../source/fact.ts'
import { isBean, isMap, unknownValue } from '../load/loaded-value.ts'
import { isForeignClass } from './addresses.ts'
import {
  amountOf,
  fieldOf,
  flagOf,
  isSet,
  loadedValueOf,
  nameOf,
  placeOf,
  type StartConfig,
  textOf,
} from './start-config.ts'
import { conflict, refusalOf, type StartRefusal } from './start-refusal.ts'

export function* limitRefusals(config: StartConfig): Iterable<StartRefusal> {
  yield* functions(config)
  yield* messageSizes(config)
  yield* backoff(config)
  yield* validations(config)
  yield* flushWriters(config)
  yield* snapshotLife(config)
  yield* auditCategories(config)
  yield* dynamicSnitch(config)
  if (isBefore(config.line, '4.0')) yield* thriftThreads(config)
  if (isSince(config.line, '5.0')) yield* later(config)
  if (isSince(config.line, '6.0')) yield* newest(config)
}

function numberOf(config: StartConfig, name: string): number | undefined {
  return knownValue(amountOf(config, name))
}

function* validations(config: StartConfig): Iterable<StartRefusal> {
  const wanted = numberOf(config, 'concurrent_validations')
  const most = mostValidations(config)
  const allowed = config.surroundings.properties.get('cassandra.allow_unlimited_concurrent_validations') === 'true'
  if (wanted !== undefined && most !== undefined && wanted >= 1 && wanted > most && !allowed)
    yield conflict(config, 'validations-above-compactors', ['concurrent_validations', 'concurrent_compactors'], {
      found: String(wanted),
      against: String(most),
    })
}

/** Without a word it is at most 8 and at most the number of data directories, but at least 2. */
function mostValidations(config: StartConfig): number | undefined {
  const compactors = amountOf(config, 'concurrent_compactors')
  const directories = loadedValueOf(config, 'data_file_directories')
  if (compactors.kind !== 'absent') return knownValue(compactors)
  if (directories.kind === 'unknown') return undefined
  const listed = knownValue(directories)
  return Math.min(8, Math.max(2, Array.isArray(listed) ? listed.length : 1))
}

function* flushWriters(config: StartConfig): Iterable<StartRefusal> {
  const name = 'memtable_flush_writers'
  const writers = numberOf(config, name)
  if (writers === undefined || writers <= 99 || loadedValueOf(config, 'memtable_cleanup_threshold').kind !== 'absent')
    return
  yield refusalOf(config, name, {
    kind: 'out-of-range',
    check: name,
    found: String(writers),
    wanted: { kind: 'form', form: 'flush-writers' },
    nearest: '99',
  })
}

function* snapshotLife(config: StartConfig): Iterable<StartRefusal> {
  const name = 'auto_snapshot_ttl'
  const ttl = knownValue(textOf(config, name))
  if (ttl === undefined || parseQuantity(ttl, quantityType('DurationSpec.IntSecondsBound')!).ok) return
  const wanted = { kind: 'form', form: 'duration-from-seconds' } as const
  yield refusalOf(config, name, { kind: 'bad-value', check: name, found: ttl, wanted })
}

function* thriftThreads(config: StartConfig): Iterable<StartRefusal> {
  const threads = amountOf(config, 'rpc_max_threads')
  const isUnlimited = threads.kind === 'absent' || knownValue(threads) === 2147483647
  if (knownValue(textOf(config, 'rpc_server_type')) === 'hsha' && isUnlimited)
    yield conflict(config, 'hsha-without-limit', ['rpc_server_type', 'rpc_max_threads'])
}

function* functions(config: StartConfig): Iterable<StartRefusal> {
  const timeouts = ['user_defined_functions_fail_timeout', 'user_defined_functions_warn_timeout'] as const
  const [fail, warn] = [numberOf(config, timeouts[0]), numberOf(config, timeouts[1])]
  const isCompared = isSince(config.line, '4.1') || ((fail ?? -1) >= 0 && (warn ?? -1) >= 0)
  if (fail !== undefined && warn !== undefined && fail < warn && isCompared)
    yield conflict(config, 'function-timeouts', timeouts)
  const flag = (name: string): boolean | undefined => knownValue(flagOf(config, name))
  if (flag('allow_insecure_udfs') === false && flag('user_defined_functions_threads_enabled') === false)
    yield conflict(config, 'function-threads-off', ['user_defined_functions_threads_enabled', 'allow_insecure_udfs'])
  const scripted = 'scripted_user_defined_functions_enabled'
  if (isSince(config.line, '5.0') && flag(scripted) === true)
    yield refusalOf(config, scripted, {
      kind: 'conflict',
      check: 'scripted-functions',
      settings: [nameOf(config, scripted)],
    })
}

const reserves = [
  'internode_application_receive_queue_reserve_endpoint_capacity',
  'internode_application_receive_queue_reserve_global_capacity',
  'internode_application_send_queue_reserve_endpoint_capacity',
  'internode_application_send_queue_reserve_global_capacity',
]
/** cassandra-env.sh never works out a larger heap. */
const largestComputedHeap = 8192 * 1048576

function* messageSizes(config: StartConfig): Iterable<StartRefusal> {
  const internode = numberOf(config, 'internode_max_message_size')
  const reserve = reserves.find(name => internode !== undefined && internode > (numberOf(config, name) ?? Infinity))
  if (reserve !== undefined)
    yield conflict(config, 'message-larger-than-reserve', ['internode_max_message_size', reserve])
  const native = numberOf(config, 'native_transport_max_message_size')
  const flight = requestsInFlight.find(limit => native !== undefined && native > roomInFlight(config, limit))
  if (flight) yield conflict(config, 'message-larger-than-flight', ['native_transport_max_message_size', flight.name])
}

/** How much of requests is let in at once; without a word a share of the heap. */
const requestsInFlight = [
  { name: 'native_transport_max_request_data_in_flight', share: 10 },
  { name: 'native_transport_max_request_data_in_flight_per_ip', share: 40 },
] as const

function roomInFlight(config: StartConfig, { name, share }: (typeof requestsInFlight)[number]): number {
  const room = amountOf(config, name)
  if (room.kind === 'absent') return Math.floor((config.surroundings.maxHeapBytes ?? largestComputedHeap) / share)
  return knownValue(room) ?? Infinity
}

function* backoff(config: StartConfig): Iterable<StartRefusal> {
  const names = [
    'native_transport_min_backoff_on_queue_overload',
    'native_transport_max_backoff_on_queue_overload',
  ] as const
  const [least, most] = [numberOf(config, names[0]), numberOf(config, names[1])]
  if (least !== undefined && most !== undefined && least > 0 && Math.floor(least) >= Math.floor(most))
    yield conflict(config, 'backoff-order', names)
}

/** Its two tasks are repeated with these delays, and Java takes none of 0. */
function* dynamicSnitch(config: StartConfig): Iterable<StartRefusal> {
  if (knownValue(flagOf(config, 'dynamic_snitch')) === false) return
  for (const name of ['dynamic_snitch_update_interval', 'dynamic_snitch_reset_interval'])
    if (isSet(config, name) && numberOf(config, name) === 0)
      yield conflict(config, 'dynamic-snitch-without-delay', [name, 'dynamic_snitch'])
}

/** Kinds of statements that the audit log may be narrowed to. */
function* auditCategories(config: StartConfig): Iterable<StartRefusal> {
  const names = catalogueOf(config.line).words.auditCategories
  if (!names) return
  for (const name of ['audit_logging_options.included_categories', 'audit_logging_options.excluded_categories']) {
    const text = isSet(config, name) ? knownValue(textOf(config, name)) : undefined
    const bad = text
      ?.split(',')
      .map(one => one.trim().toUpperCase())
      .find(one => one !== '' && !names.includes(one))
    if (bad !== undefined)
      yield refusalOf(config, name, {
        kind: 'bad-value',
        check: 'audit-category',
        found: bad,
        wanted: { kind: 'names', names },
      })
  }
}

/** 5.0 and later. */
function* later(config: StartConfig): Iterable<StartRefusal> {
  yield* heapDumps(config)
  yield* sstableFormats(config)
  const provider = fieldOf(config, 'crypto_provider')?.value
  if (isBean(provider) && (provider.fields.get('class_name')?.value ?? null) === null)
    yield refusalOf(config, 'crypto_provider', {
      kind: 'missing',
      check: 'crypto_provider.class_name',
      settings: ['crypto_provider.class_name'],
    })
  yield* textOfCryptoProvider(config)
}

/** Cassandra's own providers take each parameter for a text: `true` wants its quotes. */
function* textOfCryptoProvider(config: StartConfig): Iterable<StartRefusal> {
  const provider = fieldOf(config, 'crypto_provider')?.value
  if (!isBean(provider)) return
  const className = provider.fields.get('class_name')?.value
  const parameters = provider.fields.get('parameters')?.value
  const key = 'fail_on_missing_provider'
  const value = isMap(parameters) ? parameters.entries.get(key) : undefined
  if (typeof className !== 'string' || isForeignClass(className)) return
  if (value === undefined || value === null || value === unknownValue || typeof value === 'string') return
  yield refusalOf(config, 'crypto_provider', {
    kind: 'bad-value',
    check: 'crypto-provider-text',
    settings: [`crypto_provider.parameters.${key}`],
    wanted: { kind: 'words', words: ['"true"', '"false"'] },
  })
}

function* heapDumps(config: StartConfig): Iterable<StartRefusal> {
  const { allFlagsKnown, heapDumpPathGiven } = config.surroundings
  const dumps = knownValue(flagOf(config, 'dump_heap_on_uncaught_exception')) === true
  if (dumps && loadedValueOf(config, 'heap_dump_path').kind === 'absent' && allFlagsKnown && !heapDumpPathGiven)
    yield conflict(config, 'heap-dump-without-path', ['dump_heap_on_uncaught_exception', 'heap_dump_path'])
}

const formats = ['big', 'bti']

function* sstableFormats(config: StartConfig): Iterable<StartRefusal> {
  const selected = knownValue(textOf(config, 'sstable.selected_format'))
  if (selected !== undefined && selected.trim() !== '' && !formats.includes(selected))
    yield refusalOfFormat(config, 'sstable.selected_format', selected)
  if (selected === 'bti' && isCompatibleWith4(config))
    yield {
      ...conflict(config, 'bti-in-compatibility-mode', ['sstable.selected_format', 'storage_compatibility_mode']),
      later: true,
    }
  const options = knownValue(loadedValueOf(config, 'sstable.format'))
  const unknown = isMap(options) ? [...options.entries.keys()].filter(key => !formats.includes(key)) : []
  if (unknown.length > 0) yield refusalOfFormat(config, 'sstable.format', unknown.join(', '))
}

function refusalOfFormat(config: StartConfig, name: string, found: string): StartRefusal {
  return refusalOf(config, name, {
    kind: 'bad-value',
    check: 'sstable-format',
    at: placeOf(config, name, 'sstable'),
    found,
    wanted: { kind: 'words', words: formats },
    later: true,
  })
}

/** Left out it is CASSANDRA_4 in 5.0, none in 6.0. */
function isCompatibleWith4(config: StartConfig): boolean {
  const mode = textOf(config, 'storage_compatibility_mode')
  return mode.kind === 'absent' ? isBetween(config.line, '5.0', '6.0') : knownValue(mode) === 'CASSANDRA_4'
}

const barrierLevels = ['ALL', 'EACH_QUORUM', 'LOCAL_QUORUM', 'QUORUM', 'ONE', 'NODE_LOCAL']

/** 6.0. */
function* newest(config: StartConfig): Iterable<StartRefusal> {
  for (const name of ['progress_barrier_min_consistency_level', 'progress_barrier_default_consistency_level']) {
    const level = knownValue(textOf(config, name))
    if (level !== undefined && !barrierLevels.includes(level))
      yield refusalOf(config, name, {
        kind: 'bad-value',
        check: 'barrier-level',
        found: level,
        wanted: { kind: 'names', names: barrierLevels },
      })
  }
  for (const name of ['repair.retries.max_attempts', 'repair.retries.merkle_tree_response.max_attempts']) {
    const attempts = isSet(config, name) ? numberOf(config, name) : undefined
    if (attempts !== undefined && attempts < 1)
      yield refusalOf(config, name, {
        kind: 'out-of-range',
        check: 'repair-attempts',
        found: String(attempts),
        wanted: { kind: 'range', range: { setting: name, lines: [config.line], least: 1 } },
      })
  }
  yield* collectorThresholds(config)
  yield* startupChecks(config)
  if (isSet(config, 'jmx_server_options') && config.surroundings.properties.has('com.sun.management.jmxremote.port'))
    yield conflict(config, 'jmx-twice', ['jmx_server_options'])
}

function* collectorThresholds(config: StartConfig): Iterable<StartRefusal> {
  const log = numberOf(config, 'gc_log_threshold')
  const warn = numberOf(config, 'gc_warn_threshold')
  if (log !== undefined && warn !== undefined && log > 0 && warn <= log)
    yield conflict(config, 'gc-thresholds', ['gc_warn_threshold', 'gc_log_threshold'])
  const phaseLog = numberOf(config, 'gc_concurrent_phase_log_threshold')
  const phaseWarn = numberOf(config, 'gc_concurrent_phase_warn_threshold')
  if (phaseLog !== undefined && phaseWarn !== undefined && phaseLog > 0 && phaseWarn !== 0 && phaseWarn <= phaseLog)
    yield conflict(config, 'gc-thresholds', ['gc_concurrent_phase_warn_threshold', 'gc_concurrent_phase_log_threshold'])
}

function* startupChecks(config: StartConfig): Iterable<StartRefusal> {
  const checks = fieldOf(config, 'startup_checks')?.value
  const names = catalogueOf(config.line).words.startupChecks ?? []
  const unknown = isMap(checks) ? [...checks.entries.keys()].filter(key => !names.includes(key)) : []
  if (unknown.length > 0)
    yield refusalOf(config, 'startup_checks', {
      kind: 'bad-value',
      check: 'startup_checks',
      found: unknown.join(', '),
      wanted: { kind: 'names', names },
    })
}
