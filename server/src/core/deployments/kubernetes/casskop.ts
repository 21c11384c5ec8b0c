/**
 * Clusters of casskop: each rack has its own number of nodes, and the first ones are seeds by their names. Several
 * Kubernetes clusters may share one, each with a part of its own.
 */

import { type RenderedFile, renderedText } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, Deployment, DeploymentFault } from '../deployment.ts'
import { mapWithinLimit } from '../node-limit.ts'
import { broughtSettings, withBrought } from './brought-settings.ts'
import { blockOf, countOf, fieldOf, itemsOf, textOf } from './fields.ts'
import { isZeroOfGo, mergedBlocks } from './merged-yaml.ts'
import type { KubernetesObject } from './objects.ts'
import { optionFilesOf, rackdcFile } from './option-files.ts'
import { optionLines } from './option-lines.ts'
import { printEntries } from './printed-yaml.ts'

interface Rack {
  readonly datacenter: Located<string>
  readonly rack: Located<string>
  readonly count: number
  /** How many racks its datacenter has. */
  readonly racksBeside: number
  readonly config: YamlMapping | undefined
}

interface Cluster {
  /** Of the declaring file. */
  readonly path: string
  readonly name: Located<string>
  readonly namespace: string | undefined
  readonly spec: YamlMapping
  readonly racks: readonly Rack[]
}

const seedsOfDatacenter = 3
const mostNodesOfRack = 500

export function casskopDeployment(object: KubernetesObject): Deployment | undefined {
  const clusters = object.kind === 'MultiCasskop' ? partsOf(object) : clusterOf(object, object.root)
  const [first] = clusters
  if (!first) return undefined
  const stated = itemsOf(object.root, 'spec', 'base', 'status', 'seedlist').flatMap(item => textOf(item) ?? [])
  const seeds = stated.length > 0 ? stated.map(({ value }) => value) : clusters.flatMap(seedsOf)
  const racks = clusters.flatMap(cluster => cluster.racks.map(rack => ({ cluster, rack })))
  const nodes = mapWithinLimit(
    racks,
    ({ cluster, rack }) => nodesOf(cluster, rack, seeds),
    made => made,
  ).flat()
  return {
    form: 'casskop',
    scope: `${object.file.path}:${object.namespace ?? ''}:${first.name.value}`,
    nodes,
    noNodes: [],
    schemas: [],
    uses: new Set(),
  }
}

/** What each Kubernetes cluster is told: its own part over the common one. */
function partsOf(object: KubernetesObject): readonly Cluster[] {
  const base = blockOf(object.root, 'spec', 'base')
  const contexts = blockOf(object.root, 'spec', 'override')?.entries ?? []
  return contexts.flatMap(({ value }) =>
    base && value?.kind === 'mapping'
      ? clusterOf(
          object,
          mergedBlocks(base, value, one => !isZeroOfGo(one)),
        )
      : [],
  )
}

function clusterOf(object: KubernetesObject, root: YamlMapping): readonly Cluster[] {
  const spec = blockOf(root, 'spec')
  const name = textOf(root, 'metadata', 'name') ?? object.name
  if (!spec) return []
  const namespace = textOf(root, 'metadata', 'namespace')?.value ?? object.namespace
  return [{ path: joinPath(object.file.path, namespace ?? ''), name, namespace, spec, racks: racksOf(spec, name.span) }]
}

function racksOf(spec: YamlMapping, at: Span): readonly Rack[] {
  const unnamed = (value: string) => ({ value, span: at })
  const datacenters: readonly (YamlNode | undefined)[] = itemsOf(spec, 'topology', 'dc')
  return (datacenters.length > 0 ? datacenters : [undefined]).flatMap(datacenter => {
    const racks: readonly (YamlNode | undefined)[] = itemsOf(datacenter, 'rack')
    const counted = (racks.length > 0 && countOf(datacenter, 'nodesPerRacks')) || countOf(spec, 'nodesPerRacks')
    if (counted === 'unknown') return []
    return (racks.length > 0 ? racks : [undefined]).map(rack => ({
      datacenter: textOf(datacenter, 'name') ?? unnamed('dc1'),
      rack: textOf(rack, 'name') ?? unnamed('rack1'),
      count: Math.min(counted?.value ?? 1, mostNodesOfRack),
      racksBeside: Math.max(1, racks.length),
      config: laidOver(laidOver(blockOf(spec, 'config'), blockOf(datacenter, 'config')), blockOf(rack, 'config')),
    }))
  })
}

function laidOver(below: YamlMapping | undefined, above: YamlMapping | undefined): YamlMapping | undefined {
  return below && above ? mergedBlocks(below, above, () => true) : (above ?? below)
}

