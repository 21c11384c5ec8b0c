/**
 * Benchmark: `simulate` and `resilience` compared with `check` on the same files, each in its own process.
 *
 * The workspaces have hundreds of nodes connected by WireGuard, or many keyspaces in many datacenters. Requires `npm
 * run build`. Prints ratios. The goal is at most 3 times the time and 1.3 times the memory of `check`.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { derivePublicKey } from '../../server/src/core/syntax/wireguard/keys.ts'
import { generateManyKeyspaces, generateNodesBehindGateways, privateKeyOf, sparseMesh } from './large-meshes.ts'

const publicKeys = new Map<number, string>()
function getPublicKey(hostIndex: number): string {
  const publicKey = publicKeys.get(hostIndex) ?? derivePublicKey(privateKeyOf(hostIndex))!
  publicKeys.set(hostIndex, publicKey)
  return publicKey
}

const workspaces: readonly (readonly [string, readonly SourceFile[]])[] = [
  ['1,000 nodes, 12 peers each', sparseMesh(1000, 12, getPublicKey)],
  ['1,000 nodes behind 5 gateways', generateNodesBehindGateways(5, 200, getPublicKey)],
  ['1,000 nodes, no tunnels', generateManyKeyspaces(3, 2, 500)],
  ['30 keyspaces in 5 datacenters', generateManyKeyspaces(30, 5, 20)],
  ['300 nodes behind 3 gateways', generateNodesBehindGateways(3, 100, getPublicKey)],
]
const commands = [['check'], ['simulate', '--lose', 'node:db2'], ['resilience']] as const
const cliPath = resolve('dist/cli.cjs')

for (const [name, files] of workspaces) {
  const folder = mkdtempSync(join(tmpdir(), 'large-mesh-'))
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  // A preloaded script makes the process record its own resource usage when it exits.
  const usageFile = join(folder, '.use')
  const preloadScript = join(folder, '.teller.cjs')
  writeFileSync(
    preloadScript,
    `process.on('exit', () => { const u = process.resourceUsage(); require('node:fs').writeFileSync(${JSON.stringify(usageFile)}, [u.userCPUTime / 1e6, u.maxRSS / 1024].join(' ')) })`,
  )
  let [checkSeconds, checkMegabytes] = [0, 0]
  for (const argv of commands) {
    const result = spawnSync(process.execPath, ['--require', preloadScript, cliPath, ...argv], {
      cwd: folder,
      encoding: 'utf8',
      maxBuffer: 1 << 30,
    })
    const [seconds, megabytes] = spawnSync('cat', [usageFile], { encoding: 'utf8' }).stdout.split(' ').map(Number) as [
      number,
      number,
    ]
    if (argv[0] === 'check') [checkSeconds, checkMegabytes] = [seconds, megabytes]
    console.log(
      `  ${name.padEnd(32)} ${argv[0].padEnd(10)} ${seconds.toFixed(1).padStart(6)} s ${megabytes.toFixed(0).padStart(5)} MB   time ${(seconds / checkSeconds).toFixed(2)}, memory ${(megabytes / checkMegabytes).toFixed(2)}, ${(result.stdout.length / 1000).toFixed(0)} kB of text, status ${result.status}${result.stderr ? ` ${result.stderr.slice(0, 200)}` : ''}`,
    )
  }
  rmSync(folder, { recursive: true, force: true })
}
