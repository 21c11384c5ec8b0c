/**
 * Bundles the fuzzer and runs it: `npm run fuzz -- simulation --seed 1 --count 3000`. On the sources as they are, so
 * that a mended line is asked at once.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

const root = fileURLToPath(new URL('../..', import.meta.url))
const outfile = `${root}.cache/model-check/fuzz.mjs`
mkdirSync(`${root}.cache/model-check`, { recursive: true })
await build({
  entryPoints: [fileURLToPath(new URL('fuzz.ts', import.meta.url))],
  bundle: true,
  platform: 'node',
  format: 'esm',
  outfile,
  logLevel: 'error',
  banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
})
const { status } = spawnSync(process.execPath, [outfile, ...process.argv.slice(2)], { stdio: 'inherit', cwd: root })
process.exit(status ?? 2)
