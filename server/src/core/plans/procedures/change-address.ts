/** A node that moves to another address, with its data: it is the same node for the others. */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { addressAt } from '../../editor/rename/address.ts'
import { noneNamed } from '../../help/unknown-name.ts'
import { knownValue } from '../../source/fact.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import { draftsOf, whyNotWritten } from '../file-drafts.ts'
import { conditionWithout, owedAfter } from '../lost-meanwhile.ts'
import { nodetool, reloadSeeds } from '../operator-commands.ts'
import type { Action, ProcedureKind, Situation, Step } from '../procedure.ts'
import { restartOf } from '../rolling-restart.ts'
import { syncTunnels } from '../sync-tunnels.ts'

export const changeAddress: ProcedureKind = {
  name: 'change-address',
  summary: 'give a node another address',
  usage: '--node db3 --to 10.20.1.33',
  plan({ node: name, to }, now) {
    const { nodes } = now.cluster
    if (name === undefined || to === undefined) return err('change-address needs --node NAME and --to ADDRESS')
    const node = nodes.find(one => one.name === name)
    if (!node) return noneNamed('node', name, nodes)
    const problem = whyNotWritten(now, [node])
    if (problem !== undefined) return err(problem)
    if (knownValue(node.addresses.effectiveBroadcast) === to) return err(`${name} has the address ${to} already`)
    const edits = editsFor(now, name, to)
    if (!edits.ok) return edits
    return ok({
      title: `Move ${name} to ${to}`,
      why: 'The others know a node by its host id, and take up its new address when it starts. Who starts meanwhile asks the seeds.',
      steps: [move(name, to)],
    })
  },
}

/** Edits that replace the node's current address everywhere. */
function editsFor(now: Situation, name: string, to: string): Result<readonly TextEdit[]> {
  const node = now.cluster.nodes.find(one => one.name === name)
  const span = node?.addresses.effectiveBroadcast.kind === 'known' ? node.addresses.effectiveBroadcast.span : undefined
  const here = span && addressAt(now.snapshot, span.file.path, span.start)
  if (!here) return err(`no file tells the address of ${name}`)
  return here.ok ? here.value.rename(to) : here
}

const move = (name: string, to: string): Step => ({
  do: `Restart ${name} as ${to}`,
  promise: 'as before',
  holds: now => [
    { says: 'every node is up: UN in the first column', ask: nodetool.status },
    conditionWithout(now, name, [`node:${name}`]),
  ],
  edit(now) {
    const drafts = draftsOf(now)
    const edits = editsFor(now, name, to)
    if (edits.ok)
      for (const file of new Set(edits.value.map(({ at }) => at.file)))
        drafts.write(file.path, applyEdits(file, edits.value))
    return drafts.texts
  },
  actions: now => [
    ...syncTunnels(now.cluster.mesh?.ends ?? [], 'each host, while the node is stopped'),
    ...restartOf(
      now,
      now.cluster.nodes.filter(node => node.name === name),
    ),
    ...readSeedsAgain(now),
    ...owedAfter(now, [`node:${name}`]),
  ],
  outOfOrder:
    'A list of seeds that still has the old address alone keeps the node from starting: Unable to gossip with any peers.',
})

/** The others go on with the old list until they are told; before 4.0 until their next start. */
function readSeedsAgain({ cluster: { nodes, name } }: Situation): readonly Action[] {
  const command = reloadSeeds(nodes[0]!.release.line)
  return command === undefined ? [] : [{ kind: 'run', on: `each node of ${name}`, command }]
}
