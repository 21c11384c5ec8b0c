/** Formats a cluster spec as a few lines of text, for debugging a difference. */
import type { ClusterSpec, InterfaceSpec } from './cluster-spec.ts'
import { formatAssertion } from './render-files.ts'

export function describeCluster(cluster: ClusterSpec): readonly string[] {
  const { version, partitioner, paxos, tokensKnown, joiningDatacenter } = cluster
  const traits = [
    version,
    ...(paxos === 'v2' ? ['paxos v2'] : []),
    ...(partitioner === 'Murmur3Partitioner' ? [] : [partitioner]),
    tokensKnown ? 'tokens known' : 'tokens unknown',
    ...(joiningDatacenter ? [`${joiningDatacenter} is joining`] : []),
    cluster.interfaces.length === 0 ? 'no WireGuard files' : 'WireGuard files',
  ]
  return [
    traits.join(', '),
    ...cluster.keyspaces.map(({ name, strategy, options }) => `${name} ${strategy} ${JSON.stringify(options)}`),
    ...cluster.nodes.map(({ name, datacenter, rack, address, state, tokens }) => {
      const tokenText = tokensKnown ? ` tokens ${tokens.join(' ')}` : ` ${tokens.length} tokens`
      return `${name} in ${datacenter}/${rack} at ${address}${state ? ` (${state})` : ''}${tokenText}`
    }),
    ...cluster.interfaces.map(describeInterface),
    ...cluster.workloads.map(
      ({ keyspace, level, clients, failover }) =>
        `workload: ${keyspace} ${level} from ${clients.join(' and ')}, failover ${failover.join(' ') || 'nowhere'}`,
    ),
    ...cluster.assertions.map(assertion => `promise: ${formatAssertion(assertion)}`),
  ]
}

function describeInterface({ host, address, prefixLength, tableOff, peers }: InterfaceSpec): string {
  const peerTexts = peers.map(
    peer => `${peer.host} ${peer.allowedIps.join(' ')}${peer.hasEndpoint ? '' : ' without endpoint'}`,
  )
  return `wg0 of ${host}: ${address}/${prefixLength}${tableOff ? ', Table = off' : ''}; ${peerTexts.join('; ') || 'no peer'}`
}
