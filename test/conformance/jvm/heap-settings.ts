/** The combinations of heap settings that `ask-scripts.ts` gives to Cassandra's startup scripts. */

export interface HeapSettings {
  /** Assignments in cassandra-env.sh, in place of its commented example. */
  readonly variables?: string
  /** A line at the end of cassandra-env.sh. */
  readonly lastLine?: string
  /** Flags in jvm-server.options, or in jvm.options. */
  readonly options?: string
  /** The flag in place of the shipped collector's. */
  readonly collector?: string
  readonly environment?: Readonly<Record<string, string>>
  /** The default is 32. */
  readonly memoryGiB?: number
}

const pair = 'MAX_HEAP_SIZE="6G" HEAP_NEWSIZE="600M"'

export const heapSettings: Readonly<Record<string, HeapSettings>> = {
  untouched: {},
  'small host': { memoryGiB: 3 },
  'large host': { memoryGiB: 40 },
  'both variables': { variables: pair },
  'only MAX_HEAP_SIZE': { variables: 'MAX_HEAP_SIZE="6G"' },
  'only HEAP_NEWSIZE': { variables: 'HEAP_NEWSIZE="600M"' },
  'empty HEAP_NEWSIZE': { variables: 'MAX_HEAP_SIZE="6G" HEAP_NEWSIZE=""' },
  'wrong unit': { variables: 'MAX_HEAP_SIZE="6GB" HEAP_NEWSIZE="600M"' },
  'wrong unit of the young size': { variables: 'MAX_HEAP_SIZE="6G" HEAP_NEWSIZE="600MB"' },
  'one variable with G1': { variables: 'MAX_HEAP_SIZE="6G"', collector: '-XX:+UseG1GC' },
  'one variable with Parallel': { variables: 'MAX_HEAP_SIZE="6G"', collector: '-XX:+UseParallelGC' },
  'variable at the end': { lastLine: 'MAX_HEAP_SIZE="6G"' },
  'flag at the end': { variables: pair, lastLine: 'JVM_OPTS="$JVM_OPTS -Xmx7G"' },
  'smaller flag at the end': { variables: pair, lastLine: 'JVM_OPTS="$JVM_OPTS -Xmx5G"' },
  'both flags': { options: '-Xms5G -Xmx5G' },
  'only -Xmx': { options: '-Xmx5G' },
  'only -Xms': { options: '-Xms5G' },
  'only -Xmn': { options: '-Xmn1G' },
  'three flags': { options: '-Xms5G -Xmx5G -Xmn1G' },
  'three flags with G1': { options: '-Xms5G -Xmx5G -Xmn1G', collector: '-XX:+UseG1GC' },
  'swapped flags': { options: '-Xms5G -Xmx4G' },
  'flags and variables': { options: '-Xms5G -Xmx5G', variables: pair },
  'flags and one variable': { options: '-Xms5G -Xmx5G', variables: 'MAX_HEAP_SIZE="6G"' },
  'long flag': { options: '-XX:MaxHeapSize=5G' },
  'G1 added': { options: '-XX:+UseG1GC' },
  'JVM_OPTS with -Xmx': { environment: { JVM_OPTS: '-Xmx1G' } },
  'JVM_OPTS with both': { environment: { JVM_OPTS: '-Xms1G -Xmx1G' } },
  'JVM_OPTS with three': { environment: { JVM_OPTS: '-Xms1G -Xmx1G -Xmn200M' } },
  'JVM_OPTS and flags': { environment: { JVM_OPTS: '-Xms1G -Xmx1G' }, options: '-Xms5G -Xmx5G' },
  'JVM_OPTS with a collector': { environment: { JVM_OPTS: '-XX:+UseParallelGC' } },
  'JVM_OPTS switches': { environment: { JVM_OPTS: '-XX:-UseG1GC -XX:-UseConcMarkSweepGC -XX:+UseSerialGC' } },
  'extra with -Xmx': { environment: { JVM_EXTRA_OPTS: '-Xmx1G' } },
  'extra with -Xms': { environment: { JVM_EXTRA_OPTS: '-Xms1G' } },
  'extra with three': { environment: { JVM_EXTRA_OPTS: '-Xms1G -Xmx1G -Xmn200M' } },
  'extra and flags': { environment: { JVM_EXTRA_OPTS: '-Xms1G -Xmx1G' }, options: '-Xms5G -Xmx5G' },
  'extra with G1': { environment: { JVM_EXTRA_OPTS: '-XX:+UseG1GC' } },
  'extra switches': { environment: { JVM_EXTRA_OPTS: '-XX:-UseG1GC -XX:-UseConcMarkSweepGC -XX:+UseSerialGC' } },
  'one variable in the environment': { environment: { MAX_HEAP_SIZE: '2G' } },
  'environment and script': { environment: { MAX_HEAP_SIZE: '2G' }, variables: pair },
}

export type ConfFiles = Readonly<Record<string, string>>

export function editConf(files: ConfFiles, settings: HeapSettings): ConfFiles {
  const { variables = '', lastLine = '', options = '', collector } = settings
  const edit = (name: string, text: string): string => {
    if (name === 'cassandra-env.sh')
      return `${text.replace(/^#MAX_HEAP_SIZE.*/m, variables.replaceAll(' ', '\n'))}\n${lastLine}\n`
    const selected = collector ? text.replace(/^-XX:\+Use(?:G1|ConcMarkSweep)GC/m, collector) : text
    return /^jvm(?:-server)?\./.test(name) ? `${selected}\n${options.replaceAll(' ', '\n')}\n` : selected
  }
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, edit(name, text)]))
}
