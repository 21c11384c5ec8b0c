/**
 * Reads CassKop clusters. Each rack has its own node count, and its first pods are seeds, listed by name. A cluster may
 * span several Kubernetes clusters, each with its own override.
 */

import { allAspects } from '../../source/not-analyzed.ts'
import { createRenderedFileBuilder, type RenderedFile } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, Deployment, DeploymentFault } from '../deployment.ts'
import { throwIfTooManyNodes } from '../node-limit.ts'
import {
  hasHiddenNodes,
  listNotAnalyzed,
  type SkippedInput,
  skipUnknownDefaults,
  skipUnknownKeys,
} from '../skipped-input.ts'
import { listSkippedSections } from './cass-operator.ts'
import { printVerbatim } from './datacenter-files.ts'
import { parseImplicitSettingsYaml, trackImplicitSettings } from './implicit-settings.ts'
import { casskopDatacenterKeys, casskopKeys } from './kubernetes-keys.ts'
import { isGoZeroValue, mergeYamlMappings } from './merge-mappings.ts'
import type { KubernetesObject } from './objects.ts'
import { renderJvmOptionFiles, renderRackdcFile } from './option-files.ts'
import { readOperatorJvmOptionLines } from './option-lines.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestString,
} from './resource-fields.ts'
import { listVariableFields, readOperatorSize } from './skipped-operator-input.ts'
import { printYamlEntries } from './yaml-printer.ts'

interface Rack {
  readonly datacenter: Located<string>
  readonly rack: Located<string>
  readonly nodeCount: number
  /** The number of racks in the rack's datacenter. */
  readonly rackCount: number
  readonly config: YamlMapping | undefined
}

interface Cluster {
  /** The path of the declaring file. */
  readonly path: string
  readonly name: Located<string>
  readonly namespace: string | undefined
  readonly spec: YamlMapping
  readonly racks: readonly Rack[]
  readonly skipped: readonly SkippedInput[]
}

const maxSeedsPerDatacenter = 3

export function readCasskopDeployment(object: KubernetesObject): Deployment | undefined {
  const clusters = object.kind === 'MultiCasskop' ? readMultiCluster(object) : readCluster(object, object.root)
  const [first] = clusters
  if (!first) return undefined
  const explicitSeeds = readKubernetesListField(object.root, 'spec', 'base', 'status', 'seedlist').flatMap(
    item => readManifestString(item) ?? [],
  )
  const seeds = explicitSeeds.length > 0 ? explicitSeeds.map(({ value }) => value) : clusters.flatMap(listSeeds)
  const racks = clusters.flatMap(cluster => cluster.racks.map(rack => ({ cluster, rack })))
  const skipped = [...(object.skipped ?? []), ...clusters.flatMap(cluster => cluster.skipped)]
  throwIfTooManyNodes(racks.map(({ rack }) => ({ value: rack.nodeCount, span: rack.rack.span })))
  const nodes = hasHiddenNodes(skipped)
    ? []
    : racks.flatMap(({ cluster, rack }) => buildRackNodes(cluster, rack, seeds))
  return {
    kind: 'casskop',
    scope: `${object.file.path}:${object.namespace ?? ''}:${first.name.value}`,
    nodes,
    nonNodes: [],
    schemas: [],
    usedPaths: new Set(),
    notAnalyzed: listNotAnalyzed(
      [...skipped, ...(nodes.length > 0 ? [skipUnknownDefaults(object.name.span, 'CassKop')] : [])],
      allAspects,
    ),
  }
}

/** Reads the specification for each Kubernetes cluster: its override merged over the base. */
function readMultiCluster(object: KubernetesObject): readonly Cluster[] {
  const base = findManifestMapping(object.root, 'spec', 'base')
  const contexts = findManifestMapping(object.root, 'spec', 'override')?.entries ?? []
  return contexts.flatMap(({ value }) =>
    base && value?.kind === 'mapping'
      ? readCluster(
          object,
          mergeYamlMappings(base, value, node => !isGoZeroValue(node)),
        )
      : [],
  )
}

