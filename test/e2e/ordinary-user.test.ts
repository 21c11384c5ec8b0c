/**
 * Runs the README's commands on a current Node.js, without root, in a path with a space, and with Git settings and a
 * language that would break careless tests. It needs micromamba. `NODE_MAJOR` selects another version.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { copyRepository, runSuccessfully } from './shell.ts'

const version = process.env.NODE_MAJOR ?? '24'
const nobody = 65534

test(`npm ci, npm start and npm test work on Node.js ${version}`, { timeout: 2_400_000 }, () => {
  const home = mkdtempSync(join(tmpdir(), 'foretell-user-'))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  const clone = join(home, 'my projects/foretell')
  copyRepository(clone)
  runSuccessfully(
    home,
    `micromamba create --quiet --yes --always-copy --prefix "$PWD/node" --channel conda-forge nodejs=${version}`,
  )
  runSuccessfully(home, 'echo "registry=$(npm config get registry)" > .npmrc')
  writeFileSync(join(home, '.gitconfig'), '[commit]\ngpgsign = true\n[core]\nautocrlf = true\n')
  const isRoot = process.geteuid?.() === 0
  if (isRoot) runSuccessfully(home, `chown -hR ${nobody}:${nobody} .`)

  // Only what reaches the registry is inherited.
  const dropped = Object.keys(process.env).filter(name => !/proxy|cert/i.test(name))
  const env = {
    ...Object.fromEntries(dropped.map(name => [name, undefined])),
    HOME: home,
    PATH: `${home}/node/bin:/usr/local/bin:/usr/bin:/bin`,
    LANG: 'C.UTF-8',
    LANGUAGE: 'de',
    NO_COLOR: '1',
  }
  const runAsUser = (script: string) =>
    runSuccessfully(clone, script, { env, ...(isRoot && { uid: nobody, gid: nobody }) })
  expect(runAsUser('node --version')).toContain(`v${version}.`)
  expect(runAsUser('npm ci && npm start')).toContain('With node db1 down')
  expect(runAsUser('npm test -- --reporter=dot')).toMatch(/Tests +\d+ passed/)
})
