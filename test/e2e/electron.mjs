/**
 * The extension's own interface, asked from inside of VS Code by @vscode/test-electron: `npm run test:machine -- electron`. With
 * `--download` in a downloaded VS Code, on a machine without a display by xvfb-run; else in the one that the end-to-end
 * suite has.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runTests } from '@vscode/test-electron'
import { installTools } from './install-tools.mjs'

const here = import.meta.dirname
const root = join(here, '../..')
const cache = join(root, '.cache/electron')
const folder = join(cache, 'shop')
const userData = join(cache, 'user-data')

installTools(join(root, '.cache/e2e'))
if (!process.argv.includes('--no-build')) {
  const built = spawnSync(process.execPath, ['tasks/build.mjs'], { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] })
  if (built.status !== 0) process.exit(1)
}
for (const path of [folder, userData]) rmSync(path, { recursive: true, force: true })
cpSync(join(here, 'workspace'), folder, { recursive: true })
mkdirSync(join(userData, 'User'), { recursive: true })
writeFileSync(
  join(userData, 'User/settings.json'),
  JSON.stringify({ 'telemetry.telemetryLevel': 'off', 'update.mode': 'none' }),
)
try {
  await runTests({
    ...(process.argv.includes('--download')
      ? { cachePath: join(cache, 'vscode') }
      : { vscodeExecutablePath: join(here, 'code-in-browser.mjs') }),
    extensionDevelopmentPath: root,
    extensionTestsPath: join(here, 'electron-suite.cjs'),
    launchArgs: [folder, '--disable-extensions', `--user-data-dir=${userData}`],
  })
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
