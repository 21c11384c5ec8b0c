/**
 * Procedure: changes the replication factor of a keyspace. It is raised by one replica at a time, with a repair after
 * each, and lowered in a single step.
 */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import { createUnknownNameError, formatUnknownName } from '../../help/unknown-name.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { createFileDrafts } from '../file-drafts.ts'
import { nodetool } from '../operator-commands.ts'
import type { ClusterState, PlanRequest, Procedure, Step } from '../procedure.ts'
import { buildAlterAction, findRfByDatacenter, writeReplication } from '../replication-edits.ts'

interface PlanParameters {
  readonly keyspace: string
  readonly datacenter: string
  readonly rf: number
}

export const changeFactor: Procedure = {
  name: 'change-factor',
  summary: 'raise or lower the number of copies of a keyspace',
  usage: '--keyspace shop --dc amsterdam --to 5',
  plan(request, state) {
    const result = resolveParameters(request, state)
    if (!result.ok) return result
    const { params, currentRf } = result.value
    const { keyspace, datacenter, rf } = params
    const title = `Keep ${rf} instead of ${currentRf} copies of ${keyspace} in ${datacenter}`
    if (rf < currentRf)
      return ok({
        title,
        rationale: 'What is no longer a copy stays on the disks until it is cleaned up.',
        steps: [createLowerStep(params)],
      })
    const rationale = 'A new copy is empty until it is repaired. One at a time, the full ones still outvote it.'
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
  { cluster }: ClusterState,
): Result<{ readonly params: PlanParameters; readonly currentRf: number }> {
  if (keyspace === undefined || to === undefined) return err('change-factor needs --keyspace NAME and --to COPIES')
  const target = cluster.keyspaces.find(({ name }) => name === keyspace)
  if (!target) return createUnknownNameError('keyspace', keyspace, cluster.keyspaces)
  const factors = findRfByDatacenter(target)
  if (!factors) return err(`${keyspace} has no number of copies for each datacenter: use NetworkTopologyStrategy first`)
  const name = datacenter ?? (factors.size === 1 ? [...factors.keys()][0] : undefined)
  const currentRf = name === undefined ? undefined : factors.get(name)
  if (name === undefined || currentRf === undefined)
    return err(formatUnknownName('datacenter', name ?? '', factors.keys()))
  const rf = Number(to)
  if (!/^[1-9]\d{0,2}$/.test(to)) return err(`--to takes a number of copies, not "${to}"`)
  if (rf === currentRf) return err(`${keyspace} has ${currentRf} copies in ${name} already`)
  return ok({ params: { keyspace, datacenter: name, rf }, currentRf })
}

function editReplication({ keyspace, datacenter, rf }: PlanParameters, state: ClusterState) {
  const drafts = createFileDrafts(state)
  const target = findKeyspace(state, keyspace)
  const factors = target && findRfByDatacenter(target)
  if (target && factors && factors.get(datacenter) !== rf)
    writeReplication(drafts, state, new Map([[target, new Map([...factors, [datacenter, rf]])]]))
  return drafts.contents
}

const findKeyspace = ({ cluster }: ClusterState, name: string): Keyspace | undefined =>
  cluster.keyspaces.find(keyspace => keyspace.name === name)

const findAlterAction = (state: ClusterState, name: string) => {
  const keyspace = findKeyspace(state, name)
  return (keyspace && buildAlterAction(keyspace)) ?? []
}

const createRaiseStep = (params: PlanParameters): Step => ({
  title: `Keep ${params.rf} copies of ${params.keyspace} in ${params.datacenter}`,
  guarantee: 'any one node',
  preconditions({ cluster }) {
    const nodeCount = cluster.datacenters.find(({ name }) => name === params.datacenter)?.nodes.length ?? 0
    return [
      {
        description: `${params.datacenter} has a node for each copy: ${nodeCount} for ${params.rf}`,
        isMet: nodeCount >= params.rf,
      },
      { description: 'no node joins, leaves or moves', verifyWith: nodetool.status },
    ]
  },
  edit: state => editReplication(params, state),
  actions: state => [
    ...[findAlterAction(state, params.keyspace)].flat(),
    {
      kind: 'run',
      on: `each node of ${params.datacenter}, one after another`,
      command: nodetool.repair(params.keyspace),
    },
  ],
  outOfOrder: joinSentences(
    'Until the repair has ended, reads may miss what only the older copies have.',
    'Two new copies at once may make up a quorum that has nothing.',
  ),
})

const createLowerStep = (params: PlanParameters): Step => ({
  title: `Keep ${params.rf} [copy|copies] of ${params.keyspace} in ${params.datacenter}`.replace(
    '[copy|copies]',
    params.rf === 1 ? 'copy' : 'copies',
  ),
  guarantee: 'any one node',
  preconditions: () => [{ description: 'no node joins, leaves or moves', verifyWith: nodetool.status }],
  edit: state => editReplication(params, state),
  actions: state => [
    ...[findAlterAction(state, params.keyspace)].flat(),
    { kind: 'run', on: `each node of ${params.datacenter}, one after another`, command: nodetool.cleanup },
  ],
  outOfOrder: 'Without the cleanup the disks stay as full as they are.',
})
