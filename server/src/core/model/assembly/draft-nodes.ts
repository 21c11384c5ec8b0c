/** Names the drafts of a workspace, and turns them into nodes. An unchanged draft gives the same node again. */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import type { MachineConfig, NodeConfig, ProjectConfig } from '../../project-config/project-config.ts'
import type { ModelCaches } from '../model-caches.ts'
import { createNode } from '../node/create-node.ts'
import { resolveDraftVersion, type VersionOverride } from '../node/draft-version.ts'
import { disambiguateNodeNames } from '../node/gather-nodes.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { listNodeInputs, type NodeDraft } from '../node/node-draft.ts'
import { nameAfterContent } from '../node/unnamed-drafts.ts'
import { findUnusedNodeFiles, type UnusedFile } from '../node/unused-files.ts'
import type { ProjectPart } from '../project-parts.ts'

export function getOrCreateNode(draft: NodeDraft, version: CassandraVersion, caches: ModelCaches): Node {
  return caches.nodes.getOrCompute(getNodeCacheKey(draft, version), listNodeInputs(draft), () =>
    // Drafts are renamed in place.
    createNode({ ...draft }, version),
  )
}

function getNodeCacheKey(draft: NodeDraft, version: CassandraVersion): string {
  const paths = [draft.yaml, draft.rackdc, draft.observedCluster?.outputs[0]?.span, draft.listed?.span].map(
    part => part?.file.path,
  )
  const { cluster, memoryBytes, cores, state } = draft.config
  return `${draft.name} ${draft.formerName} ${cluster} ${paths.join(' ')} ${memoryBytes} ${cores} ${state} ${JSON.stringify(version)}`
}

/** Memoized, because a new config object would cause the node to be checked again after every edit. */
const inheritMachine = memoize((outer: MachineConfig & Pick<NodeConfig, 'state'>) => {
  const { memoryBytes, memorySpan, cores, state } = outer
  const inherited = omitUndefined({ memoryBytes, memorySpan, cores, state })
  return memoize((own: NodeConfig): NodeConfig => ((memoryBytes ?? cores ?? state) ? { ...inherited, ...own } : own))
})

/** Gives a node the memory, cores and state of its datacenter or of all nodes, unless foretell.yaml states its own. */
export function applyMachineConfig(node: Node, project: ProjectConfig, caches: ModelCaches): Node {
  const datacenter = project.datacenters.get(getNodeDatacenter(node) ?? '')
  const config = inheritMachine(project)(datacenter ? inheritMachine(datacenter)(node.config) : node.config)
  return config === node.config ? node : getOrCreateNode({ ...node.draft, config }, node.version, caches)
}

/** Gives the drafts distinct names and removes unused files, which must not change what a real node is called. */
export function nameDrafts(allParts: readonly ProjectPart[], getOverride: VersionOverride, caches: ModelCaches) {
  const listCounted = ({ drafts }: ProjectPart) => drafts.filter(draft => draft.role === 'node')
  for (const draft of allParts.flatMap(part => part.drafts)) draft.name ||= nameAfterContent(draft)
  const shortNames = new Map(allParts.flatMap(listCounted).map(draft => [draft, draft.name]))
  disambiguateNodeNames([...shortNames.keys()])
  const unusedFiles: UnusedFile[] = []
  const parts = allParts.map(part => {
    const counted = listCounted(part)
    const nodes = counted.map(draft =>
      getOrCreateNode(draft, resolveDraftVersion(draft, part.config, getOverride), caches),
    )
    const unused = findUnusedNodeFiles(nodes, part.files)
    for (const file of unused.values()) unusedFiles.push(file)
    const removed = new Set(counted.filter((_, i) => unused.has(nodes[i]!)))
    return { ...part, drafts: part.drafts.filter(draft => !removed.has(draft)) }
  })
  if (unusedFiles.length > 0) {
    for (const [draft, name] of shortNames) draft.name = name
    disambiguateNodeNames(parts.flatMap(listCounted))
  }
  return { parts, unusedFiles }
}
