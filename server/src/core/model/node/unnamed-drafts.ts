/** Names for the nodes whose folders give them none. */

import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import { substringBefore } from '../../strings/trim.ts'
import { defaultClusterName } from '../cluster/cluster-name.ts'
import { createNode } from './create-node.ts'
import { unspecifiedVersion } from './draft-version.ts'
import type { NodeDraft } from './node-draft.ts'

/** Names a draft after its address, or else after its cluster or its file. */
export function nameAfterContent(draft: NodeDraft): string {
  const { addresses, clusterName } = createNode(draft, unspecifiedVersion)
  const name = knownValue(clusterName)
  return (
    knownValue(addresses.effectiveBroadcast) ??
    knownValue(addresses.listen) ??
    (name === defaultClusterName ? undefined : name) ??
    substringBefore(baseName(draft.yaml?.file.path ?? 'node'), '.')
  )
}
