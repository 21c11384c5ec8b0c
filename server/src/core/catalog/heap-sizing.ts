/** The heap size that cassandra-env.sh calculates when none is set. The formula changed in Cassandra 5.0.4. */

import { isSeriesBefore, isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

const mebibyte = 2 ** 20

/** Named after the share of the host's memory that it takes. */
export type HeapFormula = 'quarter' | 'half'

/** Version 5.0 without a patch number stands for its newest release. */
export function getHeapFormula(series: VersionSeries, patch = Number.POSITIVE_INFINITY): HeapFormula {
  return isSince(series, '6.0') || !(isSeriesBefore(series, '5.0') || patch < 4) ? 'half' : 'quarter'
}

/** A share of the host's memory, up to a maximum. */
export interface CalculatedHeap {
  readonly share: number
  readonly maxBytes: number
}

export function getCalculatedHeap(formula: HeapFormula, usesCms: boolean): CalculatedHeap {
  return formula === 'half'
    ? { share: 1 / 2, maxBytes: (usesCms ? 15872 : 31744) * mebibyte }
    : { share: 1 / 4, maxBytes: 8192 * mebibyte }
}

/** Computes the heap in whole MiB, as shell arithmetic does. Every version takes half of the first 2 GiB. */
export function computeHeapBytes({ share, maxBytes }: CalculatedHeap, memoryBytes: number): number {
  const bytes = Math.max(Math.min(memoryBytes / 2, 1024 * mebibyte), Math.min(memoryBytes * share, maxBytes))
  return Math.floor(bytes / mebibyte) * mebibyte
}
