/**
 * `foretell check` in a repository of 100,000 unrelated source files, compared with walking the same tree and reading
 * every file. `UPDATE=1 npm run bench -- source-scan` writes the result to docs/benchmarks.md.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { cpus, loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { runCommandLine } from '../../server/src/cli/main.ts'
import { createNodeJsCliHost } from '../../server/src/entry/node-host.ts'
import { healthyCluster } from '../fixture.ts'

const fileCount = 100_000
const filesPerFolder = 20
const pairCount = 9
const extensions = ['py', 'java', 'ts', 'js', 'go', 'cs', 'kt', 'scala', 'tsx', 'sql', 'txt']
/** Most source files are small, and a few are large. */
const sizesInKilobytes = [0.5, 1, 1, 2, 2, 3, 4, 6, 10, 30]
const pagePath = 'docs/benchmarks.md'
const heading = '\n## Scanning source code\n'

const code = Array.from(
  { length: 300 },
  (_, i) => `// Create the record for key ${i}, or alter it when the namespace has changed.
export function createRecord${i}(cache, key) {
  const result = cache.get(key) ?? database.execute("SELECT name, space FROM accounts WHERE id = ?", [key])
  return { ...result, createdAt: Date.now() }
}
`,
).join('\n')

/** Returns the total size of the source files in bytes. */
function writeRepository(root: string): number {
  const write = (folder: string, name: string, text: string): void => {
    mkdirSync(join(root, folder), { recursive: true })
    writeFileSync(join(root, folder, name), text)
  }
  write('', '.gitignore', ['*.log', '*.pyc', '*.class', '.idea/', 'build/', 'dist/', 'coverage/', '.env'].join('\n'))
  for (const [path, text] of healthyCluster(1, 3)) write(join('cluster', path, '..'), path.split('/').at(-1)!, text)
  const statement = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc9': 3}"
  write('app', 'schema.py', `session.execute("${statement}")\n`)
  let bytes = 0
  for (let i = 0; i < fileCount; i++) {
    const folder = Math.floor(i / filesPerFolder)
    const text = code.slice(0, 1024 * sizesInKilobytes[i % sizesInKilobytes.length]!)
    write(`services/service${folder % 50}/src/module${folder}`, `file${i}.${extensions[i % extensions.length]}`, text)
    bytes += text.length
  }
  return bytes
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

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!

function formatRow(label: string, pairs: readonly Pair[], key: keyof Timing): string {
  const ratios = pairs.map(pair => pair.check[key] / pair.read[key])
  const times = (['check', 'read'] as const).map(side => `${median(pairs.map(pair => pair[side][key])).toFixed(0)} ms`)
  const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`
  return `| ${label} | ${times.join(' | ')} | ${median(ratios).toFixed(2)} | ${range} |`
}

const root = mkdtempSync(join(tmpdir(), 'foretell-bench-'))
try {
  const megabytes = Math.round(writeRepository(root) / 1e6)
  const pairs = await measurePairs(root)
  const section = `${heading}
\`foretell check\` in a repository with three nodes, one schema in Python and ${fileCount.toLocaleString('en')} unrelated, generated source files
(${megabytes} MB, ${filesPerFolder} to a folder, in the page cache). The baseline walks the same tree and calls \`readFileSync(path, 'utf8')\` on every
file. Both run in one process, so Node's startup is not counted. The figures are medians of ${pairCount} pairs whose order alternates.
The goal is a ratio of at most 1.5.

| | \`foretell check\` | Reading | Ratio | Range of the ratio |
|---|---|---|---|---|
${formatRow('Elapsed time', pairs, 'elapsed')}
${formatRow('CPU time', pairs, 'cpu')}

Written by \`UPDATE=1 npm run bench -- source-scan\`. Node ${process.version} on ${cpus().length} × ${cpus()[0]!.model.trim()}, load ${loadavg()[0]!.toFixed(1)} at the end.
`
  console.log(section)
  if (process.env.UPDATE) writeFileSync(pagePath, readFileSync(pagePath, 'utf8').split(heading)[0] + section)
} finally {
  rmSync(root, { recursive: true, force: true })
}
