/**
 * A datacenter added to a cluster that serves: its nodes join empty, keyspaces name it, it is filled, and only then
 * clients read there.
 */

import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { declare, draftsOf, writeSetting } from '../file-drafts.ts'
import { alterStatement, copiesOf, writeCopies } from '../keyspace-maps.ts'
import { type NewNode, whyNotCopied, writeNodeFiles } from '../new-host-files.ts'
import { nodetool } from '../operator-commands.ts'
import type { PlanRequest, ProcedureKind, Situation, Step } from '../procedure.ts'
import { seedsAmong, takeUpSeeds, writeSeeds } from '../seed-lists.ts'
import { openTunnels } from './add-site.ts'

/** What the plan is about, once names are checked. */
interface Aim {
  readonly datacenter: string
  /** Those that are to come: of a plan that is half done, what is left of them. */
  readonly hosts: readonly NewNode[]
  readonly like: Node
  /** The datacenter that the new one is filled from. */
  readonly source: string
}

export const addDatacenter: ProcedureKind = {
  name: 'add-datacenter',
  summary: 'add a datacenter, and fill it before clients read there',
  usage: '--dc madrid --new db7=10.20.3.11,r1 --new db8=10.20.3.12,r2 …',
  plan(request, now) {
    const result = aimOf(request, now)
    if (!result.ok) return result
    const aim = result.value
    const { datacenter } = aim
    return ok({
      title: `Add the datacenter ${datacenter}`,
      why: sentences(
        `${datacenter} answers reads with nothing until it is filled: nobody may read there,`,
        'and no level may count its copies, before the last node is done.',
      ),
      steps: [
        ...(now.cluster.mesh ? [openTunnels(now, datacenter, aim)] : []),
        startNodes(aim),
        nameInKeyspaces(aim),
        fill(aim),
        makeOrdinary(aim),
      ],
    })
  },
}

function aimOf({ datacenter, hosts }: PlanRequest, now: Situation): Result<Aim> {
  const { cluster } = now
  if (datacenter === undefined) return err('add-datacenter needs --dc NAME')
  const there = cluster.datacenters.find(({ name }) => name === datacenter)
  if (!there && hosts.length === 0) return err('add-datacenter needs its nodes: --new NAME=ADDRESS,RACK for each')
  const source = fullest(cluster, datacenter)
  const like = source === undefined ? undefined : cluster.datacenters.find(({ name }) => name === source)?.nodes[0]
  if (source === undefined || !like) return err('no datacenter is here that the new one could be filled from')
  const isThere = ({ name }: { readonly name: string }) => there?.nodes.some(node => node.name === name) === true
  const coming = hosts.filter(host => !isThere(host))
  const taken = coming.find(({ name, address }) =>
    cluster.nodes.some(node => node.name === name || node.knownAs.includes(address)),
  )
  if (taken) return err(`the name or address of ${taken.name} is that of a node already`)
  const problem = coming.length === 0 ? undefined : whyNotCopied(now, like)
  if (problem !== undefined) return err(problem)
  return ok({
    datacenter,
    source,
    like,
    hosts: coming.map((host, at) => ({ ...host, datacenter, rack: host.rack ?? `r${at + 1}`, bootstraps: false })),
  })
}

/** The datacenter that has copies of most keyspaces. */
function fullest(cluster: Cluster, besides: string): string | undefined {
  const heldBy = (name: string) => cluster.keyspaces.filter(each => (copiesOf(each)?.get(name) ?? 0) > 0).length
  const names = cluster.datacenters.flatMap(({ name, nodes }) => (name !== besides && nodes.length > 0 ? [name] : []))
  return names.sort((a, b) => heldBy(b) - heldBy(a))[0]
}

const startNodes = ({ datacenter, hosts, like }: Aim): Step => ({
  do: `Start the nodes of ${datacenter}`,
  promise: 'as before',
  isPart: true,
  holds: ({ cluster }) => [
    { says: `the new nodes reach every other one, and are reached, on storage_port ${portOf(cluster)}` },
    levelsThatCountAnywhere(cluster),
    { says: `drivers name their own datacenter, so that they do not turn to ${datacenter} by themselves` },
  ],
  edit(now) {
    const drafts = draftsOf(now)
    const coming = hosts.filter(({ name }) => !now.cluster.nodes.some(node => node.name === name))
    for (const host of coming) writeNodeFiles(drafts, now, like, host)
    if (coming.length > 0) declare(drafts, now, ['datacenters', datacenter, 'state'], 'joining')
    return drafts.texts
  },
  actions: () => [
    {
      kind: 'do',
      says: say`Start Cassandra on ${hosts}, one after another: wait until nodetool status shows each as UN.`,
    },
  ],
  outOfOrder: sentences(
    `From 4.0 on a keyspace that names ${datacenter} before a node of it is up is refused:`,
    'Unrecognized strategy option.',
  ),
})

