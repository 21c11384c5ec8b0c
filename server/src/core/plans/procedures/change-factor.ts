/**
 * Procedure: changes the replication factor of a keyspace. It is raised by one replica at a time, with a repair after
 * each, and lowered in a single step.
 */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { createUnknownNameError, formatUnknownName } from '../../help/unknown-name.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { createPlanFileDrafts } from '../file-drafts.ts'
import { nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanRequest, PlanStep, Procedure } from '../procedure.ts'
import { buildAlterKeyspaceAction, findRfByDatacenter, writeReplicationFactors } from '../replication-edits.ts'

interface PlanParameters {
  readonly keyspace: string
  readonly datacenter: string
  readonly rf: number
}

export const changeRfProcedure: Procedure = {
  name: 'change-factor',
  summary: 'Raise or lower the replication factor of a keyspace',
  usage: '--keyspace shop --dc amsterdam --to 5',
  plan(request, state) {
    const result = resolveParameters(request, state)
    if (!result.ok) return result
    const { params, currentRf } = result.value
    const { keyspace, datacenter, rf } = params
    const title = `Change the RF of keyspace ${keyspace} in datacenter ${datacenter} from ${currentRf} to ${rf}`
    if (rf < currentRf)
      return ok({
        title,
        rationale: 'Nodes that are no longer replicas keep the data on disk until a cleanup.',
        steps: [createLowerStep(params)],
      })
    const rationale = joinSentences(
      'New replicas are empty until you run a repair.',
      'Raise the replication factor (RF) by 1 at a time, so that every quorum includes a replica with data.',
    )
    return ok({
      title,
      rationale,
      steps: Array.from({ length: rf - currentRf }, (_, index) =>
        createRaiseStep({ ...params, rf: currentRf + index + 1 }),
      ),
    })
  },
}

function resolveParameters(
  { keyspace, datacenter, to }: PlanRequest,
  { cluster }: PlanClusterState,
): Result<{ readonly params: PlanParameters; readonly currentRf: number }> {
  if (keyspace === undefined || to === undefined) return err('change-factor needs --keyspace NAME and --to RF.')
  const target = cluster.keyspaces.find(({ name }) => name === keyspace)
  if (!target) return createUnknownNameError('keyspace', keyspace, cluster.keyspaces)
  const factors = findRfByDatacenter(target)
  if (!factors)
    return err(
      joinSentences(
        `Keyspace ${code(keyspace)} has no known replication factor per datacenter.`,
        'This plan needs NetworkTopologyStrategy without transient replicas.',
      ),
    )
  const name = datacenter ?? (factors.size === 1 ? [...factors.keys()][0] : undefined)
  if (name === undefined) return err(`change-factor needs --dc NAME. Choose from: ${[...factors.keys()].join(', ')}`)
  const currentRf = factors.get(name)
  if (currentRf === undefined) return err(formatUnknownName('datacenter', name, factors.keys()))
  const rf = Number(to)
  if (!/^[1-9]\d{0,2}$/.test(to)) return err(`Invalid --to "${to}". Expected a replication factor from 1 to 999.`)
  if (rf === currentRf) return err(`Keyspace ${code(keyspace)} already has RF ${currentRf} in datacenter ${name}.`)
  return ok({ params: { keyspace, datacenter: name, rf }, currentRf })
}

function editReplication({ keyspace, datacenter, rf }: PlanParameters, state: PlanClusterState) {
  const drafts = createPlanFileDrafts(state)
  const target = findKeyspace(state, keyspace)
  const factors = target && findRfByDatacenter(target)
  if (target && factors && factors.get(datacenter) !== rf)
    writeReplicationFactors(drafts, state, new Map([[target, new Map([...factors, [datacenter, rf]])]]))
  return drafts.contents
}

const findKeyspace = ({ cluster }: PlanClusterState, name: string): Keyspace | undefined =>
  cluster.keyspaces.find(keyspace => keyspace.name === name)

const findAlterAction = (state: PlanClusterState, name: string) => {
  const keyspace = findKeyspace(state, name)
  return (keyspace && buildAlterKeyspaceAction(keyspace)) ?? []
}

const createRaiseStep = (params: PlanParameters): PlanStep => ({
  title: `Raise the RF of keyspace ${params.keyspace} in datacenter ${params.datacenter} to ${params.rf}`,
  guarantee: 'any one node',
  preconditions({ cluster }) {
    const nodeCount = cluster.datacenters.find(({ name }) => name === params.datacenter)?.nodes.length ?? 0
    return [
      {
        description: `Datacenter ${params.datacenter} must have at least ${params.rf} nodes. It has ${nodeCount}.`,
        isMet: nodeCount >= params.rf,
      },
      { description: 'No node is joining, leaving or moving.', verifyWith: nodetoolCommands.status },
    ]
  },
  edit: state => editReplication(params, state),
  actions: state => [
    ...[findAlterAction(state, params.keyspace)].flat(),
    {
      kind: 'run',
      on: `each node of datacenter ${params.datacenter}, one at a time`,
      command: nodetoolCommands.repair(params.keyspace),
    },
  ],
  outOfOrder: joinSentences(
    'Until the repair is done, reads may miss data that only the old replicas have.',
    'If you add two replicas at once, a quorum may consist only of empty replicas.',
  ),
})

const createLowerStep = (params: PlanParameters): PlanStep => ({
  title: `Lower the RF of keyspace ${params.keyspace} in datacenter ${params.datacenter} to ${params.rf}`,
  guarantee: 'any one node',
  preconditions: () => [
    { description: 'No node is joining, leaving or moving.', verifyWith: nodetoolCommands.status },
    { description: `You have just run ${code(nodetoolCommands.repair(params.keyspace))} on each node, one at a time.` },
  ],
  edit: state => editReplication(params, state),
  actions: state => [
    ...[findAlterAction(state, params.keyspace)].flat(),
    {
      kind: 'run',
      on: `each node of datacenter ${params.datacenter}, one at a time`,
      command: nodetoolCommands.cleanup,
    },
  ],
  outOfOrder: joinSentences(
    'Without the repair, a write will be lost if only the removed replicas have it.',
    'Without the cleanup, no disk space is freed.',
  ),
})
