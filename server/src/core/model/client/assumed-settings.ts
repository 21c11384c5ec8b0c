/** Lists the client settings that workloads rest on although a variable may replace them, such as `${DC:east}`. */
import { memoize } from '../../cache/memoize.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { type ClientSetting, describeClient, describeOverride } from './client.ts'
import { type ClientProfile, hasLevels, toWorkloadConfig } from './client-workloads.ts'

export interface AssumedClientSetting {
  readonly noun:
    | 'keyspace'
    | 'local datacenter'
    | 'consistency level'
    | 'max-nodes-per-remote-dc'
    | 'allow-for-local-consistency-levels'
  /** The keyspace of the workload. */
  readonly keyspace: string
  /** The local datacenters of the workload. */
  readonly clients: readonly string[]
  /** A full sentence. */
  readonly text: string
}

export const listAssumedClientSettings: (cluster: Cluster) => readonly AssumedClientSetting[] = memoize(cluster =>
  cluster.clients.flatMap(client => client.profiles.flatMap(profile => listForProfile(cluster, { client, profile }))),
)

function listForProfile(cluster: Cluster, source: ClientProfile): readonly AssumedClientSetting[] {
  const workload = toWorkloadConfig(cluster, source)
  if (!workload) return []
  const { keyspace, clients, failover } = workload
  const { client, profile } = source
  const { localDatacenter, maxNodesPerRemoteDc, allowsLocalLevels } = profile.loadBalancing
  const declared = cluster.config.workloads.filter(config => config.keyspace === keyspace)
  // What foretell.yaml states is no assumption.
  const isOpen = (isStated: (config: (typeof declared)[number]) => boolean) =>
    declared.length === 0 || !declared.every(isStated)
  const describe = (noun: AssumedClientSetting['noun'], setting: ClientSetting<unknown>, isUsed: boolean) => {
    if (!isUsed || setting.kind !== 'known' || setting.unlessVariable === undefined) return []
    const override = describeOverride(setting.unlessVariable)
    const name = capitalize(describeClient(client))
    const text = `${name} is assumed to use ${noun} ${setting.value}, but ${override} may set another value.`
    return [{ noun, keyspace, clients, text }]
  }
  const failsOver = failover.length > 0 && isOpen(({ spans }) => spans.has('failover'))
  return [
    ...describe('keyspace', client.keyspace, declared.length === 0),
    ...describe(
      'local datacenter',
      localDatacenter,
      cluster.datacenters.length > 1 && isOpen(config => config.clients.length > 0),
    ),
    ...describe('consistency level', profile.consistency, isOpen(hasLevels)),
    ...describe('max-nodes-per-remote-dc', maxNodesPerRemoteDc, failsOver),
    ...describe('allow-for-local-consistency-levels', allowsLocalLevels, failsOver),
  ]
}
