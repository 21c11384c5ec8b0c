/** How the tests run: those of test/ on the sources, in one process per core; nothing sleeps and nothing depends on the order. */
import { readFileSync } from 'node:fs'
import { defineConfig } from 'vitest/config'
import { compiledFolderPattern, compileSources } from './tasks/compiled-sources.ts'
import { packageDefines, root } from './tasks/load-sources.mjs'
import { createSlowFileReporter } from './tasks/slow-file-reporter.ts'
import { neutralEnvironment } from './test/support/neutral-environment.ts'

const slowTests = readFileSync(`${root}/test/slow-tests.txt`, 'utf8')
  .split(/\r?\n/)
  .filter(line => line !== '' && !line.startsWith('#'))
  .map(name => `test/${name}.test.ts`)

/** `--mode quick` and `--mode slow` each run a part of the files, and `--mode all` runs every file on all its inputs. */
export default defineConfig(({ mode }) => ({
  define: packageDefines,
  plugins: [compileSources(root)],
  test: {
    include: mode === 'slow' ? slowTests : ['test/**/*.test.ts'],
    exclude: ['test/e2e/**', '**/node_modules/**', ...(mode === 'quick' ? slowTests : [])],
    env: { ...neutralEnvironment, ...(mode === 'all' && { TEST_SIZE: 'full' }) },
    ...(mode === 'quick' && { reporters: ['default', createSlowFileReporter(root)] }),
    testTimeout: 180_000,
    hookTimeout: 180_000,
    setupFiles: ['test/support/properties.ts'],
    // Most snapshots then die young, instead of being copied to the old generation.
    execArgv: ['--max-semi-space-size=128'],
    // By default, vitest leaves one core unused, which doubles the time on two cores.
    maxWorkers: '100%',
    // The core is pure, and loading it for each file took longer than all tests.
    isolate: false,
    server: { deps: { external: [compiledFolderPattern] } },
  },
}))
