/** Tests that `plan --write` makes the edits of one step, all or none, and shows no secret. */
import { chmodSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runCommandLine } from '../../../server/src/cli/main.ts'
import { err, ok } from '../../../server/src/core/control-flow/result.ts'
import { createNodeJsCliHost } from '../../../server/src/entry/node-host.ts'
import { createKey, createRepository, type Repository } from './repository.ts'

const addNode = 'plan add-node --dc east --new db4=10.1.0.14,r1,198.51.100.4 --write'.split(' ')
const listEdits = ({ git }: Repository) =>
  git('status', '--porcelain', '--untracked-files=all').split('\n').filter(Boolean)
const isPosix = process.platform !== 'win32'

test('each call writes one step, once the one before is committed and filled in', async () => {
  const repository = await createRepository('east:3')
  expect((await repository.foretell(...addNode)).output).toMatch(
    /Wrote the edits of step 1 to 4 files[\s\S]*DB4_PUBLIC_KEY/,
  )
  expect((await repository.foretell(...addNode)).output).toContain('First commit your edits')
  repository.commit()
  expect((await repository.foretell(...addNode)).output).toMatch(/Nothing was written.*not filled in/)

  repository.replace(/wg0\.conf/, '${DB4_PUBLIC_KEY}', createKey('db4'))
  repository.commit()
  expect((await repository.foretell(...addNode)).output).toMatch(
    /step 2 to 2 files[\s\S]*Step 1, on host db4: .*wg genkey/,
  )
  repository.commit()
  expect((await repository.foretell(...addNode)).output).toContain('No step has edits left')
  expect((await repository.foretell('check')).status).toBe(0)
})

test('a new datacenter is written to its end, past the step that removes its mark', async () => {
  const repository = await createRepository('east:3', '--network', 'none')
  const command = 'plan add-datacenter --dc west --new db4=10.2.0.11,r1 --write'.split(' ')
  for (const step of [2, 3, 4, 5]) {
    expect((await repository.foretell(...command)).output).toContain(`Wrote the edits of step ${step} `)
    repository.commit()
  }
  expect((await repository.foretell(...command)).output).toContain('No step has edits left')
})

test('a new tunnel file is private, and its filled-in key is neither shown nor asked to be committed', async () => {
  const repository = await createRepository('east:3')
  await repository.foretell(...addNode)
  if (isPosix) expect(statSync(join(repository.path, 'hosts/db4/wg0.conf')).mode & 0o777).toBe(0o600)

  const key = 'foretellExampleKeyOfDb4///////////////////A='
  repository.replace(/db4\/wg0\.conf/, /^PostUp.*/m, `PrivateKey = ${key}`)
  const { output } = await repository.foretell(...addNode)
  expect(output).toContain('A secret is new in hosts/db4/wg0.conf, and must stay out of Git')
  expect(output).not.toContain(key)
})

test.each<[string, (repository: Repository) => void]>([
  ['it is read-only', ({ path }) => chmodSync(join(path, 'hosts/db3/wg0.conf'), 0o444)],
  [
    'Git does not track it',
    ({ write, commit }) => {
      write('hosts/.gitignore', 'db4/wg0.conf\n')
      commit()
    },
  ],
])('nothing is written if one file is refused because %s', async (reason, prepare) => {
  const repository = await createRepository('east:3')
  prepare(repository)
  expect(await repository.foretell(...addNode)).toEqual({ status: 2, output: expect.stringContaining(reason) })
  expect(listEdits(repository)).toEqual([])
})

test('a write that fails takes the others back', async () => {
  const repository = await createRepository('east:3')
  const ignore = async () => undefined
  const host = createNodeJsCliHost(repository.path, {
    ...{ write: ignore, writeStderr: ignore, startLanguageServer: ignore, startMcpServer: ignore },
    terminal: { colors: false, columns: 120 },
    readStdin: async () => ({ text: '' }),
  })
  const openComparison: typeof host.openComparison = (...args) => {
    const hosts = host.openComparison(...args)
    if (!hosts.ok) return hosts
    return ok({ ...hosts.value, after: { ...hosts.value.after, createFile: () => err('the disk is full') } })
  }
  expect(await runCommandLine(addNode, { ...host, openComparison })).toBe(2)
  expect(listEdits(repository)).toEqual([])
})

test.each([
  ['plan decommission --node db4 --write', 'deletes files'],
  ['plan --write', 'needs a procedure'],
])('%s is refused', async (command, reason) => {
  const repository = await createRepository('east:4')
  expect((await repository.foretell(...command.split(' '))).output).toContain(reason)
  expect(listEdits(repository)).toEqual([])
})

test('the last edit of a replacement names the start of the node, which has no command', async () => {
  const { foretell, commit } = await createRepository('east:4', '--network', 'none')
  const command = 'plan replace-node --node db2 --write'.split(' ')
  expect((await foretell(...command)).output).not.toContain('No later step')
  commit()
  expect((await foretell(...command)).output).toMatch(
    /Wrote the edits of step 5 [\s\S]*No later step\s+has\s+edits[\s\S]*Step 2: Start an empty node in place of db2/,
  )
})
