/**
 * Startup validation of settings that limit each other: user-defined functions, message sizes, thread counts, SSTable
 * formats, and the thresholds of the newest version.
 */

import { isSeriesBefore, isSeriesBetween, isSince } from '../../../catalog/cassandra-version.ts'
import { getCalculatedHeap, getHeapFormula } from '../../../catalog/heap-sizing.ts'
import { findQuantityType, parseQuantity } from '../../../catalog/quantity.ts'
import { getSettingsCatalog } from '../../../catalog/settings-catalog.ts'
import { knownValue } from '../../../source/fact.ts'
import { isLoadedYamlBean, isLoadedYamlMap, unknownLoadedValue } from '../load/loaded-value.ts'
import { isThirdPartyClass } from './addresses.ts'
import {
  findStartupField,
  getStartupSettingAmount,
  getStartupSettingFlag,
  getStartupSettingName,
  getStartupSettingSpan,
  getStartupSettingText,
  getStartupSettingValue,
  isSettingSetInFile,
  type StartupConfig,
} from './startup-config.ts'
import { createSettingConflictError, createStartupError, type StartupError } from './startup-error.ts'

export function* validateInterdependentLimits(config: StartupConfig): Iterable<StartupError> {
  yield* validateUdfSettings(config)
  yield* validateMessageSizes(config)
  yield* validateBackoff(config)
  yield* validateConcurrentValidations(config)
  yield* validateFlushWriters(config)
  yield* validateSnapshotTtl(config)
  yield* validateAuditCategories(config)
  yield* validateDynamicSnitch(config)
  if (isSeriesBefore(config.series, '4.0')) yield* validateThriftThreads(config)
  if (isSince(config.series, '5.0')) yield* validateLimitsSince50(config)
  if (isSince(config.series, '6.0')) yield* validateLimitsSince60(config)
}

function getKnownAmount(config: StartupConfig, name: string): number | undefined {
  return knownValue(getStartupSettingAmount(config, name))
}

function* validateConcurrentValidations(config: StartupConfig): Iterable<StartupError> {
  const validations = getKnownAmount(config, 'concurrent_validations')
  const max = getMaxValidations(config)
  const isUnlimited = config.environment.properties.get('cassandra.allow_unlimited_concurrent_validations') === 'true'
  if (validations !== undefined && max !== undefined && validations >= 1 && validations > max && !isUnlimited)
    yield createSettingConflictError(
      config,
      'validations-above-compactors',
      ['concurrent_validations', 'concurrent_compactors'],
      {
        actual: String(validations),
        conflictingValue: String(max),
      },
    )
}

/**
 * Returns `concurrent_compactors`. If that is unset, the limit is the number of data directories, clamped to between 2
 * and 8.
 */
function getMaxValidations(config: StartupConfig): number | undefined {
  const compactors = getStartupSettingAmount(config, 'concurrent_compactors')
  const directories = getStartupSettingValue(config, 'data_file_directories')
  if (compactors.kind !== 'absent') return knownValue(compactors)
  if (directories.kind === 'unknown') return undefined
  const paths = knownValue(directories)
  return Math.min(8, Math.max(2, Array.isArray(paths) ? paths.length : 1))
}

function* validateFlushWriters(config: StartupConfig): Iterable<StartupError> {
  const name = 'memtable_flush_writers'
  const writers = getKnownAmount(config, name)
  if (
    writers === undefined ||
    writers <= 99 ||
    getStartupSettingValue(config, 'memtable_cleanup_threshold').kind !== 'absent'
  )
    return
  yield createStartupError(config, name, {
    kind: 'out-of-range',
    check: name,
    actual: String(writers),
    expected: { kind: 'form', format: 'flush-writers' },
    nearest: '99',
  })
}

function* validateSnapshotTtl(config: StartupConfig): Iterable<StartupError> {
  const name = 'auto_snapshot_ttl'
  const ttl = knownValue(getStartupSettingText(config, name))
  if (ttl === undefined || parseQuantity(ttl, findQuantityType('DurationSpec.IntSecondsBound')!).ok) return
  const expected = { kind: 'form', format: 'duration-from-seconds' } as const
  yield createStartupError(config, name, { kind: 'bad-value', check: name, actual: ttl, expected })
}

