/**
 * Translates k8ssandra-operator's JVM options to cass-operator's configuration sections, as the operator does. The
 * oldest version series uses different sections.
 */
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import type { YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type JvmOptionLine, translateOperatorJvmOption, translateRawJvmOption } from './option-lines.ts'
import { parseKubernetesQuantity } from './quantities.ts'
import { findManifestField, readKubernetesListField } from './resource-fields.ts'

interface OptionMapping {
  /** The name of the option in cass-operator. */
  readonly name: string
  /** From 4.0, the option goes in the options file for Java 11. */
  readonly isJava11Option?: boolean
  readonly isQuantity?: boolean
}

const optionMappings: { readonly [name: string]: OptionMapping } = {
  heap_initial_size: { name: 'initial_heap_size', isQuantity: true },
  heap_max_size: { name: 'max_heap_size', isQuantity: true },
  vm_per_thread_stack_size: { name: 'per_thread_stack_size', isQuantity: true },
  vm_string_table_size: { name: 'string_table_size', isQuantity: true },
  cassandra_available_processors: { name: 'cassandra_available_processors' },
  cassandra_ring_delay_ms: { name: 'cassandra_ring_delay_ms' },
  cassandra_write_survey: { name: 'cassandra_write_survey' },
  cassandra_max_hint_ttl_seconds: { name: 'cassandra_max_hint_ttl' },
  cassandra_expiration_date_overflow_policy: { name: 'cassandra_expiration_date_overflow_policy' },
  gc_g1_rset_updating_pause_time_percent: { name: 'g1r_set_updating_pause_time_percent', isJava11Option: true },
  gc_g1_max_gc_pause_ms: { name: 'max_gc_pause_millis', isJava11Option: true },
  gc_g1_initiating_heap_occupancy_percent: { name: 'initiating_heap_occupancy_percent', isJava11Option: true },
  gc_g1_parallel_threads: { name: 'parallel_gc_threads', isJava11Option: true },
  gc_g1_conc_threads: { name: 'conc_gc_threads', isJava11Option: true },
}

/** Fields that list complete options, with the file that each is written to. */
const filesByListField: { readonly [name: string]: string } = {
  additionalOptions: 'cassandra-env.sh',
  additionalJvmServerOptions: 'jvm-server.options',
  additionalJvm8ServerOptions: 'jvm8-server.options',
  additionalJvm11ServerOptions: 'jvm11-server.options',
}

export function readK8ssandraJvmOptions(
  options: YamlMapping | undefined,
  series: VersionSeries | undefined,
): readonly JvmOptionLine[] {
  const isOldest = series === allVersionSeries[0]
  const lines = Object.entries(filesByListField).flatMap(([name, file]) =>
    readKubernetesListField(options, name).flatMap(item => translateRawJvmOption(file, item)),
  )
  for (const [name, option] of Object.entries(optionMappings)) {
    const newerFile = option.isJava11Option ? 'jvm11-server.options' : 'jvm-server.options'
    const value = findManifestField(options, name) ?? findLegacyValue(options, name)
    lines.push(
      ...translateOperatorJvmOption(
        isOldest ? 'jvm.options' : newerFile,
        option.name,
        value,
        toByteCount(option, value),
      ),
    )
  }
  return lines
}

/** Returns `heapSize`, which sets both the initial and the maximum heap size unless they are set individually. */
function findLegacyValue(options: YamlMapping | undefined, name: string): YamlNode | undefined {
  return name.startsWith('heap_') ? findManifestField(options, 'heapSize') : undefined
}

/** Converts a quantity to a number of bytes, which is how it reaches the JVM. */
function toByteCount({ isQuantity }: OptionMapping, value: YamlNode | undefined): string | undefined {
  if (!isQuantity || value?.kind !== 'scalar') return undefined
  return parseKubernetesQuantity(value.text)?.toString()
}
