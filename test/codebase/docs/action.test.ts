/** Tests the GitHub Action by running its steps as a runner would, with a fake `gh` and `npm` that log calls. */
import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parse } from 'yaml'
import { healthyCluster } from '../../support/fixture.ts'
import { requirePosixTools } from '../../support/platform.ts'

beforeEach(requirePosixTools)

interface Step {
  readonly name: string
  readonly id?: string
  readonly if?: string
  readonly run?: string
  readonly uses?: string
  readonly env?: Readonly<Record<string, string>>
}

const root = join(import.meta.dirname, '../../..')
const action = parse(readFileSync(join(root, 'action.yml'), 'utf8')) as {
  readonly inputs: Readonly<Record<string, { readonly default?: string }>>
  readonly runs: { readonly steps: readonly Step[] }
}

let folder = ''
const toPath = (path: string) => join(folder, path)
const write = (path: string, text: string) => {
  mkdirSync(dirname(toPath(path)), { recursive: true })
  writeFileSync(toPath(path), text)
}
const git = (...args: readonly string[]) => {
  const configArgs = ['-c', 'user.name=test', '-c', 'user.email=test@localhost', '-c', 'commit.gpgsign=false']
  const { status, stdout, stderr } = spawnSync('git', [...configArgs, ...args], {
    cwd: toPath('repository'),
    encoding: 'utf8',
  })
  expect({ status, stderr: status === 0 ? '' : stderr }).toEqual({ status: 0, stderr: '' })
  return stdout.trim()
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'foretell-action-'))
  for (const [path, text] of healthyCluster(1, 3)) write(`repository/${path}`, text)
  git('init', '--quiet')
  git('add', '.')
  git('commit', '--quiet', '--message', 'first')
  // The action's checkout. The fake npm "builds" it by linking the bundle that the tests already have.
  mkdirSync(toPath('action/dist'), { recursive: true })
  write(
    'bin/npm',
    `#!/bin/sh\necho "$PWD $*" >> "${toPath('npm-log')}"\n` +
      `[ "$1" != run ] || ln -sf "${join(root, 'dist/cli.cjs')}" dist/cli.cjs\n`,
  )
  chmodSync(toPath('bin/npm'), 0o755)
  write(
    'bin/gh',
    `#!/bin/sh\nprintf '%s\\n' "$@" >> "${toPath('gh-log')}"\n` +
      `case "$*" in *POST*) test ! -e "${toPath('read-only')}" || exit 1;; esac\n` +
      `cat "${toPath('comments')}" 2>/dev/null || true\n`,
  )
  chmodSync(toPath('bin/gh'), 0o755)
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** Runs the named `run` steps. Every `${{ }}` expression in their environment must have a known value. */
function runSteps(names: readonly string[], inputs: Readonly<Record<string, string>> = {}, GITHUB_SHA = '') {
  const expressions = new Map<string, string>([
    ...Object.entries(action.inputs).map(
      ([name, input]) => [`inputs.${name}`, inputs[name] ?? input.default ?? ''] as const,
    ),
    ['github.event.pull_request.base.sha', git('rev-parse', 'HEAD')],
    ['github.event.pull_request.number', '7'],
    ['github.repository', 'shop/configuration'],
    ['github.token', 'token'],
  ])
  const interpolate = (text: string) =>
    text.replace(/\$\{\{ (.*?) \}\}/g, (_, name: string) => {
      expect([...expressions.keys()]).toContain(name)
      return expressions.get(name)!
    })
  let path = `${toPath('bin')}:${dirname(process.execPath)}:${process.env.PATH}`
  const results = new Map<string, { status: number | null; stdout: string }>()
  for (const step of action.runs.steps.filter(({ name }) => names.includes(name))) {
    const files = {
      GITHUB_ACTION_PATH: toPath('action'),
      GITHUB_OUTPUT: toPath('output'),
      GITHUB_PATH: toPath('path'),
      GITHUB_STEP_SUMMARY: toPath('summary'),
    }
    const stepEnv = Object.entries(step.env ?? {}).map(([name, value]) => [name, interpolate(value)])
    const { status, stdout } = spawnSync('bash', ['--noprofile', '--norc', '-eo', 'pipefail', '-c', step.run!], {
      cwd: toPath('repository'),
      encoding: 'utf8',
      env: {
        ...process.env,
        ...files,
        ...Object.fromEntries(stepEnv),
        GITHUB_SHA,
        RUNNER_TEMP: toPath('temp'),
        PATH: path,
      },
    })
    results.set(step.name, { status, stdout })
    if (existsSync(toPath('path'))) path = [...readFileSync(toPath('path'), 'utf8').trim().split('\n'), path].join(':')
    for (const line of existsSync(toPath('output')) ? readFileSync(toPath('output'), 'utf8').trim().split('\n') : [])
      expressions.set(`steps.${step.id}.outputs.${line.split('=')[0]}`, line.split('=')[1]!)
  }
  return results
}

