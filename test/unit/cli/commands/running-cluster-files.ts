/** Builds workspaces with saved output, and runs commands on them. */
import type { FailureReport } from '../../../../server/src/core/reports/failure/failure-report.ts'
import type { NodesReport } from '../../../../server/src/core/reports/nodes/nodes-report.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import {
  createRunningNodes,
  formatDescribeCluster,
  formatRing,
  formatStatus,
  type RunningNode,
} from '../../../support/saved-outputs.ts'
import { runCommand } from '../run-command.ts'

export type Files = Readonly<Record<string, string>>

export const run = (files: Files, command: string) =>
  runCommand(command.split(' '), Object.entries(files), { columns: 400 })
/** The gate takes only a file that is named, so this names the first one with the states of nodes. */
export function runGate(files: Files, options: string) {
  const named = Object.keys(files).filter(path => /^[UD][NJLM] |Up +Normal|Schema versions/m.test(files[path]!))
  return run(files, ['simulate', ...named.slice(0, 1), '--fail-on-outage', options].join(' '))
}
export const runJson = async <T>(files: Files, command: string): Promise<T> =>
  JSON.parse((await run(files, `${command} --format json`)).output)

export function takeSnapshot(text: string) {
  const workspace = createWorkspace()
  workspace.apply({ set: [{ path: 'cluster.txt', text }] })
  return workspace.snapshot()
}

export const healthy = createRunningNodes(['UN', 'UN', 'UN', 'UN', 'UN', 'UN'])
export const withState = (index: number, state: string) => healthy.with(index, { ...healthy[index]!, state })
export const oneDown = withState(1, 'DN')
export const save = (nodes: readonly RunningNode[], keyspaces: Files = { shop: 'dc1=3' }) => ({
  'cluster.txt': formatStatus(nodes) + formatDescribeCluster(nodes, keyspaces) + formatRing(nodes),
})
export const schema = (rf: number) =>
  `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};`

/** Nodetool prints no closing note when it knows the effective ownership. */
export const withOwnership = (nodes: readonly RunningNode[], share: string) =>
  formatStatus(nodes)
    .replace('Owns', 'Owns (effective)')
    .replaceAll(' ? ', ` ${share} `)
    .replace(/Note:.*\n/, '')

export function declareNode(name: string, address: string, rack: string, folder = ''): Files {
  const yaml = `cluster_name: orders
num_tokens: 1
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: ${address}
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.1.0.1"
`
  return {
    [`${folder}${name}/cassandra.yaml`]: yaml,
    [`${folder}${name}/cassandra-rackdc.properties`]: `dc=dc1\nrack=${rack}\n`,
  }
}

export async function listNodes(files: Files): Promise<string[][]> {
  const { clusters } = await runJson<NodesReport>(files, 'nodes')
  return clusters.map(({ nodes }) => nodes.map(({ name, form, observed }) => `${name} ${form} ${observed?.state}`))
}

export async function simulateQuorum(files: Files, options = '') {
  const command = `simulate --keyspace shop --level LOCAL_QUORUM --operation read ${options}`.trim()
  const [cluster] = (await runJson<FailureReport>(files, command)).clusters
  return { ...cluster!, ...cluster!.outcomes[0]!, assuming: cluster!.assuming.join('\n') }
}
