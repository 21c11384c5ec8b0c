/**
 * What an upgrade between two Cassandra versions requires besides new binaries. The migration rules, `plan upgrade` and
 * `diff` all read it from here, so that they agree.
 */

import { type CassandraVersion, isSeriesBefore, isSeriesBetween, isSince } from '../../catalog/cassandra-version.ts'
import { findJavaSupport } from '../../catalog/java-support.ts'
import { getSstableFormatGeneration } from '../../catalog/sstable-format.ts'
import { findStorageCompatibilityMode } from '../../catalog/upgrade-path.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasExactlyOneNode } from '../../model/cluster/single-node.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'

export interface UpgradeRequirements {
  /** The oldest version in the cluster. */
  readonly from: CassandraVersion
  readonly target: CassandraVersion
  /** The nodes that are older than the target. */
  readonly oldNodes: readonly Node[]
  /** Only the last number of the version changes. */
  readonly isPatch: boolean
  /** Set if some node may run a Java version that the target rejects. */
  readonly java: JavaRequirement | undefined
  /** The `storage_compatibility_mode` that keeps the oldest node's data readable for its old version. */
  readonly compatibilityMode: string | undefined
  /** The key of server_encryption_options that upgraded nodes need so that 3.x nodes can connect with TLS. */
  readonly legacySslPortKey: string | undefined
  /** The cluster metadata service (CMS) must be initialized after the last node is upgraded. */
  readonly initializesCms: boolean
  /** The target has a newer SSTable format, so `nodetool upgradesstables` has work to do afterward. */
  readonly changesSstableFormat: boolean
  /** An upgraded node can start the old version again on its current data, without restoring a snapshot. */
  readonly canRollBackInPlace: boolean
}

interface JavaRequirement {
  readonly rejected: number
  /** Whether foretell.yaml states the rejected version. Otherwise the old Cassandra version merely allows it. */
  readonly isDeclared: boolean
  /** Such as `Java 11 or 17`. */
  readonly supported: string
  /** A version that both Cassandra versions support. */
  readonly common: number | undefined
}

/** Formats a version as precisely as it is known, such as `4.1` or `4.1.10`. */
export function formatCassandraVersion({ series, patch, isVersion30 }: CassandraVersion): string {
  if (isVersion30) return '3.0'
  return patch === undefined ? series : `${series}.${patch}`
}

/** A version without a patch number counts as older than one of the same series that has one. */
export function isOlderVersion(version: CassandraVersion, other: CassandraVersion): boolean {
  if (version.series !== other.series) return isSeriesBefore(version.series, other.series)
  if (version.isVersion30 || other.isVersion30) return !other.isVersion30
  return (version.patch ?? -1) < (other.patch ?? -1)
}

/** Returns undefined if no node is known to be older than the target. */
export function findUpgradeRequirements(cluster: Cluster, target: CassandraVersion): UpgradeRequirements | undefined {
  const oldNodes = cluster.nodes.filter(({ version }) => version.stated && isOlderVersion(version, target))
  if (oldNodes.length === 0) return undefined
  const oldest = oldNodes.reduce((a, b) => (isOlderVersion(b.version, a.version) ? b : a))
  const from = oldest.version
  const isPatch = from.series === target.series && !from.isVersion30
  const compatibilityMode = findUpgradeMode(oldest, target.series)
  return {
    from,
    target,
    oldNodes,
    isPatch,
    java: isPatch ? undefined : oldNodes.map(node => findJavaRequirement(node, target.series)).find(Boolean),
    compatibilityMode,
    legacySslPortKey: oldNodes.some(node => needsLegacySslPort(node, target.series))
      ? getLegacySslPortKey(target.series)
      : undefined,
    initializesCms: isSeriesBefore(from.series, '6.0') && isSince(target.series, '6.0'),
    changesSstableFormat:
      getSstableFormatGeneration(from.series, undefined) < getSstableFormatGeneration(target.series, undefined),
    canRollBackInPlace: isPatch || compatibilityMode !== undefined,
  }
}

/**
 * Returns the mode in which an upgraded node keeps writing the format that it writes now. A 5.0 node in mode
 * CASSANDRA_4 must stay in that mode, because in that mode it cannot read the SSTables of mode CASSANDRA_5.
 */
export function findUpgradeMode(node: Node, target: VersionSeries): string | undefined {
  const mode = findStorageCompatibilityMode(node.version.series, target)
  const current = mode && knownValue(getStringSetting(node, 'storage_compatibility_mode'))
  return current === 'CASSANDRA_4' ? current : mode
}

function findJavaRequirement(node: Node, target: VersionSeries): JavaRequirement | undefined {
  const support = findJavaSupport(target)
  if (!support || runsFromImage(node)) return undefined
  const declared = node.config.java
  const oldVersions = findJavaSupport(node.version.series)?.defaultVersions ?? [8]
  const rejected = (declared === undefined ? oldVersions : [declared]).find(java => !support.accepts(java))
  if (rejected === undefined) return undefined
  const { defaultVersions } = support
  return {
    rejected,
    isDeclared: declared !== undefined,
    supported: `Java ${defaultVersions.slice(0, -1).join(', ')} or ${defaultVersions.at(-1)}`,
    common: defaultVersions.find(java => oldVersions.includes(java)),
  }
}

/** An image brings its own Java version. */
export const runsFromImage = ({ deployment }: Node): boolean =>
  deployment !== undefined && !['ansible', 'shell', 'source'].includes(deployment.kind)

