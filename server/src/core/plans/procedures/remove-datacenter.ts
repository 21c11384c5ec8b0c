/** A datacenter taken out of a cluster that serves: clients first, copies next, and the nodes last. */

import { replicationBehaves } from '../../catalog/cql-replication.ts'
import { err, ok } from '../../control-flow/result.ts'
import { sentences } from '../../format/say.ts'
import { unknownNameText } from '../../help/unknown-name.ts'
import { type Drafts, draftsOf, whyNotWritten } from '../file-drafts.ts'
import { alterStatement, copiesOf, writeCopies } from '../keyspace-maps.ts'
import { areSeeds } from '../leaving-nodes.ts'
import { clientStatistics, nodetool } from '../operator-commands.ts'
import type { ProcedureKind, Situation, Step } from '../procedure.ts'
import { withoutLinks, writeClients } from '../workload-clients.ts'
import { handOver, leaveSeeds } from './decommission.ts'

export const removeDatacenter: ProcedureKind = {
  name: 'remove-datacenter',
  summary: 'take a datacenter out, without a copy or a client lost',
  usage: '--dc frankfurt',
  plan({ datacenter, to }, now) {
    const { datacenters } = now.cluster
    if (datacenter === undefined) return err('remove-datacenter needs --dc NAME')
    const names = datacenters.map(({ name }) => name as string)
    const nodes = datacenters.find(({ name }) => name === datacenter)?.nodes
    if (!nodes) return err(unknownNameText('datacenter', datacenter, names))
    const others = names.filter(name => name !== datacenter)
    const [next = undefined] = to === undefined ? others : others.filter(name => name === to)
    if (next === undefined) return err(`no datacenter is left for the clients of ${datacenter}`)
    const problem = whyNotWritten(now, nodes)
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Take the datacenter ${datacenter} out`,
      why: 'Nodes or files that go first leave a datacenter that levels still count: QUORUM waits for copies that nobody has.',
      steps: [
        moveClients(datacenter, next),
        bringOver(datacenter, next),
        keepNoCopies(datacenter),
        ...(areSeeds(now, nodes) ? [leaveSeeds(nodes)] : []),
        handOver(nodes, {
          isForced: namesEveryDatacenter(now),
          edit(drafts, there) {
            writeCopiesThere(drafts, there, datacenter, () => 0)
            withoutLinks(drafts, there, datacenter)
          },
          actions: ({ cluster }) =>
            namesEveryDatacenter(now)
              ? cluster.keyspaces.flatMap(each => (each.name === 'system_auth' ? (alterStatement(each) ?? []) : []))
              : [],
        }),
      ],
    })
  },
}

const moveClients = (datacenter: string, next: string): Step => ({
  do: `Send the clients of ${datacenter} to ${next}`,
  promise: 'as before',
  edit(now) {
    const drafts = draftsOf(now)
    writeClients(drafts, now, ({ clients, failover }) => {
      const left = clients.filter(name => name !== datacenter)
      return {
        clients: left.length > 0 || clients.length === 0 ? left : [next],
        failover: failover.filter(name => name !== datacenter),
      }
    })
    return drafts.texts
  },
  actions: ({ cluster }) => {
    const command = clientStatistics(cluster.release.line)
    const on = `each node of ${datacenter}, until only your own sessions are left`
    return [
      {
        kind: 'do',
        says: `Point clients at nodes of ${next}, and name ${next} as the local datacenter of their drivers.`,
      },
      ...(command === undefined ? [] : [{ kind: 'run' as const, on, command }]),
    ]
  },
  outOfOrder: `LOCAL_ONE and LOCAL_QUORUM fail in ${datacenter} from the moment on at which no keyspace names it.`,
})

const bringOver = (datacenter: string, next: string): Step => ({
  do: `Bring the last writes of ${datacenter} over`,
  promise: 'as before',
  actions: now =>
    keptThere(now, datacenter).map(({ name }) => ({
      kind: 'run',
      on: `each node of ${next}, one after another`,
      command: nodetool.repair(name),
    })),
  outOfOrder: `What only ${datacenter} took, hints that expired among it, is lost with its copies.`,
})

const keptThere = ({ cluster }: Situation, datacenter: string) =>
  cluster.keyspaces.filter(keyspace => (copiesOf(keyspace)?.get(datacenter) ?? 0) > 0)

/** From 4.1 on system_auth has to name every datacenter that has nodes. */
const namesEveryDatacenter = ({ cluster }: Situation) =>
  replicationBehaves('system-auth-names-every-datacenter', cluster.release.line)

/** Each keyspace with so many copies in the datacenter; those with none are not named there. */
function writeCopiesThere(
  drafts: Drafts,
  now: Situation,
  datacenter: string,
  copiesIn: (name: string) => number,
): void {
  const changed = keptThere(now, datacenter).map(keyspace => {
    const copies = [...copiesOf(keyspace)!].filter(([name]) => name !== datacenter)
    const there = copiesIn(keyspace.name)
    return [keyspace, new Map(there > 0 ? [...copies, [datacenter, there]] : copies)] as const
  })
  writeCopies(drafts, now, new Map(changed))
}

const keepNoCopies = (datacenter: string): Step => ({
  do: `Keep no copies in ${datacenter}`,
  promise: 'any one node',
  edit(now) {
    const drafts = draftsOf(now)
    writeCopiesThere(drafts, now, datacenter, name => (name === 'system_auth' && namesEveryDatacenter(now) ? 1 : 0))
    return drafts.texts
  },
  actions: now => [
    ...now.cluster.keyspaces.flatMap(keyspace => alterStatement(keyspace) ?? []),
    {
      kind: 'do',
      says: sentences(
        `Take ${datacenter} out of the maps of every other keyspace that names it, too: DESCRIBE SCHEMA tells.`,
        namesEveryDatacenter(now) && `system_auth keeps one copy there: it must name every datacenter that has nodes.`,
      ),
    },
  ],
  outOfOrder: sentences(
    `A node of ${datacenter} that leaves while keyspaces name it gives its data to the others there,`,
    'until nodetool refuses: Not enough live nodes to maintain replication factor.',
  ),
})
