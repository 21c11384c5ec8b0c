/**
 * Reproduces the server's validation of table options that are maps: compaction, compression, caching and auto_repair.
 */

import { isSince } from '../../catalog/cassandra-version.ts'
import {
  type CqlMapOptionType,
  compressorPackage,
  defaultChunkLengthKb,
  defaultTargetSstableBytes,
  getAutoRepairOptions,
  getCachingOptions,
  getCommonCompressionOptions,
  getCompactionOptions,
  getCompressionOptions,
  getFastPathOptions,
  getLcsCheckDefaultSstableSize,
  lcsLevelSizeCheckSince,
  legacyCompressionNames,
  listCompressors,
  maxCompactionLevel,
  optionlessFastPathKinds,
  sizeTieredDefaults,
} from '../../catalog/cql-table-map-options.ts'
import { compactionPackage, listCompactionStrategies } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Span } from '../../source/span.ts'
import { parseJavaDouble, parseJavaInteger } from '../../strings/java-number.ts'
import type { CqlMap, CqlMapEntry } from '../../syntax/cql/syntax-tree.ts'
import { isValidCqlMapOption, parseCompactionSize } from './map-option-value.ts'
import { findCqlMapValue } from './replication-map.ts'

/** What the server would accept instead of the rejected content of a map. */
export type ExpectedCqlMapValue =
  | { readonly kind: 'map-with'; readonly key: string }
  | { readonly kind: 'compaction-strategy' | 'compressor'; readonly names: readonly string[] }
  | { readonly kind: 'map-option'; readonly spec: CqlMapOptionType }
  /** Another option of the same map or table sets a bound, explicitly or by its default. */
  | {
      readonly kind: 'compared'
      readonly relation: 'from' | 'to' | 'above' | 'below' | 'below-70-percent-of'
      readonly option: string
      readonly value: number | string
    }
  /** The option has a different name in this version. */
  | { readonly kind: 'renamed'; readonly to: string }
  /** An empty class, with which older versions turned compression off. */
  | { readonly kind: 'disabled' }
  /** The option cannot be combined with another option. */
  | { readonly kind: 'not-beside'; readonly other: string }

export interface CqlTableMapError {
  readonly span: Span
  /** The option within the map. Omitted if the map itself or its class is rejected. */
  readonly key?: string
  readonly keySpan?: Span
  readonly value: string
  /** Omitted if the option does not exist. */
  readonly expected?: ExpectedCqlMapValue
  /** For an unknown option, the valid options and the class that defines them. */
  readonly knownOptions?: KnownCqlMapOptions
}

export function validateCqlTableMap(option: string, map: CqlMap, series: VersionSeries): readonly CqlTableMapError[] {
  switch (option) {
    case 'compaction':
      return validateCompaction(map, series)
    case 'compression':
      return validateCompression(map, series)
    case 'caching':
      return validateEntries(map, { options: getCachingOptions(series) })
    case 'auto_repair': {
      const options = getAutoRepairOptions(series)
      // The server accepts these names in another letter case, and then does not check their values.
      const checkedEntries = map.entries.filter(
        ({ key }) => key.text === key.text.toLowerCase() || !options.has(key.text.toLowerCase()),
      )
      return validateEntries({ ...map, entries: checkedEntries }, { options })
    }
    case 'fast_path':
      return validateFastPath(map, series)
    default:
      return []
  }
}

export interface KnownCqlMapOptions {
  readonly options: ReadonlyMap<string, CqlMapOptionType>
  /** The class that defines the options. */
  readonly owner?: string
}

/** Reports unknown options and invalid values. `class` is validated elsewhere. */
function validateEntries({ entries }: CqlMap, knownOptions: KnownCqlMapOptions): readonly CqlTableMapError[] {
  const errors: CqlTableMapError[] = []
  for (const entry of entries) {
    const { key, value, span } = entry
    if (key.placeholder || (key.text === 'class' && knownOptions.owner !== undefined)) continue
    const spec = knownOptions.options.get(key.text)
    if (!spec) errors.push({ span, key: key.text, keySpan: key.span, value: value?.text ?? '', knownOptions })
    else if (value && !value.placeholder && !isValidCqlMapOption(value.text, spec))
      errors.push(createEntryError(entry, { kind: 'map-option', spec }))
  }
  return errors
}

const hasPlaceholderKey = ({ entries }: CqlMap): boolean => entries.some(({ key }) => key.placeholder)

function findEntry(map: CqlMap, name: string): CqlMapEntry | undefined {
  return map.entries.findLast(({ key }) => key.text === name)
}

/**
 * Returns the simple name of a bundled class, or undefined for a class from another package, which may be installed.
 */
function toBundledClassName(text: string, bundledPackage: string): string | undefined {
  const name = text.startsWith(bundledPackage) ? text.slice(bundledPackage.length) : text
  return name.includes('.') ? undefined : name
}

