/** Decommissions one of three real nodes, and compares the load that Foretell predicted with the real one. */

import { randomBytes } from 'node:crypto'
import { forecastDiskUse, matchNodesByName } from '../../server/src/core/changes/disk-forecast.ts'
import { formatBytes } from '../../server/src/core/format/text-format.ts'
import { parseConfigSize } from '../../server/src/core/project-config/foretell-yaml-values.ts'
import { executeCql } from './native-protocol.ts'
import {
  getNode,
  listLiveNodes,
  type PlanCluster,
  runNodetoolOn,
  startPlanCluster,
  withConnection,
} from './plan-cluster.ts'
import { executePlan } from './plan-execution.ts'
import { createUnevenWorkspace, unevenPlans } from './plan-workspaces.ts'
import type { ExperimentReporter } from './restart-lab.ts'

/** Random bytes do not compress, and 20 MB of them outweigh the system tables. */
const [rowCount, bytesPerRow] = [2000, 10_000]
const maxRelativeError = 0.05

async function measureLoads(cluster: PlanCluster): Promise<ReadonlyMap<string, number>> {
  const measure = async (name: string) => {
    await runNodetoolOn(cluster, name, ['flush', 'shop'])
    const [, amount, unit] = /^Load +: ([\d.]+) (\w+)/m.exec(await runNodetoolOn(cluster, name, ['info']))!
    return [name, parseConfigSize(`${amount}${unit}`)!] as const
  }
  return new Map(await Promise.all(listLiveNodes(cluster).map(({ name }) => measure(name))))
}

export async function runDiskLab(version: string, observe: ExperimentReporter): Promise<void> {
  const start = createUnevenWorkspace(version)
  const cluster = await startPlanCluster(version, start)
  await withConnection(getNode(cluster, 'db1'), undefined, async connection => {
    for (let id = 0; id < rowCount; id++) {
      const content = `0x${randomBytes(bytesPerRow).toString('hex')}`
      await executeCql(connection, `INSERT INTO shop.files (id, content) VALUES (${id}, ${content})`, 'ALL')
    }
  })
  const loads = await measureLoads(cluster)
  await executePlan({ cluster, observe }, unevenPlans.decommission)
  const { node, use } = forecastDiskUse(matchNodesByName(start.cluster, cluster.files.cluster), loads)[0]!
  const { load, low, high } = use!
  const real = (await measureLoads(cluster)).get(node.name)!
  const isClose = [low, high].every(bound => Math.abs(bound - real) <= real * maxRelativeError)
  observe(
    `${node.name} grows from ${formatBytes(load)} to ${formatBytes(real)}, and Foretell predicted ${formatBytes(low)}`,
    isClose ? undefined : `that is off by more than ${maxRelativeError * 100} %`,
  )
}
