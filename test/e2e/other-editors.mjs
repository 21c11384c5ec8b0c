/**
 * Neovim and Emacs with the server as docs/editors.md tells to set them up: the very lines of that page are run, on the
 * broken cluster. Says what it leaves out where an editor is not there and cannot be installed.
 */
import { spawnSync } from 'node:child_process'
import { chmodSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { installWithApt } from './install-tools.mjs'

const here = import.meta.dirname
const root = join(here, '../..')
const cache = join(root, '.cache/e2e/other-editors')
const folder = join(cache, 'shop')

const page = readFileSync(join(root, 'docs/editors.md'), 'utf8')
const blocks = language =>
  page
    .split(`\`\`\`${language}\n`)
    .slice(1)
    .map(rest => rest.split('```')[0])
const isThere = command => spawnSync(command, ['--version']).status === 0
const files = ['frankfurt/fra3/cassandra.yaml', 'frankfurt/fra3/wg0.conf', 'schema.cql']

const neovim = `
${blocks('lua').find(block => block.includes('start_client'))}
vim.defer_fn(function()
  for _, file in ipairs({ ${files.map(file => `'${file}'`).join(', ')} }) do
    vim.cmd('edit ' .. file)
    vim.wait(20000, function() return #vim.diagnostic.get(0) > 0 end)
    io.write(file .. ' ' .. #vim.diagnostic.get(0) .. '\\n')
  end
  vim.cmd('qa!')
end, 50)
`
const emacs = `
(package-initialize)
${blocks('elisp')[0]}
(setq eglot-sync-connect 30)
(dolist (file '(${files.map(file => `"${file}"`).join(' ')}))
  (find-file (expand-file-name file "${folder}/"))
  (unless (eglot-current-server) (call-interactively 'eglot))
  (let ((end (+ (float-time) 20)))
    (while (and (< (float-time) end) (null eglot--diagnostics)) (accept-process-output nil 0.1)))
  (message "%s %d" file (length eglot--diagnostics)))
`

const editors = {
  Neovim: {
    command: 'nvim',
    packages: ['neovim'],
    script: neovim,
    args: script => ['--headless', '-u', 'NONE', '--cmd', 'filetype on', '-c', `luafile ${script}`],
  },
  Emacs: {
    command: 'emacs',
    packages: ['emacs-nox', 'elpa-eglot', 'elpa-yaml-mode'],
    script: emacs,
    args: script => ['--batch', '-l', script],
  },
}

rmSync(cache, { recursive: true, force: true })
mkdirSync(cache, { recursive: true })
cpSync(join(here, 'workspace'), folder, { recursive: true })
// What tells an editor where the project begins.
spawnSync('git', ['init', '-q'], { cwd: folder })
writeFileSync(
  join(cache, 'foretell'),
  `#!/bin/sh\nexec '${process.execPath}' '${join(root, 'dist/foretell.cjs')}' "$@"\n`,
)
chmodSync(join(cache, 'foretell'), 0o755)
const env = { ...process.env, HOME: cache, PATH: [cache, process.env.PATH].join(delimiter) }

for (const [name, { command, packages, script, args }] of Object.entries(editors)) {
  if (!isThere(command) && !installWithApt(cache, packages, () => isThere(command))) {
    console.log(`${name}: left out, it is not installed`)
    continue
  }
  const path = join(cache, `${command}.script`)
  writeFileSync(path, script)
  const { stdout, stderr } = spawnSync(command, args(path), { cwd: folder, env, encoding: 'utf8', timeout: 100_000 })
  const said = `${stdout}\n${stderr}`
  const silent = files.filter(
    file => !said.split('\n').some(line => line.startsWith(`${file} `) && Number(line.slice(file.length)) > 0),
  )
  console.log(
    `${name}: ${silent.length === 0 ? 'findings in every file' : `no findings in ${silent.join(', ')}\n${said}`}`,
  )
  if (silent.length > 0) process.exitCode = 1
}
