/** Small workspaces that the tests of limits enlarge. */
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'

export type Files = Readonly<Record<string, string>>

export function analyze(files: Files): Snapshot {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

export const repeat = (count: number, create: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => create(i)).join('')

export const settings = 'cluster_name: shop\nlisten_address: 10.0.0.1\nnum_tokens: 16\n'
export const compose = 'services:\n  db:\n    image: cassandra:5.0\n'
export const keyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};"

export const statefulSet = (replicas: number): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: ${replicas}
  template:
    spec:
      containers:
      - { name: db, image: "cassandra:5.0" }
`

export const wrapInShells = (command: string, depth: number): string =>
  depth === 0 ? command : wrapInShells(`sh -c "${command.replace(/["\\]/g, '\\$&')}"`, depth - 1)
