/**
 * Version changes of deployed nodes. A procedure states them in foretell.yaml, but a deployed node gets its version
 * from an image tag, a variable or a field, and its default settings change with it.
 */

import type { DeployedNode } from '../../deployments/deployment.ts'
import { officialImagePattern, stripTag } from '../../deployments/image/image-name.ts'
import type { Node } from '../../model/node/node.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import { trimChars } from '../../strings/trim.ts'
import { removeYamlKey } from '../../syntax/yaml/yaml-edits.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { changeValue, type EditChange } from '../output/edit-description.ts'
import { listYamlValues } from '../output/yaml-changes.ts'
import type { FileTextByPath, PlanClusterState } from '../procedure.ts'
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
  const nodes = cluster.nodes.filter(({ deployed, config }) => deployed?.version && !config.version)
  for (const node of nodes) {
    const version = values.get(`nodes.${node.name}.cassandra`)?.text
    if (version === undefined) continue
    versions.set(node, version)
    text = removeYamlKey(text, ['nodes', node.name, 'cassandra'])
  }
  if (nodes.length === cluster.nodes.length && !cluster.config.version) text = removeYamlKey(text, ['cassandra'])
  const contents = new Map(desired).set(path, text)
  if (!cluster.config.file && text.trim() === '') contents.delete(path)
  return { contents, versions }
}

/** Returns the edit of the text that states a node's version, such as an image name. */
function findVersionEdit({ version }: DeployedNode, to: string): TextEdit | undefined {
  if (!version) return undefined
  const span = resolveOrigin(version.span)
  const text = getSpanText(span)
  const start = text.lastIndexOf(version.value)
  // A digest selects the image regardless of its tag.
  if (start < 0 || text.includes('@')) return undefined
  return { span, newText: text.slice(0, start) + to + text.slice(start + version.value.length) }
}

/**
 * Returns the image of a container for a new version. Only the official image is tagged with plain version numbers. Any
 * other tag depends on how and whether the publisher has built that version, so the operator must fill it in.
 */
export function findTargetImage({ container, version }: DeployedNode, to: string) {
  if (!container || !version) return undefined
  const name = stripTag(container.image.value)
  const isPlain = officialImagePattern.test(name) && container.image.value === `${name}:${version.value}`
  return { name, tag: isPlain ? to : '${IMAGE_TAG}' }
}

/** Describes the change of the image, the tag or the variable that gives a node its version. */
export function describeVersionChange({ deployed }: Node, to: string): EditChange {
  const { value, span } = deployed!.version!
  const written = trimChars(getSpanText(resolveOrigin(span)), `"'`)
  const image = findTargetImage(deployed!, to)
  if (!image) {
    const edit = findVersionEdit(deployed!, to)
    return edit ? changeValue('version', getSpanText(edit.span), edit.newText) : changeValue('version', value, to)
  }
  const current = deployed!.container!.image.value
  if (deployed!.helm || !written.includes(image.name))
    return changeValue(deployed!.helm ? 'image.tag' : 'image tag', current.slice(image.name.length + 1), image.tag)
  return changeValue('image', written, `${image.name}:${image.tag}`)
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
