/** `npm start`: shows the tool on the samples, then what the loss of a rack does in one of them. */

import { spawnSync } from 'node:child_process'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { samples } from './samples.mjs'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
const foretell = (folder, ...words) => {
  console.log(`\n\u2500\u2500 samples/${folder} $ foretell ${words.join(' ')}\n`)
  return spawnSync(process.execPath, [join(root, 'dist/cli.cjs'), ...words], {
    cwd: join(root, 'samples', folder),
    stdio: 'inherit',
  }).status
}

let broken = false
for (const { name } of samples()) broken = ![0, 1].includes(foretell(name, 'check')) || broken
broken = foretell('two-datacenters', 'simulate', '--lose', 'rack:amsterdam/r1') !== 0 || broken
process.exitCode = broken ? 1 : 0
