/**
 * What is known of the machine of a node: the heap that its files or its memory give it, its cores, its data folders.
 */
import { computeDefaultHeap } from '../../analysis/failure/heap-sizing.ts'
import { memoize } from '../../cache/memo.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { MachineFacts } from './computed-defaults.ts'

const MiB = 1048576

export const getMachineFacts: (node: Node) => MachineFacts = memoize(node => {
  const { cores } = node.config
  const heapBytes = getHeapBytes(node)
  const dataDirectories = countDataDirectories(node)
  const segmentBytes = knownValue(getNumberSetting(node, 'commitlog_segment_size'))
  return {
    ...(heapBytes === undefined ? {} : { heapBytes }),
    ...(dataDirectories === undefined ? {} : { dataDirectories }),
    ...(cores === undefined ? {} : { cores }),
    ...(segmentBytes === undefined ? {} : { segmentBytes }),
  }
})

/** As its files state it, else as cassandra-env.sh works it out from the declared memory and cores. */
function getHeapBytes(node: Node): number | undefined {
  const configured = getJvmFacts(node).maxHeapBytes
  if (configured.kind !== 'absent') return knownValue(configured)
  const { memoryBytes, cores } = node.config
  if (memoryBytes === undefined || cores === undefined) return undefined
  return computeDefaultHeap(Math.floor(memoryBytes / MiB), cores).heap * MiB
}

/** How many folders data is spread over: without the setting it is one. */
function countDataDirectories({ yaml }: Node): number | undefined {
  if (!yaml?.root || yaml.keysMayBeElsewhere) return undefined
  const directories = findYamlEntry(yaml.root, 'data_file_directories')?.value
  if (directories === undefined) return 1
  return directories.kind === 'sequence' ? directories.items.length : undefined
}
