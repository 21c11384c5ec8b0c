/** Finds the size of a node's young generation, which `-Xmn` or HEAP_NEWSIZE sets. */

import { getHeap } from './heap.ts'
import type { SelectedCollector, SizeSetting } from './jvm-launches.ts'
import type { Node } from './node.ts'

interface YoungGeneration extends SizeSetting {
  /** Java is known to get the size. */
  readonly isPassed: boolean
  /** The shipped collector for which the script passes the variable. */
  readonly collector: SelectedCollector | undefined
}

export function findYoungGeneration(node: Node): YoungGeneration | undefined {
  const { launches, collectors } = getHeap(node)
  const setting = launches.findLast(({ sizes }) => sizes.young?.flag)?.sizes.young ?? launches[0]!.variables.young
  return (
    setting && {
      ...setting,
      isPassed: setting.flag !== undefined || launches.every(({ sizes }) => sizes.young),
      collector: setting.flag ? undefined : collectors.find(({ flag }) => !flag),
    }
  )
}
