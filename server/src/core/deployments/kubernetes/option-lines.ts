/**
 * Translates JVM options as cass-operator's config builder does: resource sections become files, and option names
 * become flags. Switches without a value are not in the table, because the builder omits them however they are set.
 */

import type { Span } from '../../source/span.ts'
import type { YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { findManifestField, readKubernetesListField } from './resource-fields.ts'

export interface JvmOptionLine {
  /** The target file, such as `jvm-server.options` or `cassandra-env.sh`. */
  readonly file: string
  /** The text before the value. */
  readonly flag: string
  /** Undefined if the value appears verbatim at `span`. */
  readonly computedValue: string | undefined
  readonly span: Span
}

/** The file for each section of a resource's `config`. */
export const jvmOptionFilesBySection: { readonly [section: string]: string } = {
  'jvm-options': 'jvm.options',
  'jvm-server-options': 'jvm-server.options',
  'jvm8-server-options': 'jvm8-server.options',
  'jvm11-server-options': 'jvm11-server.options',
  'jvm17-server-options': 'jvm17-server.options',
  'jvm21-server-options': 'jvm21-server.options',
  'cassandra-env-sh': 'cassandra-env.sh',
}

const flagsByName: { readonly [name: string]: string } = {
  initial_heap_size: '-Xms',
  max_heap_size: '-Xmx',
  per_thread_stack_size: '-Xss',
  string_table_size: '-XX:StringTableSize=',
  cassandra_available_processors: '-Dcassandra.available_processors=',
  cassandra_initial_token: '-Dcassandra.initial_token=',
  cassandra_join_ring: '-Dcassandra.join_ring=',
  cassandra_load_ring_state: '-Dcassandra.load_ring_state=',
  cassandra_replace_address: '-Dcassandra.replace_address=',
  cassandra_ring_delay_ms: '-Dcassandra.ring_delay_ms=',
  cassandra_write_survey: '-Dcassandra.write_survey=',
  cassandra_max_hint_ttl: '-Dcassandra.maxHintTTL=',
  cassandra_expiration_date_overflow_policy: '-Dcassandra.expiration_date_overflow_policy=',
  g1r_set_updating_pause_time_percent: '-XX:G1RSetUpdatingPauseTimePercent=',
  max_gc_pause_millis: '-XX:MaxGCPauseMillis=',
  initiating_heap_occupancy_percent: '-XX:InitiatingHeapOccupancyPercent=',
  parallel_gc_threads: '-XX:ParallelGCThreads=',
  conc_gc_threads: '-XX:ConcGCThreads=',
}

/** The field that lists complete options, which are copied as written. */
const additionalOptionsField = 'additional-jvm-opts'

/** Translates the sections of a `config` to option lines. */
export function readOperatorJvmOptionLines(config: YamlMapping | undefined): readonly JvmOptionLine[] {
  return Object.entries(jvmOptionFilesBySection).flatMap(([section, file]) => {
    const options = findManifestField(config, section)
    if (options?.kind !== 'mapping') return []
    const named = options.entries.flatMap(({ key, value }) => translateOperatorJvmOption(file, key.text, value))
    return [
      ...readKubernetesListField(options, additionalOptionsField).flatMap(item => translateRawJvmOption(file, item)),
      ...named,
    ]
  })
}

/** Translates an option by its name in a section. */
export function translateOperatorJvmOption(
  file: string,
  name: string,
  value: YamlNode | undefined,
  computedValue?: string,
): readonly JvmOptionLine[] {
  const flag = Object.hasOwn(flagsByName, name) ? flagsByName[name]! : undefined
  if (flag === undefined || value?.kind !== 'scalar') return []
  return [{ file, flag, computedValue: computedValue ?? unquote(value), span: value.span }]
}

export function translateRawJvmOption(file: string, item: YamlNode): readonly JvmOptionLine[] {
  return item.kind === 'scalar' ? [{ file, flag: '', computedValue: unquote(item), span: item.span }] : []
}

function unquote({ style, text }: YamlNode & { readonly kind: 'scalar' }): string | undefined {
  return style === 'plain' ? undefined : text
}
