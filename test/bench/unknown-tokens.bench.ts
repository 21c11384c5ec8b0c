/**
 * What breaks first, where tokens are not known: 1,000 nodes in 5 datacenters with 3 keyspaces, 50 nodes with 30
 * keyspaces, and 300 nodes behind a WireGuard gateway for each datacenter. Time and memory of `foretell resilience` and
 * `simulate` against `foretell check` of the same files, as ratios of one run.
 */
import { failureReport } from '../../server/src/core/reports/failure-report.ts'
import { resilienceReport } from '../../server/src/core/reports/resilience-report.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { publicHalf } from '../../server/src/core/syntax/wireguard/key.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

const datacenters = ['dc1', 'dc2', 'dc3', 'dc4', 'dc5']

const addressOf = (i: number) => {
  const inDatacenter = Math.floor(i / datacenters.length)
  return `10.${(i % datacenters.length) + 1}.${Math.floor(inDatacenter / 250)}.${(inDatacenter % 250) + 1}`
}

/** `racks` of each datacenter; with fewer racks than copies tokens decide what a rack holds. */
function filesOf(nodes: number, keyspaces: number, racks: number): SourceFile[] {
  const address = addressOf
  const files: SourceFile[] = []
  for (let i = 0; i < nodes; i++) {
    const datacenter = datacenters[i % datacenters.length]!
    files.push({
      path: `${datacenter}/db${i}/cassandra.yaml`,
      text: [
        'cluster_name: big',
        'num_tokens: 16',
        'endpoint_snitch: GossipingPropertyFileSnitch',
        `listen_address: ${address(i)}`,
        'seed_provider:',
        '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
        '    parameters:',
        `      - seeds: "${[0, 1, 2, 3, 4].map(address).join(',')}"`,
        '',
      ].join('\n'),
    })
    const rack = Math.floor(i / datacenters.length) % racks
    files.push({ path: `${datacenter}/db${i}/cassandra-rackdc.properties`, text: `dc=${datacenter}\nrack=r${rack}\n` })
  }
  const factorOf = (k: number, d: number) => 2 + ((k + d) % 3)
  const schema = Array.from({ length: keyspaces }, (_, k) => {
    const factors = datacenters.map((name, d) => `'${name}': ${factorOf(k, d)}`)
    return `CREATE KEYSPACE ks${k} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors.join(', ')}};`
  })
  return [...files, { path: 'schema.cql', text: schema.join('\n') }]
}

/** Every node has a tunnel to the gateway of its datacenter, and the gateways to each other. */
function tunnelsOf(nodes: number): SourceFile[] {
  const privateKey = (host: number) =>
    Buffer.from(Array.from({ length: 32 }, (_, i) => (host * 31 + i * 7 + ((host * i) >> 3)) & 255)).toString('base64')
  const gateway = (d: number) => nodes + d
  const peer = (host: number, allowed: string) =>
    `[Peer]\nPublicKey = ${publicHalf(privateKey(host))}\nAllowedIPs = ${allowed}\nEndpoint = 192.0.${host >> 8}.${host & 255}:51820\n`
  const file = (folder: string, host: number, address: string, peers: readonly string[]) => ({
    path: `${folder}/wg0.conf`,
    text: `[Interface]\nPrivateKey = ${privateKey(host)}\nAddress = ${address}/32\nListenPort = 51820\n\n${peers.join('\n')}`,
  })
  const all = Array.from({ length: nodes }, (_, i) => i)
  return [
    ...all.map(i => {
      const d = i % datacenters.length
      return file(`${datacenters[d]}/db${i}`, i, addressOf(i), [peer(gateway(d), '10.0.0.0/8')])
    }),
    ...datacenters.map((name, d) =>
      file(`gateways/gw-${name}`, gateway(d), `10.${d + 1}.255.254`, [
        ...all.filter(i => i % datacenters.length === d).map(i => peer(i, `${addressOf(i)}/32`)),
        ...datacenters.flatMap((_, other) => (other === d ? [] : [peer(gateway(other), `10.${other + 1}.0.0/16`)])),
      ]),
    ),
  ]
}

/** Processor time and the most memory that is held at its end, from reading the files on. */
function measured(files: readonly SourceFile[], ask: (snapshot: Snapshot) => unknown) {
  globalThis.gc?.()
  const held = process.memoryUsage()
  const before = process.cpuUsage()
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files.map(file => ({ ...file })) })
  ask(workspace.snapshot())
  const { user, system } = process.cpuUsage(before)
  const after = process.memoryUsage()
  const memory = after.heapUsed + after.arrayBuffers - held.heapUsed - held.arrayBuffers
  return { millis: (user + system) / 1000, megabytes: memory / 2 ** 20 }
}

measured(filesOf(20, 2, 3), snapshot => [snapshot.findings.length, resilienceReport(snapshot, {})])
for (const [nodes, keyspaces, racks, isMesh] of [
  [1000, 3, 3, false],
  [1000, 3, 1, false],
  [50, 30, 2, false],
  [300, 3, 3, true],
  [300, 3, 2, true],
] as const) {
  const files = [...filesOf(nodes, keyspaces, racks), ...(isMesh ? tunnelsOf(nodes) : [])]
  const check = measured(files, snapshot => snapshot.findings.length)
  const resilience = measured(files, snapshot => resilienceReport(snapshot, {}))
  const simulate = measured(files, snapshot => failureReport(snapshot, { lose: ['rack:dc1/r0'] }))
  const ratio = (a: number, b: number) => (a / b).toFixed(2)
  console.log(
    `${nodes} nodes in 5 datacenters of ${racks} racks, ${keyspaces} keyspaces${isMesh ? ', behind gateways' : ''}`,
  )
  console.log(`  check ${check.millis.toFixed(0)} ms, ${check.megabytes.toFixed(0)} MB`)
  for (const [name, each] of [
    ['resilience', resilience],
    ['simulate', simulate],
  ] as const)
    console.log(
      `  ${name} ${each.millis.toFixed(0)} ms, ${each.megabytes.toFixed(0)} MB: ${ratio(each.millis, check.millis)} × the time, ${ratio(each.megabytes, check.megabytes)} × the memory of check`,
    )
}
