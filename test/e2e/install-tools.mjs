/**
 * Fetches what the end-to-end suites run on, once, into `.cache/e2e`: a real VS Code (the npm package code-server)
 * under its own Node, what asks a page for mistakes of accessibility, and Debian's Chromium where there is none and we
 * may install it. Answers with their paths. Safe to call again: what is there is kept.
 */
import { spawnSync } from 'node:child_process'
import { accessSync, constants, cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const lockedTools = join(import.meta.dirname, 'tools')
/** Modules of VS Code that it does not start without, and that are compiled on the machine they run on. */
const compiled = ['@vscode/spdlog', '@vscode/native-watchdog']
const minutes = 60_000

/** @returns {{ node: string, codeServer: string, vscodeServer: string, chromium: string, modules: string }} */
export function installTools(cache) {
  const tools = join(cache, 'tools')
  mkdirSync(tools, { recursive: true })
  const chromium = installChromium(cache)
  const modules = join(tools, 'node_modules')
  const vscode = join(modules, 'code-server/lib/vscode')
  const found = {
    node: join(modules, 'node/bin/node'),
    codeServer: join(modules, 'code-server/out/node/entry.js'),
    vscodeServer: join(vscode, 'out/server-main.js'),
    chromium,
    modules,
  }
  const done = join(tools, 'installed.json')
  const wanted = readFileSync(join(lockedTools, 'package-lock.json'), 'utf8')
  if (existsSync(done) && readFileSync(done, 'utf8') === wanted && existsSync(found.codeServer)) return found

  rmSync(done, { force: true })
  cpSync(lockedTools, tools, { recursive: true })
  const step = (what, folder, args, limit) => {
    console.log(`  ${what}`)
    run('npm', [...args, '--no-audit', '--no-fund', '--loglevel=error'], {
      cwd: folder,
      timeout: limit,
      env: withNode(tools),
    })
  }
  step('the packages of test/e2e/tools', tools, ['ci', '--ignore-scripts'], 4 * minutes)
  step('the Node.js that this VS Code needs', tools, ['rebuild', 'node'], 3 * minutes)
  step('the modules of VS Code', vscode, ['install', '--omit=dev', '--ignore-scripts'], 4 * minutes)
  step(`of them compiled here: ${compiled.join(', ')}`, vscode, ['rebuild', ...compiled], 5 * minutes)
  writeFileSync(done, wanted)
  return found
}

export function installChromium(cache) {
  const chromium = findChromium() ?? installWithApt(cache, ['chromium'], findChromium)
  if (!chromium) throw new Error('no Chromium: install one, or name it in FORETELL_CHROMIUM')
  return chromium
}

function withNode(tools) {
  return { ...process.env, PATH: [join(tools, 'node_modules/node/bin'), process.env.PATH].join(delimiter) }
}

function findChromium() {
  const named = process.env.FORETELL_CHROMIUM
  const candidates = named ? [named] : ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']
  for (const candidate of candidates) {
    const folders = candidate.includes('/') ? [''] : (process.env.PATH ?? '').split(delimiter)
    for (const folder of folders) {
      const path = folder ? join(folder, candidate) : candidate
      try {
        accessSync(path, constants.X_OK)
        return path
      } catch {
        // Not there.
      }
    }
  }
  return undefined
}

/** Debian packages, when we are root and there is apt; what `check` says afterwards. */
export function installWithApt(cache, packages, check) {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return check() || undefined
  console.log(`  Debian packages ${packages.join(', ')}`)
  const archives = join(cache, 'apt')
  mkdirSync(join(archives, 'partial'), { recursive: true })
  const apt = args =>
    run('apt-get', ['-qq', '-o', 'DPkg::Lock::Timeout=120', '-o', `Dir::Cache::Archives=${archives}`, ...args], {
      timeout: 4 * minutes,
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    })
  apt(['update'])
  apt(['install', '-y', '--no-install-recommends', ...packages])
  rmSync(archives, { recursive: true, force: true })
  return check() || undefined
}

function run(command, args, options) {
  const result = spawnSync(command, args, { ...options, encoding: 'utf8', maxBuffer: 64 * 2 ** 20 })
  if (result.status === 0) return
  const said = `${result.stdout ?? ''}\n${result.stderr ?? ''}`.trim().split('\n').slice(-15).join('\n')
  throw new Error(
    `${command} ${args.join(' ')} failed (${result.error?.message ?? result.signal ?? result.status})\n${said}`,
  )
}
