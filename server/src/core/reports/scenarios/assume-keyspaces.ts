/** Lets `--replication` stand for an entry under `keyspaces` in foretell.yaml, where scripts create only tables. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { gatherKeyspaceContents } from '../../model/keyspace/keyspace-contents.ts'
import { parseReplicationOption } from '../../project-config/replication-text.ts'
import { knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** The name for tables whose keyspace no file names. */
const unnamedKeyspace = 'unnamed'

/** Returns the snapshot itself if it has a cluster, or no tables. */
export const assumeKeyspaces = memoizeByKey((snapshot: Snapshot, replication: string): Snapshot => {
  if (snapshot.clusters.length > 0 || !parseReplicationOption(replication).ok) return snapshot

  const scripts = [...snapshot.parsed.values(), ...snapshot.renderedFiles]
    .filter(parsed => parsed.kind === 'cql')
    .filter(({ file }) => snapshot.getPurpose(file.path) !== 'fixture')
  const contents = [...gatherKeyspaceContents(scripts, snapshot.selectedKeyspaces)]
  const found = contents.flatMap(([name, { tables }]) => (tables.length > 0 ? [name] : []))
  if (found.length === 0) return snapshot

  const named = found.filter(name => name !== undefined)
  if (named.length > 0) return stateKeyspaces(snapshot, named, replication)

  // A migration tool selects the keyspace, so only the clients name it. They are read once there is a cluster.
  const draft = stateKeyspaces(snapshot, [unnamedKeyspace], replication)
  const clients = [...draft.clients, ...draft.clusters.flatMap(cluster => cluster.clients)]
  const used = unique(clients.flatMap(({ keyspace }) => knownValue(keyspace) ?? []))
  return used.length > 0 ? stateKeyspaces(snapshot, used, replication) : draft
})

function stateKeyspaces(snapshot: Snapshot, names: readonly string[], replication: string): Snapshot {
  const { path = 'foretell.yaml', text = '' } = snapshot.configs.all.find(({ file }) => file)?.file ?? {}
  const entries = Object.fromEntries(names.map(name => [name, { replication }]))
  return snapshot.withTexts(new Map([[path, `${text}\nkeyspaces: ${JSON.stringify(entries)}\n`]]))
}
