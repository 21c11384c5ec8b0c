/**
 * In-memory drafts of the files that a step edits, such as node settings, the project config and WireGuard sections.
 * Each edit sees the result of the edits before it.
 */

import { msg } from '../../format/message-template.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { getNodeSettingName } from '../../model/node/setting.ts'
import { isRendered } from '../../source/rendered-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { removeYamlKey, setYamlValue } from '../../syntax/yaml/yaml-edits.ts'
import type { FileTextByPath, PlanClusterState } from '../procedure.ts'

export interface PlanFileDrafts {
  /** Returns the text of a file with the step's edits so far. The text is empty if the file does not exist. */
  readonly read: (path: string) => string
  readonly write: (path: string, text: string) => void
  readonly remove: (path: string) => void
  readonly contents: FileTextByPath
}

export function createPlanFileDrafts({ snapshot }: PlanClusterState): PlanFileDrafts {
  const contents = new Map<string, string | undefined>()
  return {
    read: path => (contents.has(path) ? contents.get(path) : snapshot.findFile(path)?.file.text) ?? '',
    write: (path, text) => contents.set(path, text),
    remove: path => contents.set(path, undefined),
    contents,
  }
}

/**
 * Writes a setting to the cassandra.yaml of each node, under the name that the setting has in that file. An undefined
 * value removes the setting.
 */
export function draftSettingEdit(
  drafts: PlanFileDrafts,
  nodes: readonly Node[],
  keys: readonly [string, ...string[]],
  value: string | undefined,
): void {
  for (const node of nodes) {
    if (!node.yaml) continue
    const { path } = node.yaml.file
    const [first, ...rest] = keys
    const keyPath = [getNodeSettingName(node, first), ...rest]
    const text = drafts.read(path)
    drafts.write(path, value === undefined ? removeYamlKey(text, keyPath) : setYamlValue(text, keyPath, value))
  }
}

/**
 * Writes a value to the cluster's foretell.yaml, and creates the file if there is none. An undefined value removes the
 * key.
 */
export function writeProjectConfig(
  drafts: PlanFileDrafts,
  { cluster }: PlanClusterState,
  keys: readonly string[],
  value: string | undefined,
): void {
  const path = cluster.config.file?.path ?? 'foretell.yaml'
  const text = drafts.read(path)
  const newText = value === undefined ? removeYamlKey(text, keys) : setYamlValue(text, keys, value)
  if (newText !== text) drafts.write(path, newText)
}

/**
 * Like `validateNodesEditable`, for a value that is the same on every node. Rendered files are accepted, because such a
 * value can be written to their source.
 */
export function validateClusterEditable(state: PlanClusterState): string | undefined {
  return validateNodesEditable(
    state,
    state.cluster.nodes.filter(({ yaml }) => !yaml),
  )
}

/**
 * Lists the files that a plan copies for a new node, or removes with the node. For a deployed node these are its
 * rendered files, never their sources.
 */
export function listEditableNodeFiles({ snapshot, overrides }: PlanClusterState, node: Node): readonly ParsedFile[] {
  const wantsRendered = overrides !== undefined && node.deployed !== undefined
  return [...getNodeFilePaths(node)]
    .flatMap(path => snapshot.findFile(path) ?? [])
    .filter(({ file }) => isRendered(file) === wantsRendered)
}

/**
 * Returns an error message if the settings of a node cannot be edited, because it has no cassandra.yaml, or only a
 * rendered one and the state has no overrides.
 */
export function validateNodesEditable(
  { snapshot, overrides }: PlanClusterState,
  nodes: readonly Node[],
): string | undefined {
  const uneditable = nodes.filter(({ yaml }) => !yaml || !(overrides || snapshot.parsed.has(yaml.file.path)))
  if (uneditable.length === 0) return undefined
  const names = uneditable.map(({ name }) => name as string)
  const [deploymentPath] = uneditable.flatMap(({ deployed, files }) => (deployed ? (files[0]?.path ?? []) : []))
  return deploymentPath === undefined
    ? msg`No cassandra.yaml was found for [node|nodes] ${names}.`
    : msg`The cassandra.yaml of [node|nodes] ${names} cannot be derived from ${deploymentPath}.`
}
