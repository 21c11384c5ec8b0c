/**
 * Descriptions of JVM options and cassandra-env.sh variables.
 *
 * The wording is original to this project. Flags are based on the declarations in HotSpot's globals.hpp, gc_globals.hpp
 * and g1_globals.hpp. Variables are based on cassandra-env.sh, which treats them the same way in every version.
 */

/** Descriptions of `-XX` flags, by name. */
export const javaFlagDescriptions: { readonly [name: string]: string } = {
  UseG1GC: 'Collects garbage with G1.',
  UseConcMarkSweepGC: 'Collects the old generation with CMS, beside the running program.',
  UseZGC: 'Collects garbage with ZGC.',
  UseShenandoahGC: 'Collects garbage with Shenandoah.',
  MaxGCPauseMillis: 'Milliseconds that a pause for garbage is to last at most: a goal, not a promise.',
  InitiatingHeapOccupancyPercent:
    'Percent of the old generation in use from which G1 begins to mark garbage beside the running program.',
  ParallelGCThreads: 'Threads that collect garbage during a pause. Not set, Java chooses by the processors.',
  ConcGCThreads: 'Threads that collect garbage beside the running program. Not set, Java chooses.',
  G1HeapRegionSize: 'Size of the regions into which G1 cuts the heap.',
  AlwaysPreTouch: 'Touches every page of the heap when it is taken from the system: a slower start, no faults later.',
  HeapDumpOnOutOfMemoryError: 'Writes the heap to a file when memory runs out.',
  HeapDumpPath: 'File or folder for the heap that is written when memory runs out.',
  ExitOnOutOfMemoryError: 'Ends Java the first time that memory runs out.',
  CrashOnOutOfMemoryError: 'Aborts Java with an error log and a core dump the first time that memory runs out.',
  StringTableSize: 'Buckets of the table of interned strings.',
  MaxDirectMemorySize: 'Most memory for direct buffers of NIO, outside of the heap.',
}

/** Descriptions of the size options, which take their value without `=`. */
export const javaSizeDescriptions: { readonly [option: string]: string } = {
  '-Xms': 'Size of the heap at the start. cassandra-env.sh wants it together with -Xmx.',
  '-Xmx': 'Greatest size of the heap. cassandra-env.sh wants it together with -Xms.',
  '-Xmn': 'Size of the young generation. With G1, cassandra-env.sh from 4.0 on refuses it.',
  '-Xss': 'Size of the stack of a thread.',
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
      'Heap of the server, as -Xms and -Xmx, where no option file sets them. Unset, the script works it out from the memory of the machine.',
    example: '8G',
  },
  {
    name: 'HEAP_NEWSIZE',
    description:
      'Size of the young generation, as -Xmn; only with CMS. Then it must be set together with MAX_HEAP_SIZE, or the script stops.',
    example: '800M',
  },
  { name: 'JMX_PORT', description: 'Port on which nodetool and monitoring reach the node.', example: '7199' },
  {
    name: 'LOCAL_JMX',
    description: 'yes: JMX answers on this machine only. Anything else opens it to the network.',
    example: 'yes',
  },
  {
    name: 'CASSANDRA_HEAPDUMP_DIR',
    description: 'Folder for the heap that is written when memory runs out.',
    example: '/var/lib/cassandra/dumps',
  },
  {
    name: 'JVM_OPTS',
    description: 'Options that Java is started with; each line of the script adds some.',
    example: '$JVM_OPTS -XX:+AlwaysPreTouch',
  },
  {
    name: 'JVM_EXTRA_OPTS',
    description: 'Options that are added behind all others, so that they win.',
    example: '-Dcassandra.ring_delay_ms=60000',
  },
]
