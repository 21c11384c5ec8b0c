/** Tests Kubernetes manifests and operator resources against the nodes that the real programs produce from them. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { diffDeploymentCase } from './deployment-case.ts'

const root = join(process.cwd(), 'test/unit/deployments/cases/kubernetes')

test.each(readdirSync(root))('%s', name => {
  expect(diffDeploymentCase(join(root, name))).toEqual([])
})
