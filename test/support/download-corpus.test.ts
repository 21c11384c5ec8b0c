/** Tests the download of the corpus against a local Git repository, and the list of its sources. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { downloadCorpus, parseCorpusSources } from '../../tasks/download-corpus.ts'
import { createTempFolder } from '../unit/entry/temp-folder.ts'

const oldText = Buffer.from('# Gr\xfc\xdfe\r\nnum_tokens: 256\r\n', 'latin1')

/** A server with the repository shop/nodes, whose second commit changes the file of the first. */
function createServer() {
  const { path } = createTempFolder({
    'server/shop/nodes/conf/cassandra.yaml': oldText,
    'server/shop/nodes/install.sh': 'exit 1\n',
  })
  const cwd = join(path, 'server/shop/nodes')
  const git = (...words: string[]) => execFileSync('git', words, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim()
  const commitAll = () => {
    git('-c', 'core.autocrlf=false', 'add', '.')
    git('-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '--no-gpg-sign', '-m', 'Configure')
    return git('rev-parse', 'HEAD')
  }
  git('init')
  git('config', 'uploadpack.allowFilter', 'true')
  const first = commitAll()
  writeFileSync(join(cwd, 'conf/cassandra.yaml'), 'num_tokens: 16\n')
  const source = { file: 'old/cassandra.yaml', repository: 'shop/nodes', commit: first, path: 'conf/cassandra.yaml' }
  return { url: pathToFileURL(join(path, 'server')).href, folder: join(path, 'corpus'), source, second: commitAll() }
}

test('writes the bytes that each listed file had at its commit, and no other file', () => {
  const { url, folder, source, second } = createServer()
  expect(downloadCorpus([source, { ...source, file: 'new.yaml', commit: second }], folder, url)).toEqual([])
  expect(readFileSync(join(folder, source.file))).toEqual(oldText)
  expect(readFileSync(join(folder, 'new.yaml'), 'utf8')).toBe('num_tokens: 16\n')
  expect(readdirSync(folder, { recursive: true }).sort()).toEqual(['new.yaml', 'old', join('old', 'cassandra.yaml')])
})

test('names what is gone, downloads the rest, and does not ask for it again', () => {
  const { url, folder, source } = createServer()
  const gone = [
    { ...source, file: 'no-repository', repository: 'shop/deleted' },
    { ...source, file: 'no-commit', commit: '1'.repeat(40) },
    { ...source, file: 'no-path', path: 'moved.yaml' },
  ]
  expect(downloadCorpus([...gone, source], folder, url)).toEqual([
    expect.stringMatching(/^no-repository from .*shop\/deleted: .*not appear to be a git repository/),
    expect.stringMatching(/^no-commit from .*1{40}/),
    expect.stringMatching(/^no-path from .*moved\.yaml/),
  ])
  expect(downloadCorpus([source], folder, `${url}/elsewhere`)).toEqual([])
})

test('every source has a whole commit id and its own path inside the corpus', () => {
  const sources = parseCorpusSources(readFileSync('tasks/corpus-sources.tsv', 'utf8'))
  const malformed = sources.filter(
    ({ file, repository, commit, path }) =>
      !/^[0-9a-f]{40}$/.test(commit) ||
      !/^[\w-]+\/[\w.-]+$/.test(repository) ||
      file.split('/').includes('..') ||
      !path,
  )
  expect(malformed).toEqual([])
  expect(new Set(sources.map(({ file }) => file)).size).toBe(sources.length)
  expect(sources.length).toBeGreaterThan(600)
})