function readCluster(object: KubernetesObject, root: YamlMapping): readonly Cluster[] {
  const spec = findManifestMapping(root, 'spec')
  const isBase = root !== object.root
  const name = (isBase && readManifestString(root, 'metadata', 'name')) || object.name
  if (!spec) return []
  const namespace = (isBase && readManifestString(root, 'metadata', 'namespace')?.value) || object.namespace
  const skipped = [...skipUnknownKeys(spec, casskopKeys, 'a CassandraCluster'), ...listVariableFields(spec)]
  const racks = readRacks(spec, name.span, skipped)
  skipped.push(...racks.flatMap(({ config }) => listSkippedSections(config, readOperatorJvmOptionLines(config))))
  return [{ path: joinPath(object.file.path, namespace ?? ''), name, namespace, spec, racks, skipped }]
}

function readRacks(spec: YamlMapping, span: Span, skipped: SkippedInput[]): readonly Rack[] {
  const defaultName = (value: string) => ({ value, span })
  const datacenters: readonly (YamlNode | undefined)[] = readKubernetesListField(spec, 'topology', 'dc')
  return (datacenters.length > 0 ? datacenters : [undefined]).flatMap(datacenter => {
    const racks: readonly (YamlNode | undefined)[] = readKubernetesListField(datacenter, 'rack')
    const owner = [racks.length > 0 ? datacenter : undefined, spec].find(node =>
      findManifestField(node, 'nodesPerRacks'),
    )
    const nodeCount = owner ? readOperatorSize(owner, 'nodesPerRacks', span, skipped).value : 1
    skipped.push(...skipUnknownKeys(datacenter, casskopDatacenterKeys, 'a datacenter'))
    return (racks.length > 0 ? racks : [undefined]).map(rack => ({
      datacenter: readManifestString(datacenter, 'name') ?? defaultName('dc1'),
      rack: readManifestString(rack, 'name') ?? defaultName('rack1'),
      nodeCount,
      rackCount: Math.max(1, racks.length),
      config: overlay(
        overlay(findManifestMapping(spec, 'config'), findManifestMapping(datacenter, 'config')),
        findManifestMapping(rack, 'config'),
      ),
    }))
  })
}

function overlay(base: YamlMapping | undefined, override: YamlMapping | undefined): YamlMapping | undefined {
  return base && override ? mergeYamlMappings(base, override, () => true) : (override ?? base)
}

const getPodName = ({ name }: Cluster, { datacenter, rack }: Rack, ordinal: number): string =>
  `${name.value}-${datacenter.value}-${rack.value}-${ordinal}`

/** Returns a pod's DNS name in the cluster's service. The name includes the namespace if the resource specifies one. */
function getHostName(cluster: Cluster, rack: Rack, ordinal: number): string {
  const { name, namespace } = cluster
  return `${getPodName(cluster, rack, ordinal)}.${name.value}${namespace === undefined ? '' : `.${namespace}`}`
}

/**
 * Lists at most three seeds per datacenter: the first pod of each rack, or more pods per rack if there are few racks.
 */
function listSeeds(cluster: Cluster): readonly string[] {
  const byDatacenter = new Map<string, number>()
  return cluster.racks.flatMap(rack => {
    const assigned = byDatacenter.get(rack.datacenter.value) ?? 0
    const desired = rack.rackCount < maxSeedsPerDatacenter ? Math.min(rack.nodeCount, 4 - rack.rackCount) : 1
    const count = Math.min(desired, maxSeedsPerDatacenter - assigned)
    byDatacenter.set(rack.datacenter.value, assigned + count)
    return Array.from({ length: count }, (_, ordinal) => getHostName(cluster, rack, ordinal))
  })
}

