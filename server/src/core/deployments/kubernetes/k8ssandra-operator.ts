/**
 * Reads k8ssandra-operator clusters. The operator merges the cluster-wide and per-datacenter specifications, adds its
 * own defaults, and passes the result to cass-operator.
 */

import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Located } from '../../source/span.ts'
import type { YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentFault } from '../deployment.ts'
import { type SkippedInput, skipNodes, skipUnknownKeys } from '../skipped-input.ts'
import {
  addNodePortSettings,
  findHalfTypedSettingKeys,
  readOperatorRackNames,
  usesHostNetworkOrNodePort,
} from './cass-operator.ts'
import { findIgnoredK8ssandraOptions } from './ignored-java-options.ts'
import { parseImplicitSettingsYaml } from './implicit-settings.ts'
import { readK8ssandraJvmOptions } from './k8ssandra-options.ts'
import { k8ssandraConfigKeys, k8ssandraDatacenterKeys, k8ssandraSpecKeys } from './kubernetes-keys.ts'
import { isGoZeroValue, mergeYamlMappings } from './merge-mappings.ts'
import { isDnsLabel } from './object-names.ts'
import type { KubernetesObject } from './objects.ts'
import type { OperatorDatacenter } from './operator-datacenter.ts'
import {
  findManifestField,
  findManifestMapping,
  isNullYamlNode,
  readKubernetesListField,
  readManifestBoolean,
  readManifestCount,
  readManifestString,
} from './resource-fields.ts'
import {
  listConfigOverrides,
  listJvmVariables,
  listUnknownDefaults,
  listUntranslatedOptions,
  listVariableFields,
  readOperatorSize,
} from './skipped-operator-input.ts'

/** Reads the datacenters in order. */
export function readK8ssandraDatacenters(object: KubernetesObject): readonly OperatorDatacenter[] {
  const cluster = findManifestMapping(object.root, 'spec', 'cassandra')
  const datacenters = readKubernetesListField(cluster, 'datacenters').flatMap(
    item => readDatacenter(object, item) ?? [],
  )
  return assignComputedTokens(datacenters, readKubernetesListField(cluster, 'datacenters'))
}

function readDatacenter(object: KubernetesObject, item: YamlNode): OperatorDatacenter | undefined {
  const { root, name, namespace, file } = object
  const cluster = findManifestMapping(root, 'spec', 'cassandra')
  if (!cluster || item.kind !== 'mapping') return undefined

  const ownName = readManifestString(item, 'metadata', 'name')
  const objectName = ownName ?? name
  const skipped = [...(object.skipped ?? []), ...(ownName ? [] : [skipNodes(item.span, 'The datacenter has no name')])]
  const size = readOperatorSize(item, 'size', objectName.span, skipped)

  const merged = mergeYamlMappings(cluster, item, value => !isGoZeroValue(value))
  const racks = mergeRacks(readKubernetesListField(cluster, 'racks'), readKubernetesListField(item, 'racks'))
  const serverVersion = readManifestString(merged, 'serverVersion')
  const series = serverVersion && parseCassandraVersion(serverVersion.value)?.series

  const { overrides, unknownDefaults } = reviewDatacenter(root, merged)
  const jvmOptions = findManifestMapping(merged, 'config', 'jvmOptions')
  const options = readK8ssandraJvmOptions(jvmOptions, series)
  const ignoredOptions = findIgnoredK8ssandraOptions(merged)
  skipped.push(
    ...overrides,
    ...unknownDefaults,
    ...listUntranslatedOptions(jvmOptions, [...options, ...ignoredOptions]),
  )
  skipped.push(...listJvmVariables(merged), ...listVariableFields(merged))

  const settings = addOperatorDefaults(
    addEncryptionStores(findManifestMapping(merged, 'config', 'cassandraYaml'), root),
    series,
    readManifestBoolean(root, 'spec', 'auth') !== false,
  )

  return {
    file,
    resource: { object, spec: merged, racks },
    objectName,
    namespace: readManifestString(item, 'metadata', 'namespace')?.value ?? namespace,
    clusterName: readManifestString(cluster, 'clusterName') ?? name,
    datacenterName: readManifestString(item, 'datacenterName') ?? objectName,
    size,
    racks: readOperatorRackNames(racks),
    serverVersion,
    hasNewBuilder: false,
    isStopped: readManifestBoolean(item, 'stopped') === true,
    settings: overrides.length > 0 ? undefined : addNodePortSettings(settings, merged),
    settingsField: 'spec.cassandra.config.cassandraYaml',
    incompleteKeys: findHalfTypedSettingKeys(findManifestField(merged, 'config', 'cassandraYaml')),
    options,
    skipped,
    hasUnknownDefaults: unknownDefaults.length > 0,
    hasAdditionalSeeds: readKubernetesListField(cluster, 'additionalSeeds').length > 0,
    isExposed: usesHostNetworkOrNodePort(merged),
    computedTokenPods: 0,
    faults: [
      ...ignoredOptions,
      ...(isDnsLabel(objectName.value) ? [] : [createRejectedName(objectName)]),
      ...findIgnoredOverrides(
        findManifestMapping(cluster, 'config', 'cassandraYaml'),
        findManifestMapping(item, 'config', 'cassandraYaml'),
      ),
    ],
  }
}