test('builds from its own checkout and installs no package by name', () => {
  expect(runSteps(['Build']).get('Build')).toMatchObject({ status: 0 })
  expect(readFileSync(toPath('npm-log'), 'utf8').trim().split('\n')).toEqual([
    `${toPath('action')} ci --include=dev --ignore-scripts --no-audit --no-fund`,
    `${toPath('action')} run build -- cli`,
  ])
})

test('passes for a healthy repository and writes a job summary', () => {
  const results = runSteps(['Build', 'Check', 'Set the exit status'])
  expect([...results.values()].map(({ status }) => status)).toEqual([0, 0, 0])
  expect(JSON.parse(readFileSync(toPath('repository/foretell.sarif'), 'utf8')).runs).toHaveLength(1)
  expect(readFileSync(toPath('summary'), 'utf8')).toContain('3 nodes')
})

test('reports a typo first and fails the job in the last step', () => {
  write('repository/dc1/db1/cassandra.yaml', 'cluster_name: shop\nnum_tokens: 16\nconcurrent_reeds: 32\n')
  const results = runSteps(['Build', 'Check', 'Set the exit status'], { sarif: 'false' })
  expect(results.get('Check')!.stdout).toMatch(/^::error file=.*concurrent_reeds/m)
  expect([...results.values()].map(({ status }) => status)).toEqual([0, 0, 1])
})

const commentSteps = ['Build', 'Comment on the pull request']

function renameCluster() {
  const file = 'repository/dc1/db1/cassandra.yaml'
  write(file, readFileSync(toPath(file), 'utf8').replace(/^cluster_name: .*$/m, 'cluster_name: another'))
}

test('posts the changes of a pull request as one comment and updates it after each push', () => {
  renameCluster()
  expect(runSteps(commentSteps).get(commentSteps[1]!)).toMatchObject({ status: 0 })
  const ghLog = readFileSync(toPath('gh-log'), 'utf8')
  expect(ghLog).toContain('POST\nrepos/shop/configuration/issues/7/comments')
  expect(ghLog).toMatch(/body=<!-- foretell diff -->\n[\s\S]*another/)
  writeFileSync(toPath('comments'), '42\n')
  runSteps(commentSteps)
  expect(readFileSync(toPath('gh-log'), 'utf8')).toContain('PATCH\nrepos/shop/configuration/issues/comments/42')
})

test('posts no comment if a pull request does not change the cluster', () => {
  expect(runSteps(commentSteps).get(commentSteps[1]!)).toMatchObject({ status: 0 })
  expect(readFileSync(toPath('gh-log'), 'utf8')).not.toContain('POST')
})

test('fetches the base of a shallow checkout, and names files from the root of the repository', () => {
  git('checkout', '--quiet', '-b', 'rename')
  renameCluster()
  git('commit', '--quiet', '--all', '--message', 'rename')
  git('checkout', '--quiet', '-')
  git('merge', '--quiet', '--no-ff', '--message', 'merge', 'rename')
  git('clone', '--quiet', '--bare', '.', toPath('origin'))
  git('clone', '--quiet', '--depth', '1', `file://${toPath('origin')}`, toPath('shallow'))
  rmSync(toPath('repository'), { recursive: true })
  renameSync(toPath('shallow'), toPath('repository'))
  const result = runSteps(commentSteps, { path: 'dc1' }, git('rev-parse', 'HEAD')).get(commentSteps[1]!)
  expect(result).toEqual({ status: 0, stdout: '' })
  expect(readFileSync(toPath('gh-log'), 'utf8')).toMatch(/POST[\s\S]*dc1\/db1\/cassandra\.yaml/)
})

test('writes the review to the job summary and passes if the token cannot comment', () => {
  renameCluster()
  write('read-only', '')
  const result = runSteps(commentSteps).get(commentSteps[1]!)
  expect(result).toEqual({ status: 0, stdout: expect.stringContaining('::warning::Foretell could not comment') })
  expect(readFileSync(toPath('summary'), 'utf8')).toContain('another')
})

test('replaces an earlier review with a notice if the comparison fails', () => {
  write('comments', '42\n43\n')
  expect(runSteps(commentSteps, { path: 'missing' }).get(commentSteps[1]!)).toMatchObject({ status: 0 })
  expect(readFileSync(toPath('gh-log'), 'utf8')).toMatch(/issues\/comments\/42\n[\s\S]*could not review/)
})
