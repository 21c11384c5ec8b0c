/** More or fewer copies of a keyspace: up one by one, each filled before the next; down at once. */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { sentences } from '../../format/say.ts'
import { noneNamed, unknownNameText } from '../../help/unknown-name.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { draftsOf } from '../file-drafts.ts'
import { alterStatement, copiesOf, writeCopies } from '../keyspace-maps.ts'
import { nodetool } from '../operator-commands.ts'
import type { PlanRequest, ProcedureKind, Situation, Step } from '../procedure.ts'

interface Aim {
  readonly keyspace: string
  readonly datacenter: string
  readonly copies: number
}

export const changeFactor: ProcedureKind = {
  name: 'change-factor',
  summary: 'raise or lower the number of copies of a keyspace',
  usage: '--keyspace shop --dc amsterdam --to 5',
  plan(request, now) {
    const result = aimOf(request, now)
    if (!result.ok) return result
    const { aim, from } = result.value
    const { keyspace, datacenter, copies } = aim
    const title = `Keep ${copies} instead of ${from} copies of ${keyspace} in ${datacenter}`
    if (copies < from)
      return ok({
        title,
        why: 'What is no longer a copy stays on the disks until it is cleaned up.',
        steps: [lower(aim)],
      })
    const why = 'A new copy is empty until it is repaired. One at a time, the full ones still outvote it.'
    return ok({
      title,
      why,
      steps: Array.from({ length: copies - from }, (_, at) => raise({ ...aim, copies: from + at + 1 })),
    })
  },
}

function aimOf(
  { keyspace, datacenter, to }: PlanRequest,
  { cluster }: Situation,
): Result<{ readonly aim: Aim; readonly from: number }> {
  if (keyspace === undefined || to === undefined) return err('change-factor needs --keyspace NAME and --to COPIES')
  const found = cluster.keyspaces.find(({ name }) => name === keyspace)
  if (!found) return noneNamed('keyspace', keyspace, cluster.keyspaces)
  const held = copiesOf(found)
  if (!held) return err(`${keyspace} has no number of copies for each datacenter: use NetworkTopologyStrategy first`)
  const name = datacenter ?? (held.size === 1 ? [...held.keys()][0] : undefined)
  const from = name === undefined ? undefined : held.get(name)
  if (name === undefined || from === undefined) return err(unknownNameText('datacenter', name ?? '', held.keys()))
  const copies = Number(to)
  if (!/^[1-9]\d{0,2}$/.test(to)) return err(`--to takes a number of copies, not "${to}"`)
  if (copies === from) return err(`${keyspace} has ${from} copies in ${name} already`)
  return ok({ aim: { keyspace, datacenter: name, copies }, from })
}

function edit({ keyspace, datacenter, copies }: Aim, now: Situation) {
  const drafts = draftsOf(now)
  const found = named(now, keyspace)
  const held = found && copiesOf(found)
  if (found && held && held.get(datacenter) !== copies)
    writeCopies(drafts, now, new Map([[found, new Map([...held, [datacenter, copies]])]]))
  return drafts.texts
}

const named = ({ cluster }: Situation, name: string): Keyspace | undefined =>
  cluster.keyspaces.find(keyspace => keyspace.name === name)

const alter = (now: Situation, name: string) => {
  const keyspace = named(now, name)
  return (keyspace && alterStatement(keyspace)) ?? []
}

const raise = (aim: Aim): Step => ({
  do: `Keep ${aim.copies} copies of ${aim.keyspace} in ${aim.datacenter}`,
  promise: 'any one node',
  holds({ cluster }) {
    const size = cluster.datacenters.find(({ name }) => name === aim.datacenter)?.nodes.length ?? 0
    return [
      { says: `${aim.datacenter} has a node for each copy: ${size} for ${aim.copies}`, holds: size >= aim.copies },
      { says: 'no node joins, leaves or moves', ask: nodetool.status },
    ]
  },
  edit: now => edit(aim, now),
  actions: now => [
    ...[alter(now, aim.keyspace)].flat(),
    { kind: 'run', on: `each node of ${aim.datacenter}, one after another`, command: nodetool.repair(aim.keyspace) },
  ],
  outOfOrder: sentences(
    'Until the repair has ended, reads may miss what only the older copies have.',
    'Two new copies at once may make up a quorum that has nothing.',
  ),
})

const lower = (aim: Aim): Step => ({
  do: `Keep ${aim.copies} [copy|copies] of ${aim.keyspace} in ${aim.datacenter}`.replace(
    '[copy|copies]',
    aim.copies === 1 ? 'copy' : 'copies',
  ),
  promise: 'any one node',
  holds: () => [{ says: 'no node joins, leaves or moves', ask: nodetool.status }],
  edit: now => edit(aim, now),
  actions: now => [
    ...[alter(now, aim.keyspace)].flat(),
    { kind: 'run', on: `each node of ${aim.datacenter}, one after another`, command: nodetool.cleanup },
  ],
  outOfOrder: 'Without the cleanup the disks stay as full as they are.',
})
