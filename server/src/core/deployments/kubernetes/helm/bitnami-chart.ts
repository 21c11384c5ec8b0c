/** Builds what Bitnami's Cassandra chart renders from its values: a StatefulSet, its Services and the schema. */
import { inputLimits, throwIfOverLimit } from '../../../source/limits.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { type SkippedInput, skipNodes } from '../../skipped-input.ts'
import type { KubernetesObject } from '../objects.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestBoolean,
  readManifestCount,
  readManifestString,
} from '../resource-fields.ts'
import { cassandraVersionsByChart, defaultProbes, listSkippedBitnamiValues, presetMemory } from './bitnami-values.ts'
import { buildChartObject, type ChartData, type ChartFields, deriveText } from './object-builder.ts'
import { type HelmRelease, parseChartVersion, type RenderedChart } from './release.ts'
import { findTruthyValue } from './values.ts'

/** A release, with accessors for its values by paths such as `cluster.name`. */
interface Chart {
  readonly release: HelmRelease
  readonly fullName: string
  /** Returns a value unless it is false or empty. */
  readonly get: (path: string) => YamlNode | undefined
  readonly getText: (path: string) => string | undefined
  readonly getList: (path: string) => readonly YamlNode[]
  /** A chart of unknown version is taken to be the newest. */
  readonly isSince: (major: number, minor: number) => boolean
}

function createChart(release: HelmRelease): Chart {
  const { values, chart } = release
  const version = parseChartVersion(chart)
  const getText = (path: string) => readManifestString(values, ...path.split('.'))?.value
  const name = getText('nameOverride') ?? chart.alias ?? 'cassandra'
  const fullName =
    getText('fullnameOverride') ?? (release.name.includes(name) ? release.name : `${release.name}-${name}`)
  return {
    release: { ...release, namespace: getText('namespaceOverride') ?? release.namespace },
    fullName: containsPlaceholder(fullName) ? name : truncateName(fullName),
    get: path => findTruthyValue(values, path),
    getText,
    getList: path => readKubernetesListField(values, ...path.split('.')),
    isSince: (major, minor) => !version || version.major > major || (version.major === major && version.minor >= minor),
  }
}

const truncateName = (name: string): string => name.slice(0, 63).replace(/-$/, '')

export function renderBitnamiChart(original: HelmRelease): RenderedChart {
  const chart = createChart(original)
  const { release, fullName: name, get } = chart
  const obstacle = findObstacle(chart)
  if (obstacle) return { objects: [], skipped: [obstacle] }

  const selector = { 'app.kubernetes.io/instance': name }
  const serviceName = truncateName(`${name}-headless`)
  const { claims, ...storage } = buildStorage(chart)
  const statefulSet = {
    serviceName,
    replicas: findManifestField(release.values, 'replicaCount'),
    updateStrategy: get('updateStrategy'),
    podManagementPolicy: get('podManagementPolicy'),
    selector: { matchLabels: selector },
    template: { metadata: buildPodMetadata(chart, selector), spec: buildPodSpec(chart, storage) },
    volumeClaimTemplates: claims,
  }

  const skipped = [...listSkippedBitnamiValues(release.values)]
  const scripts = get('initDB')
  const runsScripts = chart.isSince(11, 4)
  if (scripts && !runsScripts)
    skipped.push({
      span: scripts.span,
      reason: 'The chart ignores `initDB` before version 11.4, so it was not read.',
      affects: ['replication', 'settings'],
    })

  const objects = [
    buildChartObject(release, { group: 'apps', kind: 'StatefulSet', name }, { spec: statefulSet }),
    buildChartObject(
      release,
      { kind: 'Service', name: serviceName },
      { spec: { clusterIP: 'None', publishNotReadyAddresses: 'true', selector } },
    ),
    buildChartObject(release, { kind: 'Service', name }, { spec: { type: get('service.type'), selector } }),
    buildChartObject(
      release,
      { kind: 'ConfigMap', name: `${name}-init-scripts` },
      { data: runsScripts ? scripts : undefined },
    ),
    ...buildBudgets(chart, selector),
  ]
  return { objects, skipped }
}

/** From version 11.3, the chart creates a budget by default, and `minAvailable` no longer defaults to 1. */
function buildBudgets(
  { release, fullName: name, get, isSince }: Chart,
  selector: ChartFields,
): readonly KubernetesObject[] {
  const isSet = (key: string) => findManifestField(release.values, 'pdb', key) !== undefined
  const create = get('pdb.create')
  if (!create && (isSet('create') || !isSince(11, 3))) return []
  const minAvailable = isSince(11, 3) || isSet('minAvailable') ? get('pdb.minAvailable') : deriveText('1', create)
  const maxUnavailable = get('pdb.maxUnavailable') ?? (minAvailable ? undefined : '1')
  const spec = { minAvailable, maxUnavailable, selector: { matchLabels: selector } }
  return [buildChartObject(release, { group: 'policy', kind: 'PodDisruptionBudget', name }, { spec })]
}