const portOf = ({ nodes }: Cluster) => knownValue(nodes[0]!.storagePort) ?? 7000

/** Levels that count copies anywhere may be met by empty ones. */
function levelsThatCountAnywhere({ keyspaces, declared }: Cluster) {
  const counted = declared.workloads.filter(
    ({ keyspace, read }) =>
      read !== undefined && !read.startsWith('LOCAL_') && keyspaces.some(({ name }) => name === keyspace),
  )
  if (counted.length === 0)
    return { says: 'clients read at LOCAL_ONE or LOCAL_QUORUM, which count no copy of another datacenter' }
  return {
    says: sentences(
      say`reads at ${[...new Set(counted.map(({ read }) => read!))]} may be answered by empty copies`,
      'once keyspaces name the datacenter: read at LOCAL_QUORUM until it is filled',
    ),
    holds: false,
  }
}

/** Keyspaces that get copies there, and how many: as many as where most are. */
function wantedCopies({ cluster }: Situation, datacenter: string): ReadonlyMap<Keyspace, ReadonlyMap<string, number>> {
  const size = cluster.datacenters.find(({ name }) => name === datacenter)?.nodes.length ?? 0
  return new Map(
    cluster.keyspaces.flatMap(keyspace => {
      const copies = copiesOf(keyspace)
      if (!copies || copies.size === 0 || (copies.get(datacenter) ?? 0) > 0) return []
      const most = Math.max(...copies.values())
      return [[keyspace, new Map([...copies, [datacenter, size === 0 ? most : Math.min(size, most)]])] as const]
    }),
  )
}

const nameInKeyspaces = ({ datacenter }: Aim): Step => ({
  do: `Keep copies in ${datacenter}`,
  promise: 'any one node',
  holds: () => [
    { says: `every node of ${datacenter} is up: UN in the first column`, ask: nodetool.status },
    { says: 'all nodes agree on one schema version', ask: nodetool.describeCluster },
  ],
  edit(now) {
    const drafts = draftsOf(now)
    writeCopies(drafts, now, wantedCopies(now, datacenter))
    return drafts.texts
  },
  actions({ cluster }) {
    const named = cluster.keyspaces.filter(keyspace => (copiesOf(keyspace)?.get(datacenter) ?? 0) > 0)
    const missing = replicatedSystemKeyspaces.filter(name => !named.some(keyspace => keyspace.name === name))
    return [
      ...named.flatMap(keyspace => alterStatement(keyspace) ?? []),
      ...(missing.length === 0
        ? []
        : [
            {
              kind: 'do' as const,
              says: `Name ${datacenter} in ${list(missing)}, too: which map they have now, DESCRIBE KEYSPACE tells.`,
            },
          ]),
    ]
  },
  outOfOrder: `nodetool rebuild copies only what a keyspace keeps in ${datacenter}: before this step, nothing.`,
})

const fill = ({ datacenter, source }: Aim): Step => ({
  do: `Fill ${datacenter} from ${source}`,
  promise: 'as before',
  holds: () => [{ says: `nobody reads in ${datacenter}` }],
  edit(now) {
    const drafts = draftsOf(now)
    declare(drafts, now, ['datacenters', datacenter, 'state'], undefined)
    return drafts.texts
  },
  actions: () => [
    { kind: 'run', on: `each node of ${datacenter}`, command: nodetool.rebuildFrom(source) },
    { kind: 'run', on: `each node of ${datacenter}, until no stream is left`, command: nodetool.netstats },
    { kind: 'do', says: `Now clients may read and write in ${datacenter}.` },
  ],
  outOfOrder: `Clients that read in ${datacenter} before it has ended get nothing for what was written before.`,
})

const makeOrdinary = ({ datacenter }: Aim): Step => ({
  do: `Let ${datacenter} have seeds, and let its next nodes copy their data`,
  promise: 'as before',
  edit(now) {
    const drafts = draftsOf(now)
    const nodes = now.cluster.datacenters.find(({ name }) => name === datacenter)?.nodes ?? []
    writeSetting(drafts, nodes, ['auto_bootstrap'], undefined)
    const known = new Set(nodes.flatMap(({ knownAs }) => knownAs))
    writeSeeds(drafts, now, seeds => (seeds.some(seed => known.has(seed)) ? seeds : [...seeds, ...seedsAmong(nodes)]))
    return drafts.texts
  },
  actions: takeUpSeeds,
  outOfOrder: sentences(
    `A node that joins ${datacenter} later with auto_bootstrap: false copies nothing,`,
    'and answers reads with nothing.',
  ),
})
