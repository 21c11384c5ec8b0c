/** Generates the output of nodetool for a cluster. */

export interface RunningNode {
  readonly address: string
  readonly datacenter: string
  readonly rack: string
  /** As in `nodetool status`, such as `UN` or `DN`. */
  readonly state: string
  readonly tokens: readonly bigint[]
  readonly hostId: string
}

/** Creates nodes 10.1.0.1 and up in datacenter dc1, with evenly spaced single tokens and alternating racks. */
export function createRunningNodes(states: readonly string[], rackCount = 3, idPrefix = 'a'): RunningNode[] {
  return states.map((state, i) => ({
    address: `10.1.0.${i + 1}`,
    datacenter: 'dc1',
    rack: `r${(i % rackCount) + 1}`,
    state,
    tokens: [(BigInt(i) << 64n) / BigInt(states.length) - (1n << 63n)],
    hostId: `${idPrefix.padEnd(8, '0')}-0000-4000-8000-${String(i + 1).padStart(12, '0')}`,
  }))
}

const note =
  "Note: Non-system keyspaces don't have the same replication settings, effective ownership information is meaningless"

function formatDatacenters(nodes: readonly RunningNode[], format: (local: readonly RunningNode[]) => string[]): string {
  const blocks = [...new Set(nodes.map(({ datacenter }) => datacenter))].map(name =>
    [`Datacenter: ${name}`, '==========', ...format(nodes.filter(({ datacenter }) => datacenter === name))].join('\n'),
  )
  return `${blocks.join('\n\n')}\n\n${note}\n`
}

export function formatStatus(nodes: readonly RunningNode[]): string {
  return formatDatacenters(nodes, local => [
    'Status=Up/Down',
    '|/ State=Normal/Leaving/Joining/Moving',
    '--  Address  Load  Tokens  Owns  Host ID  Rack',
    ...local.map(
      node => `${node.state}  ${node.address}  1.5 GiB  ${node.tokens.length}  ?  ${node.hostId}  ${node.rack}`,
    ),
  ])
}

const ringWords: Readonly<Record<string, string>> = {
  U: 'Up',
  D: 'Down',
  '?': '?',
  N: 'Normal',
  J: 'Joining',
  L: 'Leaving',
  M: 'Moving',
}

export function formatRing(nodes: readonly RunningNode[]): string {
  const formatRow = (...cells: readonly string[]) =>
    cells.map((cell, i) => cell.padEnd([17, 12, 7, 8, 16, 20, 44][i]!)).join('')
  return formatDatacenters(nodes, local => {
    const rows = local
      .flatMap(node => node.tokens.map(token => ({ node, token })))
      .sort((a, b) => (a.token < b.token ? -1 : 1))
    return [
      formatRow('Address', 'Rack', 'Status', 'State', 'Load', 'Owns', 'Token'),
      formatRow('', '', '', '', '', '', String(rows.at(-1)!.token)),
      ...rows.map(({ node: { address, rack, state }, token }) =>
        formatRow(address, rack, ringWords[state[0]!]!, ringWords[state[1]!]!, '1.5 GiB', '?', String(token)),
      ),
    ]
  })
}

/** `keyspaces` maps each name to its NetworkTopologyStrategy factors, such as `dc1=3`. */
export function formatDescribeCluster(
  nodes: readonly RunningNode[],
  keyspaces: Readonly<Record<string, string>>,
  name = 'orders',
): string {
  const listAddresses = (state: string) => nodes.flatMap(node => (node.state[0] === state ? node.address : []))
  const [up, down] = [listAddresses('U'), listAddresses('D')]
  const replicated = Object.entries({ system_auth: 'dc1=3', system_traces: 'dc1=2', ...keyspaces })
  const lines = [
    'Cluster Information:',
    `\tName: ${name}`,
    '\tSnitch: org.apache.cassandra.locator.GossipingPropertyFileSnitch',
    '\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner',
    '\tSchema versions:',
    `\t\t11111111-2222-3333-8444-555555555555: [${up.join(', ')}]`,
    ...(down.length > 0 ? [`\t\tUNREACHABLE: [${down.join(', ')}]`] : []),
    'Database versions:',
    `\t5.0.9: [${nodes.map(({ address }) => `${address}:7000`).join(', ')}]`,
    'Keyspaces:',
    ...replicated.map(
      ([keyspace, factors]) => `\t${keyspace} -> Replication class: NetworkTopologyStrategy {${factors}}`,
    ),
    '\tsystem_schema -> Replication class: LocalStrategy {}',
    '\tsystem -> Replication class: LocalStrategy {}',
  ]
  return `${lines.join('\n')}\n`
}

export function formatSettingsTable(settings: Readonly<Record<string, string>>): string {
  const rows = Object.entries(settings).map(([name, value]) => ` ${name} | ${value}`)
  return [' name | value', '------+-------', ...rows, '', `(${rows.length} rows)`, ''].join('\n')
}
