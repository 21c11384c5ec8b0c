/** Tests the built loader of the installed command, on a bundle of a few lines. Requires `npm run build`. */
import { execFile, spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'

const loader = join(import.meta.dirname, '../../../dist/foretell.cjs')
const bundle = `#!/usr/bin/env node
function late() { return 'first édition' }
console.log(process.argv[2] === 'explain' ? new Error().stack.split('\\n')[1] : late())`

let root = ''
const at = (...parts: string[]) => join(root, ...parts)
const listCaches = () => fs.readdirSync(at('home/foretell')).map(name => at('home/foretell', name))
const getOptions = (env: object) => ({
  cwd: at('work'),
  env: { XDG_CACHE_HOME: at('home'), NODE_OPTIONS: '--require ../day.cjs', ...env },
  encoding: 'utf8' as const,
})

function install(folder: string) {
  fs.cpSync(loader, at(folder, 'foretell.cjs'))
  fs.writeFileSync(at(folder, 'cli.cjs'), bundle)
}

function run({ args = ['check'], env = {}, folder = 'dist', flags = [] as string[] } = {}) {
  const result = spawnSync(process.execPath, [...flags, at(folder, 'foretell.cjs'), ...args], getOptions(env))
  expect([result.status, result.stderr]).toEqual([0, ''])
  return result.stdout.trim()
}

/** Runs the command, and tells what became of the only cache. A read renews its time, and a write its inode. */
function observeRun(options = {}) {
  const path = listCaches()[0]!
  fs.utimesSync(path, 0, 0)
  const before = fs.statSync(path)
  expect(run(options)).toBe('first édition')

  const after = fs.statSync(path)
  if (after.ino !== before.ino) return 'replaced'
  return after.mtimeMs > 0 ? 'used' : 'ignored'
}

/** The loader asks for the day, which must not change in the middle of a test. */
function setDay(day: number) {
  const fixedDay = `Object.assign(Date.prototype, { getFullYear: () => 2030, getMonth: () => 0, getDate: () => ${day} })`
  fs.writeFileSync(at('day.cjs'), fixedDay)
}

beforeEach(() => {
  root = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'foretell-')))
  for (const folder of ['home', 'work']) fs.mkdirSync(at(folder), { mode: 0o700 })
  install('dist')
  setDay(1)
})
afterEach(() => fs.rmSync(root, { recursive: true, force: true }))

