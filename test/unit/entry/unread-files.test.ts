/** Tests that `diff` and `plan` name the changed files that they did not read, and find them without Git's filters. */
import { existsSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openRepository } from './repository.ts'
import { createTempFolder } from './temp-folder.ts'

const files = {
  'db/schema.cql': "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};\n",
  'os/firewall.rules': 'allow 7000\n',
  'os/limits.d/database': 'nofile 100000\n',
  'os/weekly.cron': '@weekly mend\n',
  'notes.md': 'One\n',
  'web/page.ts': 'export const one = 1\n',
  '.gitignore': 'scratch/\n',
}

const listUnread = async ({ foretell }: ReturnType<typeof createTempFolder>, ...argv: string[]) =>
  JSON.parse((await foretell(...argv, '--format', 'json')).output.replace(/^Only the edits.*/m, '')).notRead

test('edited, new and deleted files are named, but no document, code, ignored or moved file', async () => {
  const repository = openRepository(createTempFolder(files))
  repository.write('os/firewall.rules', 'allow 7001\n')
  repository.write('os/new ünit.conf', 'MemoryMax=4G\n')
  repository.remove('os/weekly.cron')
  repository.git('mv', 'os/limits.d', 'os/security')
  for (const path of ['notes.md', 'web/page.ts', 'scratch/tool.conf', 'tests/input.dat'])
    repository.write(path, 'Two\n')

  const line = 'Foretell did not read your edit of os/firewall.rules, os/new ünit.conf and os/weekly.cron.\n'
  for (const command of ['diff', 'plan']) {
    const { status, output } = await repository.foretell(command, '--base', 'HEAD', '--require-complete')
    expect([status, output.slice(-line.length)]).toEqual([0, line])
    expect(output).toContain('that could be compared')
    expect(output).not.toContain('nothing to do')
  }

  repository.commit()
  expect(await listUnread(repository, 'diff', '--base', 'HEAD~1')).toHaveLength(3)
})

test('a file that was only touched is no change, and no filter runs', async () => {
  const repository = openRepository(createTempFolder({ ...files, '.gitattributes': '* filter=mark\n' }))
  repository.git('config', 'filter.mark.clean', 'touch marked && cat')
  utimesSync(join(repository.path, 'os/weekly.cron'), 1000, 1000)
  repository.write('os/firewall.rules', 'allow 7001\n')

  expect(await listUnread(repository, 'plan')).toEqual(['os/firewall.rules'])
  expect(existsSync(join(repository.path, 'marked'))).toBe(false)
})

test('two folders are compared too', async () => {
  const inFolder = (folder: string) => Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text])
  const edited = { 'new/os/firewall.rules': 'allow 7001\n', 'new/scratch/tool.conf': 'Two\n' }
  const folder = createTempFolder({ ...Object.fromEntries([...inFolder('old'), ...inFolder('new')]), ...edited }, 'new')

  expect(await listUnread(folder, 'diff', '--base', '../old')).toEqual(['os/firewall.rules'])
})
