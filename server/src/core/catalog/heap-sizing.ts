/** The heap size that cassandra-env.sh calculates when none is set. The formula changed in Cassandra 5.0.4. */

import { type CassandraVersion, isVersionCertainlySince } from './cassandra-version.ts'

const mebibyte = 2 ** 20

/** Checks for the formula of 5.0.4 and later. Version 5.0 without a patch number stands for its newest release. */
export function usesHalfOfMemory(version: CassandraVersion): boolean {
  const isEarlyPatch = !isVersionCertainlySince(version, '6.0') && (version.patch ?? 4) < 4
  return isVersionCertainlySince(version, '5.0') && !isEarlyPatch
}

/**
 * Returns the calculated heap as a share of the host's memory, up to a maximum. For an unknown version, it is the
 * smaller of the two formulas.
 */
export function getCalculatedHeap(
  version: CassandraVersion,
  usesCms: boolean,
): { readonly share: number; readonly maxBytes: number } {
  return usesHalfOfMemory(version)
    ? { share: 1 / 2, maxBytes: (usesCms ? 15872 : 31744) * mebibyte }
    : { share: 1 / 4, maxBytes: 8192 * mebibyte }
}

export interface HeapSizes {
  /** -Xms and -Xmx, in MB. */
  readonly heap: number
  /** HEAP_NEWSIZE, in MB. Passed as -Xmn only with CMS. */
  readonly newSize: number
}

/** Computes the heap before 5.0.4 from the memory and cores. Fractions are truncated, as in shell arithmetic. */
export function computeDefaultHeap(memoryMegabytes: number, cores: number): HeapSizes {
  const half = Math.min(Math.trunc(memoryMegabytes / 2), 1024)
  const quarter = Math.min(Math.trunc(memoryMegabytes / 4), 8192)
  const heap = Math.max(half, quarter)
  return { heap, newSize: Math.min(100 * cores, Math.trunc(heap / 4)) }
}
