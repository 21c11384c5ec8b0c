/** Installs Foretell from a Git URL outside the checkout, with npm and with the real pre-commit. */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')
const home = mkdtempSync(join(tmpdir(), 'foretell-install-'))
const repository = join(home, 'foretell')
const url = `git+file://${repository}`
const commit = 'git add . && git -c user.name=test -c user.email=test@localhost commit --no-gpg-sign -qm'

/** Runs a script without the variables that `npm run` sets for this package. */
function run(cwd: string, script: string) {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(?:INIT_CWD|npm_(?:package|lifecycle|config_(?:local_prefix|foreground|omit)))/i.test(name),
  )
  const env = { ...Object.fromEntries(inherited), PRE_COMMIT_HOME: join(home, 'hooks'), npm_config_audit: 'false' }
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], { cwd, env, encoding: 'utf8' })
  return { status, output: stdout + stderr }
}

function runSuccessfully(cwd: string, script: string): string {
  const { status, output } = run(cwd, script)
  expect(status, output).toBe(0)
  return output
}

function createFolder(name: string): string {
  mkdirSync(join(home, name))
  return join(home, name)
}

beforeAll(() => {
  for (const path of runSuccessfully(root, 'git ls-files -z --cached --others --exclude-standard').split('\0'))
    if (path && existsSync(join(root, path))) cpSync(join(root, path), join(repository, path))
  runSuccessfully(repository, `git init -qb main && ${commit} All && git tag v1`)
})
afterAll(() => rmSync(home, { recursive: true, force: true }))

test('npm install gives the CLI, the library and its types', () => {
  const project = createFolder('project')
  runSuccessfully(project, `echo {} > package.json && npm install ${url}`)
  const output = runSuccessfully(project, 'npx --no foretell check node_modules/foretell/samples/single-seed')
  expect(output).toContain('seeds/too-few')
  const script = `import { analyse } from 'foretell'
    console.log(analyse([{ path: 'wg0.conf', text: '[Interface]\\nMTO = 1' }]).check.findings[0].rule)`
  writeFileSync(join(project, 'library.mjs'), script)
  expect(runSuccessfully(project, 'node library.mjs')).toContain('wireguard/')
  expect(existsSync(join(project, 'node_modules/foretell/dist/types'))).toBe(true)
})

test('npx runs the CLI', () => {
  const script = `npx --yes --package ${url} foretell check ${repository}/samples/single-seed`
  expect(runSuccessfully(createFolder('npx'), script)).toContain('seeds/too-few')
})

test('npm pack gives a tarball for a global installation', () => {
  const script = `npm pack ${url} && npm install --global --prefix global ./foretell-*.tgz && global/bin/foretell -V`
  expect(runSuccessfully(createFolder('pack'), script)).toMatch(/^foretell \d/m)
})

test('the pre-commit hooks reject an edit of an inventory, and pass without it', () => {
  const project = createFolder('ansible')
  runSuccessfully(home, 'python3 -m venv python && python/bin/pip install --quiet pre-commit==4.7.0')
  cpSync(join(root, 'samples/ansible-mesh'), project, { recursive: true })
  const example = readFileSync(join(root, 'docs/ci.md'), 'utf8')
    .split('# .pre-commit-config.yaml\n')[1]!
    .split('```')[0]!
  writeFileSync(join(project, '.pre-commit-config.yaml'), example.replace('URL', repository).replace('REF', 'v1'))
  const preCommit = `${home}/python/bin/pre-commit run`
  runSuccessfully(project, `git init -qb main && ${commit} All`)
  expect(runSuccessfully(project, `${preCommit} foretell-diff`)).toContain('Passed')

  runSuccessfully(project, "sed -i 's/rack: r1/rack: r9/' hosts.yml && git add .")
  expect(run(project, `${preCommit} foretell-diff`)).toEqual({
    status: 1,
    output: expect.stringContaining('will not start'),
  })

  writeFileSync(join(project, 'wg9.conf'), '[Interface]\nListenPort = many\n')
  expect(run(project, `${preCommit} foretell`)).toEqual({ status: 1, output: expect.stringContaining('wg9.conf') })
})