function* validateThriftThreads(config: StartupConfig): Iterable<StartupError> {
  const threads = getStartupSettingAmount(config, 'rpc_max_threads')
  const isUnlimited = threads.kind === 'absent' || knownValue(threads) === 2147483647
  if (knownValue(getStartupSettingText(config, 'rpc_server_type')) === 'hsha' && isUnlimited)
    yield createSettingConflictError(config, 'hsha-without-limit', ['rpc_server_type', 'rpc_max_threads'])
}

function* validateUdfSettings(config: StartupConfig): Iterable<StartupError> {
  const timeouts = ['user_defined_functions_fail_timeout', 'user_defined_functions_warn_timeout'] as const
  const [fail, warn] = [getKnownAmount(config, timeouts[0]), getKnownAmount(config, timeouts[1])]
  const isCompared = isSince(config.series, '4.1') || ((fail ?? -1) >= 0 && (warn ?? -1) >= 0)
  if (fail !== undefined && warn !== undefined && fail < warn && isCompared)
    yield createSettingConflictError(config, 'function-timeouts', timeouts)
  const getFlag = (name: string): boolean | undefined => knownValue(getStartupSettingFlag(config, name))
  if (getFlag('allow_insecure_udfs') === false && getFlag('user_defined_functions_threads_enabled') === false)
    yield createSettingConflictError(config, 'function-threads-off', [
      'user_defined_functions_threads_enabled',
      'allow_insecure_udfs',
    ])
  const scripted = 'scripted_user_defined_functions_enabled'
  if (isSince(config.series, '5.0') && getFlag(scripted) === true)
    yield createStartupError(config, scripted, {
      kind: 'conflict',
      check: 'scripted-functions',
      settings: [getStartupSettingName(config, scripted)],
    })
}

const reserveSettings = [
  'internode_application_receive_queue_reserve_endpoint_capacity',
  'internode_application_receive_queue_reserve_global_capacity',
  'internode_application_send_queue_reserve_endpoint_capacity',
  'internode_application_send_queue_reserve_global_capacity',
]
/** The largest heap size that cassandra-env.sh computes in any release of the series, with any garbage collector. */
const getMaxComputedHeapBytes = ({ series }: StartupConfig): number =>
  getCalculatedHeap(getHeapFormula(series), false).maxBytes

function* validateMessageSizes(config: StartupConfig): Iterable<StartupError> {
  const internode = getKnownAmount(config, 'internode_max_message_size')
  const reserve = reserveSettings.find(
    name => internode !== undefined && internode > (getKnownAmount(config, name) ?? Infinity),
  )
  if (reserve !== undefined)
    yield createSettingConflictError(config, 'message-larger-than-reserve', ['internode_max_message_size', reserve])
  const native = getKnownAmount(config, 'native_transport_max_message_size')
  const exceeded = inFlightLimits.find(limit => native !== undefined && native > getInFlightLimit(config, limit))
  if (exceeded)
    yield createSettingConflictError(config, 'message-larger-than-flight', [
      'native_transport_max_message_size',
      exceeded.name,
    ])
}

/** Limits on the request data in flight. Each defaults to the heap size divided by `heapDivisor`. */
const inFlightLimits = [
  { name: 'native_transport_max_request_data_in_flight', heapDivisor: 10 },
  { name: 'native_transport_max_request_data_in_flight_per_ip', heapDivisor: 40 },
] as const

function getInFlightLimit(config: StartupConfig, { name, heapDivisor }: (typeof inFlightLimits)[number]): number {
  const limit = getStartupSettingAmount(config, name)
  if (limit.kind === 'absent')
    return Math.floor((config.environment.maxHeapBytes ?? getMaxComputedHeapBytes(config)) / heapDivisor)
  return knownValue(limit) ?? Infinity
}

function* validateBackoff(config: StartupConfig): Iterable<StartupError> {
  const names = [
    'native_transport_min_backoff_on_queue_overload',
    'native_transport_max_backoff_on_queue_overload',
  ] as const
  const [min, max] = [getKnownAmount(config, names[0]), getKnownAmount(config, names[1])]
  if (min !== undefined && max !== undefined && min > 0 && Math.floor(min) >= Math.floor(max))
    yield createSettingConflictError(config, 'backoff-order', names)
}

