/** Tests Ansible inventories with templates against the nodes that ansible-core produces from them. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { diffDeploymentCase } from './deployment-case.ts'

const root = join(process.cwd(), 'test/unit/deployments/cases/ansible')

test.each(readdirSync(root))('%s', name => {
  expect(diffDeploymentCase(join(root, name))).toEqual([])
})
