/**
 * Edits to the datacenter references in foretell.yaml: the client datacenters of workloads, and the links between
 * datacenters.
 */

import { formatYamlScalar } from '../../format/escape.ts'
import type { WorkloadConfig } from '../../project-config/project-config.ts'
import { deleteLines } from '../../rules/shared/line-edits.ts'
import { applyEdits } from '../../source/text-edit.ts'
import { removeYamlKey } from '../../syntax/yaml/yaml-edits.ts'
import type { PlanClusterState } from '../procedure.ts'
import type { PlanFileDrafts } from './file-drafts.ts'

/**
 * Rewrites the client and failover datacenters of each workload. Only lists that the file already contains are changed.
 */
export function writeWorkloadClients(
  drafts: PlanFileDrafts,
  { cluster }: PlanClusterState,
  update: (workload: WorkloadConfig, index: number) => Pick<WorkloadConfig, 'clients' | 'failover'>,
): void {
  const { file, workloads } = cluster.config
  if (!file) return
  const edits = workloads.flatMap((workload, index) => {
    const updated = update(workload, index)
    return (['clients', 'failover'] as const).flatMap(key => {
      const span = workload.spans.get(key)
      const isSame = updated[key].join('\n') === workload[key].join('\n')
      return span && !isSame ? [{ span, text: `[${updated[key].map(formatYamlScalar).join(', ')}]` }] : []
    })
  })
  let text = drafts.read(file.path)
  for (const { span, text: newText } of edits.sort((a, b) => b.span.start - a.span.start))
    text = text.slice(0, span.start) + newText + text.slice(span.end)
  if (edits.length > 0) drafts.write(file.path, text)
}

/** Removes the links to a datacenter. */
export function removeConfiguredDatacenterLinks(
  drafts: PlanFileDrafts,
  { cluster }: PlanClusterState,
  datacenter: string,
): void {
  const { file, links } = cluster.config
  const removed = links.filter(({ between }) => between.includes(datacenter))
  if (!file || removed.length === 0) return
  const text = drafts.read(file.path)
  if (removed.length === links.length) {
    drafts.write(file.path, removeYamlKey(text, ['network', 'links']))
    return
  }
  // In block style each link has its own lines. A link in flow style is left in place, and `foretell check` reports it.
  const blockLinks = removed.filter(({ span }) =>
    /^\s*-\s*$/.test(text.slice(text.lastIndexOf('\n', span.start) + 1, span.start)),
  )
  drafts.write(
    file.path,
    applyEdits(
      { path: file.path, text },
      blockLinks.map(({ span }) => deleteLines({ ...span, file: { path: file.path, text } })),
    ),
  )
}
