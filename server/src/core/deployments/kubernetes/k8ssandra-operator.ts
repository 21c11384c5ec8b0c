/**
 * Clusters of k8ssandra-operator: what is said for all datacenters and for each is merged, the operator adds what it
 * wants to be set, and cass-operator gets the result.
 */
import { parseRelease } from '../../catalog/release.ts'
import { type ReleaseLine, releaseLines } from '../../catalog/releases/release-lines.ts'
import type { Located } from '../../source/span.ts'
import type { YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentFault } from '../deployment.ts'
import { broughtSettings } from './brought-settings.ts'
import { isPublished, rackNames, unfinishedSettings, withPorts } from './cass-operator.ts'
import type { Datacenter } from './datacenter.ts'
import { blockOf, countOf, fieldOf, isNull, itemsOf, textOf, truthOf } from './fields.ts'
import { k8ssandraOptions } from './k8ssandra-options.ts'
import { isZeroOfGo, mergedBlocks } from './merged-yaml.ts'
import { isLabel } from './object-names.ts'
import type { KubernetesObject } from './objects.ts'

/** Datacenters in their order; those whose size or name is not known are left out. */
export function k8ssandraDatacenters(object: KubernetesObject): readonly Datacenter[] {
  const cluster = blockOf(object.root, 'spec', 'cassandra')
  const all = itemsOf(cluster, 'datacenters').flatMap(item => declaredDatacenter(object, item) ?? [])
  return withComputedTokens(all, itemsOf(cluster, 'datacenters'))
}

function declaredDatacenter(object: KubernetesObject, item: YamlNode): Datacenter | undefined {
  const { root, name, namespace, file } = object
  const cluster = blockOf(root, 'spec', 'cassandra')
  const objectName = textOf(item, 'metadata', 'name')
  const size = countOf(item, 'size')
  if (!cluster || item.kind !== 'mapping' || !objectName || size === undefined || size === 'unknown') return undefined
  const merged = mergedBlocks(cluster, item, value => !isZeroOfGo(value))
  const serverVersion = textOf(merged, 'serverVersion')
  const line = serverVersion && parseRelease(serverVersion.value)?.line
  const isForEach = textOf(item, 'perNodeConfigMapRef', 'name') !== undefined
  const settings = withAdded(blockOf(merged, 'config', 'cassandraYaml'), line, truthOf(root, 'spec', 'auth') !== false)
  return {
    file,
    objectName,
    namespace: textOf(item, 'metadata', 'namespace')?.value ?? namespace,
    clusterName: textOf(cluster, 'clusterName') ?? name,
    datacenterName: textOf(item, 'datacenterName') ?? objectName,
    size,
    racks: mergedRacks(rackNames(cluster), rackNames(item)),
    serverVersion,
    hasNewBuilder: false,
    isStopped: truthOf(item, 'stopped') === true,
    settings: isForEach ? undefined : withPorts(settings, merged),
    settingsField: 'spec.cassandra.config.cassandraYaml',
    unfinished: unfinishedSettings(object, fieldOf(merged, 'config', 'cassandraYaml')),
    options: k8ssandraOptions(blockOf(merged, 'config', 'jvmOptions'), line),
    hasOtherSeeds: itemsOf(cluster, 'additionalSeeds').length > 0,
    isPublished: isPublished(merged),
    computedTokens: 0,
    faults: [
      ...(isLabel(objectName.value) ? [] : [refusedName(objectName)]),
      ...ignoredOverrides(blockOf(cluster, 'config', 'cassandraYaml'), blockOf(item, 'config', 'cassandraYaml')),
    ],
  }
}

/** The name of another object, which the resource only states. */
function refusedName({ value, span }: Located<string>): DeploymentFault {
  return { kind: 'name-refused', at: span, name: value, allowed: 'label' }
}

/** `false`, 0 and the empty text leave a value of the whole cluster as it is. */
function ignoredOverrides(
  ofCluster: YamlMapping | undefined,
  own: YamlMapping | undefined,
  depth = 0,
): readonly DeploymentFault[] {
  if (!ofCluster || !own || depth > deepestBlock) return []
  return own.entries.flatMap(({ key, value }): readonly DeploymentFault[] => {
    const below = fieldOf(ofCluster, key.text)
    if (below?.kind === 'mapping' && value?.kind === 'mapping') return ignoredOverrides(below, value, depth + 1)
    if (below?.kind !== 'scalar' || value?.kind !== 'scalar' || isNull(value)) return []
    if (!isZeroOfGo(value) || isZeroOfGo(below)) return []
    const stays = { value: below.text, span: below.span }
    return [{ kind: 'override-ignored', at: value.span, setting: key.text, stays }]
  })
}

const deepestBlock = 10

/** Merged by their names: those of the cluster stay in front. */
function mergedRacks(
  ofCluster: readonly Located<string>[],
  own: readonly Located<string>[],
): readonly Located<string>[] {
  const names = new Set(ofCluster.map(({ value }) => value))
  const kept = ofCluster.map(rack => own.find(({ value }) => value === rack.value) ?? rack)
  return [...kept, ...own.filter(({ value }) => !names.has(value))]
}

/** Only set where the resource says nothing. */
function withAdded(settings: YamlMapping | undefined, line: ReleaseLine | undefined, hasLogins: boolean): YamlMapping {
  const isOldest = line === releaseLines[0]
  const added = broughtSettings(
    [
      `authenticator: ${hasLogins ? 'PasswordAuthenticator' : 'AllowAllAuthenticator'}`,
      `authorizer: ${hasLogins ? 'CassandraAuthorizer' : 'AllowAllAuthorizer'}`,
      'role_manager: CassandraRoleManager',
      `num_tokens: ${isOldest ? 256 : 16}`,
      ...(isOldest ? ['start_rpc: false'] : []),
      '',
    ].join('\n'),
  )
  return settings ? mergedBlocks(added, settings, () => true) : added
}

/** From this number of tokens on, nodes choose them by themselves. */
const tokensWithoutHelp = 16
const copiesByDefault = 3

/** With few tokens for each node everywhere, the operator gives the first nodes theirs. */
function withComputedTokens(all: readonly Datacenter[], items: readonly YamlNode[]): readonly Datacenter[] {
  const counts = all.map(({ settings }) => {
    const tokens = countOf(settings, 'num_tokens')
    return tokens === undefined || tokens === 'unknown' ? tokensWithoutHelp : tokens.value
  })
  const isAll = all.length === items.length && counts.every(count => count < tokensWithoutHelp)
  if (!isAll) return all
  return all.map(datacenter => {
    const copies = countOf(datacenter.settings, 'allocate_tokens_for_local_replication_factor')
    const wanted = copies === undefined || copies === 'unknown' ? copiesByDefault : copies.value
    return { ...datacenter, computedTokens: Math.min(wanted, datacenter.size.value) }
  })
}
