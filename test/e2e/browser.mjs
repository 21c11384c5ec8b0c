/** What every suite in a real VS Code starts: a server of its own, and one headless Chromium that shows it. */
import { spawn } from 'node:child_process'
import { createServer } from 'node:net'
import { chromium } from 'playwright-core'

const chromiumFlags = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--force-color-profile=srgb',
  '--font-render-hinting=none',
]

/**
 * Uses a temporary profile on disk. A private window has no cache for large scripts or compiled code, and would fetch
 * and compile VS Code again for each scenario.
 */
export async function openBrowser(executablePath) {
  const screen = { viewport: { width: 1440, height: 900 }, deviceScaleFactor: 1 }
  const options = { executablePath, args: chromiumFlags, timeout: 60_000, ...screen }
  const browser = await chromium.launchPersistentContext('', options)
  return { browser, page: browser.pages()[0] }
}

/** The environment of a VS Code that knows nothing of the machine's own one, and asks no marketplace. */
export function ownEnvironment(home) {
  const env = { ...process.env, HOME: home, XDG_DATA_HOME: home, XDG_CONFIG_HOME: home, EXTENSIONS_GALLERY: '{}' }
  for (const name of Object.keys(env)) if (name.startsWith('VSCODE_') || name === 'NODE_OPTIONS') delete env[name]
  return env
}

/**
 * Starts a server and waits until it says that it listens.
 *
 * @param {string} node
 * @param {readonly string[]} args
 * @param {{ env: NodeJS.ProcessEnv, listens: RegExp, log: string[] }} options
 * @returns {Promise<() => void>} ends it, with all that it started
 */
export async function startServer(node, args, { env, listens, log }) {
  const server = spawn(node, args, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
  const stop = () => {
    try {
      // Its whole process group, which is ours: detached above.
      if (server.exitCode === null) process.kill(-server.pid, 'SIGKILL')
    } catch {
      // Gone already.
    }
  }
  await new Promise((resolve, reject) => {
    const hear = chunk => {
      log.push(String(chunk))
      if (listens.test(log.join(''))) resolve(undefined)
    }
    server.stdout.on('data', hear)
    server.stderr.on('data', hear)
    server.once('exit', status => reject(new Error(`VS Code stopped with status ${status}:\n${log.join('')}`)))
  })
  return stop
}

export function freePort() {
  return new Promise((resolve, reject) => {
    const probe = createServer()
    probe.once('error', reject)
    probe.listen(0, '127.0.0.1', () => {
      const { port } = probe.address()
      probe.close(() => resolve(port))
    })
  })
}
