/**
 * Descriptions of JVM options and cassandra-env.sh variables.
 *
 * The wording is original to this project. Flags are based on the declarations in HotSpot's globals.hpp, gc_globals.hpp
 * and g1_globals.hpp. Variables are based on cassandra-env.sh, which treats them the same way in every version.
 */

/** Descriptions of `-XX` flags, by name. */
export const javaFlagDescriptions: { readonly [name: string]: string } = {
  UseG1GC: 'Selects the G1 garbage collector.',
  UseConcMarkSweepGC: 'Selects the CMS garbage collector, which collects the old generation while Cassandra runs.',
  UseZGC: 'Selects the ZGC garbage collector.',
  UseShenandoahGC: 'Selects the Shenandoah garbage collector.',
  MaxGCPauseMillis: 'The target for the longest GC pause, in milliseconds. The JVM does not guarantee it.',
  InitiatingHeapOccupancyPercent:
    'The occupancy of the old generation, in percent, at which G1 starts a concurrent marking cycle.',
  ParallelGCThreads: 'The number of GC threads that run during a pause. By default, it depends on the number of CPUs.',
  ConcGCThreads: 'The number of GC threads that run concurrently with Cassandra. By default, the JVM chooses it.',
  G1HeapRegionSize: 'The size of the regions into which G1 divides the heap.',
  AlwaysPreTouch:
    'Writes to every heap page as soon as the heap is allocated. ' +
    'Startup is slower, but there are no page faults later.',
  HeapDumpOnOutOfMemoryError: 'Writes a heap dump when an OutOfMemoryError occurs.',
  HeapDumpPath: 'The file or directory for the heap dump that is written after an OutOfMemoryError.',
  ExitOnOutOfMemoryError: 'Exits the JVM at the first OutOfMemoryError.',
  CrashOnOutOfMemoryError: 'Aborts the JVM with an error log and a core dump at the first OutOfMemoryError.',
  StringTableSize: 'The number of buckets in the table of interned strings.',
  MaxDirectMemorySize: 'The maximum off-heap memory for direct NIO buffers.',
}

/** Descriptions of the size options, which take their value without `=`. */
export const javaSizeDescriptions: { readonly [option: string]: string } = {
  '-Xms': 'The initial heap size. cassandra-env.sh requires you to set it together with -Xmx.',
  '-Xmx': 'The maximum heap size. cassandra-env.sh requires you to set it together with -Xms.',
  '-Xmn': 'The size of the young generation. Since 4.0, cassandra-env.sh rejects it with G1.',
  '-Xss': 'The stack size of each thread.',
}

export interface EnvScriptVariable {
  readonly name: string
  readonly description: string
  readonly example: string
}

export const envScriptVariables: readonly EnvScriptVariable[] = [
  {
    name: 'MAX_HEAP_SIZE',
    description:
      'The heap size, passed as -Xms and -Xmx unless a JVM options file sets them. ' +
      'If it is not set, cassandra-env.sh calculates it from the memory of the machine.',
    example: '8G',
  },
  {
    name: 'HEAP_NEWSIZE',
    description:
      'The size of the young generation, passed as -Xmn. It applies only to the CMS garbage collector. ' +
      'With CMS, set it together with MAX_HEAP_SIZE, or cassandra-env.sh will exit with an error.',
    example: '800M',
  },
  { name: 'JMX_PORT', description: 'The JMX port, which nodetool and monitoring tools connect to.', example: '7199' },
  {
    name: 'LOCAL_JMX',
    description: 'With `yes`, JMX accepts only local connections. Any other value opens JMX to the network.',
    example: 'yes',
  },
  {
    name: 'CASSANDRA_HEAPDUMP_DIR',
    description: 'The directory for the heap dump that is written after an OutOfMemoryError.',
    example: '/var/lib/cassandra/dumps',
  },
  {
    name: 'JVM_OPTS',
    description: 'The options that the JVM is started with. cassandra-env.sh adds to them line by line.',
    example: '$JVM_OPTS -XX:+AlwaysPreTouch',
  },
  {
    name: 'JVM_EXTRA_OPTS',
    description: 'Extra JVM options. They come after all other options, so they take precedence.',
    example: '-Dcassandra.ring_delay_ms=60000',
  },
]
