/**
 * What `simulate` and `resilience` take beside `check` of the same tree, each in a process of its own, where hundreds of
 * nodes meet over WireGuard, or many keyspaces lie in many datacenters. Needs `npm run build`. Prints ratios: wanted are 3 of the time and 1.3 of the memory.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { publicHalf } from '../../server/src/core/syntax/wireguard/key.ts'
import { behindGateways, manyKeyspaces, privateKeyOf, sparseMesh } from './large-meshes.ts'

const halves = new Map<number, string>()
function publicHalfOf(number: number): string {
  const half = halves.get(number) ?? publicHalf(privateKeyOf(number))!
  halves.set(number, half)
  return half
}

const trees: readonly (readonly [string, readonly SourceFile[]])[] = [
  ['1,000 nodes, 12 peers each', sparseMesh(1000, 12, publicHalfOf)],
  ['1,000 nodes behind 5 gateways', behindGateways(5, 200, publicHalfOf)],
  ['1,000 nodes, no tunnels', manyKeyspaces(3, 2, 500)],
  ['30 keyspaces in 5 datacenters', manyKeyspaces(30, 5, 20)],
  ['300 nodes behind 3 gateways', behindGateways(3, 100, publicHalfOf)],
]
const commands = [['check'], ['simulate', '--lose', 'node:db2'], ['resilience']] as const
const command = resolve('dist/cli.cjs')

for (const [name, files] of trees) {
  const folder = mkdtempSync(join(tmpdir(), 'large-mesh-'))
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  // The process tells its own use when it ends.
  const told = join(folder, '.use')
  const teller = join(folder, '.teller.cjs')
  writeFileSync(
    teller,
    `process.on('exit', () => { const u = process.resourceUsage(); require('node:fs').writeFileSync(${JSON.stringify(told)}, [u.userCPUTime / 1e6, u.maxRSS / 1024].join(' ')) })`,
  )
  let [time, memory] = [0, 0]
  for (const words of commands) {
    const run = spawnSync(process.execPath, ['--require', teller, command, ...words], {
      cwd: folder,
      encoding: 'utf8',
      maxBuffer: 1 << 30,
    })
    const [seconds, megabytes] = spawnSync('cat', [told], { encoding: 'utf8' }).stdout.split(' ').map(Number) as [
      number,
      number,
    ]
    if (words[0] === 'check') [time, memory] = [seconds, megabytes]
    console.log(
      `  ${name.padEnd(32)} ${words[0].padEnd(10)} ${seconds.toFixed(1).padStart(6)} s ${megabytes.toFixed(0).padStart(5)} MB   time ${(seconds / time).toFixed(2)}, memory ${(megabytes / memory).toFixed(2)}, ${(run.stdout.length / 1000).toFixed(0)} kB of text, status ${run.status}${run.stderr ? ` ${run.stderr.slice(0, 200)}` : ''}`,
    )
  }
  rmSync(folder, { recursive: true, force: true })
}
