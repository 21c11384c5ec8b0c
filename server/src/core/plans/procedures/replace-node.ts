/**
 * Procedure: replaces a dead node with an empty one, which takes over the same tokens and streams their data from the
 * other replicas.
 */

import { err, ok } from '../../control-flow/result.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { createFileDrafts, type FileDrafts, validateNodesEditable } from '../file-drafts.ts'
import { includesSeed } from '../node-removal.ts'
import { nodetool } from '../operator-commands.ts'
import type { ClusterState, Procedure, Step, StepAction } from '../procedure.ts'
import { buildOutagePrecondition, getOutageDeadlines } from '../step-outage.ts'
import { createSeedRemovalStep } from './decommission.ts'

const replaceFlag = '-Dcassandra.replace_address_first_boot='

export const replaceNode: Procedure = {
  name: 'replace-node',
  summary: 'put an empty node in the place of a dead one',
  usage: '--node db3',
  plan({ node: name }, state) {
    const { nodes } = state.cluster
    if (name === undefined) return err('replace-node needs --node NAME')
    const node = nodes.find(candidate => candidate.name === name)
    if (!node) return createUnknownNameError('node', name, nodes)
    const address = knownValue(node.addresses.effectiveBroadcast)
    const problem = validateNodesEditable(state, [node])
    if (problem !== undefined || address === undefined) return err(problem ?? `the address of ${name} is not known`)
    return ok({
      title: `Replace ${name}`,
      rationale:
        'The new node takes over the tokens of the dead one and copies its data. Removing the dead one first moves everything twice.',
      steps: [
        ...(includesSeed(state, [node]) ? [createSeedRemovalStep([node])] : []),
        createReplaceStep(name, address),
        createRemoveFlagStep(name),
      ],
    })
  },
}

const findNode = ({ cluster }: ClusterState, name: string) => cluster.nodes.find(node => node.name === name)

/** Finds the path of a JVM options file that no other node uses. */
const findOwnOptionsPath = ({ cluster }: ClusterState, node: Node | undefined) =>
  node?.jvmOptions.find(({ file }) =>
    cluster.nodes.every(other => other === node || other.jvmOptions.every(options => options.file.path !== file.path)),
  )?.file.path

function readWithoutFlag(drafts: FileDrafts, path: string): string {
  return drafts
    .read(path)
    .split('\n')
    .filter(line => !line.trim().startsWith(replaceFlag))
    .join('\n')
}

const createReplaceStep = (name: string, address: string): Step => ({
  title: `Start an empty ${name} in the place of the dead one`,
  guarantee: 'as before',
  preconditions: state => [
    { description: `${name} is down (DN), and its old disk is never started again`, verifyWith: nodetool.status },
    buildOutagePrecondition(state, name, [`node:${name}`]),
    { description: 'its folders for data, commit log, hints and saved caches are empty' },
  ],
  edit(state) {
    const drafts = createFileDrafts(state)
    const path = findOwnOptionsPath(state, findNode(state, name))
    if (path !== undefined) drafts.write(path, `${readWithoutFlag(drafts, path).trimEnd()}\n${replaceFlag}${address}\n`)
    return drafts.contents
  },
  actions: state => [
    ...(findOwnOptionsPath(state, findNode(state, name)) === undefined
      ? [{ kind: 'do' as const, instruction: `Start it with ${replaceFlag}${address} among its Java options.` }]
      : [{ kind: 'do' as const, instruction: `Start Cassandra on ${name}.` }]),
    { kind: 'run', on: `${name}, until no stream is left`, command: nodetool.netstats },
    ...listRepairActions(state, name),
  ],
  outOfOrder: 'As a seed, or with auto_bootstrap: false, it joins without data.',
})

/**
 * Lists the repair that is needed after a long outage. Only the other replicas have the writes made after the hint
 * window ended.
 */
function listRepairActions(state: ClusterState, name: string): readonly StepAction[] {
  const { hintWindow } = getOutageDeadlines(state, [`node:${name}`])
  if (hintWindow === undefined) return []
  const on = `${name}, if the dead one was down for more than ${hintWindow}`
  return [{ kind: 'run', on, command: 'nodetool repair -full' }]
}

const createRemoveFlagStep = (name: string): Step => ({
  title: 'Take the option away',
  guarantee: 'as before',
  edit(state) {
    const drafts = createFileDrafts(state)
    const path = findOwnOptionsPath(state, findNode(state, name))
    if (path !== undefined) drafts.write(path, readWithoutFlag(drafts, path))
    return drafts.contents
  },
  actions: () => [{ kind: 'do', instruction: `Start ${name} without the option from now on.` }],
  outOfOrder: 'The older option, replace_address, refuses the next start when it is left.',
})
