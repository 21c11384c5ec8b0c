/** A dead node whose place an empty one takes: the same tokens, copied from the others. */

import { err, ok } from '../../control-flow/result.ts'
import { noneNamed } from '../../help/unknown-name.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { type Drafts, draftsOf, whyNotWritten } from '../file-drafts.ts'
import { areSeeds } from '../leaving-nodes.ts'
import { clockWithout, conditionWithout } from '../lost-meanwhile.ts'
import { nodetool } from '../operator-commands.ts'
import type { Action, ProcedureKind, Situation, Step } from '../procedure.ts'
import { leaveSeeds } from './decommission.ts'

const flag = '-Dcassandra.replace_address_first_boot='

export const replaceNode: ProcedureKind = {
  name: 'replace-node',
  summary: 'put an empty node in the place of a dead one',
  usage: '--node db3',
  plan({ node: name }, now) {
    const { nodes } = now.cluster
    if (name === undefined) return err('replace-node needs --node NAME')
    const node = nodes.find(one => one.name === name)
    if (!node) return noneNamed('node', name, nodes)
    const address = knownValue(node.addresses.effectiveBroadcast)
    const problem = whyNotWritten(now, [node])
    if (problem !== undefined || address === undefined) return err(problem ?? `the address of ${name} is not known`)
    return ok({
      title: `Replace ${name}`,
      why: 'The new node takes over the tokens of the dead one and copies its data. Removing the dead one first moves everything twice.',
      steps: [...(areSeeds(now, [node]) ? [leaveSeeds([node])] : []), takeOver(name, address), forget(name)],
    })
  },
}

const nodeNamed = ({ cluster }: Situation, name: string) => cluster.nodes.find(node => node.name === name)

/** The file of options that is the node's own. */
const optionsOf = ({ cluster }: Situation, node: Node | undefined) =>
  node?.jvmOptions.find(({ file }) =>
    cluster.nodes.every(other => other === node || other.jvmOptions.every(theirs => theirs.file.path !== file.path)),
  )?.file.path

function withoutFlag(drafts: Drafts, path: string): string {
  return drafts
    .textOf(path)
    .split('\n')
    .filter(line => !line.trim().startsWith(flag))
    .join('\n')
}

const takeOver = (name: string, address: string): Step => ({
  do: `Start an empty ${name} in the place of the dead one`,
  promise: 'as before',
  holds: now => [
    { says: `${name} is down (DN), and its old disk is never started again`, ask: nodetool.status },
    conditionWithout(now, name, [`node:${name}`]),
    { says: 'its folders for data, commit log, hints and saved caches are empty' },
  ],
  edit(now) {
    const drafts = draftsOf(now)
    const path = optionsOf(now, nodeNamed(now, name))
    if (path !== undefined) drafts.write(path, `${withoutFlag(drafts, path).trimEnd()}\n${flag}${address}\n`)
    return drafts.texts
  },
  actions: now => [
    ...(optionsOf(now, nodeNamed(now, name)) === undefined
      ? [{ kind: 'do' as const, says: `Start it with ${flag}${address} among its Java options.` }]
      : [{ kind: 'do' as const, says: `Start Cassandra on ${name}.` }]),
    { kind: 'run', on: `${name}, until no stream is left`, command: nodetool.netstats },
    ...repairLater(now, name),
  ],
  outOfOrder: 'As a seed, or with auto_bootstrap: false, it joins without data.',
})

/** What was written after the hints stopped, only the others have. */
function repairLater(now: Situation, name: string): readonly Action[] {
  const { hintsUntil } = clockWithout(now, [`node:${name}`])
  if (hintsUntil === undefined) return []
  const on = `${name}, if the dead one was down for more than ${hintsUntil}`
  return [{ kind: 'run', on, command: 'nodetool repair -full' }]
}

const forget = (name: string): Step => ({
  do: 'Take the option away',
  promise: 'as before',
  edit(now) {
    const drafts = draftsOf(now)
    const path = optionsOf(now, nodeNamed(now, name))
    if (path !== undefined) drafts.write(path, withoutFlag(drafts, path))
    return drafts.texts
  },
  actions: () => [{ kind: 'do', says: `Start ${name} without the option from now on.` }],
  outOfOrder: 'The older option, replace_address, refuses the next start when it is left.',
})
