/**
 * Benchmark: `foretell resilience` and `foretell simulate` when tokens are unknown.
 *
 * Uses 1,000 nodes in 5 datacenters with 3 keyspaces, 50 nodes with 30 keyspaces, and 300 nodes behind one WireGuard
 * gateway per datacenter. Prints time and memory as ratios to `foretell check` on the same files in the same run.
 */
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience/resilience-report.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { derivePublicKey } from '../../server/src/core/syntax/wireguard/keys.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

const datacenters = ['dc1', 'dc2', 'dc3', 'dc4', 'dc5']

const getAddress = (i: number) => {
  const indexInDatacenter = Math.floor(i / datacenters.length)
  return `10.${(i % datacenters.length) + 1}.${Math.floor(indexInDatacenter / 250)}.${(indexInDatacenter % 250) + 1}`
}

/**
 * Creates the node files and the schema, with `racks` racks per datacenter. With fewer racks than replicas, the tokens
 * determine which data a rack stores.
 */
function createClusterFiles(nodes: number, keyspaces: number, racks: number): SourceFile[] {
  const address = getAddress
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
  const getReplicationFactor = (k: number, d: number) => 2 + ((k + d) % 3)
  const schema = Array.from({ length: keyspaces }, (_, k) => {
    const factors = datacenters.map((name, d) => `'${name}': ${getReplicationFactor(k, d)}`)
    return `CREATE KEYSPACE ks${k} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors.join(', ')}};`
  })
  return [...files, { path: 'schema.cql', text: schema.join('\n') }]
}

/** Creates WireGuard files: every node has a tunnel to its datacenter's gateway, and the gateways form a full mesh. */
function createTunnelFiles(nodes: number): SourceFile[] {
  const getPrivateKey = (host: number) =>
    Buffer.from(Array.from({ length: 32 }, (_, i) => (host * 31 + i * 7 + ((host * i) >> 3)) & 255)).toString('base64')
  const getGatewayIndex = (d: number) => nodes + d
  const formatPeer = (host: number, allowedIps: string) =>
    `[Peer]\nPublicKey = ${derivePublicKey(getPrivateKey(host))}\nAllowedIPs = ${allowedIps}\nEndpoint = 192.0.${host >> 8}.${host & 255}:51820\n`
  const createFile = (folder: string, host: number, address: string, peers: readonly string[]) => ({
    path: `${folder}/wg0.conf`,
    text: `[Interface]\nPrivateKey = ${getPrivateKey(host)}\nAddress = ${address}/32\nListenPort = 51820\n\n${peers.join('\n')}`,
  })
  const nodeIndexes = Array.from({ length: nodes }, (_, i) => i)
  return [
    ...nodeIndexes.map(i => {
      const d = i % datacenters.length
      return createFile(`${datacenters[d]}/db${i}`, i, getAddress(i), [formatPeer(getGatewayIndex(d), '10.0.0.0/8')])
    }),
    ...datacenters.map((name, d) =>
      createFile(`gateways/gw-${name}`, getGatewayIndex(d), `10.${d + 1}.255.254`, [
        ...nodeIndexes.filter(i => i % datacenters.length === d).map(i => formatPeer(i, `${getAddress(i)}/32`)),
        ...datacenters.flatMap((_, otherDc) =>
          otherDc === d ? [] : [formatPeer(getGatewayIndex(otherDc), `10.${otherDc + 1}.0.0/16`)],
        ),
      ]),
    ),
  ]
}

/** Measures the CPU time to load the files and run `query`, and how much more memory is in use at the end. */
function measure(files: readonly SourceFile[], query: (snapshot: Snapshot) => unknown) {
  globalThis.gc?.()
  const memoryAtStart = process.memoryUsage()
  const cpuAtStart = process.cpuUsage()
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files.map(createFile => ({ ...createFile })) })
  query(workspace.snapshot())
  const { user, system } = process.cpuUsage(cpuAtStart)
  const memoryAtEnd = process.memoryUsage()
  const memory = memoryAtEnd.heapUsed + memoryAtEnd.arrayBuffers - memoryAtStart.heapUsed - memoryAtStart.arrayBuffers
  return { millis: (user + system) / 1000, megabytes: memory / 2 ** 20 }
}

measure(createClusterFiles(20, 2, 3), snapshot => [snapshot.findings.length, buildResilienceReport(snapshot, {})])
for (const [nodes, keyspaces, racks, isMesh] of [
  [1000, 3, 3, false],
  [1000, 3, 1, false],
  [50, 30, 2, false],
  [300, 3, 3, true],
  [300, 3, 2, true],
] as const) {
  const files = [...createClusterFiles(nodes, keyspaces, racks), ...(isMesh ? createTunnelFiles(nodes) : [])]
  const check = measure(files, snapshot => snapshot.findings.length)
  const resilience = measure(files, snapshot => buildResilienceReport(snapshot, {}))
  const simulate = measure(files, snapshot => buildFailureReport(snapshot, { lose: ['rack:dc1/r0'] }))
  const formatRatio = (a: number, b: number) => (a / b).toFixed(2)
  console.log(
    `${nodes} nodes in 5 datacenters of ${racks} racks, ${keyspaces} keyspaces${isMesh ? ', behind gateways' : ''}`,
  )
  console.log(`  check ${check.millis.toFixed(0)} ms, ${check.megabytes.toFixed(0)} MB`)
  for (const [name, result] of [
    ['resilience', resilience],
    ['simulate', simulate],
  ] as const)
    console.log(
      `  ${name} ${result.millis.toFixed(0)} ms, ${result.megabytes.toFixed(0)} MB: ${formatRatio(result.millis, check.millis)} × the time, ${formatRatio(result.megabytes, check.megabytes)} × the memory of check`,
    )
}
