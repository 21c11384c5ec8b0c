/** What foretell.yaml says of datacenters after a step: where the clients of workloads are, which links there are. */
import type { DeclaredWorkload } from '../model/project-config/declared.ts'
import { deleteLines } from '../rules/line-edits.ts'
import { applyEdits } from '../source/text-edit.ts'
import type { Drafts } from './file-drafts.ts'
import type { Situation } from './procedure.ts'
import { withoutYamlKey, yamlScalar } from './yaml-edits.ts'

/** Writes the lists of clients and of failover datacenters anew; an empty list of failover datacenters goes. */
export function writeClients(
  drafts: Drafts,
  { cluster }: Situation,
  changed: (workload: DeclaredWorkload, at: number) => Pick<DeclaredWorkload, 'clients' | 'failover'>,
): void {
  const { file, workloads } = cluster.declared
  if (!file) return
  const edits = workloads.flatMap((workload, at) => {
    const next = changed(workload, at)
    return (['clients', 'failover'] as const).flatMap(key => {
      const span = workload.places.get(key)
      const isSame = next[key].join('\n') === workload[key].join('\n')
      return span && !isSame ? [{ span, text: `[${next[key].map(yamlScalar).join(', ')}]` }] : []
    })
  })
  let text = drafts.textOf(file.path)
  for (const { span, text: list } of edits.sort((a, b) => b.span.start - a.span.start))
    text = text.slice(0, span.start) + list + text.slice(span.end)
  if (edits.length > 0) drafts.write(file.path, text)
}

/** Takes away the links that lead to a datacenter. */
export function withoutLinks(drafts: Drafts, { cluster }: Situation, datacenter: string): void {
  const { file, links } = cluster.declared
  const gone = links.filter(({ between }) => between.includes(datacenter))
  if (!file || gone.length === 0) return
  const text = drafts.textOf(file.path)
  if (gone.length === links.length) {
    drafts.write(file.path, withoutYamlKey(text, ['network', 'links']))
    return
  }
  // In blocks each has lines of its own; in braces it stays, and `foretell check` names it.
  const edits = gone.filter(({ span }) =>
    /^\s*-\s*$/.test(text.slice(text.lastIndexOf('\n', span.start) + 1, span.start)),
  )
  drafts.write(
    file.path,
    applyEdits(
      { path: file.path, text },
      edits.map(({ span }) => deleteLines({ ...span, file: { path: file.path, text } })),
    ),
  )
}
