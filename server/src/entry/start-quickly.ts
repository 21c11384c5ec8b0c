/**
 * The first lines of the command line's file. Most of a short run went into compiling what is behind them: that lies in
 * a comment, and what V8 made of it the last time is kept in the user's cache folder. Without such a folder, or with
 * another Node, it is compiled as ever. `tasks/build.mjs` puts the two together.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { Script } from 'node:vm'

/** Set by the build: names the code, and changes with every letter of it. */
declare const CODE_NAME: string
declare const require: unknown
declare const module: { readonly exports: unknown }

const text = readFileSync(__filename, 'latin1')
// The last: this line has the same words.
const start = text.lastIndexOf(`/*${CODE_NAME}\n`) + CODE_NAME.length + 3
const code = text.slice(start, text.lastIndexOf('*/')).replaceAll('*\x01/', '*/')

/** Undefined where the user has none. */
function cacheFolder(): string | undefined {
  const { XDG_CACHE_HOME, LOCALAPPDATA, NODE_DISABLE_COMPILE_CACHE } = process.env
  // Node's own word for this kind of cache.
  if (NODE_DISABLE_COMPILE_CACHE) return undefined
  try {
    if (process.platform === 'win32') return LOCALAPPDATA && join(LOCALAPPDATA, 'foretell')
    if (process.platform === 'darwin') return join(homedir(), 'Library/Caches/foretell')
    return join(XDG_CACHE_HOME?.startsWith('/') ? XDG_CACHE_HOME : join(homedir(), '.cache'), 'foretell')
  } catch {
    return undefined
  }
}

function compiledBefore(path: string | undefined): Buffer | undefined {
  try {
    return path === undefined ? undefined : readFileSync(path)
  } catch {
    return undefined
  }
}

const folder = cacheFolder()
// What is kept are the functions of one run: after `--version`, `check` would have to compile all of its own.
const command = process.argv[2] === 'check' ? 'check' : 'other'
const path = folder && join(folder, `${CODE_NAME}-${command}-${process.version}-${process.arch}`)
const cachedData = compiledBefore(path)
const script = new Script(`(function (exports, require, module, __filename, __dirname) {${code}\n})`, {
  filename: __filename,
  ...(cachedData ? { cachedData } : {}),
})

if (folder && path && (!cachedData || script.cachedDataRejected))
  process.once('exit', () => {
    try {
      mkdirSync(folder, { recursive: true, mode: 0o700 })
      const unfinished = `${path}.${process.pid}`
      // With the functions that this run has used.
      writeFileSync(unfinished, script.createCachedData(), { mode: 0o600 })
      renameSync(unfinished, path)
    } catch {
      // A full or read-only disk: the next run compiles again.
    }
  })

const run: (...surroundings: readonly unknown[]) => void = script.runInThisContext()
// The library for keys asks for random bytes once, while it is loaded, to see whether there are any. Node needs as long
// for its first ones as for a hundred files, and nothing here is random.
const crypto = Object.getOwnPropertyDescriptor(globalThis, 'crypto')
Object.defineProperty(globalThis, 'crypto', {
  configurable: true,
  value: { getRandomValues: (bytes: Uint8Array) => bytes },
})
try {
  run(module.exports, require, module, __filename, __dirname)
} finally {
  if (crypto) Object.defineProperty(globalThis, 'crypto', crypto)
}
