/** Says once for a whole plan that its edits must reach the hosts. Restarts and pods say it in their own steps. */

import { joinSentences } from '../../format/message-template.ts'
import { listInterfaceSources } from '../../model/mesh/mesh-interfaces.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import type { Plan, PlannedStep } from '../plan.ts'
import { getNodePlatform, getPlatform, isContainer } from './platform.ts'

const when = 'before you run the commands that follow it, unless its step says when.'

export function addDeployNote(plan: Plan): Plan {
  const note = describeDeployNote(plan)
  return note === undefined ? plan : { ...plan, notes: [...plan.notes, note] }
}

export function describeDeployNote({ start: { cluster }, steps }: Plan): string | undefined {
  const hasEdits = steps.some(({ files, pendingEdits }) => files.length + pendingEdits.length > 0)
  if (getPlatform(cluster) === 'ansible' && hasEdits)
    return joinSentences(
      `Deploy each edit with your playbook ${when}`,
      'If the playbook restarts Cassandra or WireGuard, run it for one host at a time with `--limit`.',
    )
  if (steps.some(editsHostFiles)) return `Deploy each configuration edit to its hosts ${when}`

  const isCompose = cluster.nodes.some(node => getNodePlatform(node) === 'compose')
  return isCompose && hasEdits ? `Copy each edit to the Docker host ${when}` : undefined
}

/** Schema scripts and foretell.yaml stay in the workspace, and the operator edits a node without files in place. */
function editsHostFiles({ files, pendingEdits, after: { cluster, snapshot } }: PlannedStep): boolean {
  const hosts = cluster.nodes.filter(node => !isContainer(node))
  const interfaces = snapshot.meshes.flatMap(mesh => mesh.interfaces)
  const paths = new Set([
    ...hosts.flatMap(node => [...getNodeFilePaths(node)]),
    ...interfaces.flatMap(({ file }) => listInterfaceSources(file).map(({ path }) => path)),
  ])

  return (
    files.some(({ path }) => paths.has(path) && snapshot.findFile(path)?.kind !== 'foretell-yaml') ||
    pendingEdits.some(({ node }) => node !== undefined && !isContainer(node))
  )
}
