/** Tests the CI configurations in docs/ci.md and templates/ by running their commands in a small repository. */
import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { healthyCluster } from '../../support/fixture.ts'
import { requirePosixTools } from '../../support/platform.ts'

beforeEach(requirePosixTools)

const root = join(import.meta.dirname, '../../..')
const page = readFileSync(join(root, 'docs/ci.md'), 'utf8')
/** Parses the YAML block that starts with a comment naming the file. */
const parseExample = (name: string) => parse(page.split(`# ${name}\n`)[1]!.split('```')[0]!)

let folder = ''
const files = new Map(healthyCluster(1, 3))
const invalidPath = [...files.keys()].find(path => path.endsWith('cassandra.yaml'))!
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'foretell-ci-'))
  files.set(invalidPath, `${files.get(invalidPath)}\nconcurrent_reeds: 32\n`)
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  mkdirSync(join(folder, 'tools'))
  copyFileSync(join(root, 'dist/cli.cjs'), join(folder, 'tools/foretell.cjs'))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const run = (command: string) => {
  const [program, ...args] = command.split(' ')
  const environment = { ...process.env, PATH: `${dirname(process.execPath)}:${process.env.PATH}` }
  return spawnSync(program!, args, { cwd: folder, encoding: 'utf8', env: environment })
}

test('the pre-commit example names every hook, and the check fails for a typo in any file', () => {
  const hooks: { id: string; entry: string }[] = parse(readFileSync(join(root, '.pre-commit-hooks.yaml'), 'utf8'))
  expect(parseExample('.pre-commit-config.yaml').repos[0].hooks).toEqual(hooks.map(({ id }) => ({ id })))
  expect(hooks[0]).toMatchObject({ always_run: true, pass_filenames: false })
  const command = hooks[0]!.entry.replace('foretell', 'node tools/foretell.cjs')
  expect(run(command)).toMatchObject({ status: 1, stdout: expect.stringContaining('concurrent_reeds') })
})

test('the GitHub job writes the report that it uploads', () => {
  const { steps } = parseExample('.github/workflows/foretell.yml').jobs.foretell
  const command = steps.find((step: { run?: string }) => step.run).run
  const upload = steps.find((step: { uses?: string }) => step.uses?.includes('upload-sarif'))
  expect(run(command)).toMatchObject({ status: 1, stdout: '', stderr: '' })
  const report = JSON.parse(readFileSync(join(folder, upload.with.sarif_file), 'utf8'))
  expect(report.runs[0].results.some(({ level }: { level: string }) => level === 'error')).toBe(true)
})

test('the GitLab job writes the report that it saves as an artifact', () => {
  const { script, artifacts } = parseExample('.gitlab-ci.yml').foretell
  expect(run(script[0])).toMatchObject({ status: 1, stdout: '', stderr: '' })
  const path = join(folder, artifacts.reports.codequality)
  expect(existsSync(path)).toBe(true)
  expect(JSON.parse(readFileSync(path, 'utf8'))[0]).toMatchObject({ fingerprint: expect.any(String) })
  // The bundle has example schemas in it, which are not the cluster's.
  expect(readFileSync(path, 'utf8')).not.toContain('foretell.cjs')
})

/** Creates a Git repository that stands in for the Foretell project, and an `npm` that builds by copying the bundle. */
function createFakeProject(sandbox: string): void {
  const commit = 'git -c user.name=test -c user.email=test@localhost commit --no-gpg-sign -qm first'
  const script = `mkdir -p bin group/foretell.git && cd group/foretell.git && git init -q
    cp "${root}/package.json" . && git add . && ${commit} && git tag v1`
  expect(spawnSync('sh', ['-ec', script], { cwd: sandbox }).status).toBe(0)
  writeFileSync(
    join(sandbox, 'bin/npm'),
    `#!/bin/sh -e\ntest -f package.json\n[ "$1" = ci ] || { mkdir dist; cp "${join(root, 'dist/cli.cjs')}" dist; }\n`,
  )
  chmodSync(join(sandbox, 'bin/npm'), 0o755)
}

test('the GitLab component builds the requested version and writes its report', () => {
  const sandbox = mkdtempSync(join(tmpdir(), 'foretell-component-'))
  onTestFinished(() => rmSync(sandbox, { recursive: true, force: true }))
  createFakeProject(sandbox)
  const template = readFileSync(join(root, 'templates/foretell.yml'), 'utf8')
  const [{ spec }, { foretell: job }] = parseAllDocuments(template).map(document => document.toJS())
  const inputs: Readonly<Record<string, string>> = { project: 'group/foretell', version: 'v1' }
  const interpolate = (text: string) =>
    text.replace(/\$\[\[ inputs\.([\w-]+) \]\]/g, (_, name: string) => inputs[name] ?? spec.inputs[name].default)
  const variables = Object.entries<string>(job.variables).map(([name, value]) => [name, interpolate(value)])
  const reportPath = join(folder, job.artifacts.reports.codequality)
  rmSync(reportPath, { force: true })

  const { status } = spawnSync('bash', ['-eo', 'pipefail', '-c', job.script.join('\n')], {
    cwd: folder,
    env: {
      ...process.env,
      ...Object.fromEntries(variables),
      PATH: `${join(sandbox, 'bin')}:${dirname(process.execPath)}:${process.env.PATH}`,
      TMPDIR: sandbox,
      CI_SERVER_PROTOCOL: 'https',
      CI_SERVER_FQDN: 'gitlab.invalid',
      CI_JOB_TOKEN: 'token',
      // Git reads the local repository instead of the server, and may not use any other protocol.
      GIT_ALLOW_PROTOCOL: 'file',
      GIT_CONFIG_COUNT: '1',
      GIT_CONFIG_KEY_0: `url.file://${sandbox}/.insteadOf`,
      GIT_CONFIG_VALUE_0: 'https://gitlab-ci-token:token@gitlab.invalid/',
    },
  })

  expect(status).toBe(1)
  expect(readFileSync(reportPath, 'utf8')).toContain('concurrent_reeds')
})