/** Finds what leaves the set of nodes unknown, or makes Helm fail. */
function findObstacle({ release, get, isSince }: Chart): SkippedInput | undefined {
  const { values, span, chart } = release
  const oldSyntax = isSince(7, 0) ? get('cluster.replicaCount') : chart.version
  if (oldSyntax)
    return skipNodes(oldSyntax.span, 'Foretell does not read the values of Bitnami charts before version 7')
  const replicas = readManifestCount(values, 'replicaCount') ?? { value: 1, span }
  const seeds = readManifestCount(values, 'cluster', 'seedCount') ?? { value: 1, span }
  if (replicas === 'unknown' || seeds === 'unknown') {
    const path = replicas === 'unknown' ? 'replicaCount' : 'cluster.seedCount'
    return skipNodes(get(path)?.span ?? span, `The files do not determine \`${path}\``)
  }
  throwIfOverLimit(inputLimits.declaredNodes, seeds.value, seeds.span)
  if (seeds.value >= 1 && seeds.value <= replicas.value) return undefined
  return skipNodes(seeds.span, 'Helm will fail because `cluster.seedCount` is not between 1 and `replicaCount`')
}

/** Only the first pod sets the password. */
const startScript = `if [[ $POD_NAME =~ -0$ ]]; then export CASSANDRA_PASSWORD_SEEDER=yes; fi
/opt/bitnami/scripts/cassandra/entrypoint.sh /opt/bitnami/scripts/cassandra/run.sh`

function buildPodSpec(chart: Chart, { mounts, volumes }: Omit<Storage, 'claims'>): ChartFields {
  const { get, getList } = chart
  const [configMap, secret] = [get('extraEnvVarsCM'), get('extraEnvVarsSecret')]
  const defaultPorts = { intra: '7000', jmx: '7199', cql: '9042' }

  const container = {
    name: 'cassandra',
    image: buildImage(chart),
    command: get('command') ?? ['bash', '-ec', startScript],
    args: get('args'),
    env: [...listVariables(chart), ...getList('extraEnvVars')],
    envFrom: [configMap && { configMapRef: { name: configMap } }, secret && { secretRef: { name: secret } }],
    ports: Object.entries(defaultPorts).map(([name, port]) => ({
      containerPort: get(`containerPorts.${name}`) ?? port,
      hostPort: get(`hostPorts.${name}`),
    })),
    resources: get('resources') ?? buildPresetResources(chart),
    ...buildProbes(chart),
    lifecycle: get('lifecycleHooks'),
    volumeMounts: [...mounts, ...getList('extraVolumeMounts')],
  }

  return {
    affinity: get('affinity') ?? buildPresetAffinity(chart),
    nodeSelector: get('nodeSelector'),
    hostAliases: get('hostAliases'),
    hostNetwork: get('hostNetwork'),
    dnsPolicy: get('hostNetwork') && 'ClusterFirstWithHostNet',
    initContainers: get('initContainers'),
    containers: [container],
    volumes: [...volumes, ...getList('extraVolumes')],
  }
}

function buildPodMetadata({ release, get }: Chart, selector: ChartFields): ChartFields {
  const labels = ['commonLabels', 'podLabels'].flatMap(key => findManifestMapping(release.values, key)?.entries ?? [])
  return {
    labels: { ...Object.fromEntries(labels.map(({ key, value }) => [key.text, value])), ...selector },
    annotations: get('podAnnotations'),
  }
}

function buildProbes({ release: { values }, get }: Chart): ChartFields {
  const probes = Object.entries(defaultProbes).map(([key, { enabled, custom, timing }]) => {
    const fields = Object.entries(timing).map(([name, value]) => [name, findManifestField(values, key, name) ?? value])
    const isEnabled = readManifestBoolean(values, key, 'enabled') ?? enabled
    const probe = { exec: { command: ['nodetool', 'status'] }, ...Object.fromEntries(fields) }
    return [key, get(custom) ?? (isEnabled ? probe : undefined)]
  })
  return Object.fromEntries(probes)
}

