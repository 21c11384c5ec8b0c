/** `npm start`: builds, then shows the findings of one sample cluster and what a node failure does to it. */

import { spawnSync } from 'node:child_process'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
const sample = 'samples/lost-quorum'
const foretell = (...words) => {
  console.log(`\n${sample} $ foretell ${words.join(' ')}`)
  return spawnSync(process.execPath, [join(root, 'dist/cli.cjs'), ...words], {
    cwd: join(root, sample),
    stdio: 'inherit',
  }).status
}

const build = spawnSync(process.execPath, [join(root, 'tasks/build.mjs')], { stdio: ['ignore', 'ignore', 'inherit'] })
const succeeded =
  build.status === 0 &&
  foretell('check', '--format', 'concise') === 0 &&
  foretell('simulate', '--lose', 'db1', '--for', '6h', '--client-dc', 'east') === 0
process.exitCode = succeeded ? 0 : 1