export function describeJavaRequirement({ java, from, target }: UpgradeRequirements): string | undefined {
  if (!java) return undefined
  return joinSentences(
    `Cassandra ${target.series} needs ${java.supported}, and will not start on Java ${java.rejected}.`,
    `${java.isDeclared ? 'Upgrade' : `If a node runs Java ${java.rejected}, upgrade`} Java before Cassandra.`,
    java.common !== undefined && `Java ${java.common} also works with Cassandra ${from.series}.`,
  )
}

/** Cassandra 3.x connects to ssl_storage_port for TLS, on which later versions listen only if told to. */
export function needsLegacySslPort(node: Node, target: VersionSeries): boolean {
  const { stated, series } = node.version
  if (!stated || isSince(series, '4.0') || !isSeriesBetween(target, '4.0', '5.0')) return false
  return (knownValue(getInternodeEncryption(node)) ?? 'none') !== 'none'
}

export const isLegacySslPortEnabled = (node: Node): boolean | undefined =>
  knownValue(getBooleanSetting(node, 'server_encryption_options.legacy_ssl_storage_port_enabled', false))

export const getLegacySslPortKey = (series: VersionSeries): string =>
  isSeriesBefore(series, '4.1') ? 'enable_legacy_ssl_storage_port' : 'legacy_ssl_storage_port_enabled'

/** Returns the arguments of `nodetool cms reconfigure`. The service starts with a single member. */
export function listCmsReplicationFactors({ datacenters, nodes }: Cluster): readonly string[] {
  if (datacenters.length === 0) return [String(Math.min(3, nodes.length))]
  return datacenters.map(datacenter => `${datacenter.name}:${Math.min(3, datacenter.nodes.length)}`)
}

/** Describes how far into the upgrade a rollback is possible. */
export function describeRollbackLimit(upgrade: UpgradeRequirements): string {
  const from = formatCassandraVersion(upgrade.from)
  if (upgrade.isPatch) return 'You can roll back at any time by installing the previous version again.'
  if (upgrade.initializesCms) return `You can roll back to ${from} until you run \`nodetool cms initialize\`.`
  if (upgrade.canRollBackInPlace)
    return `You can roll back to ${from} until you set storage_compatibility_mode to \`UPGRADING\`.`
  return joinSentences(
    `An upgraded node can return to ${from} only by restoring its snapshot.`,
    'If all replicas of a row are already upgraded, a rollback loses the writes to that row after the snapshot.',
  )
}

/**
 * Lists the steps of an upgrade in order, each as one or two sentences. `cluster` is the cluster before the upgrade.
 * The list is empty if no node is older than the target.
 */
export function listUpgradeSteps(cluster: Cluster, target: CassandraVersion): readonly string[] {
  const upgrade = findUpgradeRequirements(cluster, target)
  if (!upgrade || (upgrade.isPatch && hasExactlyOneNode(cluster))) return []

  const { compatibilityMode, legacySslPortKey, initializesCms } = upgrade
  const factors = listCmsReplicationFactors(cluster)
  const reconfigure = ['nodetool cms reconfigure', ...(factors.length < 6 ? factors : [])].join(' ')

  // The warning about rollback belongs to the first step that cannot be undone, if the upgrade has such a step.
  const hasIrreversibleStep = initializesCms || compatibilityMode !== undefined
  const from = formatCassandraVersion(upgrade.from)
  const rollbackWarning = `This step is irreversible: a later rollback to ${from} loses data.`

  const steps = [
    describeJavaRequirement(upgrade),
    'Pause repairs, schema changes and topology changes, and run `nodetool snapshot` on every node.',
    compatibilityMode !== undefined &&
      `Start each upgraded node with ${code(`storage_compatibility_mode: ${compatibilityMode}`)}.`,
    legacySslPortKey !== undefined &&
      `Start each upgraded node with ${code(`${legacySslPortKey}: true`)} in server_encryption_options.`,
    hasIrreversibleStep
      ? describeRollout(cluster)
      : joinSentences(describeRollout(cluster), describeRollbackLimit(upgrade)),
    initializesCms &&
      joinSentences(
        rollbackWarning,
        `When all nodes run ${target.series},`,
        `run \`nodetool cms initialize\` on one of them and then ${code(reconfigure)}.`,
      ),
    legacySslPortKey !== undefined && `When all nodes run ${target.series}, set ${code(legacySslPortKey)} to false.`,
    compatibilityMode !== undefined &&
      joinSentences(
        !initializesCms && rollbackWarning,
        `When all nodes run ${target.series},`,
        'set storage_compatibility_mode to `UPGRADING` and do a rolling restart.',
      ),
    compatibilityMode !== undefined && 'Set storage_compatibility_mode to `NONE` and do another rolling restart.',
    upgrade.changesSstableFormat
      ? 'Run `nodetool upgradesstables` on each node, and resume repairs.'
      : 'Resume repairs.',
  ]
  return steps.filter(step => typeof step === 'string')
}

function describeRollout({ nodes, datacenters }: Cluster): string | undefined {
  if (nodes.every(({ deployed }) => deployed?.operator))
    return 'Apply the edit. The Kubernetes operator restarts the nodes itself.'
  if (nodes.length === 1) return undefined
  const order = datacenters.length > 1 ? ', one datacenter at a time' : ''
  return `Upgrade one node and check it. Then upgrade the other nodes${order}.`
}
