/**
 * Startup validation of required settings, the commit log, directories and tokens. These checks of DatabaseDescriptor
 * involve several settings each.
 */

import { isSeriesBefore, isSince } from '../../../catalog/cassandra-version.ts'
import { type Fact, knownValue } from '../../../source/fact.ts'
import { acceptedAccessModes } from '../accepted-constants.ts'
import { getSettingClassName } from './classes.ts'
import {
  findStartupField,
  getStartupSettingAmount,
  getStartupSettingFlag,
  getStartupSettingName,
  getStartupSettingSpan,
  getStartupSettingText,
  getStartupSettingValue,
  type StartupConfig,
} from './startup-config.ts'
import { createSettingConflictError, createStartupError, type StartupError } from './startup-error.ts'

export function* validateRequiredSettings(config: StartupConfig): Iterable<StartupError> {
  const required = ['commitlog_sync', 'partitioner', ...(isSince(config.series, '6.0') ? [] : ['endpoint_snitch'])]
  for (const name of required)
    if (getStartupSettingValue(config, name).kind === 'absent')
      yield createStartupError(config, name, { kind: 'missing', check: name })
  if (isSince(config.series, '6.0')) yield* validateLocator(config)
}

/** Checks that either a snitch or its replacement settings are set, but not both. Applies from 6.0. */
function* validateLocator(config: StartupConfig): Iterable<StartupError> {
  const names = ['endpoint_snitch', 'initial_location_provider', 'node_proximity']
  const [snitch, provider, proximity] = names.map(name => getStartupSettingValue(config, name).kind)
  if (snitch === 'unknown' || provider === 'unknown' || proximity === 'unknown') return
  const hasSnitch = snitch === 'known'
  const hasLocator = provider === 'known' && proximity === 'known'
  if (hasSnitch && hasLocator) yield createSettingConflictError(config, 'snitch-and-locator', names)
  if (!hasSnitch && !hasLocator) {
    const span = getStartupSettingSpan(config, 'initial_location_provider', 'node_proximity')
    yield { kind: 'missing', check: 'locator', settings: names, span }
  }
}

export function* validateCommitLogSettings(config: StartupConfig): Iterable<StartupError> {
  const sync = knownValue(getStartupSettingText(config, 'commitlog_sync'))
  const error = sync === undefined ? undefined : syncModeValidators[sync]?.(config)
  if (error) yield error
  if (isMutationTooLarge(config))
    yield createSettingConflictError(config, 'mutation-larger-than-half-segment', [
      'max_mutation_size',
      'commitlog_segment_size',
    ])
  if (isSince(config.series, '5.0')) yield* validateAccessModes(config)
}

/** Validates the settings that each `commitlog_sync` mode requires or forbids. */
const syncModeValidators: { readonly [sync: string]: (config: StartupConfig) => StartupError | undefined } = {
  periodic: config => {
    const period = knownValue(getStartupSettingAmount(config, 'commitlog_sync_period'))
    if (period !== undefined && period <= 0)
      return createSyncConflict(config, 'periodic-without-period', 'commitlog_sync_period')
    const batchWindow = knownValue(getStartupSettingAmount(config, 'commitlog_sync_batch_window_in_ms'))
    return batchWindow !== undefined && !Number.isNaN(batchWindow) && !isSince(config.series, '5.0')
      ? createSettingConflictError(config, 'periodic-with-batch-window', [
          'commitlog_sync_batch_window_in_ms',
          'commitlog_sync',
        ])
      : undefined
  },
  batch: config => {
    const batchWindow = knownValue(getStartupSettingAmount(config, 'commitlog_sync_batch_window_in_ms'))
    if (isSeriesBefore(config.series, '4.0') && !(batchWindow !== undefined && batchWindow > 0))
      return createSyncConflict(config, 'batch-without-window', 'commitlog_sync_batch_window_in_ms')
    return validateNoSyncPeriod(config, 'batch-with-period')
  },
  group: config => {
    const groupWindow = getStartupSettingAmount(config, 'commitlog_sync_group_window')
    if (groupWindow.kind === 'absent' || (groupWindow.kind === 'known' && !(groupWindow.value > 0)))
      return createSyncConflict(config, 'group-without-window', 'commitlog_sync_group_window')
    return validateNoSyncPeriod(config, 'group-with-period')
  },
}

