/**
 * Runs the README's commands on a current Node.js, without root, in a path with a space, and with Git settings and a
 * language that would break careless tests. It needs micromamba. `NODE_MAJOR` selects another version, and
 * `TEST_REPORT` names a file for the JSON report of `npm test`.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { copyRepository, installNode, root, runSuccessfully } from './shell.ts'

const version = process.env.NODE_MAJOR ?? '24'
const nobody = 65534

const commands = [...readFileSync(join(root, 'README.md'), 'utf8').matchAll(/^```sh\n([\s\S]*?)\n```/gm)]
  .flatMap(([, block]) => block!.split('\n'))
  .map(line => line.replace(/ +#.*/, ''))
  // The examples link to the installation, which follows them.
  .sort((a, b) => Number(b.startsWith('npm ')) - Number(a.startsWith('npm ')))

test(`the commands of the README work on Node.js ${version}`, { timeout: 2_400_000 }, () => {
  const home = mkdtempSync(join(tmpdir(), 'foretell-user-'))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  const clone = join(home, 'my projects/foretell')
  copyRepository(clone)
  installNode(join(home, 'node'), version)
  runSuccessfully(home, 'echo "registry=$(npm config get registry)" > .npmrc')
  writeFileSync(join(home, '.gitconfig'), '[commit]\ngpgsign = true\n[core]\nautocrlf = true\n')
  const { FORETELL_CORPUS: corpus, TEST_REPORT: report } = process.env
  if (corpus) cpSync(corpus, join(home, 'corpus'), { recursive: true })
  const isRoot = process.geteuid?.() === 0
  if (isRoot) runSuccessfully(home, `chown -hR ${nobody}:${nobody} .`)

  // Only what reaches the registry or sets the size of the tests is inherited.
  const dropped = Object.keys(process.env).filter(name => !/proxy|cert|^(?:CI|TEST_SIZE|FIXES|PAIRS)$/i.test(name))
  const env = {
    ...Object.fromEntries(dropped.map(name => [name, undefined])),
    ...(corpus && { FORETELL_CORPUS: join(home, 'corpus') }),
    HOME: home,
    PATH: `${home}/node/bin:/usr/local/bin:/usr/bin:/bin`,
    LANG: 'C.UTF-8',
    LANGUAGE: 'de',
    NO_COLOR: '1',
  }
  const runAsUser = (script: string) =>
    runSuccessfully(clone, script, { env, ...(isRoot && { uid: nobody, gid: nobody }) })
  expect(runAsUser('node --version')).toContain(`v${version}.`)
  const [start, tests, ...others] = commands
  expect([start, tests]).toEqual(['npm ci && npm start', 'npm ci && npm test'])
  expect(runAsUser(start!)).toContain('With node db1 down')
  const reporters = '--reporter=dot --reporter=json --outputFile="$HOME/report.json"'
  expect(runAsUser(`${tests} -- ${reporters}`)).toMatch(/Tests +\d+ passed/)
  if (report) cpSync(join(home, 'report.json'), report)
  runAsUser(others.map(line => `${line} || exit`).join('\n'))
})
