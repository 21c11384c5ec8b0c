/** A healthy cluster of six nodes on a WireGuard mesh, and ways to spoil it. */

import { createHash } from 'node:crypto'
import { type CommandResult, runCommand } from '../../unit/cli/run-command.ts'

export type Files = Readonly<Record<string, string>>

const hosts = ['porto', 'graz'].flatMap((datacenter, site) =>
  [1, 2, 3].map(rack => ({
    name: `${datacenter}${rack}`,
    datacenter,
    rack,
    address: `10.44.${site + 1}.${rack}`,
    endpoint: `198.51.100.${10 * (site + 1) + rack}:51820`,
    publicKey: createHash('sha256').update(`${datacenter}${rack}`).digest('base64'),
  })),
)
type Host = (typeof hosts)[number]

export const seeds = '10.44.1.1,10.44.1.2,10.44.2.1,10.44.2.2'
export const replication = "{'class': 'NetworkTopologyStrategy', 'porto': 3, 'graz': 3}"

const writeYaml = ({ address }: Host): string => `cluster_name: Trams
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
commitlog_sync: periodic
commitlog_sync_period: 10000ms
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
listen_address: ${address}
rpc_address: ${address}
phi_convict_threshold: 12
disk_failure_policy: stop
`

const writePeer = ({ publicKey, address, endpoint }: Host): string => `
[Peer]
PublicKey = ${publicKey}
AllowedIPs = ${address}/32
Endpoint = ${endpoint}
PersistentKeepalive = 25
`

const writeTunnel = (host: Host): string => `[Interface]
Address = ${host.address}/16
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key
${hosts
  .filter(other => other !== host)
  .map(writePeer)
  .join('')}`

export const healthy: Files = {
  ...Object.fromEntries(
    hosts.flatMap(host => [
      [`${host.name}/cassandra.yaml`, writeYaml(host)],
      [`${host.name}/cassandra-rackdc.properties`, `dc=${host.datacenter}\nrack=rack${host.rack}\n`],
      [`${host.name}/jvm-server.options`, '-Xms8G\n-Xmx8G\n-XX:+UseG1GC\n'],
      [`${host.name}/wg0.conf`, writeTunnel(host)],
    ]),
  ),
  'schema.cql': `CREATE KEYSPACE routes WITH replication = ${replication};\n`,
  'foretell.yaml': 'cassandra: "5.0"\n',
}

/** Replaces text in the files whose paths contain `part`. */
export type Flaw = readonly [part: string, from: string | RegExp, to: string]

export function spoil(flaws: readonly Flaw[], files: Files = healthy): Files {
  const apply = (path: string, text: string) =>
    flaws.reduce((result, [part, from, to]) => (path.includes(part) ? result.replace(from, to) : result), text)
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, apply(path, text)]))
}

export const withSettings = (lines: string, version = '5.0'): Files =>
  spoil([
    ['cassandra.yaml', /$/, lines],
    ['foretell.yaml', '5.0', version],
  ])

export async function mend(
  files: Files,
  ...options: string[]
): Promise<Omit<CommandResult, 'files'> & { files: Files }> {
  const result = await runCommand(['check', '--fix', '--not-deployed', ...options], Object.entries(files))
  return { ...result, files: Object.fromEntries(result.files) }
}

export interface ReportedFinding {
  readonly rule: string
  readonly severity: string
  readonly help: string
  readonly causedBy?: string
  readonly fixes: readonly {
    readonly title: string
    readonly conditions?: readonly string[]
    readonly caution?: string
  }[]
}

export async function listFindings(files: Files, rule = ''): Promise<readonly ReportedFinding[]> {
  const { output } = await runCommand(['check', '--format', 'json'], Object.entries(files))
  const { findings } = JSON.parse(output) as { readonly findings: readonly ReportedFinding[] }
  return findings.filter(finding => finding.rule.startsWith(rule))
}
