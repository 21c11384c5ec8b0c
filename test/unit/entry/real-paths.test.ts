/** Tests that a result does not depend on the way to a folder, or on whether a clone has links. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createSandboxedCliRunner } from '../../../server/src/entry/sandboxed-host.ts'
import { serviceWithWrongColumn } from '../../support/checkouts.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { createTempFolder } from './temp-folder.ts'

test.each(['service/trips.py', 'service', '.'])('checks %s through a link as it does directly', async path => {
  const folder = createTempFolder(serviceWithWrongColumn)
  const alias = join(createTempFolder({ alias: { to: folder.path } }).path, 'alias')
  const expected = await folder.foretell('check', path)
  expect(expected.output).toContain('drivr')
  expect(await folder.foretell('check', join(alias, path))).toEqual(expected)
  expect((await createSandboxedCliRunner(alias)(['check', join(alias, path)])).output).toContain('drivr')
})

const sharedRack = {
  ...Object.fromEntries(healthyCluster(1, 3)),
  'common/location.txt': 'dc=dc1\nrack=r1\n',
  ...Object.fromEntries(
    [1, 2, 3].map(n => [`dc1/db${n}/cassandra-rackdc.properties`, { to: '../../common/location.txt' }]),
  ),
}

test('hosts that share a linked file stay separate', async () => {
  const { foretell } = createTempFolder({ ...sharedRack, 'common/location.txt': 'dc=dc1\n' })
  const { output } = await foretell('check', '--format', 'concise', 'dc1/db2/cassandra-rackdc.properties')
  expect(output).toMatch(/cassandra-rackdc.properties.* error .*and 2 more locations/)
})

test('a clone without links has no edit, and cannot clear an edit of what they lead to', async () => {
  const { path, git, foretell } = createTempFolder(sharedRack)
  git('init')
  git('add', '.')
  git('commit', '--message', 'Deploy')
  git('config', 'core.symlinks', 'false')
  rmSync(join(path, 'dc1'), { recursive: true })
  git('checkout', '.')
  expect(readFileSync(join(path, 'dc1/db1/cassandra-rackdc.properties'), 'utf8')).toBe('../../common/location.txt')
  expect(JSON.parse((await foretell('diff', '--base', 'HEAD', '--format', 'json')).output).changes).toEqual([])
  expect((await foretell('diff')).status).toBe(0)

  writeFileSync(join(path, 'common/location.txt'), 'dc=dc1\nrack=r7\n')
  expect(await foretell('diff')).toEqual({ status: 2, output: expect.stringContaining('has no symbolic links') })
})
