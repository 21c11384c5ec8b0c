/**
 * Files as a step would leave them: settings of nodes, what foretell.yaml declares, blocks of WireGuard. What one edit
 * wrote, the next one finds.
 */

import { formatList } from '../format/words.ts'
import type { Node } from '../model/node/node.ts'
import { getNodeSettingName } from '../model/node/setting.ts'
import type { ClusterState, FileContents } from './procedure.ts'
import { removeYamlKey, setYamlValue } from './yaml-edits.ts'

export interface FileDrafts {
  /** As the step leaves it so far; empty for a file that is not there. */
  readonly read: (path: string) => string
  readonly write: (path: string, text: string) => void
  readonly remove: (path: string) => void
  readonly contents: FileContents
}

export function createFileDrafts({ snapshot }: ClusterState): FileDrafts {
  const contents = new Map<string, string | undefined>()
  return {
    read: path => (contents.has(path) ? contents.get(path) : snapshot.findFile(path)?.file.text) ?? '',
    write: (path, text) => contents.set(path, text),
    remove: path => contents.set(path, undefined),
    contents,
  }
}

/** Writes a setting into the cassandra.yaml of nodes, under the name that it has there; undefined takes it away. */
export function writeSetting(
  drafts: FileDrafts,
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

/** Says something in the foretell.yaml that speaks of the cluster, which is begun where there is none. */
export function writeProjectConfig(
  drafts: FileDrafts,
  { cluster }: ClusterState,
  keys: readonly string[],
  value: string | undefined,
): void {
  const path = cluster.config.file?.path ?? 'foretell.yaml'
  const text = drafts.read(path)
  const newText = value === undefined ? removeYamlKey(text, keys) : setYamlValue(text, keys, value)
  if (newText !== text) drafts.write(path, newText)
}

/** For a value that all nodes get alike: what makes their files may take it, too. */
export function validateClusterEditable(state: ClusterState): string | undefined {
  return validateNodesEditable(
    state,
    state.cluster.nodes.filter(({ yaml }) => !yaml),
  )
}

/** Why the settings of nodes cannot be written: no file of theirs holds them, or one that a template fills. */
export function validateNodesEditable({ snapshot }: ClusterState, nodes: readonly Node[]): string | undefined {
  const uneditable = nodes.filter(({ yaml }) => !yaml || !snapshot.parsed.has(yaml.file.path))
  if (uneditable.length === 0) return undefined
  const names = uneditable.map(({ name }) => name as string)
  const [deploymentPath] = uneditable.flatMap(({ deployed, files }) => (deployed ? (files[0]?.path ?? []) : []))
  return deploymentPath === undefined
    ? `there is no cassandra.yaml of ${formatList(names)}`
    : `${deploymentPath} declares ${formatList(names)}: this plan is written for nodes with a cassandra.yaml of their own`
}