function reviewDatacenter(
  root: YamlMapping,
  merged: YamlMapping,
): { readonly overrides: readonly SkippedInput[]; readonly unknownDefaults: readonly SkippedInput[] } {
  const perNodeConfig = readManifestString(merged, 'perNodeConfigMapRef', 'name')
  const reason = 'Foretell does not read the ConfigMap with settings for single nodes, so the settings are unknown.'
  const volumes = [
    ...readKubernetesListField(merged, 'storageConfig', 'additionalVolumes'),
    ...readKubernetesListField(merged, 'extraVolumes', 'pvcs'),
  ]
  return {
    overrides: [
      ...(perNodeConfig ? [{ span: perNodeConfig.span, reason }] : []),
      ...listConfigOverrides(merged, volumes),
    ],
    unknownDefaults: [
      ...skipUnknownKeys(findManifestField(root, 'spec'), k8ssandraSpecKeys, 'a K8ssandraCluster'),
      ...skipUnknownKeys(merged, k8ssandraDatacenterKeys, 'a K8ssandraCluster'),
      ...skipUnknownKeys(findManifestField(merged, 'config'), k8ssandraConfigKeys, '`config`'),
      ...listUnknownDefaults(merged),
    ],
  }
}

/** Adds the stores and passwords that the operator takes from Secrets for each kind of encryption that is enabled. */
function addEncryptionStores(settings: YamlMapping | undefined, root: YamlMapping): YamlMapping | undefined {
  if (!settings || readManifestString(root, 'spec', 'secretsProvider')?.value === 'external') return settings
  const internode = readManifestString(settings, 'server_encryption_options', 'internode_encryption')?.value ?? 'none'
  const isEnabled = {
    server: internode !== 'none',
    client: readManifestBoolean(settings, 'client_encryption_options', 'enabled') === true,
  }
  const lines = (['server', 'client'] as const)
    .filter(side => isEnabled[side] && findManifestField(root, 'spec', 'cassandra', `${side}EncryptionStores`))
    .flatMap(side => [
      `${side}_encryption_options:\n`,
      ...['keystore', 'truststore'].map(
        store => `  ${store}: /mnt/${side}-${store}/${store}\n  ${store}_password: \${password in the Secret}\n`,
      ),
    ])
  return lines.length === 0
    ? settings
    : mergeYamlMappings(parseImplicitSettingsYaml(lines.join('')), settings, () => true)
}

