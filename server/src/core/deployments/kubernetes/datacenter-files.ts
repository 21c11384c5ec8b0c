/**
 * The files that pods of cass-operator start with: its config builder lays the resource's settings over those of the
 * image, and sets by itself what only it can know.
 */
import { isSince, parseRelease } from '../../catalog/release.ts'
import { newestStableLine } from '../../catalog/releases/release-lines.ts'
import { shippedYaml } from '../../catalog/shipped-files.ts'
import { type RenderedFile, type RenderedText, renderedText } from '../../source/rendered-file.ts'
import { type Located, textAt } from '../../source/span.ts'
import { implicitType } from '../../syntax/yaml/snake-yaml.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { broughtSettings, withBrought } from './brought-settings.ts'
import { type Datacenter, seedServices } from './datacenter.ts'
import { isZeroOfGo, mergedBlocks } from './merged-yaml.ts'
import { printEntries } from './printed-yaml.ts'

/** Set by the builder, whatever the resource says. */
const overwritten = new Set([
  'cluster_name',
  'seed_provider',
  'listen_address',
  'broadcast_address',
  'broadcast_rpc_address',
])
const seedProvider = 'org.apache.cassandra.locator.K8SeedProvider'

/** The entries of a resource's settings that the builder replaces by its own. */
export function isOverwritten(name: string, settings: YamlMapping): boolean {
  return overwritten.has(name) || (name === 'endpoint_snitch' && !entryOf(settings, 'node_proximity'))
}

/** The builder of 4.1 and later begins with the image's files; what an older one begins with is not known here. */
export function beginsWithImage({ serverVersion, hasNewBuilder }: Datacenter): boolean {
  const release = serverVersion && parseRelease(serverVersion.value)
  return hasNewBuilder || (release !== undefined && isSince(release.line, '4.1'))
}

/** cassandra.yaml as every pod of the datacenter gets it, but for its path. */
export function datacenterYaml(datacenter: Datacenter): RenderedFile {
  const { objectName, serverVersion, clusterName } = datacenter
  const text = renderedText()
  const by = serverVersion?.span ?? objectName.span
  const to = withBrought(text, by)
  const settings = settingsUnderneath(datacenter)
  // The older builder leaves a snitch that is written.
  const isReplaced = (name: string) =>
    isOverwritten(name, settings) && (name !== 'endpoint_snitch' || beginsWithImage(datacenter))
  if (!beginsWithImage(datacenter) || !datacenter.settings) text.ship("{% include 'what the builder has' %}\n", by)
  printEntries(to, {
    ...settings,
    entries: settings.entries.filter(({ key }) => key.text !== 'rpc_address' && !isReplaced(key.text)),
  })
  text.make('cluster_name: ', clusterName.span)
  printText(text, clusterName)
  const seeds = seedServices(datacenter).join(',')
  text.ship(`\nseed_provider:\n  - class_name: ${seedProvider}\n    parameters:\n      - seeds: "${seeds}"\n`, by)
  text.ship('listen_address: ${address of the pod}\nbroadcast_rpc_address: ${address of the pod}\n', by)
  printListenerOfClients(to, settings)
  if (entryOf(settings, 'node_proximity')) text.ship('initial_location_provider: RackDCFileLocationProvider\n', by)
  else if (beginsWithImage(datacenter) || !entryOf(settings, 'endpoint_snitch'))
    text.ship('endpoint_snitch: GossipingPropertyFileSnitch\n', by)
  for (const word of datacenter.unfinished) {
    text.copy(word)
    text.make('\n', word)
  }
  return text.finish('cassandra.yaml', objectName.span)
}

/** Ports stand in every builder's defaults. */
const portsOfOldBuilder = 'storage_port: 7000\nnative_transport_port: 9042\n'

function settingsUnderneath(datacenter: Datacenter): YamlMapping {
  const { serverVersion, settings } = datacenter
  const line = (serverVersion && parseRelease(serverVersion.value)?.line) ?? newestStableLine
  const shipped = shippedYaml(line)
  // A secret may set anything.
  if (!settings) return broughtSettings('')
  const base = broughtSettings(beginsWithImage(datacenter) ? (shipped.latest ?? shipped.usual) : portsOfOldBuilder)
  return mergedBlocks(base, settings, standsOver)
}

/** Values arrive as JSON, numbers as texts; only at the top `false` and null stand over what the image says. */
function standsOver(value: YamlNode | undefined, depth: number): boolean {
  if (depth === 0 || value?.kind !== 'scalar') return !isEmptyText(value)
  const type = value.style === 'plain' ? implicitType(value.text, 'snake-2') : 'str'
  return type === 'int' || type === 'float' || !isZeroOfGo(value)
}

function isEmptyText(value: YamlNode | undefined): boolean {
  return value?.kind === 'scalar' && value.style !== 'plain' && value.text === ''
}

/** The resource's own address stays, unless it is that of the machine itself. */
function printListenerOfClients(to: RenderedText, settings: YamlMapping): void {
  const entry = entryOf(settings, 'rpc_address')
  const value = entry?.value?.kind === 'scalar' ? entry.value : undefined
  if (entry && value && value.text !== '' && value.text !== 'localhost')
    printEntries(to, { ...settings, entries: [entry] })
  else to.make('rpc_address: 0.0.0.0\n', entry?.span ?? settings.span)
}

/** As it is written, quotes included. */
function printText(text: RenderedText, { value, span }: Located<string>): void {
  if (textAt(span).includes('\n')) text.make(JSON.stringify(value), span)
  else text.copy(span)
}
