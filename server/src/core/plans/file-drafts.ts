/**
 * Files as a step would leave them: settings of nodes, what foretell.yaml declares, blocks of WireGuard. What one edit
 * wrote, the next one finds.
 */

import { list } from '../format/words.ts'
import type { Node } from '../model/node/node.ts'
import { writtenName } from '../model/node/setting.ts'
import type { Situation, Texts } from './procedure.ts'
import { withoutYamlKey, withYamlValue } from './yaml-edits.ts'

export interface Drafts {
  /** As the step leaves it so far; empty for a file that is not there. */
  readonly textOf: (path: string) => string
  readonly write: (path: string, text: string) => void
  readonly remove: (path: string) => void
  readonly texts: Texts
}

export function draftsOf({ snapshot }: Situation): Drafts {
  const texts = new Map<string, string | undefined>()
  return {
    textOf: path => (texts.has(path) ? texts.get(path) : snapshot.fileAt(path)?.file.text) ?? '',
    write: (path, text) => texts.set(path, text),
    remove: path => texts.set(path, undefined),
    texts,
  }
}

/** Writes a setting into the cassandra.yaml of nodes, under the name that it has there; undefined takes it away. */
export function writeSetting(
  drafts: Drafts,
  nodes: readonly Node[],
  keys: readonly [string, ...string[]],
  value: string | undefined,
): void {
  for (const node of nodes) {
    if (!node.yaml) continue
    const { path } = node.yaml.file
    const [first, ...rest] = keys
    const written = [writtenName(node, first), ...rest]
    const text = drafts.textOf(path)
    drafts.write(path, value === undefined ? withoutYamlKey(text, written) : withYamlValue(text, written, value))
  }
}

/** Says something in the foretell.yaml that speaks of the cluster, which is begun where there is none. */
export function declare(
  drafts: Drafts,
  { cluster }: Situation,
  keys: readonly string[],
  value: string | undefined,
): void {
  const path = cluster.declared.file?.path ?? 'foretell.yaml'
  const text = drafts.textOf(path)
  const written = value === undefined ? withoutYamlKey(text, keys) : withYamlValue(text, keys, value)
  if (written !== text) drafts.write(path, written)
}

/** For a value that all nodes get alike: what makes their files may take it, too. */
export function whyNotWrittenForAll(now: Situation): string | undefined {
  return whyNotWritten(
    now,
    now.cluster.nodes.filter(({ yaml }) => !yaml),
  )
}

/** Why the settings of nodes cannot be written: no file of theirs holds them, or one that a template fills. */
export function whyNotWritten({ snapshot }: Situation, nodes: readonly Node[]): string | undefined {
  const elsewhere = nodes.filter(({ yaml }) => !yaml || !snapshot.parsed.has(yaml.file.path))
  if (elsewhere.length === 0) return undefined
  const names = elsewhere.map(({ name }) => name as string)
  const [declared] = elsewhere.flatMap(({ deployed, files }) => (deployed ? (files[0]?.path ?? []) : []))
  return declared === undefined
    ? `there is no cassandra.yaml of ${list(names)}`
    : `${declared} declares ${list(names)}: this plan is written for nodes with a cassandra.yaml of their own`
}
