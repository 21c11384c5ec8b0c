/** A first foretell.yaml from what was recognised: the operator keeps what is right and fills in what no file says. */
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** YAML that foretell.yaml's own schema accepts; what must be filled in stands as comments. */
export function initialForetellYaml(snapshot: Snapshot): string {
  const datacenters = namesInOrder(snapshot.clusters.flatMap(cluster => cluster.datacenters))
  const keyspaces = namesInOrder(snapshot.keyspaces.filter(keyspace => !keyspace.isSystem))
  const lines = [
    '# What no other file says. All of it is optional; `foretell schema` describes every key.',
    releaseLine(snapshot),
    ...section(
      datacenters.map(name => `  ${quoted(name)}: { role: operational }`),
      'datacenters:',
    ),
    ...section(snapshot.nodes.map(nodeLine), 'nodes:'),
    ...section(
      workloadLines(keyspaces, datacenters),
      '# Who reads and writes what, how, and from where.',
      'workloads:',
    ),
    ...section(
      linkLines(datacenters),
      '# What the network below the tunnels carries, as `tracepath` shows it, and how far the datacenters are apart.',
      '# network:',
      '#   underlayMtu: 1500',
      '#   links:',
    ),
    '',
    '# longestOutage: 6h',
    '# repair: { interval: 7d }',
    ...section(
      assertionLines(keyspaces, datacenters[0]),
      '# Promises that are checked in the editor and in CI.',
      '# assertions:',
    ),
  ]
  return `${lines.join('\n')}\n`
}

function namesInOrder(things: readonly { readonly name: string }[]): readonly string[] {
  return [...new Set(things.map(({ name }) => name))].sort()
}

/** An empty line, the head and the lines; nothing for no lines. */
function section(lines: readonly string[], ...head: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', ...head, ...lines]
}

function releaseLine(snapshot: Snapshot): string {
  const releases = [...new Set(snapshot.clusters.map(cluster => cluster.release.line))]
  return releases.length === 1 ? `cassandra: "${releases[0]}"` : '# cassandra: "5.0"'
}

function nodeLine({ name, addresses }: Node): string {
  const address = knownValue(addresses.effectiveBroadcast)
  const known = address === undefined ? '' : ` address: ${quoted(address)} `
  return `  ${quoted(name)}: {${known}} # memory: 64GiB, cores: 16, gateway: true`
}

function workloadLines(keyspaces: readonly string[], datacenters: readonly string[]): readonly string[] {
  const clients = datacenters.length > 0 ? `, clients: [${datacenters.map(quoted).join(', ')}]` : ''
  return keyspaces.map(name => `  - { keyspace: ${quoted(name)}, read: LOCAL_QUORUM, write: LOCAL_QUORUM${clients} }`)
}

/** One for each pair of datacenters. */
function linkLines(datacenters: readonly string[]): readonly string[] {
  return datacenters.flatMap((a, i) =>
    datacenters
      .slice(i + 1)
      .map(b => `#     - { between: [${quoted(a)}, ${quoted(b)}], roundTrip: 80ms, rate: 1Gbit/s }`),
  )
}

/** A few examples. */
function assertionLines(keyspaces: readonly string[], datacenter: string | undefined): readonly string[] {
  if (datacenter === undefined) return []
  return keyspaces.slice(0, 3).map(name => `#   - ${name} LOCAL_QUORUM from ${datacenter} survives any 1 rack`)
}

/** A plain scalar where YAML reads it as the same text, else a quoted one. */
function quoted(text: string): string {
  return /^[A-Za-z][\w.-]*$/.test(text) && !/^(?:true|false|null|yes|no|on|off)$/i.test(text)
    ? text
    : JSON.stringify(text)
}
