/**
 * Renders the files that cass-operator pods start with. The operator's config builder merges the resource's settings
 * over the image's, and sets the values that only it can know.
 */
import { isSince, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { getDefaultYamlFiles } from '../../catalog/default-config-files.ts'
import { latestStableSeries } from '../../catalog/versions/version-series.ts'
import { createRenderedFileBuilder, type RenderedFile, type RenderedFileBuilder } from '../../source/rendered-file.ts'
import { getSpanText, type Located } from '../../source/span.ts'
import { resolveImplicitType } from '../../syntax/yaml/snake-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { parseImplicitSettingsYaml, trackImplicitSettings } from './implicit-settings.ts'
import { isGoZeroValue, mergeYamlMappings } from './merge-mappings.ts'
import { getSeedServices, type OperatorDatacenter } from './operator-datacenter.ts'
import { printYamlEntries } from './yaml-printer.ts'

/** Settings that the builder sets, whatever the resource specifies. */
const overwrittenSettings = new Set([
  'cluster_name',
  'seed_provider',
  'listen_address',
  'broadcast_address',
  'broadcast_rpc_address',
])
const seedProvider = 'org.apache.cassandra.locator.K8SeedProvider'

/** Checks whether the builder replaces a setting of the resource with its own value. */
export function isOverwrittenByConfigBuilder(name: string, settings: YamlMapping): boolean {
  return overwrittenSettings.has(name) || (name === 'endpoint_snitch' && !findYamlEntry(settings, 'node_proximity'))
}

/**
 * Checks whether the builder starts from the image's files, as it does from 4.1. The older builder has its own
 * defaults.
 */
export function startsFromImageConfig({ serverVersion, hasNewBuilder }: OperatorDatacenter): boolean {
  const version = serverVersion && parseCassandraVersion(serverVersion.value)
  return hasNewBuilder || (version !== undefined && isSince(version.series, '4.1'))
}

export const hasKnownBuilder = ({ serverVersion, hasNewBuilder }: OperatorDatacenter): boolean =>
  hasNewBuilder || serverVersion !== undefined

/** Renders the cassandra.yaml for a datacenter. It is the same for every pod, except for its path. */
export function renderOperatorCassandraYaml(datacenter: OperatorDatacenter): RenderedFile {
  const { objectName, serverVersion, clusterName } = datacenter
  const builder = createRenderedFileBuilder()
  const origin = serverVersion?.span ?? objectName.span
  const output = trackImplicitSettings(builder, origin)
  const settings = mergeWithDefaults(datacenter)

  // The older builder keeps an explicitly set snitch.
  const isReplaced = (name: string) =>
    isOverwrittenByConfigBuilder(name, settings) && (name !== 'endpoint_snitch' || startsFromImageConfig(datacenter))
  if (!hasKnownBuilder(datacenter) || !datacenter.settings || datacenter.hasUnknownDefaults)
    builder.appendDefault("{% include 'what the builder has' %}\n", origin)
  printYamlEntries(output, {
    ...settings,
    entries: settings.entries.filter(({ key }) => key.text !== 'rpc_address' && !isReplaced(key.text)),
  })

  builder.appendComputed('cluster_name: ', clusterName.span)
  printVerbatim(builder, clusterName)
  const seeds = getSeedServices(datacenter).join(',')
  builder.appendDefault(
    `\nseed_provider:\n  - class_name: ${seedProvider}\n    parameters:\n      - seeds: "${seeds}"\n`,
    origin,
  )
  builder.appendDefault('listen_address: ${address of the pod}\nbroadcast_rpc_address: ${address of the pod}\n', origin)
  printRpcAddress(output, settings)

  if (findYamlEntry(settings, 'node_proximity'))
    builder.appendDefault('initial_location_provider: RackDCFileLocationProvider\n', origin)
  else if (startsFromImageConfig(datacenter) || !findYamlEntry(settings, 'endpoint_snitch'))
    builder.appendDefault('endpoint_snitch: GossipingPropertyFileSnitch\n', origin)

  for (const keySpan of datacenter.incompleteKeys) {
    builder.appendVerbatim(keySpan)
    builder.appendComputed('\n', keySpan)
  }
  return builder.build('cassandra.yaml', objectName.span)
}

/** The defaults of every builder include the ports. */
const builderPorts = 'storage_port: 7000\nnative_transport_port: 9042\n'

/**
 * The defaults of the older builder that differ from Cassandra's, by their names in the default files. Source:
 * datastax/cass-config-definitions 9898218, which has no default for `num_tokens`.
 */
const oldBuilderDefaults = new Map([
  ['batch_size_fail_threshold_in_kb', '640'],
  ['batch_size_warn_threshold_in_kb', '64'],
  ['dynamic_snitch_badness_threshold', '0.1'],
  ['enable_materialized_views', 'true'],
  ['enable_sasi_indexes', 'true'],
  ['endpoint_snitch', 'GossipingPropertyFileSnitch'],
  ['num_tokens', '${num_tokens of the config builder}'],
  ['start_rpc', 'true'],
  ['trickle_fsync', 'true'],
])

function applyOldBuilderDefaults(yaml: string): string {
  return yaml.replace(/^(\w+):.*/gm, (line, name: string) =>
    oldBuilderDefaults.has(name) ? `${name}: ${oldBuilderDefaults.get(name)}` : line,
  )
}

function mergeWithDefaults(datacenter: OperatorDatacenter): YamlMapping {
  const { serverVersion, settings } = datacenter
  const series = (serverVersion && parseCassandraVersion(serverVersion.value)?.series) ?? latestStableSeries
  const defaults = getDefaultYamlFiles(series)
  // A secret may set anything.
  if (!settings) return parseImplicitSettingsYaml('')
  if (datacenter.hasUnknownDefaults) return settings
  if (startsFromImageConfig(datacenter))
    return mergeYamlMappings(parseImplicitSettingsYaml(defaults.latest ?? defaults.usual), settings, overridesDefault)
  const base = serverVersion ? applyOldBuilderDefaults(defaults.usual) : builderPorts
  return mergeYamlMappings(parseImplicitSettingsYaml(base), settings, value => !isEmptyString(value))
}

/**
 * Checks whether a value overrides the image's. Values reach the builder as JSON, with numbers as strings. `false` and
 * null only override at the top level.
 */
function overridesDefault(value: YamlNode | undefined, depth: number): boolean {
  if (depth === 0 || value?.kind !== 'scalar') return !isEmptyString(value)
  const type = value.style === 'plain' ? resolveImplicitType(value.text, 'snake-2') : 'str'
  return type === 'int' || type === 'float' || !isGoZeroValue(value)
}

function isEmptyString(value: YamlNode | undefined): boolean {
  return value?.kind === 'scalar' && value.style !== 'plain' && value.text === ''
}

/** Prints `rpc_address`. The resource's value is kept unless it is `localhost`. */
function printRpcAddress(output: RenderedFileBuilder, settings: YamlMapping): void {
  const entry = findYamlEntry(settings, 'rpc_address')
  const value = entry?.value?.kind === 'scalar' ? entry.value : undefined
  if (entry && value && value.text !== '' && value.text !== 'localhost')
    printYamlEntries(output, { ...settings, entries: [entry] })
  else output.appendComputed('rpc_address: 0.0.0.0\n', entry?.span ?? settings.span)
}

/** Prints a value as written, including its quotes. */
export function printVerbatim(builder: RenderedFileBuilder, { value, span }: Located<string>): void {
  // A kustomization may have changed the value.
  if (![value, `"${value}"`, `'${value}'`].includes(getSpanText(span)))
    builder.appendComputed(JSON.stringify(value), span)
  else builder.appendVerbatim(span)
}
