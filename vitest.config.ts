/** How the tests run: those of test/ on the sources, in one process per core; nothing sleeps and nothing depends on the order. */
import { defineConfig } from 'vitest/config'
import { compiledFolderPattern, compileSources } from './tasks/compiled-sources.ts'
import { packageDefines, root } from './tasks/load-sources.mjs'

/** They put another module in the place of one of the sources. */
const withMocks = ['test/findings/failed-rule.test.ts']
const common = {
  testTimeout: 180_000,
  hookTimeout: 180_000,
  setupFiles: ['test/properties.ts'],
  // Most snapshots then die young, instead of being copied to the old generation.
  execArgv: ['--max-semi-space-size=128'],
}

export default defineConfig({
  test: {
    // By default, vitest leaves one core unused, which doubles the time on two cores.
    maxWorkers: '100%',
    projects: [
      {
        define: packageDefines,
        plugins: [compileSources(root)],
        test: {
          ...common,
          name: 'sources',
          include: ['test/**/*.test.ts'],
          exclude: ['test/e2e/**', '**/node_modules/**', ...withMocks],
          // The core is pure, and loading it for each file took longer than all tests.
          isolate: false,
          server: { deps: { external: [compiledFolderPattern] } },
        },
      },
      { test: { ...common, name: 'mocked', include: withMocks } },
    ],
  },
})
