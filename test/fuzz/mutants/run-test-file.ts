/**
 * Runs a test file in this process, any number of times. The server's sources are loaded only once. Everything else is
 * evaluated again for each run, so that no test sees a snapshot that was built under another mutant.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { compileFunction } from 'node:vm'
import { startTests, type Test, type VitestRunner } from '@vitest/runner'
import { buildSync, transformSync } from 'esbuild'
import * as vitest from 'vitest'
import type * as lruCache from '../../../server/src/core/cache/lru-cache.ts'
import { getTestPath } from '../../../tasks/test-files.ts'
import { neutralEnvironment } from '../../support/neutral-environment.ts'

Object.assign(process.env, neutralEnvironment)

const requireOnce = createRequire(resolve('package.json'))
const sources = bundleSources(resolve('server/src'))
const compiledModules = new Map<string, ReturnType<typeof compileFunction>>()

/** Returns a function for each path that loads the module. One bundle loads and runs faster than its files would. */
function bundleSources(folder: string): Readonly<Record<string, () => unknown>> {
  const loaders = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.ts') && !path.endsWith('.d.ts'))
    .map(path => JSON.stringify(resolve(folder, path)))
    .map(path => `${path}: () => require(${path})`)
  const outfile = resolve(`.cache/sources-${process.pid}.cjs`)
  buildSync({
    stdin: { contents: `module.exports = { ${loaders.join(',\n')} }`, resolveDir: folder },
    outfile,
    bundle: true,
    platform: 'node',
    packages: 'external',
    define: { PACKAGE_REPOSITORY: '""', 'import.meta.dirname': JSON.stringify(resolve(folder, 'entry')) },
  })
  return requireOnce(outfile)
}

/** Node.js never releases an ES module, so these become functions. */
function compileModule(path: string): ReturnType<typeof compileFunction> {
  const meta = { url: pathToFileURL(path).href, dirname: dirname(path), filename: path }
  const { code } = transformSync(readFileSync(path, 'utf8'), {
    loader: path.endsWith('.tsx') ? 'tsx' : 'ts',
    format: 'cjs',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    supported: { 'dynamic-import': false },
    define: { 'import.meta': JSON.stringify(meta) },
  })
  return compileFunction(code, ['module', 'require'], { filename: path })
}

function evaluateModule(path: string, modules: Map<string, { exports: unknown }>): unknown {
  if (sources[path]) return sources[path]()
  if (!/\.tsx?$/.test(path)) return requireOnce(path)
  const known = modules.get(path)
  if (known) return known.exports

  const require = (name: string): unknown => {
    if (name === 'vitest') return vitest
    return name.startsWith('.') ? evaluateModule(resolve(dirname(path), name), modules) : requireOnce(name)
  }
  const module = { exports: {} }
  modules.set(path, module)
  if (!compiledModules.has(path)) compiledModules.set(path, compileModule(path))
  compiledModules.get(path)!(module, require)
  return module.exports
}

// A module that is first loaded under a mutant would keep wrong constants.
for (const [path, load] of Object.entries(sources)) if (path.startsWith(resolve('server/src/core'))) load()

const { LruCache } = evaluateModule(resolve('server/src/core/cache/lru-cache.ts'), new Map()) as typeof lruCache
const usedCaches = new Set<{ clear(): void }>()
const { set } = LruCache.prototype
LruCache.prototype.set = function (...values) {
  usedCaches.add(this)
  return set.apply(this, values)
}

/** These caches are keyed by text, so a new snapshot of the same files would get the results of an earlier test. */
function emptyCaches(): void {
  for (const cache of usedCaches) cache.clear()
  usedCaches.clear()
}

/** The tests of a file are numbered from 1. */
export interface TestObserver {
  /** Returns whether the test should run. */
  onStart(number: number): boolean
  onEnd(number: number, test: Test): void
}

/** Returns whether the file could be loaded. */
export async function runTestFile(name: string, observer: TestObserver): Promise<boolean> {
  const modules = new Map<string, { exports: unknown }>()
  let number = 0
  const runner = {
    config: {
      root: process.cwd(),
      setupFiles: [resolve('test/support/properties.ts')],
      sequence: { hooks: 'stack' },
      maxConcurrency: 1,
      testTimeout: 0,
      hookTimeout: 0,
      tags: [],
    },
    importFile: (path: string) => evaluateModule(path, modules),
    onBeforeRunTask(test: Test): void {
      if (observer.onStart(++number)) emptyCaches()
      else test.mode = 'skip'
    },
    onAfterRunTask: (test: Test) => observer.onEnd(number, test),
  }

  emptyCaches()
  const [file] = await startTests([resolve(getTestPath(name))], runner as unknown as VitestRunner)
  return file?.result?.errors === undefined
}