function createSyncConflict(config: StartupConfig, check: string, name: string): StartupError {
  return {
    kind: 'conflict',
    check,
    settings: [getStartupSettingName(config, name)],
    span: getStartupSettingSpan(config, name, 'commitlog_sync'),
  }
}

function validateNoSyncPeriod(config: StartupConfig, check: string): StartupError | undefined {
  const period = knownValue(getStartupSettingAmount(config, 'commitlog_sync_period'))
  return period !== undefined && period !== 0
    ? createSettingConflictError(config, check, ['commitlog_sync_period', 'commitlog_sync'])
    : undefined
}

/**
 * Checks whether the maximum mutation size exceeds half a segment. Before 4.1 the product is a Java int and can
 * overflow.
 */
function isMutationTooLarge(config: StartupConfig): boolean {
  const segment = knownValue(getStartupSettingAmount(config, 'commitlog_segment_size'))
  const mutation = knownValue(getStartupSettingAmount(config, 'max_mutation_size'))
  if (segment === undefined || mutation === undefined) return false
  const limit = isSince(config.series, '4.1')
    ? BigInt(Math.min(2147483647, Math.floor(segment / 1024)))
    : BigInt.asIntN(32, BigInt(Math.round(segment / 1024)))
  return limit < BigInt.asIntN(32, 2n * BigInt(Math.round(mutation / 1024)))
}

function* validateAccessModes(config: StartupConfig): Iterable<StartupError> {
  if (knownValue(getStartupSettingText(config, 'disk_access_mode')) === 'direct')
    yield createAccessModeError(config, 'disk_access_mode', 'direct')
  const compression = getStartupSettingValue(config, 'commitlog_compression')
  const encrypted = getStartupSettingFlag(config, 'transparent_data_encryption_options.enabled')
  if (compression.kind === 'unknown' || encrypted.kind === 'unknown') return
  const isEncoded = compression.kind === 'known' || knownValue(encrypted) === true
  const mode = knownValue(getStartupSettingText(config, 'commitlog_disk_access_mode'))
  if (mode !== undefined && (isEncoded ? invalidEncodedModes : invalidPlainModes).includes(mode))
    yield createSettingConflictError(
      config,
      isEncoded ? 'commitlog-access-with-compression' : 'commitlog-access-standard',
      ['commitlog_disk_access_mode', 'commitlog_compression'],
      { actual: mode },
    )
  if (isSince(config.series, '6.0')) yield* validateAccessModesSince60(config)
}

const invalidEncodedModes = ['mmap', 'direct', 'mmap_index_only']
const invalidPlainModes = ['standard', 'mmap_index_only']

/** Validates the disk access modes that were added in 6.0. */
function* validateAccessModesSince60(config: StartupConfig): Iterable<StartupError> {
  const readMode = knownValue(getStartupSettingText(config, 'compaction_read_disk_access_mode'))
  if (readMode !== undefined && readMode !== 'auto' && readMode !== 'direct')
    yield createAccessModeError(config, 'compaction_read_disk_access_mode', readMode)
  const writeMode = knownValue(getStartupSettingText(config, 'background_write_disk_access_mode'))
  if (writeMode !== undefined && writeMode !== 'standard' && writeMode !== 'direct')
    yield createAccessModeError(config, 'background_write_disk_access_mode', writeMode)
  if (writeMode === 'direct' && knownValue(getStartupSettingAmount(config, 'direct_write_buffer_size')) === 0)
    yield createSettingConflictError(config, 'direct-write-buffer', [
      'direct_write_buffer_size',
      'background_write_disk_access_mode',
    ])
}

function createAccessModeError(config: StartupConfig, name: string, actual: string): StartupError {
  const words = acceptedAccessModes[name]!
  return createStartupError(config, name, {
    kind: 'bad-value',
    check: name,
    actual,
    expected: { kind: 'words', words },
  })
}