const reportMissingKey = (map: CqlMap, key: string): readonly CqlTableMapError[] =>
  hasPlaceholderKey(map) ? [] : [{ span: map.span, value: '{…}', expected: { kind: 'map-with', key } }]

function validateCompaction(map: CqlMap, series: VersionSeries): readonly CqlTableMapError[] {
  const classValue = findCqlMapValue(map, 'class')
  if (!classValue) return findEntry(map, 'class') ? [] : reportMissingKey(map, 'class')
  const strategy = classValue.placeholder ? undefined : toBundledClassName(classValue.text, compactionPackage)
  if (strategy === undefined) return []
  const names = listCompactionStrategies(series)
  if (!names.includes(strategy))
    return [{ span: classValue.span, value: classValue.text, expected: { kind: 'compaction-strategy', names } }]
  const errors = validateEntries(map, { options: getCompactionOptions(strategy, series), owner: strategy })
  if (errors.length > 0) return errors
  return [
    ...validateCompactionBounds(map, strategy),
    ...(strategy === 'LeveledCompactionStrategy' ? validateLastLevelSize(map, series) : []),
  ]
}

/** Validates the bounds that compaction options set for each other. Each option is already valid by itself. */
function validateCompactionBounds(map: CqlMap, strategy: string): readonly CqlTableMapError[] {
  if (strategy === 'UnifiedCompactionStrategy') return validateUnifiedSizes(map)
  const { bucketLow, bucketHigh, minThreshold, maxThreshold } = sizeTieredDefaults
  const low = readNumber(map, 'bucket_low', bucketLow)
  const high = readNumber(map, 'bucket_high', bucketHigh)
  const min = readNumber(map, 'min_threshold', minThreshold)
  const max = readNumber(map, 'max_threshold', maxThreshold)
  return [
    ...(high !== undefined && low !== undefined && high <= low
      ? reportConflict(map, ['bucket_high', 'above', 'bucket_low', low], ['bucket_low', 'below', 'bucket_high', high])
      : []),
    ...(min !== undefined && max !== undefined && min > max
      ? reportConflict(
          map,
          ['max_threshold', 'from', 'min_threshold', min],
          ['min_threshold', 'to', 'max_threshold', max],
        )
      : []),
  ]
}

type Comparison = readonly [option: string, relation: 'from' | 'to' | 'above' | 'below', other: string, value: number]

/** Reports the first of two conflicting options that the map sets. */
function reportConflict(map: CqlMap, ...pair: readonly Comparison[]): readonly CqlTableMapError[] {
  for (const [option, relation, otherOption, value] of pair) {
    const entry = findEntry(map, option)
    if (entry) return [createEntryError(entry, { kind: 'compared', relation, option: otherOption, value })]
  }
  return []
}

const createEntryError = ({ span, key, value }: CqlMapEntry, expected: ExpectedCqlMapValue): CqlTableMapError => ({
  span,
  key: key.text,
  keySpan: key.span,
  value: value?.text ?? '',
  expected,
})

/**
 * Returns the number that the map sets, or the fallback if the option is unset. Returns undefined for a placeholder.
 */
function readNumber(map: CqlMap, name: string, fallback: number): number | undefined {
  const entry = findEntry(map, name)
  if (!entry) return fallback
  return entry.value && !entry.value.placeholder ? parseJavaDouble(entry.value.text) : undefined
}

function validateUnifiedSizes(map: CqlMap): readonly CqlTableMapError[] {
  const minSize = findEntry(map, 'min_sstable_size')
  const target = findEntry(map, 'target_sstable_size')?.value
  if (!minSize?.value || minSize.value.placeholder || target?.placeholder) return []
  const limit = Math.ceil((target ? parseCompactionSize(target.text)! : defaultTargetSstableBytes) * Math.SQRT1_2)
  if (parseCompactionSize(minSize.value.text)! < limit) return []
  const value = target?.text ?? '1GiB'
  const expected = { kind: 'compared', relation: 'below-70-percent-of', option: 'target_sstable_size', value } as const
  return [createEntryError(minSize, expected)]
}

/** Checks that the size of the last level in bytes fits in a long. */
function validateLastLevelSize(map: CqlMap, series: VersionSeries): readonly CqlTableMapError[] {
  if (!isSince(series, lcsLevelSizeCheckSince)) return []
  const fanout = readNumber(map, 'fanout_size', 10)
  const size = readNumber(map, 'sstable_size_in_mb', getLcsCheckDefaultSstableSize(series))
  if (fanout === undefined || size === undefined) return []
  const maxMebibytes = 2 ** 63 / 1_048_576
  if (size * fanout ** maxCompactionLevel < maxMebibytes) return []
  const entry = findEntry(map, fanout > 10 ? 'fanout_size' : 'sstable_size_in_mb')!
  const max =
    fanout > 10 ? (maxMebibytes / size) ** (1 / maxCompactionLevel) : maxMebibytes / fanout ** maxCompactionLevel
  return [createEntryError(entry, { kind: 'map-option', spec: { kind: 'integer', min: 1, max: Math.floor(max) } })]
}