function buildPresetAffinity({ get, getText }: Chart): ChartData {
  if (getText('nodeAffinityPreset.type') !== 'hard') return undefined
  const expression = { key: get('nodeAffinityPreset.key'), operator: 'In', values: get('nodeAffinityPreset.values') }
  const nodeSelectorTerms = [{ matchExpressions: [expression] }]
  return { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } }
}

function buildImage({ release: { chart }, get, getText }: Chart): ChartData {
  const defaultTag = cassandraVersionsByChart.get(parseChartVersion(chart)?.major ?? 0)
  const tag = get('image.digest') ? undefined : (getText('image.tag') ?? defaultTag)
  const registry = getText('global.imageRegistry') ?? getText('image.registry') ?? 'docker.io'
  const prefix = registry === 'docker.io' ? '' : `${registry}/`
  const image = `${prefix}${getText('image.repository') ?? 'bitnami/cassandra'}:${tag ?? 'latest'}`
  return deriveText(image, get('image.tag') ?? get('image.repository'))
}

/**
 * Lists the environment variables that the chart sets. As in its templates, a value that is false or empty counts as
 * missing. Passwords are replaced by a placeholder.
 */
function listVariables(chart: Chart): readonly ChartFields[] {
  const { get, getText, isSince } = chart
  const clientEncryption = get('tls.clientEncryption') ?? get('cluster.clientEncryption')
  // Version 12 no longer reads the value under `cluster`.
  const internodePaths = ['tls.internodeEncryption', ...(isSince(12, 0) ? [] : ['cluster.internodeEncryption'])]
  const internodePath = internodePaths.find(path => (getText(path) ?? 'none') !== 'none')
  const hasStores = get('tls.passwordsSecret') ?? get('tls.tlsEncryptionSecretName') ?? get('tls.autoGenerated')

  const variables: Readonly<Record<string, YamlNode | string | undefined>> = {
    CASSANDRA_CLUSTER_NAME: get('cluster.name') ?? 'cassandra',
    CASSANDRA_SEEDS: buildSeeds(chart),
    CASSANDRA_PASSWORD: '${password}',
    CASSANDRA_NUM_TOKENS: get('cluster.numTokens') ?? '256',
    CASSANDRA_DATACENTER: get('cluster.datacenter') ?? 'dc1',
    CASSANDRA_RACK: get('cluster.rack') ?? 'rack1',
    CASSANDRA_ENDPOINT_SNITCH: get('cluster.endpointSnitch') ?? 'SimpleSnitch',
    CASSANDRA_KEYSTORE_LOCATION: '/opt/bitnami/cassandra/certs/keystore',
    CASSANDRA_TRUSTSTORE_LOCATION: '/opt/bitnami/cassandra/certs/truststore',
    CASSANDRA_KEYSTORE_PASSWORD: (hasStores ?? get('tls.keystorePassword')) && '${password}',
    CASSANDRA_TRUSTSTORE_PASSWORD: (hasStores ?? get('tls.truststorePassword')) && '${password}',
    CASSANDRA_INTERNODE_ENCRYPTION: internodePath && get(internodePath),
    CASSANDRA_CLIENT_ENCRYPTION: clientEncryption && deriveText('true', clientEncryption),
    ...buildHeapVariables(chart),
    CASSANDRA_ENABLE_RPC: isSince(8, 0)
      ? undefined
      : (findManifestField(chart.release.values, 'cluster', 'enableRPC') ?? 'true'),
    JVM_EXTRA_OPTS: get('jvm.extraOpts'),
    CASSANDRA_ENABLE_USER_DEFINED_FUNCTIONS: get('cluster.enableUDF'),
    CASSANDRA_TRANSPORT_PORT_NUMBER: get('containerPorts.intra'),
    CASSANDRA_JMX_PORT_NUMBER: get('containerPorts.jmx'),
    CASSANDRA_CQL_PORT_NUMBER: get('containerPorts.cql'),
    CASSANDRA_COMMITLOG_DIR: get('persistence.commitLogMountPath'),
  }

  return Object.entries(variables).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name: deriveText(name, typeof value === 'string' ? undefined : value), value }],
  )
}

function buildSeeds({ release, fullName, get, getText, getList }: Chart): YamlNode | string {
  const { namespace } = release
  const discovery = get('dynamicSeedDiscovery.enabled')
  if (discovery) return deriveText('${discovered seeds}', discovery)
  const isQualified = namespace !== undefined && !containsPlaceholder(namespace)
  const domain = isQualified ? `.${namespace}.svc.${getText('clusterDomain') ?? 'cluster.local'}` : ''
  const count = Number(getText('cluster.seedCount') ?? 1)
  const seeds = [
    ...Array.from({ length: count }, (_, index) => `${fullName}-${index}.${fullName}-headless${domain}`),
    ...getList('cluster.extraSeeds').flatMap(seed => readManifestString(seed)?.value ?? []),
  ]
  // Even the default list is not marked as a default, which would mean that each node is its own seed.
  return deriveText(seeds.join(','), getList('cluster.extraSeeds')[0] ?? get('cluster.seedCount') ?? release)
}

