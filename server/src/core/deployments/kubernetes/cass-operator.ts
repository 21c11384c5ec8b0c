/** Reads the CassandraDatacenter resources of cass-operator, and reproduces the validation of its webhook. */

import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import type { Located, Span } from '../../source/span.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentFault } from '../deployment.ts'
import { type SkippedInput, skipNodes, skipUnknownKeys } from '../skipped-input.ts'
import { findIgnoredCassOperatorOptions } from './ignored-java-options.ts'
import { parseImplicitSettingsYaml } from './implicit-settings.ts'
import { cassOperatorKeys, configSectionKeys } from './kubernetes-keys.ts'
import { mergeYamlMappings } from './merge-mappings.ts'
import type { KubernetesObject } from './objects.ts'
import type { OperatorDatacenter } from './operator-datacenter.ts'
import { type JvmOptionLine, jvmOptionFilesBySection, readOperatorJvmOptionLines } from './option-lines.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestBoolean,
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

const newBuilderAnnotation = 'cassandra.datastax.com/use-new-config-builder'

export function readCassOperatorDatacenter(object: KubernetesObject): OperatorDatacenter {
  const { root, name, namespace, file } = object
  const spec = findManifestMapping(root, 'spec')
  const clusterName = readManifestString(spec, 'clusterName')
  const skipped = [
    ...(object.skipped ?? []),
    ...(clusterName ? [] : [skipNodes(name.span, '`clusterName` is not set')]),
  ]
  const size = readOperatorSize(spec, 'size', name.span, skipped)
  const racks = readKubernetesListField(spec, 'racks')

  const config = findManifestMapping(spec, 'config')
  const secret = readManifestString(spec, 'configSecret')
  const hasSecret = secret !== undefined
  const serverVersion = readManifestString(spec, 'serverVersion')
  const rejected = hasSecret || !serverVersion ? [] : findRejectedSections(config, serverVersion)

  const podSpec = findManifestField(spec, 'podTemplateSpec', 'spec')
  const overrides = listConfigOverrides(podSpec, readKubernetesListField(spec, 'storageConfig', 'additionalVolumes'))
  const unknownDefaults = [
    ...skipUnknownKeys(spec, cassOperatorKeys, 'a CassandraDatacenter'),
    ...listUnknownDefaults(spec),
  ]

  const accepted = hasSecret ? undefined : removeRejected(config, rejected)
  const options = readOperatorJvmOptionLines(accepted)
  if (secret) skipped.push({ span: secret.span, reason: 'The settings are in a Secret, which Foretell does not read.' })
  skipped.push(...overrides, ...unknownDefaults, ...listSkippedSections(accepted, options))
  skipped.push(...listJvmVariables(podSpec), ...listVariableFields(spec))

  return {
    file,
    resource: { object, spec, racks },
    objectName: name,
    namespace,
    clusterName: clusterName ?? name,
    datacenterName: readManifestString(spec, 'datacenterName') ?? name,
    size,
    racks: readOperatorRackNames(racks),
    serverVersion,
    hasNewBuilder: readManifestString(root, 'metadata', 'annotations', newBuilderAnnotation)?.value === 'true',
    isStopped: readManifestBoolean(spec, 'stopped') === true,
    settings:
      hasSecret || overrides.length > 0
        ? undefined
        : addNodePortSettings(findManifestMapping(config, 'cassandra-yaml'), spec),
    settingsField: 'spec.config.cassandra-yaml',
    incompleteKeys: findHalfTypedSettingKeys(findManifestField(config, 'cassandra-yaml')),
    options,
    hasAdditionalSeeds: readKubernetesListField(spec, 'additionalSeeds').length > 0,
    isExposed: usesHostNetworkOrNodePort(spec),
    computedTokenPods: 0,
    faults: [...rejected, ...(hasSecret ? [] : findIgnoredCassOperatorOptions(spec))],
    skipped,
    hasUnknownDefaults: unknownDefaults.length > 0,
  }
}

