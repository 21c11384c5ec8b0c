/** Tests that the hosts report what they fail to list or to read. */
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { type Connection, ErrorCodes, ResponseError } from 'vscode-languageserver'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { createClientFileAccess } from '../../../server/src/entry/client-files.ts'
import { hasRelevantContent } from '../../../server/src/entry/content-scan.ts'
import { walkFiles } from '../../../server/src/entry/disk-files.ts'
import { followRevisionLinks } from '../../../server/src/entry/revision-links.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { startLspSession } from '../../unit/lsp/lsp-session.ts'

const folder = 'vscode-vfs://host/shop'
const failWith = (code: number) =>
  createClientFileAccess({ sendRequest: () => Promise.reject(new ResponseError(code, '')) } as unknown as Connection)

test('an editor that fails to list or read files is reported', async () => {
  const access = failWith(ErrorCodes.InternalError)
  const [uri] = await access.listFiles(folder)
  expect(await access.readFile(uri!, folder)).toMatchObject({ readError: 'the editor could not list its files' })
  expect(await access.readFile(`${folder}/cassandra.yaml`, folder)).toMatchObject({ readError: expect.any(String) })
  expect(await access.readFile(`${folder}/main.py`, folder)).toBeUndefined()
})

test('an editor without the requests has no files', async () => {
  const access = failWith(ErrorCodes.MethodNotFound)
  expect([await access.listFiles(folder), await access.readFile(`${folder}/cassandra.yaml`, folder)]).toEqual([
    [],
    undefined,
  ])
})

test('the search of a file tells a failure from a file without a schema', () => {
  const { path } = createTempFolder({ 'a.sql': 'SELECT 1;', 'b.sql/file': '' })
  expect(['a.sql', 'b.sql'].map(name => hasRelevantContent(join(path, name)))).toEqual([
    { ok: true, value: false },
    { ok: false, error: 'it is a folder' },
  ])
})

test('the language server and a Git revision report the limit on linked files', () => {
  const limit: { max: number } = inputLimits.linkedEntries
  const { max } = limit
  onTestFinished(() => {
    limit.max = max
  })
  const { path } = createTempFolder({ 'a/1.cql': '', 'a/2.cql': '', 'a/3.cql': '', b: { to: 'a' } })
  const listSkipped = (size: number) => {
    limit.max = size
    const reasons: string[] = []
    Array.from(walkFiles(path, path, ({ reason }) => reasons.push(reason)))
    const links = new Map(['b', 'c'].map(name => [name, 'a']))
    return [reasons, followRevisionLinks({ files: ['a/1.cql'], links, workspace: '' }).firstSkipped]
  }
  expect(listSkipped(3)).toEqual([[], undefined])
  expect(listSkipped(2)).toEqual([[expect.stringContaining('behind symbolic links')], 'c'])
})

test('the status of the language server lists a workspace that the editor failed to list', async () => {
  const session = await startLspSession({}, { host: failWith(ErrorCodes.InternalError) })
  const { coverage } = await session.firstPass
  await session.end()
  expect(coverage.notAnalyzed).toMatchObject([{ reason: 'It could not be read: the editor could not list its files.' }])
})
