/** Manifests and operators' resources, and the nodes that the real programs make of them. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { diffDeploymentCase } from './declared-case.ts'

const root = join(process.cwd(), 'test/deployments/cases/kubernetes')

test.each(readdirSync(root))('%s', name => {
  expect(diffDeploymentCase(join(root, name))).toEqual([])
})
