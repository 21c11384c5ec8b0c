/**
 * The first lines of the command line's file. Most of a short run went into compiling what is behind them: that lies in
 * a comment, and what V8 made of it the last time is kept in the user's cache folder. Without such a folder, or with
 * another Node, it is compiled as ever. `tasks/build.mjs` puts the two together.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Script } from 'node:vm'

/** Set by the build: names the code, and changes with every letter of it. */
declare const CODE_NAME: string
/** Holds nothing but the comment: Node has read it already. */
declare function commentWithCode(): void
declare const require: (name: string) => Record<PropertyKey, unknown>
declare const module: { readonly exports: unknown }

const text = commentWithCode.toString()
const code = text.slice(text.indexOf('//') + 2, text.lastIndexOf('\n'))

/** A file begins with a byte for each run that has added to it, and zeros for those to come. */
const mostRuns = 16
/** Milliseconds after which the code of other releases is deleted. */
const keptFor = 30 * 24 * 3600 * 1000

const homedir = () => process.env.HOME || (require('node:os').homedir as () => string)()

/** Undefined where the user has none. */
function cacheFolder(): string | undefined {
  const { XDG_CACHE_HOME, LOCALAPPDATA, NODE_DISABLE_COMPILE_CACHE } = process.env
  // Node's own word for this kind of cache.
  if (NODE_DISABLE_COMPILE_CACHE) return undefined
  if (process.platform === 'win32') return LOCALAPPDATA && join(LOCALAPPDATA, 'foretell')
  if (process.platform === 'darwin') return join(homedir(), 'Library/Caches/foretell')
  return join(XDG_CACHE_HOME?.startsWith('/') ? XDG_CACHE_HOME : join(homedir(), '.cache'), 'foretell')
}

/** No home, no file, a full or read-only disk: the code is compiled as ever. */
function ifPossible<T>(act: () => T): T | undefined {
  try {
    return act()
  } catch {
    return undefined
  }
}

/** From 1 to 251, by folder and arguments. */
function numberOfRun(): number {
  const words = [process.cwd(), ...process.argv.slice(2, 10)].join()
  return Buffer.from(words).reduce((sum, byte) => (sum * 31 + byte) % 251, 0) + 1
}

function keep(path: string, runs: Buffer, compiled: Buffer): void {
  const [folder, unfinished] = [dirname(path), `${path}.${process.pid}`]
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  writeFileSync(unfinished, Buffer.concat([runs, compiled]), { mode: 0o600 })
  renameSync(unfinished, path)
  for (const name of readdirSync(folder))
    if (name.startsWith('foretell-') && statSync(join(folder, name)).mtimeMs < Date.now() - keptFor)
      rmSync(join(folder, name))
}

/** V8 compiles a function when it is first called, so the first few different runs each add theirs. */
function compiledScript(filename: string): Script {
  const folder = ifPossible(cacheFolder)
  if (!folder) return new Script(code, { filename })
  // Functions of other commands would have to be read by every `check`.
  const path = join(
    folder,
    `${CODE_NAME}-${process.argv[2] === 'check' ? 'check' : 'other'}-${process.version}-${process.arch}`,
  )
  const kept = ifPossible(() => readFileSync(path))
  const cachedData = kept && kept.length > mostRuns ? kept.subarray(mostRuns) : undefined
  const script = new Script(code, { filename, ...(cachedData && { cachedData }) })
  const before = script.cachedDataRejected ? undefined : cachedData
  const runs = before ? kept!.subarray(0, mostRuns) : Buffer.alloc(mostRuns)
  const run = ifPossible(numberOfRun)
  if (run === undefined || runs.includes(run) || !runs.includes(0)) return script
  runs[runs.indexOf(0)] = run
  process.once('exit', () =>
    ifPossible(() => {
      const now = script.createCachedData()
      // In a long run V8 drops what only its beginning has used.
      keep(path, runs, before && before.length > now.length ? before : now)
    }),
  )
  return script
}

/** Node's other modules are loaded when they are used: those of `diff` and `report` would slow every `check`. */
const alwaysUsed = ['node:fs', 'node:path']
const load = require
const loadWhenUsed = (name: string) =>
  alwaysUsed.includes(name) ? load(name) : new Proxy({}, { get: (_, member) => load(name)[member] })

const run: (...surroundings: readonly unknown[]) => void = compiledScript(__filename).runInThisContext()
// The library for keys asks for random bytes once, while it is loaded, to see whether there are any. Node needs as long
// for its first ones as for a hundred files, and nothing here is random.
const crypto = Object.getOwnPropertyDescriptor(globalThis, 'crypto')
Object.defineProperty(globalThis, 'crypto', {
  configurable: true,
  value: { getRandomValues: (bytes: Uint8Array) => bytes },
})
try {
  run(module.exports, loadWhenUsed, module, __filename, __dirname)
} finally {
  if (crypto) Object.defineProperty(globalThis, 'crypto', crypto)
}
