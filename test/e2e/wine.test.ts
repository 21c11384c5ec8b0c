/** Runs the built CLI and language server in the Node.js for Windows. It needs Wine and micromamba. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { buildSync } from 'esbuild'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { serviceWithWrongColumn, statefulSetWithHook } from '../support/checkouts.ts'
import { healthyCluster } from '../support/fixture.ts'
import { root, run, runSuccessfully } from './shell.ts'

const home = mkdtempSync(join(tmpdir(), 'foretell-wine-'))
const drives = join(home, 'prefix/dosdevices')
const env = { WINEPREFIX: join(home, 'prefix'), WINEDEBUG: '-all', WINEDLLOVERRIDES: 'mscoree=;mshtml=' }
const cluster = { ...Object.fromEntries(healthyCluster(1, 3)), 'foretell.yaml': 'cassandra: "5.0"\n' }

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(drives, folder, path)), { recursive: true })
    writeFileSync(join(drives, folder, path), text)
  }
}

/** Under Wine, Node.js cannot use a Unix pipe, so its streams are files. */
function runNode(folder: string, ...words: string[]) {
  const command = ['C:\\node\\node.exe', ...words].map(word => `'${word}'`).join(' ')
  const script = `log=$(mktemp -p "${home}"); trap 'cat "$log"' EXIT; timeout 300 wine ${command} >> "$log" 2>&1 < "${home}/empty"`
  return run(join(drives, folder), script, { env })
}
const foretell = (folder: string, ...words: string[]) => runNode(folder, 'C:\\dist\\foretell.cjs', ...words)

beforeAll(() => {
  const setup = `mkdir prefix second share && touch empty
    (wineserver --persistent && wineboot --init && wine winecfg -v win10) > wine.log 2>&1
    micromamba create --quiet --yes --prefix "$WINEPREFIX/drive_c/node" --platform win-64 --channel conda-forge nodejs=22`
  runSuccessfully(home, setup, { env })
  symlinkSync(join(home, 'second'), join(drives, 'p:'))
  mkdirSync(join(drives, 'unc/files'), { recursive: true })
  symlinkSync(join(home, 'share'), join(drives, 'unc/files/team'))
  // Wine maps the whole Linux tree to Z:, which would give the share a drive letter.
  rmSync(join(drives, 'z:'))
  cpSync(join(root, 'dist'), join(drives, 'c:/dist'), { recursive: true })
  for (const folder of ['c:/ring', 'unc/files/team/ring']) write(folder, cluster)
})
afterAll(() => {
  run(home, 'wineserver --kill; wineserver --wait', { env })
  rmSync(home, { recursive: true, force: true })
})

test('a checkout with CRLF is no edit', () => {
  write('c:/pods', {
    'old/pods.yaml': statefulSetWithHook,
    'new/pods.yaml': statefulSetWithHook.replaceAll('\n', '\r\n'),
  })
  expect(JSON.parse(foretell('c:/pods/new', 'diff', '--base', '..\\old', '--format', 'json').output).changes).toEqual(
    [],
  )
})

test.each(['c:\\app\\service\\trips.py', 'SERVICE\\Trips.py'])('%s is checked with its schema', path => {
  write('c:/app', serviceWithWrongColumn)
  expect(foretell('c:/app', 'check', '--format', 'concise', path).output).toMatch(/^service\/trips.py:2.*drivr/m)
})

test('a folder in another case is read once', () => {
  expect(foretell('c:/ring', 'check', 'DC1\\DB3')).toEqual({
    status: 0,
    output: foretell('c:/ring', 'check', 'dc1\\db3').output,
  })
})

test('diff finds an edit in a folder that is typed in another case', () => {
  write('c:/edited', { ...cluster, 'dc1/db2/cassandra-rackdc.properties': 'dc=dc1\nrack=r9\n' })
  expect(foretell('c:/edited', 'diff', '--base', 'C:\\RING\\dc1', '--format', 'concise', 'DC1')).toEqual({
    status: 1,
    output: expect.stringMatching(/^dc1\/db2.*will not start/m),
  })
})

test.each(['C:\\ring', '\\\\files\\team\\ring'])('%s gives the same result from another drive', path => {
  expect(foretell('p:', 'check', '--require-complete', path)).toEqual({
    status: 0,
    output: expect.stringContaining('3 nodes'),
  })
  expect(foretell('p:', 'simulate', '--lose', 'db1', path)).toEqual(foretell('c:/ring', 'simulate', '--lose', 'db1'))
})

test('SARIF names a file on another drive by a URI', () => {
  write('c:/app', serviceWithWrongColumn)
  expect(foretell('p:', 'check', '--format', 'sarif', 'c:\\app').output).toContain('"file:///C:/app/service/trips.py"')
})

test('a warning about a name goes with the rename that corrects its case', () => {
  write('c:/history/migrations', {
    'V1__trips.cql': 'CREATE TABLE trips (id int PRIMARY KEY);\n',
    'v2__driver.cql': 'ALTER TABLE trips ADD driver text;\n',
  })
  const entryPoints = [join(import.meta.dirname, 'windows-rename.ts')]
  buildSync({ entryPoints, bundle: true, platform: 'node', outfile: join(drives, 'c:/editor.cjs') })
  const paths = ['migrations\\v2__driver.cql', 'migrations\\V2__driver.cql']
  const { output } = runNode('c:/history', 'C:\\editor.cjs', 'C:\\dist\\server.cjs', ...paths)
  expect(output.trim()).toBe(JSON.stringify({ before: ['cql/misnamed-script'], after: [] }))
})
