/** Test helper that creates a cluster in memory. */
import { expect } from 'vitest'
import { createCluster } from '../../../server/src/core/new-cluster/create-cluster.ts'
import type { DesignRequest } from '../../../server/src/core/new-cluster/design.ts'
import { createClusterWriter } from '../../../server/src/entry/cluster-writer.ts'

/** Returns the texts by path, without the private keys, which a walk of the folder skips too. */
export function generateFiles(request: Partial<DesignRequest> = {}): Map<string, string> {
  const texts = new Map<string, string>()
  const result = createCluster(
    { datacenters: 'east:3,west:3', network: 'mesh', ...request },
    '.',
    {
      ...createClusterWriter('.'),
      writeFolder(_, files) {
        for (const { path, text, isSecret } of files) if (!isSecret) texts.set(path, text)
        return undefined
      },
    },
    '2026-06-01',
  )
  expect(result).toMatchObject({ ok: true })
  return texts
}
