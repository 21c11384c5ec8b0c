/**
 * Loads a TypeScript file of this repository into a task. The file is bundled with its imports into .cache/, which is
 * much faster than a test runner that transforms each source file on its own. The bundle contains nothing of Vitest.
 */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import * as esbuild from 'esbuild'

export const root = join(dirname(fileURLToPath(import.meta.url)), '..')

const { repository } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))

/** Values from package.json that replace global names in the sources. */
export const packageDefines = { PACKAGE_REPOSITORY: JSON.stringify(repository?.url ?? repository ?? '') }

/** The exports of `entry`, a path from the root. */
export async function loadSources(entry) {
  const outfile = join(root, '.cache/sources', `${entry.replace(/\W+/g, '-')}.mjs`)
  await esbuild.build({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile,
    logLevel: 'error',
    define: packageDefines,
    alias: { vitest: './tasks/no-vitest.mjs' },
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
  })
  return import(pathToFileURL(outfile).href)
}

// `node tasks/load-sources.mjs FILE ARGUMENT…` runs the file, and its `main` if it exports one.
if (process.argv[1]?.endsWith('load-sources.mjs') && import.meta.url.endsWith('/load-sources.mjs'))
  loadSources(process.argv[2]).then(task => task.main?.(process.argv.slice(3)))