const podName = ({ name }: Cluster, { datacenter, rack }: Rack, number: number): string =>
  `${name.value}-${datacenter.value}-${rack.value}-${number}`

/** Names of the namespace's service: complete where the resource says which namespace that is. */
function hostName(cluster: Cluster, rack: Rack, number: number): string {
  const { name, namespace } = cluster
  return `${podName(cluster, rack, number)}.${name.value}${namespace === undefined ? '' : `.${namespace}`}`
}

/** At most three of a datacenter: the first pod of each rack, with few racks more of each. */
function seedsOf(cluster: Cluster): readonly string[] {
  const byDatacenter = new Map<string, number>()
  return cluster.racks.flatMap(rack => {
    const before = byDatacenter.get(rack.datacenter.value) ?? 0
    const wanted = rack.racksBeside < seedsOfDatacenter ? Math.min(rack.count, 4 - rack.racksBeside) : 1
    const count = Math.min(wanted, seedsOfDatacenter - before)
    byDatacenter.set(rack.datacenter.value, before + count)
    return Array.from({ length: count }, (_, number) => hostName(cluster, rack, number))
  })
}

function nodesOf(cluster: Cluster, rack: Rack, seeds: readonly string[]): readonly DeployedNode[] {
  const { name, spec } = cluster
  const release = textOf(spec, 'serverVersion') ?? releaseOfTag(textOf(spec, 'cassandraImage'))
  const yaml = cassandraYaml(cluster, rack, seeds)
  const options = optionFilesOf(optionLines(rack.config), name.span)
  const script = options.find(({ path }) => path === 'cassandra-env.sh')
  return Array.from({ length: rack.count }, (_, number) => {
    const pod = podName(cluster, rack, number)
    const named = (one: RenderedFile): RenderedFile => ({ ...one, path: `${cluster.path}/${pod}/${one.path}` })
    const faults = number === 0 ? refusedNames(rack) : []
    return {
      name: pod,
      span: name.span,
      ...(release ? { release } : {}),
      cassandraYaml: named(yaml),
      rackdc: named(rackdcFile(rack.datacenter, rack.rack, name.span)),
      jvmOptions: options.filter(one => one !== script).map(named),
      ...(script ? { environmentScript: named(script) } : {}),
      hostNames: [pod, hostName(cluster, rack, number)],
      clientsFrom: 'network',
      settingsHome: { kind: 'field', name: 'spec.config.cassandra-yaml' },
      ...(faults.length > 0 ? { faults } : {}),
    }
  })
}

/** The operator finds datacenter and rack again by the hyphen between them. */
function refusedNames({ datacenter, rack }: Rack): readonly DeploymentFault[] {
  return [datacenter, rack]
    .filter(({ value }) => value.includes('-'))
    .map(({ span, value }) => ({ kind: 'name-refused', at: span, name: value, allowed: 'without-hyphen' }))
}

/** `cassandra:3.11.9-jammy` → `3.11.9`. */
function releaseOfTag(image: Located<string> | undefined): Located<string> | undefined {
  const tag = image && /:v?(\d+\.\d+(?:\.\d+)?)(?=$|[-_@])/.exec(image.value)?.[1]
  return tag === undefined ? undefined : { value: tag, span: image!.span }
}

/** Where the resource says nothing. */
const timeouts =
  'read_request_timeout_in_ms: 5000\nwrite_request_timeout_in_ms: 5000\ncounter_write_request_timeout_in_ms: 5000\n'

/** What the config builder and scripts of a ConfigMap set beside is not known here. */
function cassandraYaml({ name, spec }: Cluster, { config }: Rack, seeds: readonly string[]): RenderedFile {
  const text = renderedText()
  const at = fieldOf(spec, 'cassandraImage')?.span ?? name.span
  const settings = laidOver(broughtSettings(timeouts), blockOf(config, 'cassandra-yaml'))!
  const own = new Set(['cluster_name', 'seed_provider', 'listen_address', 'broadcast_rpc_address'])
  text.ship("{% include 'what the builder has' %}\n", at)
  printEntries(withBrought(text, at), {
    ...settings,
    entries: settings.entries.filter(({ key }) => !own.has(key.text)),
  })
  text.make('cluster_name: ', name.span)
  text.copy(name.span)
  const provider = 'org.apache.cassandra.locator.SimpleSeedProvider'
  text.ship(`\nseed_provider:\n  - class_name: ${provider}\n    parameters:\n      - seeds: "${seeds.join()}"\n`, at)
  text.ship('listen_address: ${address of the pod}\nbroadcast_rpc_address: ${address of the pod}\n', at)
  if (!entryOf(settings, 'endpoint_snitch')) text.ship('endpoint_snitch: GossipingPropertyFileSnitch\n', at)
  return text.finish('cassandra.yaml', name.span)
}
