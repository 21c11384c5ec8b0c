/**
 * Descriptions of JVM options and cassandra-env.sh variables.
 *
 * The wording is original to this project. Flags are based on the declarations in HotSpot's globals.hpp, gc_globals.hpp
 * and g1_globals.hpp. Variables are based on cassandra-env.sh, which treats them the same way in every version.
 */

/** Descriptions of `-XX` flags, by name. */
export const javaFlagDescriptions: { readonly [name: string]: string } = {
  UseG1GC: 'Selects the G1 garbage collector.',
  UseConcMarkSweepGC:
    'Selects the CMS garbage collector, which collects the old generation concurrently with Cassandra.',
  UseZGC: 'Selects the ZGC garbage collector.',
  UseShenandoahGC: 'Selects the Shenandoah garbage collector.',
  MaxGCPauseMillis:
    'Sets the target for the longest GC pause, in milliseconds. The JVM does not guarantee this target.',
  InitiatingHeapOccupancyPercent:
    'Makes G1 start a concurrent marking cycle when the occupancy of the old generation reaches this percentage.',
  ParallelGCThreads:
    'Sets the number of GC threads that run during a pause. By default, it depends on the number of CPUs.',
  ConcGCThreads: 'Sets the number of GC threads that run concurrently with Cassandra. By default, the JVM chooses it.',
  G1HeapRegionSize: 'Sets the size of each region of the G1 heap.',
  AlwaysPreTouch:
    'Writes to every heap page as soon as the heap is allocated. ' +
    'Startup is slower, but there are no page faults later.',
  HeapDumpOnOutOfMemoryError: 'Writes a heap dump when an OutOfMemoryError occurs.',
  HeapDumpPath: 'Sets the file or directory for the heap dump that is written after an OutOfMemoryError.',
  ExitOnOutOfMemoryError: 'Exits the JVM at the first OutOfMemoryError.',
  CrashOnOutOfMemoryError: 'Aborts the JVM with an error log and a core dump at the first OutOfMemoryError.',
  StringTableSize: 'Sets the number of buckets in the table of interned strings.',
  MaxDirectMemorySize: 'Sets the maximum off-heap memory for direct NIO buffers.',
}

/** Descriptions of the size options, which take their value without `=`. */
export const javaSizeDescriptions: { readonly [option: string]: string } = {
  '-Xms': 'Sets the initial heap size. cassandra-env.sh requires you to set it together with -Xmx.',
  '-Xmx': 'Sets the maximum heap size. cassandra-env.sh requires you to set it together with -Xms.',
  '-Xmn':
    'Sets the size of the young generation. In 4.0 and later, cassandra-env.sh rejects this option if you use G1.',
  '-Xss': 'Sets the stack size of each thread.',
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
      'Sets the heap size. It is passed to Java as -Xms and -Xmx, unless a JVM options file sets those options. ' +
      'Without this variable, cassandra-env.sh calculates the size from the memory of the machine.',
    example: '8G',
  },
  {
    name: 'HEAP_NEWSIZE',
    description:
      'Sets the size of the young generation (-Xmn). It applies only to the CMS garbage collector. ' +
      'With CMS, set it together with MAX_HEAP_SIZE, or cassandra-env.sh will exit with an error.',
    example: '800M',
  },
  {
    name: 'JMX_PORT',
    description: 'Sets the JMX port, which nodetool and monitoring tools connect to.',
    example: '7199',
  },
  {
    name: 'LOCAL_JMX',
    description: 'Restricts JMX to local connections if the value is `yes`. Any other value opens JMX to the network.',
    example: 'yes',
  },
  {
    name: 'CASSANDRA_HEAPDUMP_DIR',
    description: 'Sets the directory for the heap dump that is written after an OutOfMemoryError.',
    example: '/var/lib/cassandra/dumps',
  },
  {
    name: 'JVM_OPTS',
    description:
      'Holds the startup options of the JVM. cassandra-env.sh appends options to this variable line by line.',
    example: '$JVM_OPTS -XX:+AlwaysPreTouch',
  },
  {
    name: 'JVM_EXTRA_OPTS',
    description: 'Adds extra JVM options. They come after all other options, so they take precedence.',
    example: '-Dcassandra.ring_delay_ms=60000',
  },
]
