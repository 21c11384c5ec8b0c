/** Tests the search for Dockerfiles, which runs on every snapshot of a workspace. */
import { expect, test, vi } from 'vitest'
import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'
import { createDeploymentSources } from '../../../server/src/core/deployments/collect-deployments.ts'
import { readDockerfileDeployments } from '../../../server/src/core/deployments/compose/image-deployments.ts'

test('does not read the text of other files, which an interned file would have to rebuild', () => {
  const readText = vi.fn(() => 'cluster_name: shop\n')
  const file = {
    path: 'db1/cassandra.yaml',
    get text() {
      return readText()
    },
  }
  expect(readDockerfileDeployments(createDeploymentSources([file], new GenerationalCache()), new Set())).toEqual([])
  expect(readText).not.toHaveBeenCalled()
})
