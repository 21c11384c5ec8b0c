/**
 * Renews what quotes Foretell's output: the samples, the manual, the course, the README and the snapshots in tests. The
 * tests that compare them also rewrite them, if `UPDATE` is set. They are found by their text, so they need no list.
 */
import { spawnSync } from 'node:child_process'
import { listSourceFiles, readSource } from '../../test/support/source-files.ts'

/** This one records proofs instead of output, which takes long. */
const proofs = 'test/codebase/regular-expressions.test.ts'

/** Plans write the files of some samples, so they come first. The README quotes the samples, so it comes last. */
const [plans, readme] = ['test/unit/plans/procedures/plan-samples.test.ts', 'test/codebase/docs/readme.test.ts']

const listTestsWith = (text: string): readonly string[] =>
  listSourceFiles('test', /\.test\.ts$/).filter(path => readSource(path).includes(text))

const run = (...command: readonly string[]): boolean =>
  spawnSync(process.execPath, command, { stdio: 'inherit', env: { ...process.env, UPDATE: '1' } }).status === 0

const runTests = (paths: readonly string[]): boolean =>
  run('node_modules/vitest/vitest.mjs', 'run', ...paths, '--reporter=dot', '--update')

/** Returns whether the other checks in those tests have passed. */
export function renewQuotedOutput(): boolean {
  const snapshots = listTestsWith('InlineSnapshot(')
  const pages = listTestsWith('process.env.UPDATE').filter(path => ![proofs, plans, readme].includes(path))
  const results = [[plans, ...snapshots], pages, [readme]].map(runTests)

  // Vitest does not format the snapshots that it writes.
  const isFormatted = run('node_modules/@biomejs/biome/bin/biome', 'format', '--write', ...snapshots)
  return isFormatted && results.every(Boolean)
}
