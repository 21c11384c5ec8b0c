/** Builds the files of small clusters for tests of data safety. */

import type { PlanClusterState } from '../../../../server/src/core/plans/procedure.ts'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { createClusterState } from '../plan-fixtures.ts'

export interface ClusterSketch {
  /** The number of nodes of `dc1`, `dc2` and so on. Nodes are named `a1`, `a2`, then `b1` and so on. */
  readonly nodes: readonly number[]
  /** A number stands for SimpleStrategy, and a list for the replication factors of `dc1`, `dc2` and so on. */
  readonly keyspaces: Readonly<Record<string, number | readonly number[]>>
  readonly version?: string
  readonly racks?: number
  readonly hasAuthentication?: boolean
  /** Workloads in the flow style of YAML, such as `{keyspace: shop, read: ONE}`. */
  readonly workloads?: readonly string[]
  /** Further files, which replace generated files with the same path. */
  readonly files?: Readonly<Record<string, string>>
}

function formatKeyspace(name: string, rf: number | readonly number[]): string {
  const options =
    typeof rf === 'number'
      ? `'SimpleStrategy', 'replication_factor': ${rf}`
      : `'NetworkTopologyStrategy'${rf.map((count, index) => (count > 0 ? `, 'dc${index + 1}': ${count}` : '')).join('')}`
  return `${name.startsWith('system_') ? 'ALTER' : 'CREATE'} KEYSPACE ${name} WITH replication = {'class': ${options}};\n`
}

function listNodeFiles(sketch: ClusterSketch, datacenter: number, node: number): readonly SourceFile[] {
  const folder = `dc${datacenter}/${'abcd'[datacenter - 1]}${node}`
  const seeds = sketch.nodes.map((_, index) => `10.20.${index + 1}.1`).join(',')
  const yaml = [
    'cluster_name: orders',
    'num_tokens: 16',
    'partitioner: org.apache.cassandra.dht.Murmur3Partitioner',
    'commitlog_sync: periodic',
    'commitlog_sync_period_in_ms: 10000',
    'endpoint_snitch: GossipingPropertyFileSnitch',
    `listen_address: 10.20.${datacenter}.${node}`,
    `rpc_address: 10.20.${datacenter}.${node}`,
    ...(sketch.hasAuthentication ? ['authenticator: PasswordAuthenticator'] : []),
    'seed_provider:',
    '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
    '    parameters:',
    `      - seeds: "${seeds}"`,
  ]
  const rack = ((node - 1) % (sketch.racks ?? 1)) + 1
  return [
    { path: `${folder}/cassandra.yaml`, text: `${yaml.join('\n')}\n` },
    { path: `${folder}/cassandra-rackdc.properties`, text: `dc=dc${datacenter}\nrack=r${rack}\n` },
  ]
}

export function buildCluster(sketch: ClusterSketch): PlanClusterState {
  const { nodes, keyspaces, version = '4.1', workloads = [], files = {} } = sketch
  const schema = Object.entries(keyspaces).map(([name, rf]) => formatKeyspace(name, rf))
  const declared = workloads.length > 0 ? `workloads:\n${workloads.map(text => `  - ${text}\n`).join('')}` : ''
  const generated = [
    ...nodes.flatMap((count, index) =>
      Array.from({ length: count }, (_, node) => listNodeFiles(sketch, index + 1, node + 1)).flat(),
    ),
    ...(schema.length > 0 ? [{ path: 'schema/001_init.cql', text: schema.join('') }] : []),
    { path: 'foretell.yaml', text: `cassandra: "${version}"\n${declared}` },
  ]
  return createClusterState([
    ...generated.filter(({ path }) => !Object.hasOwn(files, path)),
    ...Object.entries(files).map(([path, text]) => ({ path, text })),
  ])
}
