/** What the server answers to the maps among a table's options: compaction, compression, caching and auto_repair. */
import {
  anyCompressionOptions,
  autoRepairOptions,
  cachingOptions,
  compactionOptions,
  compressionOptions,
  compressorPackage,
  compressorsOf,
  defaultChunkLength,
  defaultUnifiedTarget,
  fastPathOptions,
  leveledSizeForBound,
  levelsAreBoundSince,
  levelsBelowTheLast,
  type MapOptionValue,
  oldCompressionNames,
  plainFastPaths,
  tierDefaults,
} from '../../catalog/cql-table-maps.ts'
import { compactionPackage, compactionStrategiesOf } from '../../catalog/cql-table-options.ts'
import { isSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import type { Span } from '../../source/span.ts'
import { javaDouble, javaInteger } from '../../strings/java-number.ts'
import type { CqlMap, CqlMapEntry } from '../../syntax/cql/file.ts'
import { bytesOf, takesMapOption } from './map-option-value.ts'
import { mapValue } from './replication-map.ts'

/** What is taken in place of what a map holds. */
export type ExpectedInMap =
  | { readonly kind: 'map-with'; readonly key: string }
  | { readonly kind: 'compaction-strategy' | 'compressor'; readonly names: readonly string[] }
  | { readonly kind: 'map-option'; readonly takes: MapOptionValue }
  /** Another option of the same map or table, written or not, sets a bound. */
  | {
      readonly kind: 'compared'
      readonly relation: 'from' | 'to' | 'above' | 'below' | 'below-70-percent-of'
      readonly option: string
      readonly value: number | string
    }
  /** The option has another name in this release. */
  | { readonly kind: 'renamed'; readonly to: string }
  /** The option may not stand beside another one. */
  | { readonly kind: 'not-beside'; readonly other: string }

export interface MapRefusal {
  readonly at: Span
  /** The option inside of the map; missing where the map or its class is refused. */
  readonly key?: string
  readonly keyAt?: Span
  readonly value: string
  /** Missing where there is no such option. */
  readonly expected?: ExpectedInMap
  /** Options that there are, in place of one that is not, and the class that has them. */
  readonly known?: KnownOptions
}

export function judgeTableMap(option: string, map: CqlMap, line: ReleaseLine): readonly MapRefusal[] {
  switch (option) {
    case 'compaction':
      return judgeCompaction(map, line)
    case 'compression':
      return judgeCompression(map, line)
    case 'caching':
      return judgeEntries(map, { options: cachingOptions(line) })
    case 'auto_repair': {
      const options = autoRepairOptions(line)
      // Names in other letters are taken, and their values are not looked at.
      const written = map.entries.filter(
        ({ key }) => key.text === key.text.toLowerCase() || !options.has(key.text.toLowerCase()),
      )
      return judgeEntries({ ...map, entries: written }, { options })
    }
    case 'fast_path':
      return judgeFastPath(map, line)
    default:
      return []
  }
}

export interface KnownOptions {
  readonly options: ReadonlyMap<string, MapOptionValue>
  /** The class that has them. */
  readonly owner?: string
}

/** Options that are not known, and values that are not taken. `class` is judged elsewhere. */
function judgeEntries({ entries }: CqlMap, known: KnownOptions): readonly MapRefusal[] {
  const refusals: MapRefusal[] = []
  for (const entry of entries) {
    const { key, value, span } = entry
    if (key.placeholder || (key.text === 'class' && known.owner !== undefined)) continue
    const takes = known.options.get(key.text)
    if (!takes) refusals.push({ at: span, key: key.text, keyAt: key.span, value: value?.text ?? '', known })
    else if (value && !value.placeholder && !takesMapOption(value.text, takes))
      refusals.push(refusedEntry(entry, { kind: 'map-option', takes }))
  }
  return refusals
}

const hasUnknownName = ({ entries }: CqlMap): boolean => entries.some(({ key }) => key.placeholder)

function entryOf(map: CqlMap, name: string): CqlMapEntry | undefined {
  return map.entries.findLast(({ key }) => key.text === name)
}

/** The name of a class of Cassandra's own; undefined for one of another package, which may be installed. */
function ownClass(text: string, ownPackage: string): string | undefined {
  const name = text.startsWith(ownPackage) ? text.slice(ownPackage.length) : text
  return name.includes('.') ? undefined : name
}

const lacks = (map: CqlMap, key: string): readonly MapRefusal[] =>
  hasUnknownName(map) ? [] : [{ at: map.span, value: '{…}', expected: { kind: 'map-with', key } }]

function judgeCompaction(map: CqlMap, line: ReleaseLine): readonly MapRefusal[] {
  const written = mapValue(map, 'class')
  if (!written) return entryOf(map, 'class') ? [] : lacks(map, 'class')
  const strategy = written.placeholder ? undefined : ownClass(written.text, compactionPackage)
  if (strategy === undefined) return []
  const names = compactionStrategiesOf(line)
  if (!names.includes(strategy))
    return [{ at: written.span, value: written.text, expected: { kind: 'compaction-strategy', names } }]
  const refusals = judgeEntries(map, { options: compactionOptions(strategy, line), owner: strategy })
  if (refusals.length > 0) return refusals
  return [
    ...comparedInCompaction(map, strategy),
    ...(strategy === 'LeveledCompactionStrategy' ? levelBound(map, line) : []),
  ]
}

/** Bounds that options set each other; each is taken by itself. */
function comparedInCompaction(map: CqlMap, strategy: string): readonly MapRefusal[] {
  if (strategy === 'UnifiedCompactionStrategy') return unifiedSizes(map)
  const { bucketLow, bucketHigh, minThreshold, maxThreshold } = tierDefaults
  const low = numberIn(map, 'bucket_low', bucketLow)
  const high = numberIn(map, 'bucket_high', bucketHigh)
  const least = numberIn(map, 'min_threshold', minThreshold)
  const most = numberIn(map, 'max_threshold', maxThreshold)
  return [
    ...(high !== undefined && low !== undefined && high <= low
      ? comparedPair(map, ['bucket_high', 'above', 'bucket_low', low], ['bucket_low', 'below', 'bucket_high', high])
      : []),
    ...(least !== undefined && most !== undefined && least > most
      ? comparedPair(
          map,
          ['max_threshold', 'from', 'min_threshold', least],
          ['min_threshold', 'to', 'max_threshold', most],
        )
      : []),
  ]
}

type Comparison = readonly [option: string, relation: 'from' | 'to' | 'above' | 'below', other: string, value: number]

/** Refuses the first of two options that is written. */
function comparedPair(map: CqlMap, ...pair: readonly Comparison[]): readonly MapRefusal[] {
  for (const [option, relation, other, value] of pair) {
    const entry = entryOf(map, option)
    if (entry) return [refusedEntry(entry, { kind: 'compared', relation, option: other, value })]
  }
  return []
}

const refusedEntry = ({ span, key, value }: CqlMapEntry, expected: ExpectedInMap): MapRefusal => ({
  at: span,
  key: key.text,
  keyAt: key.span,
  value: value?.text ?? '',
  expected,
})

/** A number of the map, or what stands for it; undefined where a template fills it in. */
function numberIn(map: CqlMap, name: string, fallback: number): number | undefined {
  const entry = entryOf(map, name)
  if (!entry) return fallback
  return entry.value && !entry.value.placeholder ? javaDouble(entry.value.text) : undefined
}

function unifiedSizes(map: CqlMap): readonly MapRefusal[] {
  const smallest = entryOf(map, 'min_sstable_size')
  const target = entryOf(map, 'target_sstable_size')?.value
  if (!smallest?.value || smallest.value.placeholder || target?.placeholder) return []
  const limit = Math.ceil((target ? bytesOf(target.text)! : defaultUnifiedTarget) * Math.SQRT1_2)
  if (bytesOf(smallest.value.text)! < limit) return []
  const value = target?.text ?? '1GiB'
  const expected = { kind: 'compared', relation: 'below-70-percent-of', option: 'target_sstable_size', value } as const
  return [refusedEntry(smallest, expected)]
}

/** The last level must be countable in bytes. */
function levelBound(map: CqlMap, line: ReleaseLine): readonly MapRefusal[] {
  if (!isSince(line, levelsAreBoundSince)) return []
  const fanout = numberIn(map, 'fanout_size', 10)
  const size = numberIn(map, 'sstable_size_in_mb', leveledSizeForBound(line))
  if (fanout === undefined || size === undefined) return []
  const largest = 2 ** 63 / 1_048_576
  if (size * fanout ** levelsBelowTheLast < largest) return []
  const entry = entryOf(map, fanout > 10 ? 'fanout_size' : 'sstable_size_in_mb')!
  const most = fanout > 10 ? (largest / size) ** (1 / levelsBelowTheLast) : largest / fanout ** levelsBelowTheLast
  return [refusedEntry(entry, { kind: 'map-option', takes: { kind: 'integer', least: 1, most: Math.floor(most) } })]
}

function judgeCompression(map: CqlMap, line: ReleaseLine): readonly MapRefusal[] {
  if (map.entries.length === 0) return []
  const enabled = entryOf(map, 'enabled')
  if (enabled && (!enabled.value || enabled.value.placeholder)) return []
  if (enabled && enabled.value!.text.toLowerCase() !== 'true') {
    const other = map.entries.find(({ key }) => key.text !== 'enabled')
    return other ? [refusedEntry(other, { kind: 'not-beside', other: `'enabled': '${enabled.value!.text}'` })] : []
  }
  const known = anyCompressionOptions(line)
  for (const [old, newer] of oldCompressionNames) {
    const entry = known.has(old) ? entryOf(map, old) : undefined
    if (entry && entryOf(map, newer)) return [refusedEntry(entry, { kind: 'not-beside', other: `'${newer}'` })]
  }
  const old = entryOf(map, 'sstable_compression')
  const named = entryOf(map, 'class') ?? old
  if (!named) return lacks(map, 'class')
  if (named === old && !known.has('sstable_compression')) return [refusedEntry(old, { kind: 'renamed', to: 'class' })]
  return named === old && old.value?.text === '' ? judgeUncompressed(map, known) : judgeCompressor(map, named, line)
}

function judgeCompressor(map: CqlMap, { value }: CqlMapEntry, line: ReleaseLine): readonly MapRefusal[] {
  const compressor = !value || value.placeholder ? undefined : ownClass(value.text, compressorPackage)
  if (compressor === undefined) return []
  const names = compressorsOf(line)
  if (!names.includes(compressor))
    return [{ at: value!.span, value: value!.text, expected: { kind: 'compressor', names } }]
  const refusals = judgeEntries(map, { options: compressionOptions(compressor, line), owner: compressor })
  return refusals.length > 0 ? refusals : compressRatio(map)
}

/** An empty `sstable_compression` turned it off; the options of every compressor but one may stand beside it. */
function judgeUncompressed(map: CqlMap, known: ReadonlyMap<string, MapOptionValue>): readonly MapRefusal[] {
  const options = new Map(known)
  options.delete('crc_check_chance')
  return judgeEntries(map, { options })
}

/** 0, or what leaves a chunk no longer than it was. */
function compressRatio(map: CqlMap): readonly MapRefusal[] {
  const entry = entryOf(map, 'min_compress_ratio')
  if (!entry?.value || entry.value.placeholder) return []
  const chunk = 1024 * (javaInteger(mapValue(map, 'chunk_length_in_kb')?.text ?? '', 32) ?? defaultChunkLength)
  const longest = Math.ceil(Math.min(chunk / javaDouble(entry.value.text)!, 2_147_483_647))
  if (!(longest < 0) && !(longest > chunk && longest < 2_147_483_647)) return []
  return [refusedEntry(entry, { kind: 'map-option', takes: { kind: 'compress-ratio' } })]
}

/** Of Accord, from 6.0 on. */
function judgeFastPath(map: CqlMap, line: ReleaseLine): readonly MapRefusal[] {
  const kind = entryOf(map, 'kind')
  const named = kind?.value?.text.toLowerCase() ?? ''
  if (kind && (!kind.value || kind.value.placeholder || plainFastPaths.has(named))) return []
  if (map.entries.length === (kind ? 1 : 0) && named !== 'parameterized') return []
  return entryOf(map, 'size') ? judgeEntries(map, { options: fastPathOptions(line) }) : lacks(map, 'size')
}
