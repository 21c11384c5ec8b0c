/**
 * Loads one of Foretell's bundles with V8's code cache. V8 compiles most functions at their first call, so the cache is
 * saved after a run. Node's own compile cache is made before a module runs, and lacks those functions.
 */
import { isAscii } from 'node:buffer'
import { createRequire, isBuiltin } from 'node:module'
import { basename, join } from 'node:path'
// biome-ignore lint/style/noRestrictedImports: It runs only the bundles beside this one, and no text from a workspace.
import { Script } from 'node:vm'
import { today } from '../today.ts'
import { canVerifyCache, locateCacheFile, readCacheFile, writeCacheFile } from './cache-file.ts'
import { openCacheFolder } from './cache-folder.ts'
import { readLargeFile, releaseBuffer } from './large-buffers.ts'

const moduleStart = '(function (module, exports, require, __dirname) {\n'
const moduleEnd = '\n})'

/** By then a server has answered its first requests. An editor may kill it, so it cannot wait for its exit. */
const saveDelayMillis = 5000

/** Runs a bundle beside this one. `command` is written to the cache, so it must not be text from the user. */
export function loadBundle(name: string, command: string): void {
  const dirname = import.meta.dirname
  const nodeRequire = createRequire(join(dirname, name))
  const folder = canVerifyCache ? openCacheFolder() : undefined
  const modules = new Map<string, { exports: unknown }>()

  // A bundle requires only Node's modules and other bundles, which are cached too.
  function load(id: string): unknown {
    if (folder === undefined || isBuiltin(id)) return nodeRequire(id)

    if (!modules.has(id)) {
      const module = { exports: {} }
      modules.set(id, module)
      const script = compileWithCache(join(dirname, basename(id)), folder, command)
      script.runInThisContext()(module, module.exports, load, dirname)
    }
    return modules.get(id)!.exports
  }

  load(`./${name}`)
}

function compileWithCache(path: string, folder: string, command: string): Script {
  const source = readLargeFile(path, moduleStart, moduleEnd)
  const file = locateCacheFile(folder, path, source)
  const text = decodeSource(source)
  releaseBuffer(source)

  // The offset hides the line of `moduleStart` in stack traces.
  const cached = readCacheFile(file)
  const script = new Script(text, { filename: path, lineOffset: -1, cachedData: cached?.data })
  if (cached) releaseBuffer(cached.data)

  // Each command adds its functions once a day, because its very first run may have had little to do.
  const day = today()
  const run = `${day}:${command}`
  const runs = cached && !script.cachedDataRejected ? cached.runs.filter(earlier => earlier.startsWith(day)) : []
  if (!runs.includes(run))
    runLater(() => writeCacheFile(file, { runs: [...runs, run], data: script.createCachedData() }))

  return script
}

function decodeSource(source: Buffer): string {
  // `#!` is valid only at the very start of a script.
  if (source[moduleStart.length] === '#'.charCodeAt(0)) source.write('//', moduleStart.length)

  // Node keeps a long Latin-1 string outside the heap.
  return source.toString(isAscii(source) ? 'latin1' : 'utf8')
}

/** Runs an action after the delay or at the exit, whichever comes first. */
function runLater(action: () => void): void {
  process.once('exit', action)
  setTimeout(() => {
    process.off('exit', action)
    action()
  }, saveDelayMillis).unref()
}
