/** Starts Stryker, which is no dependency of the project because it does not run on Node.js 20. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'

const stryker = 'node_modules/@stryker-mutator/core/bin/stryker.js'

export function main(options: readonly string[]): void {
  if (!existsSync(stryker) || Number.parseInt(process.versions.node, 10) < 24) {
    console.error('Mutation tests need Node.js 24 and Stryker: npm install --no-save @stryker-mutator/core@10')
    process.exitCode = 2
    return
  }
  const command = [stryker, 'run', 'test/fuzz/mutants/stryker.json', ...options]
  process.exitCode = spawnSync(process.execPath, command, { stdio: 'inherit' }).status ?? 1
}
