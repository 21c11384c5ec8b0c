/** Names for the nodes whose folders give them none. */
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import { substringBefore } from '../../strings/trim.ts'
import { defaultClusterName } from '../cluster/cluster-name.ts'
import { createNode } from './create-node.ts'
import type { NodeDraft } from './node-draft.ts'

/** Names each unnamed draft after its address, or else after its cluster or its file. */
export function nameUnnamedDrafts(drafts: readonly NodeDraft[], version: CassandraVersion): void {
  for (const draft of drafts) {
    if (draft.name !== '') continue
    const { addresses, clusterName } = createNode(draft, version)
    const name = knownValue(clusterName)
    draft.name =
      knownValue(addresses.effectiveBroadcast) ??
      knownValue(addresses.listen) ??
      (name === defaultClusterName ? undefined : name) ??
      substringBefore(baseName(draft.yaml?.file.path ?? 'node'), '.')
  }
}