export function* validateDirectorySettings(config: StartupConfig): Iterable<StartupError> {
  const data = knownValue(getStartupSettingValue(config, 'data_file_directories'))
  const dataPaths = Array.isArray(data) ? (data as readonly unknown[]) : []
  if (findStartupField(config, 'data_file_directories') && dataPaths.includes(null))
    yield createStartupError(config, 'data_file_directories', { kind: 'bad-value', check: 'empty-data-directory' })
  const paths = listDirectorySettings(config).flatMap(name => {
    const text = knownValue(getStartupSettingText(config, name))
    return text === undefined ? [] : [{ name, text }]
  })
  for (const { name, text } of paths)
    if (dataPaths.includes(text))
      yield createSettingConflictError(config, 'same-directory', [name, 'data_file_directories'], { actual: text })
  for (const [i, first] of paths.entries())
    for (const second of paths.slice(i + 1))
      if (first.text === second.text)
        yield createSettingConflictError(config, 'same-directory', [second.name, first.name], { actual: first.text })
}

function listDirectorySettings({ series }: StartupConfig): readonly string[] {
  return [
    'commitlog_directory',
    'hints_directory',
    'saved_caches_directory',
    ...(isSince(series, '4.0') ? ['local_system_data_file_directory'] : []),
    ...(isSince(series, '6.0') ? ['accord.journal_directory'] : []),
  ]
}

export function* validateTokenSettings(config: StartupConfig): Iterable<StartupError> {
  const text = knownValue(getStartupSettingText(config, 'initial_token'))
  const numTokens = getStartupSettingValue(config, 'num_tokens')
  if (text === undefined || numTokens.kind === 'unknown') return
  const tokens = text
    .split(',')
    .filter(token => token !== '')
    .map(token => token.trim())
  const countError = validateTokenCount(config, tokens.length, numTokens)
  if (countError) {
    yield countError
    return
  }
  const partitioner = knownValue(getSettingClassName(config, 'partitioner'))
  if (partitioner === undefined) return
  const name = partitioner.slice(partitioner.lastIndexOf('.') + 1)
  const invalidToken = tokens.find(token => !isValidPartitionerToken(token, name))
  if (invalidToken !== undefined)
    yield createStartupError(config, 'initial_token', {
      kind: 'bad-token',
      check: 'initial_token',
      actual: invalidToken,
      expected: { kind: 'token-of', partitioner: name },
    })
}

function validateTokenCount(
  config: StartupConfig,
  tokenCount: number,
  numTokens: Fact<unknown>,
): StartupError | undefined {
  const settings = ['initial_token', 'num_tokens']
  const actual = String(tokenCount)
  if (numTokens.kind === 'known')
    return typeof numTokens.value === 'number' && tokenCount !== numTokens.value
      ? createSettingConflictError(config, 'token-count-differs', settings, {
          actual,
          conflictingValue: String(numTokens.value),
        })
      : undefined
  return tokenCount === 1
    ? undefined
    : createStartupError(config, 'initial_token', { kind: 'conflict', check: 'tokens-without-count', settings, actual })
}

/** Checks whether the text is a valid token for a bundled partitioner. Returns true for an unknown partitioner. */
export function isValidPartitionerToken(text: string, partitioner: string): boolean {
  if (partitioner === 'Murmur3Partitioner') {
    if (!/^[+-]?\d{1,19}$/.test(text)) return /^[+-]?0*\d{1,19}$/.test(text) && isLong(text)
    return isLong(text)
  }
  if (partitioner === 'RandomPartitioner') {
    if (!/^[+-]?\d{1,60}$/.test(text)) return false
    const value = BigInt(text.replace(/^\+/, ''))
    return value >= 0n && value <= 2n ** 127n
  }
  if (partitioner === 'ByteOrderedPartitioner') return /^[0-9A-Fa-f]*$/.test(text)
  return true
}
function isLong(text: string): boolean {
  const value = BigInt(text.replace(/^\+/, ''))
  return value >= -(2n ** 63n) && value < 2n ** 63n
}