function validateCompression(map: CqlMap, series: VersionSeries): readonly CqlTableMapError[] {
  if (map.entries.length === 0) return []

  // `'enabled': 'false'` must be the only entry.
  const enabled = findEntry(map, 'enabled')
  if (enabled && (!enabled.value || enabled.value.placeholder)) return []
  if (enabled && enabled.value!.text.toLowerCase() !== 'true') {
    const otherEntry = map.entries.find(({ key }) => key.text !== 'enabled')
    return otherEntry
      ? [createEntryError(otherEntry, { kind: 'not-beside', other: `'enabled': '${enabled.value!.text}'` })]
      : []
  }

  // An option cannot have both its old and its new name.
  const knownOptions = getCommonCompressionOptions(series)
  for (const [oldName, newName] of legacyCompressionNames) {
    const entry = knownOptions.has(oldName) ? findEntry(map, oldName) : undefined
    if (entry && findEntry(map, newName))
      return [createEntryError(entry, { kind: 'not-beside', other: `'${newName}'` })]
  }

  return validateCompressionClass(map, series)
}

/** `sstable_compression` is the old name of `class`. With an empty value, it turns compression off. */
function validateCompressionClass(map: CqlMap, series: VersionSeries): readonly CqlTableMapError[] {
  const entry = findEntry(map, 'class') ?? findEntry(map, 'sstable_compression')
  if (!entry) return reportMissingKey(map, 'class')

  const knownOptions = getCommonCompressionOptions(series)
  const isLegacy = entry.key.text !== 'class'
  const isRemoved = isLegacy && !knownOptions.has('sstable_compression')
  if (entry.value?.text === '')
    return isLegacy && !isRemoved
      ? validateUncompressed(map, knownOptions)
      : [createEntryError(entry, { kind: 'disabled' })]
  return isRemoved
    ? [createEntryError(entry, { kind: 'renamed', to: 'class' })]
    : validateCompressor(map, entry, series)
}

function validateCompressor(map: CqlMap, { value }: CqlMapEntry, series: VersionSeries): readonly CqlTableMapError[] {
  const compressor = !value || value.placeholder ? undefined : toBundledClassName(value.text, compressorPackage)
  if (compressor === undefined) return []
  const names = listCompressors(series)
  if (!names.includes(compressor))
    return [{ span: value!.span, value: value!.text, expected: { kind: 'compressor', names } }]
  const errors = validateEntries(map, { options: getCompressionOptions(compressor, series), owner: compressor })
  return errors.length > 0 ? errors : validateCompressRatio(map)
}

/**
 * Validates a map in which an empty `sstable_compression` disables compression. The options common to all compressors
 * are still allowed, except `crc_check_chance`.
 */
function validateUncompressed(
  map: CqlMap,
  knownOptions: ReadonlyMap<string, CqlMapOptionType>,
): readonly CqlTableMapError[] {
  const options = new Map(knownOptions)
  options.delete('crc_check_chance')
  return validateEntries(map, { options })
}

/** Checks that `min_compress_ratio` is 0, or does not allow a compressed chunk to be larger than the original. */
function validateCompressRatio(map: CqlMap): readonly CqlTableMapError[] {
  const entry = findEntry(map, 'min_compress_ratio')
  if (!entry?.value || entry.value.placeholder) return []
  const chunkBytes =
    1024 * (parseJavaInteger(findCqlMapValue(map, 'chunk_length_in_kb')?.text ?? '', 32) ?? defaultChunkLengthKb)
  const maxCompressed = Math.ceil(Math.min(chunkBytes / parseJavaDouble(entry.value.text)!, 2_147_483_647))
  if (!(maxCompressed < 0) && !(maxCompressed > chunkBytes && maxCompressed < 2_147_483_647)) return []
  return [createEntryError(entry, { kind: 'map-option', spec: { kind: 'compress-ratio' } })]
}

/** Validates the `fast_path` option of Accord, which exists from 6.0. */
function validateFastPath(map: CqlMap, series: VersionSeries): readonly CqlTableMapError[] {
  const kind = findEntry(map, 'kind')
  const kindName = kind?.value?.text.toLowerCase() ?? ''
  if (kind && (!kind.value || kind.value.placeholder || optionlessFastPathKinds.has(kindName))) return []
  if (map.entries.length === (kind ? 1 : 0) && kindName !== 'parameterized') return []
  return findEntry(map, 'size')
    ? validateEntries(map, { options: getFastPathOptions(series) })
    : reportMissingKey(map, 'size')
}
