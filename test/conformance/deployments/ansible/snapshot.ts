/** Analyzes an Ansible project that is given as texts by path. */
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import type { ProjectFiles } from './playbook-project.ts'

export function analyzeProject(files: ProjectFiles): Snapshot {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries(files).flatMap(([path, text]) => (text === undefined ? [] : { path, text })) })
  return workspace.snapshot()
}

/** Lists each host of each mesh with the hosts that its peers resolve to. `~` marks a match that is only likely. */
export function describeMeshes({ meshes }: Snapshot): readonly string[] {
  return meshes.map(({ hosts }) =>
    hosts
      .map(({ name, interfaces }) => {
        const peers = interfaces.flatMap(iface => iface.peers)
        const names = peers.map(
          ({ remote, matchedBy }) => `${matchedBy === 'likely' ? '~' : ''}${remote?.host.name ?? '?'}`,
        )
        return `${name}>${names.join()}`
      })
      .join(' '),
  )
}

export const listGaps = ({ coverage }: Snapshot): readonly string[] =>
  coverage.notAnalyzed.map(({ file, line }) => `${file}:${line}`)

export const listProblems = ({ findings }: Snapshot): readonly string[] =>
  findings
    .filter(({ severity }) => severity === 'error' || severity === 'warning')
    .map(({ rule, span }) => `${rule} ${span.file.path}`)