function findPresetMemory({ getText, isSince }: Chart) {
  return presetMemory.get(getText('resourcesPreset') ?? (isSince(11, 0) ? 'large' : 'none'))
}

function buildPresetResources(chart: Chart): ChartData {
  const [request, limit] = findPresetMemory(chart) ?? []
  const toMemory = (size: number) => ({ memory: deriveText(`${size}Mi`, chart.get('resourcesPreset')) })
  return request && limit ? { requests: toMemory(request), limits: toMemory(limit) } : undefined
}

/** From version 11.1, the chart derives the heap sizes that are not set from the memory limit. */
function buildHeapVariables(chart: Chart): Readonly<Record<string, YamlNode | string | undefined>> {
  const { get, getText, isSince } = chart
  const written = get('resources') ? getText('resources.limits.memory') : findPresetMemory(chart)?.[1].toString()
  const limit = isSince(11, 1) ? written : undefined
  const derive = (compute: (megabytes: number) => number) => {
    if (limit === undefined) return undefined
    // The chart takes a gigabyte as 1000 megabytes, and any other unit as a megabyte.
    const megabytes = limit.includes('G') ? Number.parseFloat(limit) * 1000 : Number.parseInt(limit, 10)
    const size = Number.isNaN(megabytes) ? '${heap size}' : `${Math.floor(compute(megabytes))}M`
    return deriveText(size, get('resources.limits.memory') ?? get('resourcesPreset'))
  }
  return {
    MAX_HEAP_SIZE: get('jvm.maxHeapSize') ?? derive(megabytes => Math.min(megabytes / 4, 1000)),
    HEAP_NEWSIZE: get('jvm.newHeapSize') ?? derive(megabytes => Math.max(megabytes / 64, 256)),
  }
}

interface Storage {
  readonly mounts: readonly ChartData[]
  readonly volumes: readonly ChartData[]
  readonly claims: readonly ChartData[]
}

function buildStorage({ release, get, getText, isSince }: Chart): Storage {
  // Persistence is on by default. `disabled` is the user's value that turns it off, so that findings can point at it.
  const enabled = findManifestField(release.values, 'persistence', 'enabled')
  const disabled = get('persistence.enabled') ? undefined : enabled
  const existingClaim = isSince(10, 4) ? get('persistence.existingClaim') : undefined
  const commitLog = get('persistence.commitLogMountPath')
  const configuration = get('existingConfiguration')
  const initScripts = get('initDBConfigMap')
  const defaultPath = '/bitnami/cassandra'
  const configurationPath = deriveText(`${getText('persistence.mountPath') ?? defaultPath}/conf`, configuration)

  const buildClaim = (name: string, storageClassName: ChartData, storage: ChartData) => ({
    metadata: { name },
    spec: { storageClassName, resources: { requests: { storage } } },
  })

  // Without persistence, or with an existing claim, the pod has a plain volume, and the StatefulSet claims none.
  const dataVolume = disabled
    ? { name: deriveText('data', disabled), emptyDir: deriveText('{}', disabled) }
    : existingClaim && { name: 'data', persistentVolumeClaim: { claimName: existingClaim } }
  const claims = [
    buildClaim('data', get('persistence.storageClass'), get('persistence.size') ?? '8Gi'),
    commitLog &&
      buildClaim('commitlog', get('persistence.commitStorageClass'), get('persistence.commitLogsize') ?? '2Gi'),
  ]

  return {
    mounts: [
      {
        name: deriveText('data', get('persistence.mountPath') ?? disabled),
        mountPath: get('persistence.mountPath') ?? defaultPath,
      },
      commitLog && { name: 'commitlog', mountPath: commitLog },
      configuration && { name: 'configurations', mountPath: configurationPath },
      initScripts && { name: 'init-db-cm', mountPath: deriveText('/docker-entrypoint-initdb.d', initScripts) },
    ],
    volumes: [
      dataVolume,
      configuration && { name: 'configurations', configMap: { name: configuration } },
      initScripts && { name: 'init-db-cm', configMap: { name: initScripts } },
    ],
    claims: dataVolume ? [] : claims,
  }
}
