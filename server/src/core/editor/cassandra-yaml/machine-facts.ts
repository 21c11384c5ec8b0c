/**
 * Known facts about a node's machine: heap size (configured, or derived from its memory), cores and data directories.
 */

import { memoize } from '../../cache/memoize.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { getHeap } from '../../model/node/heap.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { MachineFacts } from './computed-defaults.ts'

export const getMachineFacts: (node: Node) => MachineFacts = memoize(node => {
  const { cores } = node.config
  const heapBytes = getHeap(node).effectiveBytes
  const dataDirectories = countDataDirectories(node)
  const segmentBytes = knownValue(getNumberSetting(node, 'commitlog_segment_size'))
  return {
    ...omitUndefined({ heapBytes, dataDirectories, cores, segmentBytes }),
  }
})

/** Counts the data directories. Without `data_file_directories` there is one. */
function countDataDirectories({ yaml }: Node): number | undefined {
  if (!yaml?.root || yaml.keysMayBeElsewhere) return undefined
  const directories = findYamlEntry(yaml.root, 'data_file_directories')?.value
  if (directories === undefined) return 1
  return directories.kind === 'sequence' ? directories.items.length : undefined
}
