/**
 * Procedure: adds a datacenter to a live cluster. The new nodes join empty, keyspaces are replicated to the datacenter,
 * its nodes are rebuilt, and only then do clients read from it.
 */

import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { createFileDrafts, writeProjectConfig, writeSetting } from '../file-drafts.ts'
import { type NewNode, validateReferenceNode, writeNodeFiles } from '../new-node-files.ts'
import { nodetool } from '../operator-commands.ts'
import type { ClusterState, PlanRequest, Procedure, Step } from '../procedure.ts'
import { buildAlterAction, findRfByDatacenter, writeReplication } from '../replication-edits.ts'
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

export const addDatacenter: Procedure = {
  name: 'add-datacenter',
  summary: 'add a datacenter, and fill it before clients read there',
  usage: '--dc madrid --new db7=10.20.3.11,r1 --new db8=10.20.3.12,r2 …',
  plan(request, state) {
    const result = resolveParameters(request, state)
    if (!result.ok) return result
    const params = result.value
    const { datacenter } = params
    return ok({
      title: `Add the datacenter ${datacenter}`,
      rationale: joinSentences(
        `${datacenter} answers reads with nothing until it is filled: nobody may read there,`,
        'and no level may count its copies, before the last node is done.',
      ),
      steps: [
        ...(state.cluster.mesh ? [createTunnelStep(state, datacenter, params)] : []),
        createStartStep(params),
        createReplicationStep(params),
        createRebuildStep(params),
        createFinalStep(params),
      ],
    })
  },
}