/** Lists the unknown sections of a `config`, and the JVM options that are not among `lines`. */
export function listSkippedSections(
  config: YamlMapping | undefined,
  lines: readonly JvmOptionLine[],
): readonly SkippedInput[] {
  const sections = Object.keys(jvmOptionFilesBySection).map(section => findManifestField(config, section))
  return [
    ...skipUnknownKeys(config, configSectionKeys, '`config`'),
    ...sections.flatMap(section => listUntranslatedOptions(section, lines)),
  ]
}

/**
 * Finds half-typed keys in a settings block. Until it has a colon, the first key of a block parses as the block's
 * value.
 */
export function findHalfTypedSettingKeys(value: YamlNode | undefined): readonly Span[] {
  return value?.kind === 'scalar' ? [value.span] : []
}

export function usesHostNetworkOrNodePort(spec: YamlMapping | undefined): boolean {
  return (
    readManifestBoolean(spec, 'networking', 'hostNetwork') === true ||
    findManifestField(spec, 'networking', 'nodePort') !== undefined
  )
}

export function readOperatorRackNames(racks: readonly YamlNode[]): readonly Located<string>[] {
  return racks.flatMap(rack => readManifestString(rack, 'name') ?? [])
}

/** Adds the node ports to the settings. If both specify a port, the operator turns the two values into a list. */
export function addNodePortSettings(settings: YamlMapping | undefined, spec: YamlMapping | undefined): YamlMapping {
  const ports = getPortSettings(spec)
  if (!settings) return ports
  const combined = settings.entries.map((entry): YamlEntry => {
    const port = findYamlEntry(ports, entry.key.text)?.value
    if (!port || !entry.value) return entry
    return { ...entry, value: { kind: 'sequence', items: [port, entry.value], flow: false, span: entry.value.span } }
  })
  return mergeYamlMappings(ports, { ...settings, entries: combined }, () => true)
}

function getPortSettings(spec: YamlMapping | undefined): YamlMapping {
  const ports = findManifestMapping(spec, 'networking', 'nodePort')
  const pairs = [
    ['nativeSSL', 'native_transport_port_ssl', 'native', 'native_transport_port'],
    ['internodeSSL', 'ssl_storage_port', 'internode', 'storage_port'],
  ] as const
  const lines = pairs.flatMap(([tlsField, tlsSetting, plainField, setting]) => {
    const [port, name] = findManifestField(ports, tlsField)
      ? ([readManifestString(ports, tlsField), tlsSetting] as const)
      : ([readManifestString(ports, plainField), setting] as const)
    return port && port.value !== '0' ? [`${name}: ${port.value}\n`] : []
  })
  return parseImplicitSettingsYaml(lines.join(''))
}

/**
 * Yields the sections that are invalid for a version. Only the oldest series has a single options file for all Java
 * versions.
 */
function* listInvalidSections(version: string): Generator<{ readonly section: string; readonly alternative?: string }> {
  const isOldest = parseCassandraVersion(version)?.series === allVersionSeries[0]
  yield isOldest
    ? { section: 'jvm-server-options', alternative: 'jvm-options' }
    : { section: 'jvm-options', alternative: 'jvm-server-options' }
  yield { section: 'dse-yaml' }
}

function findRejectedSections(config: YamlMapping | undefined, version: Located<string>): readonly DeploymentFault[] {
  return [...listInvalidSections(version.value)].flatMap(({ section, alternative }): DeploymentFault[] => {
    const entry = findYamlEntry(config, section)
    return entry ? [{ kind: 'section-refused', span: entry.key.span, section, version, alternative }] : []
  })
}

function removeRejected(
  config: YamlMapping | undefined,
  rejected: readonly DeploymentFault[],
): YamlMapping | undefined {
  const spans = new Set(rejected.map(({ span }) => span))
  return config && { ...config, entries: config.entries.filter(({ key }) => !spans.has(key.span)) }
}

/** Reports a datacenter with fewer nodes than racks. The operator then stops without creating any node. */
export function findDatacenterSizeFaults({ size, racks }: OperatorDatacenter): readonly DeploymentFault[] {
  return size.value < racks.length
    ? [{ kind: 'fewer-nodes-than-racks', span: size.span, nodes: size.value, racks: racks.length }]
    : []
}