/**
 * Checks the intervals of the dynamic snitch. They are the delays of two periodic tasks, and Java rejects a delay of 0.
 */
function* validateDynamicSnitch(config: StartupConfig): Iterable<StartupError> {
  if (knownValue(getStartupSettingFlag(config, 'dynamic_snitch')) === false) return
  for (const name of ['dynamic_snitch_update_interval', 'dynamic_snitch_reset_interval'])
    if (isSettingSetInFile(config, name) && getKnownAmount(config, name) === 0)
      yield createSettingConflictError(config, 'dynamic-snitch-without-delay', [name, 'dynamic_snitch'])
}

/** Validates the statement categories that filter the audit log. */
function* validateAuditCategories(config: StartupConfig): Iterable<StartupError> {
  const names = getSettingsCatalog(config.series).words.auditCategories
  if (!names) return
  for (const name of ['audit_logging_options.included_categories', 'audit_logging_options.excluded_categories']) {
    const text = isSettingSetInFile(config, name) ? knownValue(getStartupSettingText(config, name)) : undefined
    const invalid = text
      ?.split(',')
      .map(category => category.trim().toUpperCase())
      .find(category => category !== '' && !names.includes(category))
    if (invalid !== undefined)
      yield createStartupError(config, name, {
        kind: 'bad-value',
        check: 'audit-category',
        actual: invalid,
        expected: { kind: 'names', names },
      })
  }
}

/** Runs the checks that apply to 5.0 and later. */
function* validateLimitsSince50(config: StartupConfig): Iterable<StartupError> {
  yield* validateHeapDumpPath(config)
  yield* validateSstableFormats(config)
  const provider = findStartupField(config, 'crypto_provider')?.value
  if (isLoadedYamlBean(provider) && (provider.fields.get('class_name')?.value ?? null) === null)
    yield createStartupError(config, 'crypto_provider', {
      kind: 'missing',
      check: 'crypto_provider.class_name',
      settings: ['crypto_provider.class_name'],
    })
  yield* validateCryptoParameter(config)
}

/**
 * Checks that the parameter of a bundled crypto provider is a string. These providers read every parameter as a string,
 * so `true` must be quoted.
 */
function* validateCryptoParameter(config: StartupConfig): Iterable<StartupError> {
  const provider = findStartupField(config, 'crypto_provider')?.value
  if (!isLoadedYamlBean(provider)) return
  const className = provider.fields.get('class_name')?.value
  const parameters = provider.fields.get('parameters')?.value
  const key = 'fail_on_missing_provider'
  const value = isLoadedYamlMap(parameters) ? parameters.entries.get(key) : undefined
  if (typeof className !== 'string' || isThirdPartyClass(className)) return
  if (value === undefined || value === null || value === unknownLoadedValue || typeof value === 'string') return
  yield createStartupError(config, 'crypto_provider', {
    kind: 'bad-value',
    check: 'crypto-provider-text',
    settings: [`crypto_provider.parameters.${key}`],
    expected: { kind: 'words', words: ['"true"', '"false"'] },
  })
}

function* validateHeapDumpPath(config: StartupConfig): Iterable<StartupError> {
  const { allFlagsKnown, hasHeapDumpPath } = config.environment
  const dumpsHeap = knownValue(getStartupSettingFlag(config, 'dump_heap_on_uncaught_exception')) === true
  if (
    dumpsHeap &&
    getStartupSettingValue(config, 'heap_dump_path').kind === 'absent' &&
    allFlagsKnown &&
    !hasHeapDumpPath
  )
    yield createSettingConflictError(config, 'heap-dump-without-path', [
      'dump_heap_on_uncaught_exception',
      'heap_dump_path',
    ])
}

const sstableFormats = ['big', 'bti']

function* validateSstableFormats(config: StartupConfig): Iterable<StartupError> {
  const selected = knownValue(getStartupSettingText(config, 'sstable.selected_format'))
  if (selected !== undefined && selected.trim() !== '' && !sstableFormats.includes(selected))
    yield createFormatError(config, 'sstable.selected_format', selected)
  if (selected === 'bti' && isCompatibleWith4(config))
    yield {
      ...createSettingConflictError(config, 'bti-in-compatibility-mode', [
        'sstable.selected_format',
        'storage_compatibility_mode',
      ]),
      isLateCheck: true,
    }
  const options = knownValue(getStartupSettingValue(config, 'sstable.format'))
  const unknownKeys = isLoadedYamlMap(options)
    ? [...options.entries.keys()].filter(key => !sstableFormats.includes(key))
    : []
  if (unknownKeys.length > 0) yield createFormatError(config, 'sstable.format', unknownKeys.join(', '))
}

