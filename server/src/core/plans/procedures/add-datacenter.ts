/**
 * Procedure: adds a datacenter to a live cluster. The new nodes join empty, keyspaces are replicated to the datacenter,
 * its nodes are rebuilt, and only then do clients read from it.
 */

import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { createPlanFileDrafts, draftSettingEdit, writeProjectConfig } from '../file-drafts.ts'
import { draftNewNodeFiles, type NewNode, validateNodeCopyable } from '../new-node-files.ts'
import { nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanRequest, PlanStep, Procedure } from '../procedure.ts'
import { buildAlterKeyspaceAction, findRfByDatacenter, writeReplicationFactors } from '../replication-edits.ts'
import { buildSeedReloadActions, chooseSeeds, writeSeeds } from '../seed-lists.ts'
import { createTunnelStep } from './add-site.ts'

/** The validated parameters of the plan. */
interface PlanParameters {
  readonly datacenter: string
  /** The nodes to add. If the plan is partly done, only those that do not exist yet. */
  readonly hosts: readonly NewNode[]
  readonly reference: Node
  /** The datacenter that the new one is rebuilt from. */
  readonly source: string
}

export const addDatacenterProcedure: Procedure = {
  name: 'add-datacenter',
  summary: 'Add a datacenter and stream the existing data to it',
  usage: '--dc madrid --new db7=10.20.3.11,r1 --new db8=10.20.3.12,r2 …',
  plan(request, state) {
    const result = resolveParameters(request, state)
    if (!result.ok) return result
    const params = result.value
    const { datacenter } = params
    return ok({
      title: `Add datacenter ${datacenter}`,
      rationale: joinSentences(
        `Datacenter ${datacenter} has none of the existing data until it is rebuilt.`,
        'Until all of its nodes are rebuilt, clients must not read from it,',
        'and its replicas must not count toward the consistency level of any read.',
      ),
      steps: [
        ...(state.cluster.mesh ? [createTunnelStep(state, `datacenter ${datacenter}`, params)] : []),
        createStartStep(params),
        createReplicationStep(params),
        createRebuildStep(params),
        createFinalStep(params),
      ],
    })
  },
}

function resolveParameters({ datacenter, hosts }: PlanRequest, state: PlanClusterState): Result<PlanParameters> {
  const { cluster } = state
  if (datacenter === undefined) return err('add-datacenter needs --dc NAME.')
  const existing = cluster.datacenters.find(({ name }) => name === datacenter)
  if (!existing && hosts.length === 0) return err('add-datacenter needs --new NAME=ADDRESS,RACK for each node.')
  const source = findRebuildSource(cluster, datacenter)
  const reference = source === undefined ? undefined : cluster.datacenters.find(({ name }) => name === source)?.nodes[0]
  if (source === undefined || !reference) return err('There is no existing datacenter to rebuild the new one from.')
  const exists = ({ name }: { readonly name: string }) => existing?.nodes.some(node => node.name === name) === true
  const newHosts = hosts.filter(host => !exists(host))
  const conflicting = newHosts.find(({ name, address }) =>
    cluster.nodes.some(node => node.name === name || node.knownAddresses.includes(address)),
  )
  if (conflicting) return err(`Another node already has the name or address of the new node ${conflicting.name}.`)
  const problem = newHosts.length === 0 ? undefined : validateNodeCopyable(state, reference)
  if (problem !== undefined) return err(problem)
  return ok({
    datacenter,
    source,
    reference,
    hosts: newHosts.map((host, index) => ({
      ...host,
      datacenter,
      rack: host.rack ?? `r${index + 1}`,
      bootstraps: false,
    })),
  })
}

/** Finds the datacenter that has replicas of the most keyspaces. */
function findRebuildSource(cluster: Cluster, excluded: string): string | undefined {
  const countKeyspaces = (name: string) =>
    cluster.keyspaces.filter(keyspace => (findRfByDatacenter(keyspace)?.get(name) ?? 0) > 0).length
  const names = cluster.datacenters.flatMap(({ name, nodes }) => (name !== excluded && nodes.length > 0 ? [name] : []))
  return names.sort((a, b) => countKeyspaces(b) - countKeyspaces(a))[0]
}

const createStartStep = ({ datacenter, hosts, reference }: PlanParameters): PlanStep => ({
  title: `Start the nodes of datacenter ${datacenter}`,
  guarantee: 'as before',
  isCombinable: true,
  preconditions: ({ cluster }) => [
    {
      description: `The new nodes and all other nodes can reach each other on storage_port ${getStoragePort(cluster)}.`,
    },
    checkReadLevels(cluster),
    { description: `Every driver has its local datacenter set, so that it will not start using ${datacenter}.` },
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    const newHosts = hosts.filter(({ name }) => !state.cluster.nodes.some(node => node.name === name))
    for (const host of newHosts) draftNewNodeFiles(drafts, state, reference, host)
    if (newHosts.length > 0) writeProjectConfig(drafts, state, ['datacenters', datacenter, 'state'], 'joining')
    return drafts.contents
  },
  actions: () => [
    {
      kind: 'do',
      instruction: joinSentences(
        msg`Start Cassandra on [node|nodes] ${hosts}${hosts.length > 1 && ', one at a time'}.`,
        'After each start, wait until `nodetool status` shows the node as UN.',
      ),
    },
  ],
  outOfOrder: joinSentences(
    `In 4.0 and later, you cannot add datacenter ${datacenter} to a keyspace before one of its nodes is up.`,
    'The statement fails with "Unrecognized strategy option".',
  ),
})