function buildRackNodes(cluster: Cluster, rack: Rack, seeds: readonly string[]): readonly DeployedNode[] {
  const { name, spec } = cluster
  const version =
    readManifestString(spec, 'serverVersion') ?? parseTagVersion(readManifestString(spec, 'cassandraImage'))
  const yaml = renderCassandraYaml(cluster, rack, seeds)
  const options = renderJvmOptionFiles(readOperatorJvmOptionLines(rack.config), name.span)
  const script = options.find(({ path }) => path === 'cassandra-env.sh')
  return Array.from({ length: rack.nodeCount }, (_, ordinal) => {
    const pod = getPodName(cluster, rack, ordinal)
    const inPod = (file: RenderedFile): RenderedFile => ({ ...file, path: `${cluster.path}/${pod}/${file.path}` })
    const faults = ordinal === 0 ? findRejectedNames(rack) : []
    return {
      name: pod,
      span: name.span,
      ...(version ? { version } : {}),
      cassandraYaml: inPod(yaml),
      rackdc: inPod(renderRackdcFile(rack.datacenter, rack.rack, name.span)),
      jvmOptions: options.filter(file => file !== script).map(inPod),
      ...(script ? { environmentScript: inPod(script) } : {}),
      hostNames: [pod, getHostName(cluster, rack, ordinal)],
      clientScope: 'network',
      settingsLocation: { kind: 'field', name: 'spec.config.cassandra-yaml' },
      ...(faults.length > 0 ? { faults } : {}),
    }
  })
}

/** Rejects names with a hyphen, which the operator uses to separate the datacenter from the rack. */
function findRejectedNames({ datacenter, rack }: Rack): readonly DeploymentFault[] {
  return [datacenter, rack]
    .filter(({ value }) => value.includes('-'))
    .map(({ span, value }) => ({ kind: 'name-refused', span, name: value, allowed: 'without-hyphen' }))
}

/** `cassandra:3.11.9-jammy` → `3.11.9`. */
function parseTagVersion(image: Located<string> | undefined): Located<string> | undefined {
  const tag = image && /:v?(\d+\.\d+(?:\.\d+)?)(?=$|[-_@])/.exec(image.value)?.[1]
  return tag === undefined ? undefined : { value: tag, span: image!.span }
}

/** Defaults for timeouts that the resource does not set. */
const defaultTimeouts =
  'read_request_timeout_in_ms: 5000\nwrite_request_timeout_in_ms: 5000\ncounter_write_request_timeout_in_ms: 5000\n'

/** Renders cassandra.yaml. Any further settings from the config builder or from scripts in a ConfigMap are unknown. */
function renderCassandraYaml({ name, spec }: Cluster, { config }: Rack, seeds: readonly string[]): RenderedFile {
  const builder = createRenderedFileBuilder()
  const span = findManifestField(spec, 'cassandraImage')?.span ?? name.span
  const settings = overlay(parseImplicitSettingsYaml(defaultTimeouts), findManifestMapping(config, 'cassandra-yaml'))!
  const operatorSettings = new Set(['cluster_name', 'seed_provider', 'listen_address', 'broadcast_rpc_address'])
  builder.appendDefault("{% include 'what the builder has' %}\n", span)
  printYamlEntries(trackImplicitSettings(builder, span), {
    ...settings,
    entries: settings.entries.filter(({ key }) => !operatorSettings.has(key.text)),
  })
  builder.appendComputed('cluster_name: ', name.span)
  printVerbatim(builder, name)
  const provider = 'org.apache.cassandra.locator.SimpleSeedProvider'
  builder.appendDefault(
    `\nseed_provider:\n  - class_name: ${provider}\n    parameters:\n      - seeds: "${seeds.join()}"\n`,
    span,
  )
  builder.appendDefault('listen_address: ${address of the pod}\nbroadcast_rpc_address: ${address of the pod}\n', span)
  if (!findYamlEntry(settings, 'endpoint_snitch'))
    builder.appendDefault('endpoint_snitch: GossipingPropertyFileSnitch\n', span)
  return builder.build('cassandra.yaml', name.span)
}
