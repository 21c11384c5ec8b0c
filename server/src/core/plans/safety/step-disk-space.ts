/** The precondition on disk space, for the steps after which nodes hold more data. */

import type { NodeLoads } from '../../changes/disk-facts.ts'
import { type DiskForecast, describeDiskUse, forecastDiskUse, matchNodesByName } from '../../changes/disk-forecast.ts'
import { msg } from '../../format/message-template.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import type { PlanPrecondition, PlanStepAction } from '../procedure.ts'

interface StepClusters {
  /** The cluster before the plan, to which the loads belong. */
  readonly start: Cluster
  readonly before: Cluster
  readonly after: Cluster
}

export function checkDiskSpace(
  actions: readonly PlanStepAction[],
  { start, before, after }: StepClusters,
  loads: NodeLoads,
): readonly PlanPrecondition[] {
  const removesNodes = actions.some(({ data }) => data?.kind === 'decommission' || data?.kind === 'remove-node')
  const bootstraps = loads.size > 0 && actions.some(({ data }) => data?.kind === 'bootstrap')
  if (!removesNodes && !bootstraps && !actions.some(action => action.kind === 'cql' && action.alters)) return []
  const growing = forecastDiskUse(matchNodesByName(before, after), loads).map(({ datacenter }) => datacenter)
  const forecasts = forecastDiskUse(matchNodesByName(start, after), loads).filter(({ datacenter }) =>
    growing.includes(datacenter),
  )
  const unchecked = forecasts.flatMap(({ datacenter, use }) => (use ? [] : datacenter.name))
  const named = unchecked.filter(name => name !== unnamedDatacenter)
  const description = removesNodes
    ? 'The remaining nodes have enough disk space for the data that they take over.'
    : msg`The nodes${named.length > 0 && msg` of [datacenter|datacenters] ${named}`} have enough disk space for the data.`
  return [
    ...forecasts.flatMap(forecast => toPrecondition(forecast, bootstraps)),
    ...(unchecked.length > 0 ? [{ description, verifyWith: nodetoolCommands.status }] : []),
  ]
}

/** Nodes join one at a time, so more of them do not help a node that bootstraps. */
function toPrecondition(forecast: DiskForecast, bootstraps: boolean): readonly PlanPrecondition[] {
  const { verdict, use } = forecast
  if (!use) return []
  const description = describeDiskUse(forecast, use)
  switch (verdict) {
    case 'overfull':
      return [
        { description: `${description} Enlarge the volumes${bootstraps ? '' : ' or add nodes'} first.`, isMet: false },
      ]
    case 'tight':
    case 'refused':
    case 'may-overfill':
      return [{ description, topic: 'low-disk-space' }]
    case 'undecided':
      return [{ description }]
    case 'fits':
      return [{ description, isMet: true }]
  }
}