/** Reports an invalid name for another object, which the resource only specifies. */
function createRejectedName({ value, span }: Located<string>): DeploymentFault {
  return { kind: 'name-refused', span, name: value, allowed: 'label' }
}

/** Finds overrides that have no effect: `false`, 0 and the empty string leave the cluster-wide value unchanged. */
function findIgnoredOverrides(
  clusterSettings: YamlMapping | undefined,
  overrides: YamlMapping | undefined,
): readonly DeploymentFault[] {
  if (!clusterSettings || !overrides) return []
  return overrides.entries.flatMap(({ key, value }): readonly DeploymentFault[] => {
    const base = findManifestField(clusterSettings, key.text)
    if (base?.kind === 'mapping' && value?.kind === 'mapping') return findIgnoredOverrides(base, value)
    if (base?.kind !== 'scalar' || value?.kind !== 'scalar' || isNullYamlNode(value)) return []
    if (!isGoZeroValue(value) || isGoZeroValue(base)) return []
    const clusterValue = { value: base.text, span: base.span }
    return [{ kind: 'override-ignored', span: value.span, setting: key.text, clusterValue }]
  })
}

/** Merges racks by name. The cluster-wide racks stay first. */
function mergeRacks(clusterRacks: readonly YamlNode[], datacenterRacks: readonly YamlNode[]): readonly YamlNode[] {
  const getName = (rack: YamlNode) => readManifestString(rack, 'name')?.value
  const names = new Set(clusterRacks.map(getName))
  const kept = clusterRacks.map(rack => {
    const own = datacenterRacks.find(other => getName(other) === getName(rack))
    return rack.kind === 'mapping' && own?.kind === 'mapping'
      ? mergeYamlMappings(rack, own, value => !isGoZeroValue(value))
      : rack
  })
  return [...kept, ...datacenterRacks.filter(rack => !names.has(getName(rack)))]
}

/** Adds the operator's defaults for the settings that the resource does not set. */
function addOperatorDefaults(
  settings: YamlMapping | undefined,
  series: VersionSeries | undefined,
  isAuthEnabled: boolean,
): YamlMapping {
  const isOldest = series === allVersionSeries[0]
  const defaults = parseImplicitSettingsYaml(
    [
      `authenticator: ${isAuthEnabled ? 'PasswordAuthenticator' : 'AllowAllAuthenticator'}`,
      `authorizer: ${isAuthEnabled ? 'CassandraAuthorizer' : 'AllowAllAuthorizer'}`,
      'role_manager: CassandraRoleManager',
      `num_tokens: ${isOldest ? 256 : 16}`,
      ...(isOldest ? ['start_rpc: false'] : []),
      '',
    ].join('\n'),
  )
  return settings ? mergeYamlMappings(defaults, settings, () => true) : defaults
}

/** With at least this many tokens, nodes choose their own tokens. */
const minSelfAllocatedTokens = 16
const defaultReplicationFactor = 3

/** If every datacenter has few tokens per node, the operator computes the tokens of the first nodes. */
function assignComputedTokens(
  datacenters: readonly OperatorDatacenter[],
  items: readonly YamlNode[],
): readonly OperatorDatacenter[] {
  const counts = datacenters.map(({ settings }) => {
    const tokens = readManifestCount(settings, 'num_tokens')
    return tokens === undefined || tokens === 'unknown' ? minSelfAllocatedTokens : tokens.value
  })
  const allHaveFewTokens = datacenters.length === items.length && counts.every(count => count < minSelfAllocatedTokens)
  if (!allHaveFewTokens) return datacenters
  return datacenters.map(datacenter => {
    const rf = readManifestCount(datacenter.settings, 'allocate_tokens_for_local_replication_factor')
    const podCount = rf === undefined || rf === 'unknown' ? defaultReplicationFactor : rf.value
    return { ...datacenter, computedTokenPods: Math.min(podCount, datacenter.size.value) }
  })
}
