/** Builds the CassandraDatacenter that the K8ssandra 1.x chart renders from its values. */
import { createSpan } from '../../../source/span.ts'
import { trimEndChars } from '../../../strings/trim.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { defineKeyTable, type SkippedInput, skipUnknownKeys } from '../../skipped-input.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../resource-fields.ts'
import { buildChartObject, type ChartData, type ChartFields, deriveText } from './object-builder.ts'
import { type HelmRelease, parseChartVersion, type RenderedChart } from './release.ts'
import { findTruthyValue as get } from './values.ts'

/** The other top-level keys configure other programs. */
const cassandraKeys = defineKeyTable({
  modeled: `additionalSeeds allowMultipleNodesPerWorker auth cassandraLibDirVolume cassandraYamlConfigMap clusterName
    configOverride datacenters enabled gc heap image initContainers resources version`,
  inert: `additionalServiceConfig applyCustomConfig baseConfig configBuilder encryption ingress jmxCredentialsConfig
    loggingSidecar metric_filters podSecurityContext securityContext serviceAccount tolerations versionImageMap`,
})

const datacenterKeys = defineKeyTable({
  modeled: 'allocateTokensForLocalRF client_backpressure gc heap name num_tokens racks size',
  inert: 'audit_logging fql',
})

interface Values {
  readonly cassandra: YamlNode | undefined
  /** Undefined if the chart's default datacenter is used. */
  readonly datacenter: YamlNode | undefined
  readonly datacenterName: string
  /** The chart tells the versions apart by their first digit. */
  readonly isVersion3: boolean
}

export function renderK8ssandraChart(release: HelmRelease): RenderedChart {
  const cassandra = findManifestField(release.values, 'cassandra')
  if (readManifestBoolean(cassandra, 'enabled') === false) return { objects: [], skipped: [] }

  // Where the user sets no value, the chart's own default applies. Its version of Cassandra is 4.0 from chart 1.3.
  const [datacenter, second] = readKubernetesListField(cassandra, 'datacenters')
  const chartVersion = parseChartVersion(release.chart)
  const defaultVersion = chartVersion?.major === 1 && chartVersion.minor < 3 ? '3.11' : '4.0'
  const name = readManifestString(datacenter, 'name')
  const version = readManifestString(cassandra, 'version')?.value ?? defaultVersion
  const values = { cassandra, datacenter, datacenterName: name?.value ?? 'dc1', isVersion3: version.startsWith('3') }
  const image = readManifestString(cassandra, 'image', 'repository') ?? readManifestString(cassandra, 'image')

  const claim = {
    storageClassName: get(cassandra, 'cassandraLibDirVolume.storageClass') ?? 'standard',
    resources: { requests: { storage: get(cassandra, 'cassandraLibDirVolume.size') ?? '5Gi' } },
  }
  const spec = {
    clusterName: buildClusterName(cassandra) ?? release.name,
    serverVersion: get(cassandra, 'version') ?? defaultVersion,
    serverImage: image && deriveText(image.value, image),
    size: datacenter ? findManifestField(datacenter, 'size') : '1',
    racks: get(datacenter, 'racks') && readKubernetesListField(datacenter, 'racks').map(buildRack),
    storageConfig: { cassandraDataVolumeClaimSpec: claim },
    additionalSeeds: get(cassandra, 'additionalSeeds'),
    allowMultipleNodesPerWorker: get(cassandra, 'allowMultipleNodesPerWorker'),
    resources: get(cassandra, 'resources'),
    config: get(cassandra, 'configOverride') ?? buildConfig(values),
    podTemplateSpec: { spec: { initContainers: listInitContainers(cassandra) } },
  }

  const id = { group: 'cassandra.datastax.com', kind: 'CassandraDatacenter', name: values.datacenterName }
  const object = buildChartObject(release, id, { spec })

  const skipped: SkippedInput[] = [
    ...skipUnknownKeys(cassandra, cassandraKeys, '`cassandra` in the K8ssandra chart'),
    ...skipUnknownKeys(datacenter, datacenterKeys, 'a datacenter in the K8ssandra chart'),
  ]
  if (second) skipped.push({ span: second.span, reason: 'The K8ssandra chart deploys only the first datacenter.' })

  // Each release needs a span of its own, even if several take the name from one file.
  const located = name && { ...name, span: createSpan(name.span.file, name.span.start, name.span.end) }
  return { objects: [{ ...object, name: located ?? object.name }], skipped }
}

function buildRack(rack: YamlNode): ChartFields {
  return { name: findManifestField(rack, 'name'), nodeAffinityLabels: get(rack, 'affinityLabels') }
}

