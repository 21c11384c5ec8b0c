/**
 * Builds the package when it is installed from Git. npm then runs `prepare` in a temporary clone, but not `prepack`.
 * `npm ci` in a developer's clone runs this script too, and builds nothing.
 *
 * No compiler is installed yet, so this file is run as JavaScript and must have no type syntax.
 */
import { execSync } from 'node:child_process'
import { existsSync, realpathSync } from 'node:fs'
import { relative } from 'node:path'

const isDependency = relative(process.cwd(), realpathSync(process.env.INIT_CWD ?? '.')).startsWith('..')
if (isDependency && !existsSync('dist/types')) {
  const env = { ...process.env, npm_config_global: 'false', npm_config_location: 'project' }
  // A global installation passes `--global` on to the clone, which then has no node_modules (npm/cli#8440).
  if (!existsSync('node_modules/esbuild'))
    execSync('npm ci --include=dev --ignore-scripts --no-audit --no-fund', { env, stdio: 'inherit' })
  execSync('npm run prepack', { env, stdio: 'inherit' })
}
