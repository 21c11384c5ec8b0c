/**
 * Procedure: replaces a dead node with an empty one, which takes over the same tokens and streams their data from the
 * other replicas.
 */

import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { createPlanFileDrafts, type PlanFileDrafts, validateNodesEditable } from '../file-drafts.ts'
import { includesSeed } from '../node-removal.ts'
import { nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanStep, PlanStepAction, Procedure } from '../procedure.ts'
import { buildOutagePrecondition, getOutageDeadlines } from '../step-outage.ts'
import { createSeedRemovalStep } from './decommission.ts'

const replaceFlag = '-Dcassandra.replace_address_first_boot='

export const replaceNodeProcedure: Procedure = {
  name: 'replace-node',
  summary: 'Replace a dead node with an empty one',
  usage: '--node db3',
  plan({ node: name }, state) {
    const { nodes } = state.cluster
    if (name === undefined) return err('replace-node needs --node NAME.')
    const node = nodes.find(candidate => candidate.name === name)
    if (!node) return createUnknownNameError('node', name, nodes)
    const address = knownValue(node.addresses.effectiveBroadcast)
    const problem = validateNodesEditable(state, [node])
    if (problem !== undefined || address === undefined) return err(problem ?? `The address of node ${name} is unknown.`)
    return ok({
      title: `Replace node ${name}`,
      rationale: joinSentences(
        'The new node takes over the tokens of the dead node and streams their data from the other replicas.',
        'Removing the dead node first would move the data twice.',
      ),
      steps: [
        ...(includesSeed(state, [node]) ? [createSeedRemovalStep([node])] : []),
        createReplaceStep(name, address),
        createRemoveFlagStep(name),
      ],
    })
  },
}

const findNode = ({ cluster }: PlanClusterState, name: string) => cluster.nodes.find(node => node.name === name)

/** Finds the path of a JVM options file that no other node uses. */
const findOwnOptionsPath = ({ cluster }: PlanClusterState, node: Node | undefined) =>
  node?.jvmOptions.find(({ file }) =>
    cluster.nodes.every(other => other === node || other.jvmOptions.every(options => options.file.path !== file.path)),
  )?.file.path

function readWithoutFlag(drafts: PlanFileDrafts, path: string): string {
  return drafts
    .read(path)
    .split('\n')
    .filter(line => !line.trim().startsWith(replaceFlag))
    .join('\n')
}

const createReplaceStep = (name: string, address: string): PlanStep => ({
  title: `Start an empty node in place of ${name}`,
  guarantee: 'as before',
  preconditions: state => [
    {
      description: `Node ${name} is down (DN), and will never be started from its old disk again.`,
      verifyWith: nodetoolCommands.status,
    },
    buildOutagePrecondition(state, `node ${name}`, [`node:${name}`]),
    { description: 'On the new node, the directories for data, commit log, hints and saved caches are empty.' },
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    const path = findOwnOptionsPath(state, findNode(state, name))
    if (path !== undefined) drafts.write(path, `${readWithoutFlag(drafts, path).trimEnd()}\n${replaceFlag}${address}\n`)
    return drafts.contents
  },
  actions: state => [
    ...(findOwnOptionsPath(state, findNode(state, name)) === undefined
      ? [
          {
            kind: 'do' as const,
            instruction: `Start Cassandra on node ${name} with the JVM option ${code(replaceFlag + address)}.`,
          },
        ]
      : [{ kind: 'do' as const, instruction: `Start Cassandra on node ${name}.` }]),
    { kind: 'run', on: `node ${name}, until all streams have finished`, command: nodetoolCommands.netstats },
    ...listRepairActions(state, name),
  ],
  outOfOrder: joinSentences(
    'The new node will not start if it is in its own seed list or has `auto_bootstrap: false`.',
    'In both cases, it logs "Replacing a node without bootstrapping risks invalidating consistency guarantees".',
  ),
})

/**
 * Lists the repair that is needed after a long outage. Only the other replicas have the writes made after the hint
 * window ended. A node that replaces another at the same address gets no writes while it streams, so that time counts.
 */
function listRepairActions(state: PlanClusterState, name: string): readonly PlanStepAction[] {
  const { hintWindow } = getOutageDeadlines(state, [`node:${name}`])
  if (hintWindow === undefined) return []
  const on = `node ${name}, if more than ${hintWindow} passed between the failure and the end of streaming`
  return [{ kind: 'run', on, command: 'nodetool repair -full' }]
}

const createRemoveFlagStep = (name: string): PlanStep => ({
  title: 'Remove the replace_address_first_boot option',
  guarantee: 'as before',
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    const path = findOwnOptionsPath(state, findNode(state, name))
    if (path !== undefined) drafts.write(path, readWithoutFlag(drafts, path))
    return drafts.contents
  },
  actions: () => [
    { kind: 'do', instruction: `From now on, start node ${name} without the JVM option replace_address_first_boot.` },
  ],
  outOfOrder:
    'If you used the older option replace_address instead and leave it set, the node will fail at its next start.',
})
