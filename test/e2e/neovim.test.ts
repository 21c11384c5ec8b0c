/** Runs the manual's setup in a current Neovim, on files at the paths that hosts have. It needs micromamba. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { healthyCluster } from '../support/fixture.ts'
import { root, runSuccessfully } from './shell.ts'

const home = mkdtempSync(join(tmpdir(), 'foretell-neovim-'))
const env = { HOME: home, XDG_CONFIG_HOME: home, PATH: [join(home, 'nvim/bin'), process.env.PATH].join(delimiter) }

const cluster = [...healthyCluster(1, 3)]
const hosts = cluster.flatMap(([path]) => (path.endsWith('/cassandra.yaml') ? dirname(path) : []))
const yaml = cluster.find(([path]) => path.endsWith('/cassandra.yaml'))![1]
const host = hosts[0]!

/** Each has one mistake. That of the query shows only beside the schema. */
const faultyFiles = {
  [`${host}/etc/cassandra/cassandra.yaml`]: `${yaml}\nconcurent_reads: 32\n`,
  [`${host}/etc/cassandra/jvm-server.options`]: '-Xms8G\n-Xmx4G\n',
  [`${host}/etc/wireguard/wg0.conf`]: `[Interface]\nPrivateKey = ${Buffer.alloc(32, 72).toString('base64')}\nListenPrt = 51820\n`,
  'app.py': 'from cassandra.cluster import Cluster\nsession.execute("SELECT totl FROM stock.items")\n',
}
const schema = `CREATE KEYSPACE stock WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
CREATE TABLE stock.items (id int PRIMARY KEY, total int);
`

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, folder, path)), { recursive: true })
    writeFileSync(join(home, folder, path), text)
  }
}

/** Runs Lua after the setup, and returns what it assigns to `result`. */
function runNeovim(folder: string, lua: string): unknown {
  const script = `local result = {}
    local function open(path)
      vim.cmd.edit(path)
      return vim.wait(60000, function() return #vim.diagnostic.get(0, { severity = { min = 'WARN' } }) > 0 end)
    end
    ${lua}
    vim.fn.writefile({ vim.json.encode(result) }, vim.env.HOME .. '/result.json')`
  write('', { 'steps.lua': script })
  rmSync(join(home, 'result.json'), { force: true })
  const output = runSuccessfully(
    join(home, folder),
    'timeout 400 nvim --headless -n -i NONE -u ~/init.lua -c "luafile $HOME/steps.lua" -c "qa!" < /dev/null',
    { env },
  )
  expect(output).not.toMatch(/error/i)
  return JSON.parse(readFileSync(join(home, 'result.json'), 'utf8'))
}

beforeAll(() => {
  runSuccessfully(home, 'micromamba create --quiet --yes --prefix ./nvim --channel conda-forge "nvim>=0.12"')
  const blocks = readFileSync(join(root, 'docs/editors.md'), 'utf8').split(/```\w*\n/)
  const command = `#!/bin/sh\nexec '${process.execPath}' '${join(root, 'dist/foretell.cjs')}' "$@"\n`
  writeFileSync(join(home, 'nvim/bin/foretell'), command, { mode: 0o755 })
  write('', { 'init.lua': blocks.find(block => block.includes('vim.lsp.enable('))! })

  // The folder has neither foretell.yaml nor `.git`.
  const nodeFiles = cluster
    .filter(([path]) => hosts.includes(dirname(path)))
    .map(([path, text]) => [path.replace('/cassandra', '/etc/cassandra/cassandra'), text])
  write('hosts', { ...Object.fromEntries(nodeFiles), 'schema.cql': schema })
  write('faulty', { ...Object.fromEntries(nodeFiles), 'schema.cql': schema, ...faultyFiles })
  write('single', { 'db1.yaml': Object.values(faultyFiles)[0]! })
})
afterAll(() => rmSync(home, { recursive: true, force: true }))

test('the files of a host get their findings', () => {
  const paths = Object.keys(faultyFiles)
  const steps = paths.map(path => `result['${path}'] = open('${path}')`).join('\n')
  expect(runNeovim('faulty', steps)).toEqual(Object.fromEntries(paths.map(path => [path, true])))
})

test('a cassandra.yaml under another name is checked', () => {
  const steps = `open('db1.yaml')
    result = vim.tbl_map(function(diagnostic) return diagnostic.message end, vim.diagnostic.get(0))`
  expect(runNeovim('single', steps)).toContainEqual(expect.stringContaining('concurent_reads'))
})

test('a keyspace has lenses, and `grx` opens the simulation of one', () => {
  const steps = `open('schema.cql')
    local function list_titles()
      local lenses = vim.lsp.codelens.get({ bufnr = 0 })
      return vim.tbl_map(function(item) return item.lens.command and item.lens.command.title or '' end, lenses)
    end
    -- Neovim resolves a lens when it draws its line.
    vim.wait(60000, function()
      vim.cmd('redraw!')
      return #list_titles() > 0 and not vim.list_contains(list_titles(), '')
    end)
    result.titles = list_titles()

    vim.ui.select = function(items, _, choose) choose(items[1]) end
    vim.cmd.normal('grx')
    vim.wait(60000, function() return vim.bo.filetype == 'markdown' end)
    result.page = table.concat(vim.api.nvim_buf_get_lines(0, 0, -1, false), '\\n')`
  expect(runNeovim('hosts', steps)).toEqual({
    titles: [expect.stringContaining('fails with one node down'), 'Simulate failure…'],
    page: expect.stringMatching(/FAIL.*stock/s),
  })
})