function createFormatError(config: StartupConfig, name: string, actual: string): StartupError {
  return createStartupError(config, name, {
    kind: 'bad-value',
    check: 'sstable-format',
    span: getStartupSettingSpan(config, name, 'sstable'),
    actual,
    expected: { kind: 'words', words: sstableFormats },
    isLateCheck: true,
  })
}

/** Checks whether `storage_compatibility_mode` is CASSANDRA_4. The default is CASSANDRA_4 in 5.0 and NONE in 6.0. */
function isCompatibleWith4(config: StartupConfig): boolean {
  const mode = getStartupSettingText(config, 'storage_compatibility_mode')
  return mode.kind === 'absent' ? isSeriesBetween(config.series, '5.0', '6.0') : knownValue(mode) === 'CASSANDRA_4'
}

const barrierLevels = ['ALL', 'EACH_QUORUM', 'LOCAL_QUORUM', 'QUORUM', 'ONE', 'NODE_LOCAL']

/** Runs the checks that apply to 6.0 and later. */
function* validateLimitsSince60(config: StartupConfig): Iterable<StartupError> {
  for (const name of ['progress_barrier_min_consistency_level', 'progress_barrier_default_consistency_level']) {
    const level = knownValue(getStartupSettingText(config, name))
    if (level !== undefined && !barrierLevels.includes(level))
      yield createStartupError(config, name, {
        kind: 'bad-value',
        check: 'barrier-level',
        actual: level,
        expected: { kind: 'names', names: barrierLevels },
      })
  }
  for (const name of ['repair.retries.max_attempts', 'repair.retries.merkle_tree_response.max_attempts']) {
    const attempts = isSettingSetInFile(config, name) ? getKnownAmount(config, name) : undefined
    if (attempts !== undefined && attempts < 1)
      yield createStartupError(config, name, {
        kind: 'out-of-range',
        check: 'repair-attempts',
        actual: String(attempts),
        expected: { kind: 'range', range: { setting: name, series: [config.series], min: 1 } },
      })
  }
  yield* validateGcThresholds(config)
  yield* validateStartupCheckNames(config)
  if (
    isSettingSetInFile(config, 'jmx_server_options') &&
    config.environment.properties.has('com.sun.management.jmxremote.port')
  )
    yield createSettingConflictError(config, 'jmx-twice', ['jmx_server_options'])
}

function* validateGcThresholds(config: StartupConfig): Iterable<StartupError> {
  const log = getKnownAmount(config, 'gc_log_threshold')
  const warn = getKnownAmount(config, 'gc_warn_threshold')
  if (log !== undefined && warn !== undefined && log > 0 && warn <= log)
    yield createSettingConflictError(config, 'gc-thresholds', ['gc_warn_threshold', 'gc_log_threshold'])
  const phaseLog = getKnownAmount(config, 'gc_concurrent_phase_log_threshold')
  const phaseWarn = getKnownAmount(config, 'gc_concurrent_phase_warn_threshold')
  if (phaseLog !== undefined && phaseWarn !== undefined && phaseLog > 0 && phaseWarn !== 0 && phaseWarn <= phaseLog)
    yield createSettingConflictError(config, 'gc-thresholds', [
      'gc_concurrent_phase_warn_threshold',
      'gc_concurrent_phase_log_threshold',
    ])
}

function* validateStartupCheckNames(config: StartupConfig): Iterable<StartupError> {
  const checks = findStartupField(config, 'startup_checks')?.value
  const names = getSettingsCatalog(config.series).words.startupChecks ?? []
  const unknownKeys = isLoadedYamlMap(checks) ? [...checks.entries.keys()].filter(key => !names.includes(key)) : []
  if (unknownKeys.length > 0)
    yield createStartupError(config, 'startup_checks', {
      kind: 'bad-value',
      check: 'startup_checks',
      actual: unknownKeys.join(', '),
      expected: { kind: 'names', names },
    })
}
