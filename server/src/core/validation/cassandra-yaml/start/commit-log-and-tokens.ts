/**
 * Conditions over several settings that the start-up validation refuses (DatabaseDescriptor): what must be there,
 * commit log, folders, tokens.
 */
import { isBefore, isSince } from '../../../catalog/release.ts'
import { type Fact, knownValue } from '../../../source/fact.ts'
import { classNameOf } from './classes.ts'
import { amountOf, fieldOf, flagOf, loadedValueOf, nameOf, placeOf, type StartConfig, textOf } from './start-config.ts'
import { conflict, refusalOf, type StartRefusal } from './start-refusal.ts'

export function* missingRefusals(config: StartConfig): Iterable<StartRefusal> {
  const needed = ['commitlog_sync', 'partitioner', ...(isSince(config.line, '6.0') ? [] : ['endpoint_snitch'])]
  for (const name of needed)
    if (loadedValueOf(config, name).kind === 'absent') yield refusalOf(config, name, { kind: 'missing', check: name })
  if (isSince(config.line, '6.0')) yield* locatorRefusals(config)
}

/** From 6.0 a snitch, or what takes its place: one of the two. */
function* locatorRefusals(config: StartConfig): Iterable<StartRefusal> {
  const names = ['endpoint_snitch', 'initial_location_provider', 'node_proximity']
  const [snitch, provider, proximity] = names.map(name => loadedValueOf(config, name).kind)
  if (snitch === 'unknown' || provider === 'unknown' || proximity === 'unknown') return
  const legacy = snitch === 'known'
  const modern = provider === 'known' && proximity === 'known'
  if (legacy && modern) yield conflict(config, 'snitch-and-locator', names)
  if (!legacy && !modern) {
    const at = placeOf(config, 'initial_location_provider', 'node_proximity')
    yield { kind: 'missing', check: 'locator', settings: names, at }
  }
}

export function* commitLogRefusals(config: StartConfig): Iterable<StartRefusal> {
  const sync = knownValue(textOf(config, 'commitlog_sync'))
  const refusal = sync === undefined ? undefined : syncModes[sync]?.(config)
  if (refusal) yield refusal
  if (isMutationTooLarge(config))
    yield conflict(config, 'mutation-larger-than-half-segment', ['max_mutation_size', 'commitlog_segment_size'])
  if (isSince(config.line, '5.0')) yield* accessModes(config)
}

/** What each way of syncing the commit log asks of the other settings. */
const syncModes: { readonly [sync: string]: (config: StartConfig) => StartRefusal | undefined } = {
  periodic: config => {
    const period = knownValue(amountOf(config, 'commitlog_sync_period'))
    if (period !== undefined && period <= 0)
      return conflictOfSync(config, 'periodic-without-period', 'commitlog_sync_period')
    const batch = knownValue(amountOf(config, 'commitlog_sync_batch_window_in_ms'))
    return batch !== undefined && !Number.isNaN(batch) && !isSince(config.line, '5.0')
      ? conflict(config, 'periodic-with-batch-window', ['commitlog_sync_batch_window_in_ms', 'commitlog_sync'])
      : undefined
  },
  batch: config => {
    const batch = knownValue(amountOf(config, 'commitlog_sync_batch_window_in_ms'))
    if (isBefore(config.line, '4.0') && !(batch !== undefined && batch > 0))
      return conflictOfSync(config, 'batch-without-window', 'commitlog_sync_batch_window_in_ms')
    return conflictWithPeriod(config, 'batch-with-period')
  },
  group: config => {
    const group = amountOf(config, 'commitlog_sync_group_window')
    if (group.kind === 'absent' || (group.kind === 'known' && !(group.value > 0)))
      return conflictOfSync(config, 'group-without-window', 'commitlog_sync_group_window')
    return conflictWithPeriod(config, 'group-with-period')
  },
}

function conflictOfSync(config: StartConfig, check: string, name: string): StartRefusal {
  return {
    kind: 'conflict',
    check,
    settings: [nameOf(config, name)],
    at: placeOf(config, name, 'commitlog_sync'),
  }
}

function conflictWithPeriod(config: StartConfig, check: string): StartRefusal | undefined {
  const period = knownValue(amountOf(config, 'commitlog_sync_period'))
  return period !== undefined && period !== 0
    ? conflict(config, check, ['commitlog_sync_period', 'commitlog_sync'])
    : undefined
}

/** More than half a segment. Before 4.1 the product is a Java int and wraps around. */
function isMutationTooLarge(config: StartConfig): boolean {
  const segment = knownValue(amountOf(config, 'commitlog_segment_size'))
  const mutation = knownValue(amountOf(config, 'max_mutation_size'))
  if (segment === undefined || mutation === undefined) return false
  const limit = isSince(config.line, '4.1')
    ? BigInt(Math.min(2147483647, Math.floor(segment / 1024)))
    : BigInt.asIntN(32, BigInt(Math.round(segment / 1024)))
  return limit < BigInt.asIntN(32, 2n * BigInt(Math.round(mutation / 1024)))
}

