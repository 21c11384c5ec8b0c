/** Heap sizes, in bytes, at which the JVM or its garbage collectors change behavior. */
import type { GarbageCollector } from '../../catalog/java-support.ts'

const mebibyte = 2 ** 20
const gibibyte = 2 ** 30

/**
 * The smallest heap size at which object pointers are no longer compressed, by garbage collector. Collectors that never
 * compress them have no entry. Measured on Java 17.
 */
export const minUncompressedHeapBytes: Partial<Readonly<Record<GarbageCollector, number>>> = {
  G1: 32736 * mebibyte + 1,
  Shenandoah: 32736 * mebibyte + 1,
  CMS: 32 * gibibyte,
  Parallel: 32 * gibibyte,
  Serial: 32 * gibibyte,
}

/** With less, Cassandra runs out of memory while it starts. Measured with 3.11.19, 4.1.10 and 5.0.9 on Java 17. */
export const minStartingHeapBytes = 32 * mebibyte

/** Above this size, collectors that stop the world to collect a whole generation may cause long pauses. */
export const largeHeapBytes = 16 * gibibyte