const getStoragePort = ({ nodes }: Cluster) => knownValue(nodes[0]!.storagePort) ?? 7000

/** Checks the read consistency levels. A level that counts replicas in any datacenter may be met by empty replicas. */
function checkReadLevels({ keyspaces, config }: Cluster) {
  const nonLocalReads = config.workloads.filter(
    ({ keyspace, read }) =>
      read !== undefined && !read.startsWith('LOCAL_') && keyspaces.some(({ name }) => name === keyspace),
  )
  const description = 'Clients must read at LOCAL_ONE or LOCAL_QUORUM, which use only local replicas.'
  if (nonLocalReads.length === 0) return { description }
  return {
    description: joinSentences(
      description,
      msg`Reads at ${[...new Set(nonLocalReads.map(({ read }) => read!))]} may be answered by the new, empty replicas.`,
      'Use LOCAL_QUORUM until the rebuild is done.',
    ),
    isMet: false,
  }
}

/**
 * Computes the new replication of each keyspace. The new datacenter gets the keyspace's highest replication factor,
 * limited by its number of nodes.
 */
function computeNewReplication(
  { cluster }: PlanClusterState,
  datacenter: string,
): ReadonlyMap<Keyspace, ReadonlyMap<string, number>> {
  const nodeCount = cluster.datacenters.find(({ name }) => name === datacenter)?.nodes.length ?? 0
  return new Map(
    cluster.keyspaces.flatMap(keyspace => {
      const factors = findRfByDatacenter(keyspace)
      if (!factors || factors.size === 0 || (factors.get(datacenter) ?? 0) > 0) return []
      const maxRf = Math.max(...factors.values())
      return [
        [keyspace, new Map([...factors, [datacenter, nodeCount === 0 ? maxRf : Math.min(nodeCount, maxRf)]])] as const,
      ]
    }),
  )
}

const createReplicationStep = ({ datacenter }: PlanParameters): PlanStep => ({
  title: `Replicate the keyspaces to datacenter ${datacenter}`,
  guarantee: 'any one node',
  preconditions: () => [
    { description: `Every node of datacenter ${datacenter} is up (UN).`, verifyWith: nodetoolCommands.status },
    { description: 'All nodes have the same schema version.', verifyWith: nodetoolCommands.describeCluster },
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeReplicationFactors(drafts, state, computeNewReplication(state, datacenter))
    return drafts.contents
  },
  actions({ cluster }) {
    const replicated = cluster.keyspaces.filter(keyspace => (findRfByDatacenter(keyspace)?.get(datacenter) ?? 0) > 0)
    const missing = replicatedSystemKeyspaces.filter(name => !replicated.some(keyspace => keyspace.name === name))
    return [
      ...replicated.flatMap(keyspace => buildAlterKeyspaceAction(keyspace) ?? []),
      ...(missing.length === 0
        ? []
        : [
            {
              kind: 'do' as const,
              instruction: joinSentences(
                msg`Also add datacenter ${datacenter} to the replication of [keyspace|keyspaces] ${missing.map(code)}.`,
                '`DESCRIBE KEYSPACE` shows the current replication.',
              ),
            },
          ]),
    ]
  },
  outOfOrder: joinSentences(
    'Before this step, `nodetool rebuild` streams nothing,',
    `because no keyspace has replicas in datacenter ${datacenter}.`,
  ),
})

const createRebuildStep = ({ datacenter, source }: PlanParameters): PlanStep => ({
  title: `Rebuild datacenter ${datacenter} from ${source}`,
  guarantee: 'as before',
  preconditions: () => [{ description: `No client reads from datacenter ${datacenter}.` }],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeProjectConfig(drafts, state, ['datacenters', datacenter, 'state'], undefined)
    return drafts.contents
  },
  actions: () => [
    { kind: 'run', on: `each node of datacenter ${datacenter}`, command: nodetoolCommands.rebuildFrom(source) },
    {
      kind: 'run',
      on: `each node of datacenter ${datacenter}, until all streams have finished`,
      command: nodetoolCommands.netstats,
    },
    { kind: 'do', instruction: `After that, you can send clients to datacenter ${datacenter}.` },
  ],
  outOfOrder: `Clients that read from datacenter ${datacenter} before the rebuild is done will miss existing data.`,
})

const createFinalStep = ({ datacenter }: PlanParameters): PlanStep => ({
  title: `Add seeds in datacenter ${datacenter} and remove auto_bootstrap: false`,
  guarantee: 'as before',
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    const nodes = state.cluster.datacenters.find(({ name }) => name === datacenter)?.nodes ?? []
    draftSettingEdit(drafts, nodes, ['auto_bootstrap'], undefined)
    const addresses = new Set(nodes.flatMap(({ knownAddresses }) => knownAddresses))
    writeSeeds(drafts, state, seeds =>
      seeds.some(seed => addresses.has(seed)) ? seeds : [...seeds, ...chooseSeeds(nodes)],
    )
    return drafts.contents
  },
  actions: buildSeedReloadActions,
  outOfOrder: joinSentences(
    `A node that joins datacenter ${datacenter} later with ${code('auto_bootstrap: false')} streams no data.`,
    'It will answer reads without having the data.',
  ),
})