describe.runIf(process.platform === 'linux')('the code cache', () => {
  test('is private, and has the functions that were compiled during the run', () => {
    run({ args: ['explain'] })
    const read = () => fs.readFileSync(listCaches()[0]!, 'latin1')
    expect(read()).not.toContain('first édition')
    run()
    expect(read()).toContain('first édition')
    expect([at('home/foretell'), ...listCaches()].map(path => fs.statSync(path).mode & 0o777)).toEqual([0o700, 0o600])
  })

  test('is saved once a day for each command', () => {
    run()
    expect([observeRun(), observeRun({ args: ['nodes'] }), observeRun()]).toEqual(['used', 'replaced', 'used'])
    setDay(2)
    expect([observeRun(), observeRun()]).toEqual(['replaced', 'used'])
  })

  test('holds no argument', () => {
    run({ args: ['hunter2', 'hunter2'] })
    expect(fs.readFileSync(listCaches()[0]!, 'latin1')).not.toContain('hunter2')
  })

  test('keeps the lines and columns of a stack trace', () => {
    for (const env of [{ NODE_DISABLE_COMPILE_CACHE: '1' }, {}, {}])
      expect(run({ args: ['explain'], env })).toContain(`${at('dist/cli.cjs')}:3:45`)
  })

  test('does not serve another bundle of the same length', () => {
    run()
    fs.writeFileSync(at('dist/cli.cjs'), bundle.replace('first', 'third'))
    expect(run()).toBe('third édition')
  })

  test('does not serve another installation of the same bundle in the same place', () => {
    run()
    install('dist')
    expect(observeRun()).toBe('replaced')
  })

  test('does not serve another version of Node.js', () => {
    run()
    fs.appendFileSync(at('day.cjs'), "\nObject.defineProperty(process, 'version', { value: 'v99.0.0' })")
    expect(observeRun()).toBe('ignored')
  })

  test('is replaced if V8 rejects it', () => {
    run()
    expect(observeRun({ flags: ['--no-lazy'] })).toBe('replaced')
  })

  test.each<[string, (path: string) => void]>([
    ['empty', path => fs.truncateSync(path)],
    ['cut off', path => fs.truncateSync(path, 200)],
    ['overwritten', path => fs.writeFileSync(path, fs.readFileSync(path).fill(0xab, 200))],
    ['writable by others', path => fs.chmodSync(path, 0o666)],
  ])('is replaced if it is %s', (_, damage) => {
    run()
    damage(listCaches()[0]!)
    expect([observeRun(), observeRun()]).toEqual(['replaced', 'used'])
  })

  test('changes nothing if its folder cannot be created', () => {
    fs.writeFileSync(at('home/foretell'), '')
    expect(run()).toBe('first édition')
  })

  test('changes nothing if it cannot be written', () => {
    run()
    // Unlike a read-only folder, this also stops root.
    const path = listCaches()[0]!
    fs.rmSync(path)
    fs.mkdirSync(path)
    expect([observeRun(), listCaches()]).toEqual(['ignored', [path]])
  })

  test('is whole after several processes have written it at once', async () => {
    const start = () => promisify(execFile)(process.execPath, [at('dist/foretell.cjs'), 'check'], getOptions({}))
    for (const result of await Promise.all(Array.from({ length: 6 }, start)))
      expect(result).toEqual({ stdout: 'first édition\n', stderr: '' })
    expect([listCaches().length, observeRun()]).toEqual([1, 'used'])
  })

  test('keeps the eight most recently used, and deletes nothing else', () => {
    run()
    const oldest = listCaches()[0]!
    const others = ['notes.txt', ...[...'abcdefg'].map(name => `${name}.code-cache`)].map(name =>
      at('home/foretell', name),
    )
    for (const path of others) fs.writeFileSync(path, '')
    for (const [time, path] of [oldest, ...others].entries()) fs.utimesSync(path, time, time)

    run()
    install('newer')
    run({ folder: 'newer' })
    expect([oldest, ...others].filter(path => !fs.existsSync(path))).toEqual([others[1]])
    expect(listCaches()).toHaveLength(9)
  })

  test.each([
    ['its group can write to', () => fs.chmodSync(at('home/foretell'), 0o770)],
    ['anyone can add to', () => fs.chmodSync(at('home/foretell'), 0o1777)],
    ['anyone can replace', () => fs.chmodSync(at('home'), 0o777)],
    ['is in a Git repository', () => fs.mkdirSync(at('home/.git'))],
  ])('is not read from a folder that %s', (_, share) => {
    run()
    share()
    expect(observeRun()).toBe('ignored')
  })

  test.runIf(process.geteuid?.() === 0)("is not read by root in another user's home", () => {
    run()
    fs.chownSync(at('home'), 1000, 1000)
    expect(observeRun()).toBe('ignored')
  })

  test.each([{ args: ['check', '../home'] }, { env: { NODE_DISABLE_COMPILE_CACHE: '1' } }])(
    'is not read with %j',
    options => {
      run()
      expect(observeRun(options)).toBe('ignored')
    },
  )

  test('is never created in the working folder, even through a link', () => {
    fs.symlinkSync(at('work'), at('link'))
    for (const XDG_CACHE_HOME of ['relative', at('work/.cache'), at('link/.cache')]) run({ env: { XDG_CACHE_HOME } })
    expect(fs.readdirSync(at('work'))).toEqual([])
  })
})
