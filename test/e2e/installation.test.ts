/** Installs Foretell outside the checkout: with npm, with the real pre-commit, and as the GitHub Action does. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parse } from 'yaml'
import { copyRepository, installNode, root, run, runSuccessfully } from './shell.ts'

const home = mkdtempSync(join(tmpdir(), 'foretell-install-'))
const repository = join(home, 'foretell')
const url = `git+file://${repository}`

function createFolder(name: string): string {
  mkdirSync(join(home, name))
  return join(home, name)
}

beforeAll(() => copyRepository(repository))
afterAll(() => rmSync(home, { recursive: true, force: true }))

test('npm install gives the CLI, the library and its types', () => {
  const project = createFolder('project')
  runSuccessfully(project, `echo {} > package.json && npm install --allow-git=all ${url}`)
  const output = runSuccessfully(project, 'npx --no foretell check node_modules/foretell/samples/single-seed')
  expect(output).toContain('seeds/too-few')
  const script = `import { analyse } from 'foretell'
    console.log(analyse([{ path: 'wg0.conf', text: '[Interface]\\nMTO = 1' }]).check.findings[0].rule)`
  writeFileSync(join(project, 'library.mjs'), script)
  expect(runSuccessfully(project, 'node library.mjs')).toContain('wireguard/')
  expect(existsSync(join(project, 'node_modules/foretell/dist/types'))).toBe(true)
})

test('npx runs the CLI', () => {
  const script = `npx --yes --allow-git=all --package ${url} foretell check ${repository}/samples/single-seed`
  expect(runSuccessfully(createFolder('npx'), script)).toContain('seeds/too-few')
})

/** Returns the output of the command, the library and the language server that are installed in `folder`. */
function askPackage(folder: string, nodeFolder: string): readonly string[] {
  const library = `import { analyse } from 'foretell'
    console.log(JSON.stringify(analyse([{ path: 'wg0.conf', text: '[Interface]\\nMTO = 1' }]).check.findings))`
  writeFileSync(join(folder, 'global/lib/library.mjs'), library)
  const params = { processId: null, capabilities: {} }
  const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'initialize', params })
  writeFileSync(join(folder, 'initialize'), `Content-Length: ${request.length}\r\n\r\n${request}`)
  const env = { npm_config_loglevel: 'error', PATH: `${nodeFolder}:${folder}/global/bin:${process.env.PATH}` }
  return [
    'node --version',
    `npx --yes --package ./foretell-*.tgz foretell check ${repository}/samples/single-seed`,
    'node global/lib/library.mjs',
    'coproc foretell lsp --stdio; cat initialize >&${COPROC[1]}; head -c 70 <&${COPROC[0]}; kill $COPROC_PID',
  ].map(script => runSuccessfully(folder, script, { env }))
}

test('npm pack gives a tarball for a global installation, with the same output on Node.js 20 and 22', () => {
  const folder = createFolder('pack')
  const script = `npm pack --allow-git=all ${url} && npm install --global --prefix global ./foretell-*.tgz && global/bin/foretell -V`
  expect(runSuccessfully(folder, script)).toMatch(/^foretell \d/m)
  const [, ...expected] = askPackage(folder, dirname(process.execPath))
  expect(expected).toEqual(['seeds/too-few', 'wireguard/', 'result'].map(word => expect.stringContaining(word)))
  for (const major of [20, 22]) {
    const prefix = join(home, `node${major}`)
    installNode(prefix, major)
    expect(askPackage(folder, join(prefix, 'bin'))).toEqual([expect.stringContaining(`v${major}.`), ...expected])
  }
})

test('the pre-commit hooks reject an edit of an inventory, and pass without it', () => {
  const project = createFolder('ansible')
  runSuccessfully(home, 'python3 -m venv python && python/bin/pip install --quiet pre-commit==4.7.0')
  cpSync(join(root, 'samples/ansible-mesh'), project, { recursive: true })
  const example = readFileSync(join(root, 'docs/ci.md'), 'utf8')
    .split('# .pre-commit-config.yaml\n')[1]!
    .split('```')[0]!
  writeFileSync(join(project, '.pre-commit-config.yaml'), example.replace('URL', repository).replace('REF', 'v1'))
  const preCommit = `PRE_COMMIT_HOME=${home}/hooks ${home}/python/bin/pre-commit run`
  runSuccessfully(project, `git init -qb main && git add . && git commit -qm All`)
  expect(runSuccessfully(project, `${preCommit} foretell-diff`)).toContain('Passed')

  runSuccessfully(project, "sed -i 's/rack: r1/rack: r9/' hosts.yml && git add .")
  expect(run(project, `${preCommit} foretell-diff`)).toEqual({
    status: 1,
    output: expect.stringContaining('will not start'),
  })

  writeFileSync(join(project, 'wg9.conf'), '[Interface]\nListenPort = many\n')
  expect(run(project, `${preCommit} foretell`)).toEqual({ status: 1, output: expect.stringContaining('wg9.conf') })
})

test('the Action builds from an archive, and checks a sample', () => {
  const [archive, runner] = [createFolder('action'), createFolder('runner')]
  runSuccessfully(repository, `git archive v1 | tar -x -C ${archive}`)
  const steps: { name: string; run: string }[] = parse(readFileSync(join(archive, 'action.yml'), 'utf8')).runs.steps
  const getScript = (name: string) => steps.find(step => step.name === name)!.run
  const read = (name: string) => readFileSync(join(runner, name), 'utf8').trim()
  runSuccessfully(runner, getScript('Build'), {
    env: { GITHUB_ACTION_PATH: archive, RUNNER_TEMP: runner, GITHUB_PATH: join(runner, 'path') },
  })

  cpSync(join(root, 'samples/single-seed'), join(runner, 'ring'), { recursive: true })
  const files = { GITHUB_OUTPUT: 'output', GITHUB_STEP_SUMMARY: 'summary', PATH: `${read('path')}:${process.env.PATH}` }
  runSuccessfully(runner, getScript('Check'), { env: { ...files, FOLDER: 'ring', FAIL_ON: 'warning', SARIF: 'true' } })
  expect(read('output')).toBe('status=1')
  expect(JSON.parse(read('foretell.sarif')).runs[0].results[0].ruleId).toBe('seeds/too-few')
})
