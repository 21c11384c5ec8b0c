/**
 * What is known of the machine of a node: the heap that its files or its memory give it, its cores, its data folders.
 */
import { calculatedHeap } from '../../analysis/failure/heap-sizing.ts'
import { memo } from '../../cache/memo.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { entryOf } from '../../syntax/yaml/yaml-tree.ts'
import type { MachineFacts } from './computed-defaults.ts'

const MiB = 1048576

export const machineFactsOf: (node: Node) => MachineFacts = memo(node => {
  const { cores } = node.declared
  const heapBytes = heapBytesOf(node)
  const dataDirectories = dataDirectoriesOf(node)
  const segment = knownValue(numberSetting(node, 'commitlog_segment_size'))
  return {
    ...(heapBytes === undefined ? {} : { heapBytes }),
    ...(dataDirectories === undefined ? {} : { dataDirectories }),
    ...(cores === undefined ? {} : { cores }),
    ...(segment === undefined ? {} : { segmentBytes: segment }),
  }
})

/** As its files state it, else as cassandra-env.sh works it out from the declared memory and cores. */
function heapBytesOf(node: Node): number | undefined {
  const stated = jvmFacts(node).maxHeapBytes
  if (stated.kind !== 'absent') return knownValue(stated)
  const { memoryBytes, cores } = node.declared
  if (memoryBytes === undefined || cores === undefined) return undefined
  return calculatedHeap(Math.floor(memoryBytes / MiB), cores).heap * MiB
}

/** How many folders data is spread over: without the setting it is one. */
function dataDirectoriesOf({ yaml }: Node): number | undefined {
  if (!yaml?.root || yaml.keysMayBeElsewhere) return undefined
  const folders = entryOf(yaml.root, 'data_file_directories')?.value
  if (folders === undefined) return 1
  return folders.kind === 'sequence' ? folders.items.length : undefined
}
