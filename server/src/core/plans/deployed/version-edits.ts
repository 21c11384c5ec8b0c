/**
 * Version changes of deployed nodes. A procedure states them in foretell.yaml, but a deployed node gets its version
 * from an image tag, a variable or a field, and its default settings change with it.
 */
import type { DeployedNode } from '../../deployments/deployment.ts'
import type { Node } from '../../model/node/node.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { FileTextByPath, PlanClusterState } from '../procedure.ts'
import { listYamlValues } from '../yaml-changes.ts'
import { removeYamlKey } from '../yaml-edits.ts'
import { applyOverrides, noOverrides } from './deployment-overrides.ts'

/** Takes the versions of deployed nodes out of a step's draft of foretell.yaml. */
export function extractVersionEdits(
  { cluster }: PlanClusterState,
  desired: FileTextByPath,
): { readonly contents: FileTextByPath; readonly versions: ReadonlyMap<Node, string> } {
  const path = cluster.config.file?.path ?? 'foretell.yaml'
  const versions = new Map<Node, string>()
  let text = desired.get(path)
  if (text === undefined) return { contents: desired, versions }
  const values = listYamlValues({ path, text })
  const nodes = cluster.nodes.filter(({ deployed, config }) => deployed?.version && !config.release)
  for (const node of nodes) {
    const version = values.get(`nodes.${node.name}.cassandra`)?.text
    if (version === undefined) continue
    versions.set(node, version)
    text = removeYamlKey(text, ['nodes', node.name, 'cassandra'])
  }
  if (nodes.length === cluster.nodes.length && !cluster.config.release) text = removeYamlKey(text, ['cassandra'])
  const contents = new Map(desired).set(path, text)
  if (!cluster.config.file && text.trim() === '') contents.delete(path)
  return { contents, versions }
}

/** Returns the edit of the text that states a node's version, such as an image name. */
export function findVersionEdit({ version }: DeployedNode, to: string): TextEdit | undefined {
  if (!version) return undefined
  const span = resolveOrigin(version.span)
  const text = getSpanText(span)
  const start = text.lastIndexOf(version.value)
  // A digest selects the image regardless of its tag.
  if (start < 0 || text.includes('@')) return undefined
  return { span, newText: text.slice(0, start) + to + text.slice(start + version.value.length) }
}

/** Renders nodes as their deployment would with the new versions. Returns them by name. */
export function renderWithVersions(
  snapshot: Snapshot,
  versions: ReadonlyMap<Node, string>,
): ReadonlyMap<string, DeployedNode> {
  if (versions.size === 0) return new Map()
  const byName = new Map([...versions].map(([{ name }, version]) => [name, version]))
  const declared = applyOverrides(snapshot, noOverrides)
  const allEdits = declared.nodes.flatMap(({ name, deployed }) =>
    deployed && byName.has(name) ? (findVersionEdit(deployed, byName.get(name)!) ?? []) : [],
  )
  const edits = [...new Map(allEdits.map(edit => [`${edit.span.start} ${edit.span.file.path}`, edit])).values()]
  const files = edits.flatMap(({ span }) => declared.parsed.get(span.file.path)?.file ?? [])
  const { nodes } = declared.withTexts(new Map(files.map(file => [file.path, applyEdits(file, edits)])))
  return new Map(nodes.flatMap(({ name, deployed }) => (deployed && byName.has(name) ? [[name, deployed]] : [])))
}