function* accessModes(config: StartConfig): Iterable<StartRefusal> {
  if (knownValue(textOf(config, 'disk_access_mode')) === 'direct')
    yield refusalOfMode(config, 'disk_access_mode', 'direct', ['auto', 'mmap', 'mmap_index_only', 'standard', 'legacy'])
  const compression = loadedValueOf(config, 'commitlog_compression')
  const encrypted = flagOf(config, 'transparent_data_encryption_options.enabled')
  if (compression.kind === 'unknown' || encrypted.kind === 'unknown') return
  const isTransformed = compression.kind === 'known' || knownValue(encrypted) === true
  const mode = knownValue(textOf(config, 'commitlog_disk_access_mode'))
  if (mode !== undefined && (isTransformed ? notWithCompression : onlyWithCompression).includes(mode))
    yield conflict(
      config,
      isTransformed ? 'commitlog-access-with-compression' : 'commitlog-access-standard',
      ['commitlog_disk_access_mode', 'commitlog_compression'],
      { found: mode },
    )
  if (isSince(config.line, '6.0')) yield* newerAccessModes(config)
}

const notWithCompression = ['mmap', 'direct', 'mmap_index_only']
const onlyWithCompression = ['standard', 'mmap_index_only']

/** 6.0. */
function* newerAccessModes(config: StartConfig): Iterable<StartRefusal> {
  const read = knownValue(textOf(config, 'compaction_read_disk_access_mode'))
  if (read !== undefined && read !== 'auto' && read !== 'direct')
    yield refusalOfMode(config, 'compaction_read_disk_access_mode', read, ['auto', 'direct'])
  const write = knownValue(textOf(config, 'background_write_disk_access_mode'))
  if (write !== undefined && write !== 'standard' && write !== 'direct')
    yield refusalOfMode(config, 'background_write_disk_access_mode', write, ['standard', 'direct'])
  if (write === 'direct' && knownValue(amountOf(config, 'direct_write_buffer_size')) === 0)
    yield conflict(config, 'direct-write-buffer', ['direct_write_buffer_size', 'background_write_disk_access_mode'])
}

function refusalOfMode(config: StartConfig, name: string, found: string, words: readonly string[]): StartRefusal {
  return refusalOf(config, name, { kind: 'bad-value', check: name, found, wanted: { kind: 'words', words } })
}

export function* directoryRefusals(config: StartConfig): Iterable<StartRefusal> {
  const data = knownValue(loadedValueOf(config, 'data_file_directories'))
  const dataPaths = Array.isArray(data) ? (data as readonly unknown[]) : []
  if (fieldOf(config, 'data_file_directories') && dataPaths.includes(null))
    yield refusalOf(config, 'data_file_directories', { kind: 'bad-value', check: 'empty-data-directory' })
  const paths = singleDirectories(config).flatMap(name => {
    const text = knownValue(textOf(config, name))
    return text === undefined ? [] : [{ name, text }]
  })
  for (const { name, text } of paths)
    if (dataPaths.includes(text))
      yield conflict(config, 'same-directory', [name, 'data_file_directories'], { found: text })
  for (const [i, first] of paths.entries())
    for (const second of paths.slice(i + 1))
      if (first.text === second.text)
        yield conflict(config, 'same-directory', [second.name, first.name], { found: first.text })
}

function singleDirectories({ line }: StartConfig): readonly string[] {
  return [
    'commitlog_directory',
    'hints_directory',
    'saved_caches_directory',
    ...(isSince(line, '4.0') ? ['local_system_data_file_directory'] : []),
    ...(isSince(line, '6.0') ? ['accord.journal_directory'] : []),
  ]
}

export function* tokenRefusals(config: StartConfig): Iterable<StartRefusal> {
  const text = knownValue(textOf(config, 'initial_token'))
  const count = loadedValueOf(config, 'num_tokens')
  if (text === undefined || count.kind === 'unknown') return
  const tokens = text
    .split(',')
    .filter(token => token !== '')
    .map(token => token.trim())
  const miscounted = refusalOfCount(config, tokens.length, count)
  if (miscounted) {
    yield miscounted
    return
  }
  const partitioner = knownValue(classNameOf(config, 'partitioner'))
  if (partitioner === undefined) return
  const name = partitioner.slice(partitioner.lastIndexOf('.') + 1)
  const bad = tokens.find(token => !isToken(token, name))
  if (bad !== undefined)
    yield refusalOf(config, 'initial_token', {
      kind: 'bad-token',
      check: 'initial_token',
      found: bad,
      wanted: { kind: 'token-of', partitioner: name },
    })
}

function refusalOfCount(config: StartConfig, listed: number, count: Fact<unknown>): StartRefusal | undefined {
  const settings = ['initial_token', 'num_tokens']
  const found = String(listed)
  if (count.kind === 'known')
    return typeof count.value === 'number' && listed !== count.value
      ? conflict(config, 'token-count-differs', settings, { found, against: String(count.value) })
      : undefined
  return listed === 1
    ? undefined
    : refusalOf(config, 'initial_token', { kind: 'conflict', check: 'tokens-without-count', settings, found })
}

/** Whether a text is a token of a bundled partitioner; true for partitioners that are not known. */
export function isToken(text: string, partitioner: string): boolean {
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
