/** Whether the data fits on the volumes after a remedy, by the forecast that its plans use. */

import { collectNodeLoads } from '../changes/disk-facts.ts'
import { computeNeededBytes, type DiskForecast, forecastPeakUse, matchNodesByName } from '../changes/disk-forecast.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import type { RemedyChange } from './remedy-change.ts'

export interface DiskSpace {
  /** The size in bytes to which the volumes of each datacenter must grow first. */
  readonly disks: RemedyChange['disks']
  /** The forecasts that the user should know of. */
  readonly forecasts: readonly DiskForecast[]
}

export function forecastDiskSpace(keyspace: Keyspace, change: RemedyChange, changed: Keyspace): DiskSpace {
  const loads = change.replication || change.addNodes ? collectNodeLoads(keyspace.cluster!) : new Map()
  const all = loads.size > 0 ? forecastPeakUse(matchNodesByName(keyspace.cluster!, changed.cluster!), loads) : []
  const sizes = all.flatMap(({ datacenter, verdict, use }) =>
    verdict === 'overfull' ? [[datacenter.name, computeNeededBytes(use!)] as const] : [],
  )
  return {
    disks: sizes.length > 0 ? Object.fromEntries(sizes) : undefined,
    forecasts: all.filter(({ verdict, use }) => use && verdict !== 'fits'),
  }
}
