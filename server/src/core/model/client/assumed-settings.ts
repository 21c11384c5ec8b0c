/** Lists the client settings that workloads rest on although a variable may replace them, such as `${DC:east}`. */

import { memoize } from '../../cache/memoize.ts'
import { capitalize } from '../../format/text-format.ts'
import { getBasis, type Joined, likely, onBasis } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { listStatedAssumptions } from '../joins/describe-basis.ts'
import { type ClientSetting, describeClient, describeOverride, isVariable } from './client.ts'
import { hasUndecidedDatacenter } from './client-routing.ts'
import { leavesDefaultUnused, leavesSerialUnused } from './client-statements.ts'
import { type ClientProfile, toWorkloadConfig } from './client-workloads.ts'
import { hasLevels } from './described-clients.ts'
import type { Workload } from './workload.ts'

export interface AssumedClientSetting extends Joined {
  readonly noun:
    | 'keyspace'
    | 'local datacenter'
    | 'consistency level'
    | 'serial consistency level'
    | 'max-nodes-per-remote-dc'
    | 'allow-for-local-consistency-levels'
  /** The keyspace of the workload. */
  readonly keyspace: string
  /** The local datacenters of the workload. */
  readonly clients: readonly string[]
  /** The consistency level of the workload's reads and writes. */
  readonly level: string | undefined
  /** Set if a variable supplies the value. */
  readonly variable: { readonly name: string; readonly value: string } | undefined
  /** A full sentence. */
  readonly text: string
}

export const listAssumedClientSettings: (cluster: Cluster) => readonly AssumedClientSetting[] = memoize(cluster =>
  cluster.clients.flatMap(client => client.profiles.flatMap(profile => listForProfile(cluster, { client, profile }))),
)

/** Describes what is assumed about where a client connects, and about the requests that it does not send. */
export function describeAssumedPlaces(cluster: Cluster): readonly string[] {
  return cluster.clients.flatMap(client => {
    const name = capitalize(describeClient(client))
    const isDeclared = cluster.config.workloads.some(
      ({ keyspace, clients }) => keyspace === knownValue(client.keyspace) && clients.length > 0,
    )
    return [
      ...listStatedAssumptions(getBasis(client)),
      !isDeclared &&
        hasUndecidedDatacenter(cluster, client, client.profiles[0]) &&
        `${name} is tried in each datacenter, because the files do not show its own.`,
      client.hasAssumedKeyspace &&
        `${name} is ${client.triedIn === 'keyspace' ? 'tried on each keyspace' : `assumed to use keyspace ${knownValue(client.keyspace)}`}, because the files do not show its own.`,
      leavesSerialUnused(cluster, client) &&
        `${name} is assumed to send only the statements in its code, none of which uses its serial level.`,
      leavesDefaultUnused(cluster, client) &&
        `${name} is assumed to send only the statements in its code, each of which sets a consistency level.`,
    ].flatMap(sentence => sentence || [])
  })
}

/** Lists the assumed settings of a workload. It may stand for several equal clients, so they match by level. */
export function listWorkloadAssumptions({ keyspace, config }: Workload): readonly AssumedClientSetting[] {
  if (!keyspace.cluster || !config) return []
  return listAssumedClientSettings(keyspace.cluster).filter(
    assumed => assumed.keyspace === keyspace.name && (!config.levelsFrom || assumed.level === config.write),
  )
}

function listForProfile(cluster: Cluster, source: ClientProfile): readonly AssumedClientSetting[] {
  const workload = toWorkloadConfig(cluster, source)
  if (!workload) return []
  const { keyspace, clients, failover, write: level, serial } = workload
  const { client, profile } = source
  const { localDatacenter, maxNodesPerRemoteDc, allowsLocalLevels } = profile.loadBalancing

  const declared = cluster.config.workloads.filter(config => config.keyspace === keyspace)
  // What foretell.yaml states is no assumption.
  const isUnstated = (isStated: (config: (typeof declared)[number]) => boolean) =>
    declared.length === 0 || !declared.every(isStated)

  const describe = (noun: AssumedClientSetting['noun'], setting: ClientSetting<unknown>, isUsed: boolean) => {
    if (!isUsed || setting.kind !== 'known' || setting.unlessVariable === undefined) return []
    const override = describeOverride(setting.unlessVariable)
    const name = capitalize(describeClient(client))
    const text = `${name} is assumed to use ${noun} ${setting.value}, but ${override} may set another value.`
    const variable = isVariable(setting.unlessVariable)
      ? { name: setting.unlessVariable, value: String(setting.value) }
      : undefined
    return [{ noun, keyspace, clients, level, text, variable, ...onBasis(likely({ kind: 'default-requests' })) }]
  }

  const failsOver = failover.length > 0 && isUnstated(({ spans }) => spans.has('failover'))
  return [
    ...describe('keyspace', client.keyspace, declared.length === 0),
    ...describe(
      'local datacenter',
      localDatacenter,
      cluster.datacenters.length > 1 && isUnstated(config => config.clients.length > 0),
    ),
    ...describe('consistency level', profile.consistency, isUnstated(hasLevels)),
    ...describe('serial consistency level', profile.serialConsistency, serial !== undefined && isUnstated(hasLevels)),
    ...describe('max-nodes-per-remote-dc', maxNodesPerRemoteDc, failsOver),
    ...describe('allow-for-local-consistency-levels', allowsLocalLevels, failsOver),
  ]
}
