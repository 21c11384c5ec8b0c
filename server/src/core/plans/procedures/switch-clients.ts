/** Clients that go to another datacenter for a while, and back without missing what was written meanwhile. */

import { isSince } from '../../catalog/release.ts'
import { err, ok } from '../../control-flow/result.ts'
import { unknownNameText } from '../../help/unknown-name.ts'
import type { DeclaredWorkload } from '../../model/project-config/declared.ts'
import { draftsOf } from '../file-drafts.ts'
import { copiesOf } from '../keyspace-maps.ts'
import { clockWithout, conditionWithout, owedAfter } from '../lost-meanwhile.ts'
import { nodetool } from '../operator-commands.ts'
import type { Action, Condition, ProcedureKind, Situation, Step } from '../procedure.ts'
import { writeClients } from '../workload-clients.ts'

export const switchClients: ProcedureKind = {
  name: 'switch-clients',
  summary: 'send clients to another datacenter, and back',
  usage: '--dc amsterdam --to frankfurt',
  plan({ datacenter: from, to }, now) {
    const names = now.cluster.datacenters.map(({ name }) => name as string)
    if (from === undefined || to === undefined) return err('switch-clients needs --dc NAME and --to NAME')
    const unknown = [from, to].find(name => !names.includes(name))
    if (unknown !== undefined) return err(unknownNameText('datacenter', unknown, names))
    if (from === to) return err(`the clients are in ${from} already`)
    return ok({
      title: `Send the clients of ${from} to ${to}, and back`,
      why: `${to} may not have the last writes of ${from} yet, and ${from} misses what is written while it is down.`,
      steps: [away(from, to), work(from), back(from, now.cluster.declared.workloads)],
    })
  },
}

const away = (from: string, to: string): Step => ({
  do: `Send clients to ${to}`,
  promise: 'as before',
  holds: now => [holdsCopies(now, from, to)],
  edit(now) {
    const drafts = draftsOf(now)
    writeClients(drafts, now, ({ clients, failover }) => ({
      clients: clients.includes(from) ? [...new Set(clients.map(name => (name === from ? to : name)))] : clients,
      failover,
    }))
    return drafts.texts
  },
  actions: () => [
    { kind: 'do', says: `Name ${to} as the local datacenter of the drivers, and its nodes as contact points.` },
    { kind: 'do', says: `Reads in ${to} may miss the last writes of ${from} until they have arrived.` },
  ],
  outOfOrder: `What happens to ${from} before is noticed by its clients.`,
})

const work = (from: string): Step => ({
  do: `Do what is to be done in ${from}`,
  promise: 'as before',
  holds: now => [conditionWithout(now, from, [`dc:${from}`])],
  actions: now => owedAfter(now, [`dc:${from}`]),
  outOfOrder: `Clients that are still in ${from} lose it.`,
})

/** LOCAL_ONE and LOCAL_QUORUM need copies where the clients are. */
function holdsCopies({ cluster }: Situation, from: string, to: string): Condition {
  const missing = cluster.keyspaces.filter(keyspace => {
    const copies = copiesOf(keyspace)
    return copies !== undefined && (copies.get(from) ?? 0) > 0 && (copies.get(to) ?? 0) === 0
  })
  return missing.length === 0
    ? { says: `${to} has copies of everything that ${from} has`, holds: true }
    : { says: `${to} has no copies of ${missing.map(({ name }) => name).join(', ')}`, holds: false }
}

/** `before`: where the clients were. */
const back = (from: string, before: readonly DeclaredWorkload[]): Step => ({
  do: `Send clients back to ${from}`,
  promise: 'as before',
  holds: now => [
    { says: `every node of ${from} is up: UN in the first column`, ask: nodetool.status },
    ...missedWrites(now, from),
  ],
  edit(now) {
    const drafts = draftsOf(now)
    writeClients(drafts, now, (workload, at) => before[at] ?? workload)
    return drafts.texts
  },
  actions: (): readonly Action[] => [
    { kind: 'do', says: `Name ${from} as the local datacenter of the drivers again.` },
  ],
  outOfOrder: `Clients that go back too early read in ${from} what was true when it went down.`,
})

/** By how long it was away: hints, a repair, or a start from nothing. */
function missedWrites(now: Situation, from: string): readonly Condition[] {
  const { hintsUntil, tombstonesUntil } = clockWithout(now, [`dc:${from}`])
  const pending = isSince(now.cluster.release.line, '4.1') ? { ask: 'nodetool listpendinghints' } : {}
  return [
    ...(hintsUntil === undefined
      ? []
      : [{ says: `away for less than ${hintsUntil}: the others have sent it their hints`, ...pending }]),
    { says: `away for longer: each node of ${from} is repaired`, ask: 'nodetool repair -full' },
    ...(tombstonesUntil === undefined
      ? []
      : [
          {
            says: `away for more than ${tombstonesUntil}: it was filled anew from nothing, else deleted rows return`,
          },
        ]),
  ]
}
