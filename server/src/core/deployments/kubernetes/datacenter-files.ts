/**
 * The files that pods of cass-operator start with: its config builder lays the resource's settings over those of the
 * image, and sets by itself what only it can know.
 */
import { isSince, parseVersion } from '../../catalog/release.ts'
import { latestStableSeries } from '../../catalog/releases/release-lines.ts'
import { getDefaultYamlFiles } from '../../catalog/shipped-files.ts'
import { createRenderedFileBuilder, type RenderedFile, type RenderedFileBuilder } from '../../source/rendered-file.ts'
import { getSpanText, type Located } from '../../source/span.ts'
import { resolveImplicitType } from '../../syntax/yaml/snake-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { parseImplicitSettings, trackImplicitSettings } from './brought-settings.ts'
import { getSeedServices, type OperatorDatacenter } from './datacenter.ts'
import { isGoZeroValue, mergeMappings } from './merged-yaml.ts'
import { printYamlEntries } from './printed-yaml.ts'

/** Set by the builder, whatever the resource says. */
const overwrittenSettings = new Set([
  'cluster_name',
  'seed_provider',
  'listen_address',
  'broadcast_address',
  'broadcast_rpc_address',
])
const seedProvider = 'org.apache.cassandra.locator.K8SeedProvider'

/** The entries of a resource's settings that the builder replaces by its own. */
export function isOverwrittenByBuilder(name: string, settings: YamlMapping): boolean {
  return overwrittenSettings.has(name) || (name === 'endpoint_snitch' && !findYamlEntry(settings, 'node_proximity'))
}

/** The builder of 4.1 and later begins with the image's files; what an older one begins with is not known here. */
export function startsFromImageConfig({ serverVersion, hasNewBuilder }: OperatorDatacenter): boolean {
  const version = serverVersion && parseVersion(serverVersion.value)
  return hasNewBuilder || (version !== undefined && isSince(version.series, '4.1'))
}

/** cassandra.yaml as every pod of the datacenter gets it, but for its path. */
export function renderDatacenterYaml(datacenter: OperatorDatacenter): RenderedFile {
  const { objectName, serverVersion, clusterName } = datacenter
  const builder = createRenderedFileBuilder()
  const origin = serverVersion?.span ?? objectName.span
  const output = trackImplicitSettings(builder, origin)
  const settings = mergeWithDefaults(datacenter)
  // The older builder leaves a snitch that is written.
  const isReplaced = (name: string) =>
    isOverwrittenByBuilder(name, settings) && (name !== 'endpoint_snitch' || startsFromImageConfig(datacenter))
  if (!startsFromImageConfig(datacenter) || !datacenter.settings)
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

/** Ports stand in every builder's defaults. */
const oldBuilderPorts = 'storage_port: 7000\nnative_transport_port: 9042\n'

function mergeWithDefaults(datacenter: OperatorDatacenter): YamlMapping {
  const { serverVersion, settings } = datacenter
  const series = (serverVersion && parseVersion(serverVersion.value)?.series) ?? latestStableSeries
  const defaults = getDefaultYamlFiles(series)
  // A secret may set anything.
  if (!settings) return parseImplicitSettings('')
  const base = parseImplicitSettings(
    startsFromImageConfig(datacenter) ? (defaults.latest ?? defaults.usual) : oldBuilderPorts,
  )
  return mergeMappings(base, settings, overridesDefault)
}

/** Values arrive as JSON, numbers as texts; only at the top `false` and null stand over what the image says. */
function overridesDefault(value: YamlNode | undefined, depth: number): boolean {
  if (depth === 0 || value?.kind !== 'scalar') return !isEmptyString(value)
  const type = value.style === 'plain' ? resolveImplicitType(value.text, 'snake-2') : 'str'
  return type === 'int' || type === 'float' || !isGoZeroValue(value)
}

function isEmptyString(value: YamlNode | undefined): boolean {
  return value?.kind === 'scalar' && value.style !== 'plain' && value.text === ''
}

/** The resource's own address stays, unless it is that of the machine itself. */
function printRpcAddress(output: RenderedFileBuilder, settings: YamlMapping): void {
  const entry = findYamlEntry(settings, 'rpc_address')
  const value = entry?.value?.kind === 'scalar' ? entry.value : undefined
  if (entry && value && value.text !== '' && value.text !== 'localhost')
    printYamlEntries(output, { ...settings, entries: [entry] })
  else output.appendComputed('rpc_address: 0.0.0.0\n', entry?.span ?? settings.span)
}

/** As it is written, quotes included. */
function printVerbatim(builder: RenderedFileBuilder, { value, span }: Located<string>): void {
  if (getSpanText(span).includes('\n')) builder.appendComputed(JSON.stringify(value), span)
  else builder.appendVerbatim(span)
}