/** The chart reduces the name to a Kubernetes label. */
function buildClusterName(cassandra: YamlNode | undefined): ChartData {
  const node = get(cassandra, 'clusterName')
  if (node?.kind !== 'scalar' || /[${]/.test(node.text)) return node
  const words =
    node.text
      .toLowerCase()
      .replace(/[ _]/g, '-')
      .match(/[a-z][a-z\d-]*/g) ?? []
  const label = words.map(word => trimEndChars(word, '-')).join('')
  return label === node.text ? node : deriveText(label, node) || undefined
}

/** A custom cassandra.yaml is merged into the operator's by an init container. */
function listInitContainers(cassandra: YamlNode | undefined): readonly ChartData[] {
  const configMap = get(cassandra, 'cassandraYamlConfigMap')
  return [
    configMap && {
      name: deriveText('apply-custom-config', configMap),
      command: ['yq'],
      volumeMounts: [{ name: 'server-config' }],
    },
    ...readKubernetesListField(cassandra, 'initContainers'),
  ]
}

function buildConfig(values: Values): ChartFields {
  const { cassandra, datacenter, datacenterName, isVersion3 } = values
  // Authentication is on unless `auth.enabled` turns it off. `get` returns undefined for a value that is false.
  const auth = findManifestField(cassandra, 'auth', 'enabled')
  const hasAuth = !auth || get(cassandra, 'auth.enabled') !== undefined
  const cacheSettings = ['roles', 'permissions', 'credentials'].flatMap(cache => [
    [`${cache}_validity_in_ms`, findManifestField(cassandra, 'auth', 'cacheValidityPeriodMillis') ?? '3600000'],
    [`${cache}_update_interval_in_ms`, findManifestField(cassandra, 'auth', 'cacheUpdateIntervalMillis') ?? '3600000'],
  ])

  const backpressure = findManifestMapping(datacenter, 'client_backpressure')?.entries ?? []
  const settings = {
    num_tokens: get(datacenter, 'num_tokens') ?? (isVersion3 ? '256' : '16'),
    allocate_tokens_for_local_replication_factor:
      get(datacenter, 'allocateTokensForLocalRF') ?? (isVersion3 ? undefined : '3'),
    authenticator: deriveText(hasAuth ? 'PasswordAuthenticator' : 'AllowAllAuthenticator', auth),
    authorizer: deriveText(hasAuth ? 'CassandraAuthorizer' : 'AllowAllAuthorizer', auth),
    role_manager: 'CassandraRoleManager',
    ...Object.fromEntries(cacheSettings),
    ...Object.fromEntries(backpressure.map(({ key, value }) => [key.text, value])),
  }

  const heap = get(datacenter, 'heap') ?? get(cassandra, 'heap')
  const heapOptions = {
    initial_heap_size: get(heap, 'size'),
    max_heap_size: get(heap, 'size'),
    heap_size_young_generation: get(heap, 'newGenSize'),
  }

  // With authentication, the chart replicates the system keyspaces to each node of the datacenter, up to five.
  const size = Number(readManifestString(datacenter, 'size')?.value ?? 1)
  const systemReplication = [
    `-Dcassandra.system_distributed_replication_dc_names=${datacenterName}`,
    `-Dcassandra.system_distributed_replication_per_dc=${Math.min(5, size)}`,
  ]
  const otherOptions = {
    ...(buildGcOptions(get(datacenter, 'gc')) ?? buildGcOptions(get(cassandra, 'gc'))),
    'additional-jvm-opts': [
      ...(hasAuth ? systemReplication : []),
      '-Dcassandra.allow_alter_rf_during_range_movement=true',
    ],
  }

  return isVersion3
    ? { 'cassandra-yaml': settings, 'jvm-options': { ...heapOptions, ...otherOptions } }
    : { 'cassandra-yaml': settings, 'jvm-server-options': heapOptions, 'jvm11-server-options': otherOptions }
}

/** Each garbage collector's name for the operator, and its options by the names of their values. */
const garbageCollectors = {
  cms: {
    name: 'CMS',
    options: {
      survivorRatio: 'survivor_ratio',
      maxTenuringThreshold: 'max_tenuring_threshold',
      initiatingOccupancyFraction: 'cms_initiating_occupancy_fraction',
      waitDuration: 'cms_wait_duration',
    },
  },
  g1: {
    name: 'G1GC',
    options: {
      setUpdatingPauseTimePercent: 'g1r_set_updating_pause_time_percent',
      maxGcPauseMillis: 'max_gc_pause_millis',
      initiatingHeapOccupancyPercent: 'initiating_heap_occupancy_percent',
      parallelGcThreads: 'parallel_gc_threads',
      concurrentGcThreads: 'conc_gc_threads',
    },
  },
  zgc: { name: 'ZGC', options: {} },
}

function buildGcOptions(gc: YamlNode | undefined): ChartFields | undefined {
  for (const [key, { name, options }] of Object.entries(garbageCollectors)) {
    const enabled = get(gc, `${key}.enabled`)
    if (!enabled) continue
    const settings = Object.entries(options).map(([value, option]) => [option, get(gc, `${key}.${value}`)])
    return { garbage_collector: deriveText(name, enabled), ...Object.fromEntries(settings) }
  }
  return undefined
}
