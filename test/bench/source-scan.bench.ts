/**
 * `foretell check` in a repository of 100,000 unrelated source files, compared with walking the same tree and reading
 * every file.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runCommandLine } from '../../server/src/cli/main.ts'
import { createNodeJsCliHost } from '../../server/src/entry/node-host.ts'
import { healthyCluster } from '../support/fixture.ts'
import { median } from './measure.ts'

const fileCount = 100_000
const filesPerFolder = 20
const pairCount = 9
const extensions = ['py', 'java', 'ts', 'js', 'go', 'cs', 'kt', 'scala', 'tsx', 'sql', 'txt']
/** Most source files are small, and a few are large. */
const sizesInKilobytes = [0.5, 1, 1, 2, 2, 3, 4, 6, 10, 30]

const code = Array.from(
  { length: 300 },
  (_, i) => `// Create the record for key ${i}, or alter it when the namespace has changed.
export function createRecord${i}(cache, key) {
  const result = cache.get(key) ?? database.execute("SELECT name, space FROM accounts WHERE id = ?", [key])
  return { ...result, createdAt: Date.now() }
}
`,
).join('\n')

function writeRepository(root: string): void {
  const write = (folder: string, name: string, text: string): void => {
    mkdirSync(join(root, folder), { recursive: true })
    writeFileSync(join(root, folder, name), text)
  }
  write('', '.gitignore', ['*.log', '*.pyc', '*.class', '.idea/', 'build/', 'dist/', 'coverage/', '.env'].join('\n'))
  for (const [path, text] of healthyCluster(1, 3)) write(join('cluster', path, '..'), path.split('/').at(-1)!, text)
  const statement = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc9': 3}"
  write('app', 'schema.py', `session.execute("${statement}")\n`)
  for (let i = 0; i < fileCount; i++) {
    const folder = Math.floor(i / filesPerFolder)
    const text = code.slice(0, 1024 * sizesInKilobytes[i % sizesInKilobytes.length]!)
    write(`services/service${folder % 50}/src/module${folder}`, `file${i}.${extensions[i % extensions.length]}`, text)
  }
}

function readEveryFile(folder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = `${folder}/${entry.name}`
    if (entry.isDirectory()) readEveryFile(path)
    else readFileSync(path, 'utf8')
  }
}

async function check(root: string): Promise<void> {
  let output = ''
  const write = (text: string): void => {
    output += text
  }
  const host = createNodeJsCliHost(root, {
    write,
    writeStderr: write,
    terminal: { colors: false, columns: 120 },
    readStdin: async () => ({ text: '' }),
    startLanguageServer: async () => undefined,
    startMcpServer: async () => undefined,
  })
  await runCommandLine(['check'], host)
  if (!output.includes('app/schema.py')) throw new Error(`The schema was not found:\n${output}`)
}

interface Timing {
  readonly elapsed: number
  readonly cpu: number
}

async function measure(work: () => unknown): Promise<Timing> {
  globalThis.gc?.()
  const [start, cpuAtStart] = [performance.now(), process.cpuUsage()]
  await work()
  const { user, system } = process.cpuUsage(cpuAtStart)
  return { elapsed: performance.now() - start, cpu: (user + system) / 1000 }
}

type Pair = Record<'check' | 'read', Timing>

/** The order within a pair alternates, so that a change in the machine's load favors neither side. */
async function measurePairs(root: string): Promise<readonly Pair[]> {
  const pairs: Pair[] = []
  readEveryFile(root)
  for (let i = 0; i < pairCount; i++) {
    const readBefore = i % 2 === 0 ? await measure(() => readEveryFile(root)) : undefined
    const checkTiming = await measure(() => check(root))
    pairs.push({ check: checkTiming, read: readBefore ?? (await measure(() => readEveryFile(root))) })
  }
  return pairs
}

function formatRow(label: string, pairs: readonly Pair[], key: keyof Timing): string {
  const ratios = pairs.map(pair => pair.check[key] / pair.read[key])
  const times = (['check', 'read'] as const).map(side => `${median(pairs.map(pair => pair[side][key])).toFixed(0)} ms`)
  const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`
  return `| ${label} | ${times.join(' | ')} | ${median(ratios).toFixed(2)} | ${range} |`
}

const root = mkdtempSync(join(tmpdir(), 'foretell-bench-'))
try {
  writeRepository(root)
  const pairs = await measurePairs(root)
  console.log(formatRow('Elapsed time', pairs, 'elapsed'))
  console.log(formatRow('CPU time', pairs, 'cpu'))
} finally {
  rmSync(root, { recursive: true, force: true })
}
