/** The heap size that cassandra-env.sh calculates when none is set. The formula is the same in every version. */

export interface HeapSizes {
  /** -Xms and -Xmx, in MB. */
  readonly heap: number
  /** HEAP_NEWSIZE, in MB. Passed as -Xmn only with CMS. */
  readonly newSize: number
}

/** Computes the heap from the machine's memory and cores. Fractions are truncated, as in shell arithmetic. */
export function computeDefaultHeap(memoryMegabytes: number, cores: number): HeapSizes {
  const half = Math.min(Math.trunc(memoryMegabytes / 2), 1024)
  const quarter = Math.min(Math.trunc(memoryMegabytes / 4), 8192)
  const heap = Math.max(half, quarter)
  return { heap, newSize: Math.min(100 * cores, Math.trunc(heap / 4)) }
}
