/** Tests that a container's unreadable data directory blocks nothing, and that any other unreadable folder does. */
import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { skipOnWindows } from '../../support/platform.ts'
import { createTempFolder } from './temp-folder.ts'

const compose = (volume: string) => `services:
  ring: { image: "cassandra:5.0" }
  other:
    image: mariadb:11
    volumes:
      - ${volume}
`

test.each([
  ['./state:/var/lib/mysql', 'state', true],
  ['./state/:/data/db:z', 'state/journal', true],
  ['{ type: bind, source: state, target: /usr/share/opensearch/data }', 'state', true],
  ['./state:/var/lib/mysql', 'hosts', false],
  ['./state/mysql:/var/lib/mysql', 'state', false],
  ['state:/var/lib/mysql', 'state', false],
  ['./state:/docker-entrypoint-initdb.d', 'state', false],
  ['./state:/bitnami/cassandra/conf', 'state', false],
  ['./state:/data:ro', 'state', false],
  ['./cql:/data', 'cql', false],
  ['.:/data', 'state', false],
])('with the volume %s, the unreadable folder %s is harmless: %s', (volume, path, isHarmless) => {
  const workspace = createWorkspace()
  workspace.apply({
    set: [
      { path: 'compose.yaml', text: compose(volume) },
      { path, text: '', readError: 'permission denied', isFolder: true },
    ],
  })
  expect(workspace.snapshot().coverage.notAnalyzed.some(({ file }) => file === path)).toBe(!isHarmless)
})

test('the CLI mentions the data directory, and fails only if it was asked for', async ({ skip }) => {
  skipOnWindows('A file mode cannot make a folder unreadable on Windows')
  skip(process.geteuid?.() === 0, 'Root can read every folder')
  const { path, foretell } = createTempFolder({
    'compose.yaml': compose('./state:/var/lib/mysql'),
    'state/ibdata1': '',
  })
  chmodSync(join(path, 'state'), 0)
  onTestFinished(() => chmodSync(join(path, 'state'), 0o700))
  expect(await foretell('check', '--require-complete')).toEqual({
    status: 0,
    output: expect.stringContaining('Skipped state'),
  })
  expect((await foretell('check', 'state')).status).toBe(2)
})