function resolveParameters({ datacenter, hosts }: PlanRequest, state: ClusterState): Result<PlanParameters> {
  const { cluster } = state
  if (datacenter === undefined) return err('add-datacenter needs --dc NAME')
  const existing = cluster.datacenters.find(({ name }) => name === datacenter)
  if (!existing && hosts.length === 0) return err('add-datacenter needs its nodes: --new NAME=ADDRESS,RACK for each')
  const source = findRebuildSource(cluster, datacenter)
  const reference = source === undefined ? undefined : cluster.datacenters.find(({ name }) => name === source)?.nodes[0]
  if (source === undefined || !reference) return err('no datacenter is here that the new one could be filled from')
  const exists = ({ name }: { readonly name: string }) => existing?.nodes.some(node => node.name === name) === true
  const newHosts = hosts.filter(host => !exists(host))
  const conflicting = newHosts.find(({ name, address }) =>
    cluster.nodes.some(node => node.name === name || node.knownAddresses.includes(address)),
  )
  if (conflicting) return err(`the name or address of ${conflicting.name} is that of a node already`)
  const problem = newHosts.length === 0 ? undefined : validateReferenceNode(state, reference)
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

const createStartStep = ({ datacenter, hosts, reference }: PlanParameters): Step => ({
  title: `Start the nodes of ${datacenter}`,
  guarantee: 'as before',
  isCombinable: true,
  preconditions: ({ cluster }) => [
    { description: `the new nodes reach every other one, and are reached, on storage_port ${getStoragePort(cluster)}` },
    checkReadLevels(cluster),
    { description: `drivers name their own datacenter, so that they do not turn to ${datacenter} by themselves` },
  ],
  edit(state) {
    const drafts = createFileDrafts(state)
    const newHosts = hosts.filter(({ name }) => !state.cluster.nodes.some(node => node.name === name))
    for (const host of newHosts) writeNodeFiles(drafts, state, reference, host)
    if (newHosts.length > 0) writeProjectConfig(drafts, state, ['datacenters', datacenter, 'state'], 'joining')
    return drafts.contents
  },
  actions: () => [
    {
      kind: 'do',
      instruction: msg`Start Cassandra on ${hosts}, one after another: wait until nodetool status shows each as UN.`,
    },
  ],
  outOfOrder: joinSentences(
    `From 4.0 on a keyspace that names ${datacenter} before a node of it is up is refused:`,
    'Unrecognized strategy option.',
  ),
})

const getStoragePort = ({ nodes }: Cluster) => knownValue(nodes[0]!.storagePort) ?? 7000

/** Checks the read consistency levels. A level that counts replicas in any datacenter may be met by empty replicas. */
function checkReadLevels({ keyspaces, config }: Cluster) {
  const nonLocalReads = config.workloads.filter(
    ({ keyspace, read }) =>
      read !== undefined && !read.startsWith('LOCAL_') && keyspaces.some(({ name }) => name === keyspace),
  )
  if (nonLocalReads.length === 0)
    return { description: 'clients read at LOCAL_ONE or LOCAL_QUORUM, which count no copy of another datacenter' }
  return {
    description: joinSentences(
      msg`reads at ${[...new Set(nonLocalReads.map(({ read }) => read!))]} may be answered by empty copies`,
      'once keyspaces name the datacenter: read at LOCAL_QUORUM until it is filled',
    ),
    isMet: false,
  }
}

/**
 * Computes the new replication of each keyspace. The new datacenter gets the keyspace's highest replication factor,
 * limited by its number of nodes.
 */
function computeNewReplication(
  { cluster }: ClusterState,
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

const createReplicationStep = ({ datacenter }: PlanParameters): Step => ({
  title: `Keep copies in ${datacenter}`,
  guarantee: 'any one node',
  preconditions: () => [
    { description: `every node of ${datacenter} is up: UN in the first column`, verifyWith: nodetool.status },
    { description: 'all nodes agree on one schema version', verifyWith: nodetool.describeCluster },
  ],
  edit(state) {
    const drafts = createFileDrafts(state)
    writeReplication(drafts, state, computeNewReplication(state, datacenter))
    return drafts.contents
  },
  actions({ cluster }) {
    const replicated = cluster.keyspaces.filter(keyspace => (findRfByDatacenter(keyspace)?.get(datacenter) ?? 0) > 0)
    const missing = replicatedSystemKeyspaces.filter(name => !replicated.some(keyspace => keyspace.name === name))
    return [
      ...replicated.flatMap(keyspace => buildAlterAction(keyspace) ?? []),
      ...(missing.length === 0
        ? []
        : [
            {
              kind: 'do' as const,
              instruction: `Name ${datacenter} in ${formatList(missing)}, too: which map they have now, DESCRIBE KEYSPACE tells.`,
            },
          ]),
    ]
  },
  outOfOrder: `nodetool rebuild copies only what a keyspace keeps in ${datacenter}: before this step, nothing.`,
})

const createRebuildStep = ({ datacenter, source }: PlanParameters): Step => ({
  title: `Fill ${datacenter} from ${source}`,
  guarantee: 'as before',
  preconditions: () => [{ description: `nobody reads in ${datacenter}` }],
  edit(state) {
    const drafts = createFileDrafts(state)
    writeProjectConfig(drafts, state, ['datacenters', datacenter, 'state'], undefined)
    return drafts.contents
  },
  actions: () => [
    { kind: 'run', on: `each node of ${datacenter}`, command: nodetool.rebuildFrom(source) },
    { kind: 'run', on: `each node of ${datacenter}, until no stream is left`, command: nodetool.netstats },
    { kind: 'do', instruction: `Now clients may read and write in ${datacenter}.` },
  ],
  outOfOrder: `Clients that read in ${datacenter} before it has ended get nothing for what was written before.`,
})

const createFinalStep = ({ datacenter }: PlanParameters): Step => ({
  title: `Let ${datacenter} have seeds, and let its next nodes copy their data`,
  guarantee: 'as before',
  edit(state) {
    const drafts = createFileDrafts(state)
    const nodes = state.cluster.datacenters.find(({ name }) => name === datacenter)?.nodes ?? []
    writeSetting(drafts, nodes, ['auto_bootstrap'], undefined)
    const addresses = new Set(nodes.flatMap(({ knownAddresses }) => knownAddresses))
    writeSeeds(drafts, state, seeds =>
      seeds.some(seed => addresses.has(seed)) ? seeds : [...seeds, ...chooseSeeds(nodes)],
    )
    return drafts.contents
  },
  actions: buildSeedReloadActions,
  outOfOrder: joinSentences(
    `A node that joins ${datacenter} later with auto_bootstrap: false copies nothing,`,
    'and answers reads with nothing.',
  ),
})
