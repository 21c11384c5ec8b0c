/**
 * Benchmark: a full WireGuard mesh of 200 hosts (200 files × 199 peers).
 *
 * Compares a complete check with only reading and parsing the files. Prints the times and the ratio of each run.
 */

import { buildMeshes } from '../../server/src/core/model/mesh/build-mesh.ts'
import type { ProjectConfig } from '../../server/src/core/project-config/project-config.ts'
import { derivePublicKey } from '../../server/src/core/syntax/wireguard/keys.ts'
import { parseWireGuard } from '../../server/src/core/syntax/wireguard/parser.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

const hostCount = 200

/** Derives a valid WireGuard key from two numbers. */
function createKey(a: number, b: number): string {
  return Buffer.from(
    Array.from({ length: 32 }, (_, i) => (a * 31 + b * 17 + i * 7 + ((a * i) >> 3) + ((b * i) >> 2)) & 255),
  ).toString('base64')
}

const privateKeys = Array.from({ length: hostCount }, (_, i) => createKey(i, 1000))
const publicKeys = privateKeys.map(key => derivePublicKey(key)!)
const getAddressSuffix = (i: number) => `${i >> 6}.${(i & 63) + 1}`
const sourceFiles = privateKeys.map((key, i) => {
  const peers = publicKeys.map((peer, j) =>
    j === i
      ? ''
      : `\n# db${j}\n[Peer]\nPublicKey = ${peer}\nPresharedKey = ${createKey(Math.min(i, j), Math.max(i, j))}\nAllowedIPs = 10.20.${getAddressSuffix(j)}/32, fd00:20::${j + 1}/128\nEndpoint = 192.0.${getAddressSuffix(j)}:51820\nPersistentKeepalive = 25\n`,
  )
  return {
    path: `hosts/db${i}/wg0.conf`,
    text: `[Interface]\nPrivateKey = ${key}\nAddress = 10.20.${getAddressSuffix(i)}/16, fd00:20::${i + 1}/64\nListenPort = 51820\nMTU = 1420\n${peers.join('')}`,
  }
})
const bytes = sourceFiles.reduce((sum, { text }) => sum + text.length, 0)

function measure<T>(work: () => T): { readonly value: T; readonly millis: number } {
  const start = process.hrtime.bigint()
  const value = work()
  return { value, millis: Number(process.hrtime.bigint() - start) / 1e6 }
}

const config = { nodes: new Map(), datacenters: new Map(), clusters: new Map(), links: [] } as unknown as ProjectConfig
const copyFiles = () => sourceFiles.map(({ path, text }) => ({ path, text }))

for (let warmupRun = 0; warmupRun < 2; warmupRun++)
  buildMeshes(copyFiles().slice(0, 20).map(parseWireGuard), [], config)
const ratios: number[] = []
for (let run = 0; run < 3; run++) {
  const files = copyFiles()
  const parsing = measure(() => files.map(parseWireGuard))
  const meshing = measure(() => buildMeshes(parsing.value, [], config))
  const workspaceFiles = copyFiles()
  const workspace = createWorkspace({ today: '2026-06-01' })
  const fullCheck = measure(() => {
    workspace.apply({ set: workspaceFiles })
    return workspace.snapshot().findings.length
  })
  ratios.push(fullCheck.millis / parsing.millis)
  console.log(
    `  ${(bytes / 1e6).toFixed(1)} MB, ${meshing.value[0]!.tunnels.length} tunnels: read ${parsing.millis.toFixed(0)} ms, mesh ${meshing.value.length} in ${meshing.millis.toFixed(0)} ms, judged as a whole ${fullCheck.millis.toFixed(0)} ms (${fullCheck.value} findings), ratio ${(fullCheck.millis / parsing.millis).toFixed(2)}`,
  )
}
console.log(`  best ratio ${Math.min(...ratios).toFixed(2)} (wanted: below 3, reading included)`)
