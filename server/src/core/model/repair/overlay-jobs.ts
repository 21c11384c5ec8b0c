/** The repairs that the files of a Kustomize overlay schedule. They belong to each cluster that is built from them. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Deployment, Overlay } from '../../deployments/deployment.ts'
import { listResourceSchedulers, type RepairScheduler } from '../../deployments/jobs/repair-schedulers.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isBuiltFrom } from '../joins/overlay-files.ts'
import type { Node } from '../node/node.ts'
import type { RepairJob } from './repair-job.ts'

export const toReaperJobs = (schedulers: readonly RepairScheduler[]): readonly RepairJob[] =>
  schedulers.flatMap(({ job, disabledBy, span, automatic }): RepairJob | [] =>
    job || disabledBy ? [] : { span, reaper: automatic ?? 'manual' },
  )

const readResource = memoize(({ root }: Overlay['objects'][number]) => toReaperJobs(listResourceSchedulers(root)))

/** Lists the Reapers of the operator's resources as the overlays of a cluster build them, with their patches. */
export function listBuiltReapers(deployments: readonly Deployment[], nodes: readonly Node[]): readonly RepairJob[] {
  return unique(deployments.flatMap(({ overlays = [] }) => overlays))
    .filter(({ path }) => isBuiltFrom(nodes, path))
    .flatMap(({ objects }) => objects.flatMap(readResource))
}

/** Selects a cluster's jobs among those that a file has as written. Undefined if no overlay builds the file. */
export function selectOverlayJobs(
  { path, text }: SourceFile,
  jobs: readonly RepairJob[],
  groups: readonly (readonly Node[])[],
  index: number,
): readonly RepairJob[] | undefined {
  if (!groups.some(nodes => isBuiltFrom(nodes, path))) return undefined
  const hasResource = text.includes('k8ssandra.io/')
  return isBuiltFrom(groups[index]!, path) ? jobs.filter(({ reaper }) => !(reaper && hasResource)) : []
}
