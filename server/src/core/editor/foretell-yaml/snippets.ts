/** Snippets for the blocks of foretell.yaml, filled in with names from the workspace. */
import type { Cluster } from '../../model/cluster/cluster.ts'

/** Returns the snippet for a key, or undefined if the key alone is enough. `$1` and `${2:word}` are tab stops. */
export function getProjectConfigKeySnippet(keys: readonly string[], clusters: readonly Cluster[]): string | undefined {
  const datacenters = clusters.flatMap(cluster => cluster.datacenters.map(({ name }) => name as string))
  const keyspace = clusters.flatMap(cluster => cluster.keyspaces).find(({ isSystem }) => !isSystem)?.name ?? 'shop'
  const [first = 'dc1', second = 'dc2'] = datacenters.map(escapeSnippet)

  switch (keys.join('.')) {
    case 'workloads':
      return [
        `workloads:\n  - { keyspace: \${1:${escapeSnippet(keyspace)}}`,
        'read: ${2:LOCAL_QUORUM}',
        'write: ${3:LOCAL_QUORUM}',
        `clients: [\${4:${first}}] }$0`,
      ].join(', ')
    case 'assertions':
      return `assertions:\n  - \${1:${escapeSnippet(keyspace)}} survives any \${2:1} \${3:rack}$0`
    case 'network':
      return 'network:\n  underlayMtu: ${1:1500}$0'
    case 'network.links':
      return `links:\n  - { between: [\${1:${first}}, \${2:${second}}], roundTrip: \${3:10ms}, rate: \${4:1Gbit/s} }$0`
    case 'suppress':
      return 'suppress:\n  - { rule: $1, reason: $2 }$0'
    case 'repair':
      return 'repair:\n  interval: ${1:7d}$0'
    case 'nodes':
    case 'datacenters':
    case 'clusters':
    case 'rules':
      return `${keys[0]}:\n  $0`
    default:
      return undefined
  }
}

function escapeSnippet(name: string): string {
  return name.replace(/[$}\\]/g, '\\$&')
}
