/** How the tests run: those of test/ on the sources, in one process per core; nothing sleeps and nothing depends on the order. */
import { defineConfig } from 'vitest/config'
import { findAffectedTests } from './tasks/affected-tests.ts'
import { compiledFolderPattern, compileSources } from './tasks/compiled-sources.ts'
import { packageDefines, root } from './tasks/load-sources.mjs'
import { createSlowFileReporter } from './tasks/slow-file-reporter.ts'
import { getTestPath, listSlowTests } from './tasks/test-files.ts'
import { neutralEnvironment } from './test/support/neutral-environment.ts'

const slowTests = listSlowTests(root).map(getTestPath)

function listIncludedFiles(mode: string): string[] {
  if (mode === 'changed') return findAffectedTests(root, process.env.SINCE ?? 'HEAD').map(getTestPath)
  return mode === 'slow' ? slowTests : ['test/**/*.test.ts']
}

/**
 * `--mode quick` and `--mode slow` each run a part of the files, and `--mode changed` the slow ones that execute a changed
 * file. `--mode all` runs every file on all its inputs.
 */
export default defineConfig(({ mode }) => ({
  define: packageDefines,
  plugins: [compileSources(root)],
  test: {
    include: listIncludedFiles(mode),
    passWithNoTests: mode === 'changed',
    exclude: ['test/e2e/**', '**/node_modules/**', ...(mode === 'quick' ? slowTests : [])],
    env: { ...neutralEnvironment, ...(mode === 'all' && { TEST_SIZE: 'full' }) },
    ...(mode === 'quick' && { reporters: ['default', createSlowFileReporter(root)] }),
    testTimeout: 180_000,
    hookTimeout: 180_000,
    setupFiles: [
      'test/support/properties.ts',
      ...(['changed', 'all'].includes(mode) ? ['test/support/record-files.ts'] : []),
    ],
    // Most snapshots then die young, instead of being copied to the old generation.
    execArgv: ['--max-semi-space-size=128'],
    // By default, vitest leaves one core unused, which doubles the time on two cores.
    maxWorkers: '100%',
    // The core is pure, and loading it for each file took longer than all tests.
    isolate: false,
    server: { deps: { external: [compiledFolderPattern] } },
  },
}))
