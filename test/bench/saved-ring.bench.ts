/**
 * `foretell simulate` on the saved ring of 1,000 nodes with 256 tokens each, compared with `foretell check` on the files
 * of 1,000 nodes. Run `npm run build` and then `npm run bench -- saved-ring`.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { formatDescribeCluster, formatRing, formatStatus, type RunningNode } from '../support/saved-outputs.ts'
import { generateManyNodes } from './thousand-nodes.ts'

const nodeCount = 1000
const tokenCount = 256

function generateSavedOutput(): string {
  let state = 1n
  const nextToken = () => {
    state = BigInt.asIntN(64, state * 6364136223846793005n + 1442695040888963407n)
    return state
  }
  const nodes = Array.from(
    { length: nodeCount },
    (_, i): RunningNode => ({
      address: `10.${Math.floor(i / 250) + 1}.${(i % 250) + 1}.1`,
      datacenter: i < nodeCount / 2 ? 'dc1' : 'dc2',
      rack: `r${i % 5}`,
      state: i === 1 ? 'DN' : 'UN',
      tokens: Array.from({ length: tokenCount }, nextToken),
      hostId: `00000000-0000-4000-8000-${String(i).padStart(12, '0')}`,
    }),
  )
  const keyspaces = Object.fromEntries(Array.from({ length: 50 }, (_, i) => [`ks${i}`, `dc1=${2 + (i % 2)}, dc2=3`]))
  return formatStatus(nodes) + formatDescribeCluster(nodes, keyspaces) + formatRing(nodes)
}

const root = mkdtempSync(join(tmpdir(), 'foretell-bench-'))

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

/** Runs the command in its own process, which reports its resource usage when it exits. */
function measure(expectedText: string, ...argv: readonly string[]): { cpuSeconds: number; megabytes: number } {
  const { stdout, stderr } = spawnSync(process.execPath, ['-r', './usage.cjs', resolve('dist/cli.cjs'), ...argv], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  if (!stdout.includes(expectedText))
    throw new Error(`Unexpected output of ${argv[0]}:\n${stdout.slice(0, 2000)}${stderr}`)
  const usage: NodeJS.ResourceUsage = JSON.parse(stderr)
  return { cpuSeconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6, megabytes: usage.maxRSS / 1024 }
}

try {
  write('usage.cjs', "process.on('exit', () => require('fs').writeSync(2, JSON.stringify(process.resourceUsage())))")
  write('cluster.txt', generateSavedOutput())
  for (const { path, text } of generateManyNodes(nodeCount)) write(join('files', path), text)
  const check = measure('nodes', 'check', 'files')
  const simulate = measure('10.1.2.1', 'simulate', 'cluster.txt', '--lose', 'node:10.1.3.1')
  for (const [name, { cpuSeconds, megabytes }] of Object.entries({ check, simulate }))
    console.log(`${name}: ${cpuSeconds.toFixed(1)} s of CPU time, ${megabytes.toFixed(0)} MB`)
  console.log(`Ratio: ${(simulate.cpuSeconds / check.cpuSeconds).toFixed(2)}. The goals are at most 3, and 500 MB.`)
} finally {
  rmSync(root, { recursive: true, force: true })
}
