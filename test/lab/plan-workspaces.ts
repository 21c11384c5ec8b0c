/** The workspaces that the plan labs start from, and the plans that they carry out. */

import type { PlanClusterState, PlanRequest } from '../../server/src/core/plans/procedure.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles } from './cassandra-node.ts'

/** The file with the initial schema, one statement per line. */
export const schemaPath = 'schema.cql'

/** Not a loopback address, because Foretell would treat each loopback node as a separate cluster. */
export const getWorkspaceAddress = (nodeNumber: number) => `10.20.0.4${nodeNumber}`

export const formatKeyspace = (verb: 'CREATE' | 'ALTER', name: string, factors: string) =>
  `${verb} KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};`

export const clientTable = 'CREATE TABLE shop.t (bucket int, id int, PRIMARY KEY (bucket, id));'

/** Creates the nodes db1, db2 and so on, one for each entry of `datacenters`. All of them are seeds. */
function createWorkspace(
  version: string,
  datacenters: readonly string[],
  schema: readonly string[],
  config = '',
): PlanClusterState {
  const seeds = datacenters.map((_, index) => getWorkspaceAddress(index + 1))
  const nodeFiles = datacenters.flatMap((datacenter, index) => {
    const name = `db${index + 1}`
    // The two nodes of a datacenter each own half of its ring.
    const tokens = [(BigInt(index % 2) << 63n) - (1n << 62n) + (BigInt(index >> 1) << 61n)]
    const node = { name, address: seeds[index]!, datacenter, rack: `r${(index % 2) + 1}`, tokens }
    // Without hints, only the plan can bring a missed write to a replica. Without the dynamic snitch, a replica answers
    // reads at LOCAL_ONE itself.
    const settings = ['hinted_handoff_enabled: false', 'dynamic_snitch: false']
    return Object.entries(createNodeFiles(version, node, { seeds, settings })).map(([file, text]) => ({
      path: `${name}/${file}`,
      text,
    }))
  })
  return createClusterState([
    ...nodeFiles,
    { path: schemaPath, text: `${schema.join('\n')}\n` },
    { path: 'foretell.yaml', text: `cassandra: "${version}"\n${config}` },
  ])
}

export const listWorkspaceFiles = ({ snapshot }: PlanClusterState): readonly SourceFile[] =>
  [...snapshot.parsed.values()].map(({ file }) => file)

/** Nodes in dc1, and the table shop.orders. */
export const createReplicatedFiles = (version: string, { nodes, rf }: { nodes: number; rf: number }) =>
  listWorkspaceFiles(
    createWorkspace(version, Array(nodes).fill('dc1'), [
      formatKeyspace('CREATE', 'shop', `'dc1': ${rf}`),
      clientTable,
      'CREATE TABLE shop.orders (id int PRIMARY KEY);',
    ]),
  )

/** Two nodes in dc1 and one in dc2, each a replica of the table shop.orders. */
export const createTwoSiteFiles = (version: string) =>
  listWorkspaceFiles(
    createWorkspace(
      version,
      ['dc1', 'dc1', 'dc2'],
      [
        formatKeyspace('CREATE', 'shop', "'dc1': 2, 'dc2': 1"),
        clientTable,
        'CREATE TABLE shop.orders (id int PRIMARY KEY);',
      ],
    ),
  )

/** Two nodes in dc1, each a replica of all data. */
export const createGrowingWorkspace = (version: string): PlanClusterState =>
  createWorkspace(
    version,
    ['dc1', 'dc1'],
    [
      formatKeyspace('CREATE', 'shop', "'dc1': 2"),
      clientTable,
      ...['system_auth', 'system_distributed', 'system_traces'].map(name => formatKeyspace('ALTER', name, "'dc1': 2")),
    ],
  )

/**
 * Two nodes in each of dc1 and dc2. Keyspace `archive` is only in dc2. The system keyspaces other than `system_auth`
 * keep their default replication, which blocks a decommission unless the plan changes it.
 */
export const createShrinkingWorkspace = (version: string): PlanClusterState =>
  createWorkspace(
    version,
    ['dc1', 'dc1', 'dc2', 'dc2'],
    [
      formatKeyspace('CREATE', 'shop', "'dc1': 2, 'dc2': 2"),
      formatKeyspace('CREATE', 'archive', "'dc2': 2"),
      formatKeyspace('ALTER', 'system_auth', "'dc1': 2, 'dc2': 2"),
      clientTable,
      'CREATE TABLE shop.orders (id int PRIMARY KEY);',
      'CREATE TABLE archive.orders (id int PRIMARY KEY);',
    ],
  )

/** Three nodes in dc1, at RF 2. Node db3 replicates only an eighth of the ring, and has the smallest disk. */
export const createUnevenWorkspace = (version: string): PlanClusterState =>
  createWorkspace(
    version,
    ['dc1', 'dc1', 'dc1'],
    [
      formatKeyspace('CREATE', 'shop', "'dc1': 2"),
      formatKeyspace('ALTER', 'system_distributed', "'dc1': 2"),
      clientTable,
      'CREATE TABLE shop.files (id int PRIMARY KEY, content blob);',
    ],
    'nodes: { db1: { disk: 1GiB }, db3: { disk: 100MiB } }\n',
  )

export type LabPlan = readonly [procedure: string, request: Partial<PlanRequest>]

/** The plans for `createGrowingWorkspace`, in order. */
export const growingPlans = {
  encryption: ['internode-encryption', { to: 'all' }],
  addDatacenter: ['add-datacenter', { datacenter: 'dc2', hosts: [{ name: 'db3', address: getWorkspaceAddress(3) }] }],
  login: ['login', {}],
} as const satisfies Record<string, LabPlan>

/** The plan for `createUnevenWorkspace`. */
export const unevenPlans = {
  decommission: ['decommission', { node: 'db2' }],
} as const satisfies Record<string, LabPlan>

/** The plans for `createShrinkingWorkspace`, in order. */
export const shrinkingPlans = {
  replaceNode: ['replace-node', { node: 'db2' }],
  replaceAtNewAddress: ['replace-node', { node: 'db2', to: getWorkspaceAddress(5) }],
  lowerFactor: ['change-factor', { keyspace: 'shop', datacenter: 'dc1', to: '1' }],
  removeDatacenter: ['remove-datacenter', { datacenter: 'dc2' }],
} as const satisfies Record<string, LabPlan>
