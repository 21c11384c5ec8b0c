/** Describes a small cluster as data, writes it as files, and applies a remedy to it as a user would. */
import { expect } from 'vitest'
import type { RemedyChange } from '../../../server/src/core/remedies/remedy-change.ts'
import { runCommand } from '../cli/run-command.ts'

export interface WorkloadSpec {
  readonly read: string
  readonly write: string
  readonly serial?: string
  readonly clients: readonly string[]
  readonly failover?: readonly string[]
  readonly strong?: boolean
}

/** A number stands for SimpleStrategy. */
type ReplicationSpec = Readonly<Record<string, number>> | number

export interface ClusterSpec {
  /** The rack of each node, by datacenter. */
  readonly nodes: Readonly<Record<string, readonly string[]>>
  /** The replication of keyspace `shop`. */
  readonly replication: ReplicationSpec
  readonly workload?: WorkloadSpec | undefined
  readonly moreWorkloads?: readonly WorkloadSpec[]
  /** The replication of `system_auth`, which turns authentication on. */
  readonly authReplication?: ReplicationSpec | undefined
  readonly authRead?: string
  /** The round trip between the first two datacenters. */
  readonly rtt?: string | undefined
  readonly assertions?: readonly string[]
  /** The load of each node and the size of its volume in GiB, by datacenter. */
  readonly space?: Readonly<Record<string, { readonly load?: number; readonly disk: number }>> | undefined
}

export const listWorkloads = ({ workload, moreWorkloads = [] }: ClusterSpec): readonly WorkloadSpec[] =>
  workload ? [workload, ...moreWorkloads] : moreWorkloads

function formatReplication(replication: ReplicationSpec): string {
  const map =
    typeof replication === 'number'
      ? { class: 'SimpleStrategy', replication_factor: replication }
      : { class: 'NetworkTopologyStrategy', ...replication }
  return JSON.stringify(map).replaceAll('"', "'")
}

export const threeRacks = ['r1', 'r2', 'r3']

export function writeCluster(spec: ClusterSpec): Map<string, string> {
  const { nodes, replication, authReplication, authRead, rtt, space = {}, assertions = [] } = spec
  const authLevel = authRead ? `auth_read_consistency_level: ${authRead}\n` : ''
  const files = new Map<string, string>()
  const seeds = Object.values(nodes).flatMap((racks, dc) => racks.slice(0, 2).map((_, i) => `10.0.${dc}.${i + 1}`))
  for (const [dc, [datacenter, racks]] of Object.entries(nodes).entries())
    for (const [index, rack] of racks.entries()) {
      const folder = `${datacenter}/${datacenter}-${index + 1}`
      files.set(`${folder}/cassandra-rackdc.properties`, `dc=${datacenter}\nrack=${rack}\n`)
      files.set(
        `${folder}/cassandra.yaml`,
        `cluster_name: prod
num_tokens: 16
listen_address: 10.0.${dc}.${index + 1}
rpc_address: 10.0.${dc}.${index + 1}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
${authReplication ? `${authLevel}authenticator: PasswordAuthenticator\n` : ''}commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds.join(',')}"
`,
      )
    }
  const roles = authReplication
    ? `ALTER KEYSPACE system_auth WITH replication = ${formatReplication(authReplication)};\n`
    : ''
  files.set('schema.cql', `CREATE KEYSPACE shop WITH replication = ${formatReplication(replication)};\n${roles}`)
  const entries = listWorkloads(spec).flatMap(workload => [
    '  - keyspace: shop\n',
    ...Object.entries(workload).map(
      ([key, value]) => `    ${key}: ${Array.isArray(value) ? `[${value.join(', ')}]` : value}\n`,
    ),
  ])
  const workloads = entries.length > 0 ? `workloads:\n${entries.join('')}` : ''
  const [first, second] = Object.keys(nodes)
  const links = rtt && second ? `network: { links: [{ between: [${first}, ${second}], roundTrip: ${rtt} }] }\n` : ''
  const sizes = Object.entries(space).map(
    ([name, { load, disk }]) => `  ${name}: { ${load ? `load: ${load}GiB, ` : ''}disk: ${disk}GiB }\n`,
  )
  const datacenters = sizes.length > 0 ? `datacenters:\n${sizes.join('')}` : ''
  return files.set(
    'foretell.yaml',
    `cassandra: "4.1"\n${datacenters}${links}${workloads}assertions: ${JSON.stringify(assertions)}\n`,
  )
}

/** `switching` has the positions of the workloads that get the failover. By default, all do. */
export function applyRemedy(spec: ClusterSpec, change: RemedyChange, switching?: readonly number[]): ClusterSpec {
  const { addNodes = [], read, write, serial, replaces, failover, disks, ...rest } = change
  const nodes = { ...spec.nodes }
  for (const { datacenter, rack } of addNodes) nodes[datacenter] = [...(nodes[datacenter] ?? []), rack]
  const replace = (level: string, to: string | undefined, only: readonly string[] | undefined): string =>
    to && (only?.includes(level) ?? true) ? to : level
  const [workload, ...moreWorkloads] = listWorkloads(spec).map((old, index) => ({
    ...old,
    read: replace(old.read, read, replaces?.read),
    write: replace(old.write, write, replaces?.write),
    ...(serial && old.serial && { serial }),
    ...(failover &&
      (switching?.includes(index) ?? true) && { failover: failover.filter(name => name !== old.clients.join()) }),
  }))
  const added = Object.keys(nodes).filter(name => !(name in spec.nodes))
  const authReplication = spec.authReplication && {
    ...Object(spec.authReplication),
    ...Object.fromEntries(added.map(name => [name, Math.max(...Object.values(spec.authReplication!))])),
  }
  const changed = { ...spec, authReplication, ...rest, nodes, workload, moreWorkloads }
  return { ...changed, space: resizeNodes(spec, changed, disks) }
}

/** Spreads the data of the first datacenter over the new replicas and nodes. */
function resizeNodes(old: ClusterSpec, changed: ClusterSpec, disks: RemedyChange['disks']): ClusterSpec['space'] {
  const countCopiesPerNode = ({ nodes, replication }: ClusterSpec, name: string): number =>
    (Object(replication)[name] ?? 0) / nodes[name]!.length
  const entries = Object.entries(old.space ?? {})
  return Object.fromEntries(
    entries.map(([name, { disk }]) => {
      const [first, { load }] = entries[0]!
      const newLoad = Math.ceil((load! / countCopiesPerNode(old, first)) * countCopiesPerNode(changed, name) - 1e-6)
      return [name, { load: newLoad, disk: disks?.[name] ? disks[name] / 2 ** 30 : disk }]
    }),
  )
}

export interface ReportedFinding {
  readonly rule: string
  readonly severity: string
  readonly headline: string
  readonly detail: string
  readonly help: string
  readonly remedies?: readonly { title: string; cost: string; change: RemedyChange; plan?: readonly string[] }[]
}

export async function findReported(files: Iterable<readonly [string, string]>, rule: string): Promise<ReportedFinding> {
  const { output } = await runCommand(['check', '--format', 'json', '--select', rule], files)
  const [finding] = JSON.parse(output).findings as ReportedFinding[]
  expect(finding, `a finding of ${rule}`).toBeDefined()
  return finding!
}
