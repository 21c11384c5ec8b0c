/**
 * Benchmark: one keystroke in a Compose file or an Ansible inventory that declares 300 nodes.
 *
 * The baseline is one keystroke in a cassandra.yaml, in a workspace of 300 nodes that each have their own files.
 */
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { generateManyNodes } from './thousand-nodes.ts'

const nodeCount = 300
const indexes = Array.from({ length: nodeCount }, (_, i) => i)

const compose = `x-common: &common
  CASSANDRA_CLUSTER_NAME: big
  CASSANDRA_SEEDS: n0,n1,n2,n3
  CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
services:
${indexes
  .map(
    i => `  n${i}:
    image: cassandra:4.1
    environment: { <<: *common, CASSANDRA_DC: dc${1 + (i % 2)}, CASSANDRA_RACK: r${i % 6}, CASSANDRA_NUM_TOKENS: 16 }
`,
  )
  .join('')}`

const hosts = indexes.map(i => `db${i} ansible_host=10.1.${i >> 8}.${i & 255} dc=dc${1 + (i % 2)} tokens=16`)
const template = `cluster_name: big
num_tokens: {{ tokens }}
listen_address: {{ ansible_host }}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ groups['cassandra'][:4] | map('extract', hostvars, 'ansible_host') | join(',') }}"
`
const inventory: readonly SourceFile[] = [
  { path: 'hosts', text: `[cassandra]\n${hosts.join('\n')}\n` },
  { path: 'templates/cassandra.yaml.j2', text: template },
  { path: 'templates/cassandra-rackdc.properties.j2', text: 'dc={{ dc }}\nrack=r1\n' },
]

const median = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[values.length >> 1]!

/** Returns the median CPU time from an edit to all findings, in milliseconds. */
function measureKeystroke(files: readonly SourceFile[], path: string, tokenCountPattern: RegExp): number {
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  workspace.snapshot()
  const { text } = files.find(file => file.path === path)!
  return median(
    Array.from({ length: 25 }, (_, i) => {
      const cpuAtStart = process.cpuUsage()
      workspace.apply({ set: [{ path, text: text.replace(tokenCountPattern, `$1${17 + i * 10}`) }] })
      workspace.snapshot()
      const { user, system } = process.cpuUsage(cpuAtStart)
      return (user + system) / 1000
    }),
  )
}

const baselineMillis = measureKeystroke(generateManyNodes(nodeCount), 'dc1/db7/cassandra.yaml', /^(num_tokens: )16/m)
const composeMillis = measureKeystroke(
  [{ path: 'compose.yaml', text: compose }],
  'compose.yaml',
  /(n100:[^}]*TOKENS: )16/,
)
const inventoryMillis = measureKeystroke(inventory, 'hosts', /(db100 .*tokens=)16/)
const formatWithRatio = (time: number) => `${time.toFixed(1)} ms, ratio ${(time / baselineMillis).toFixed(2)} (limit 3)`
console.log(`  ${nodeCount} nodes, a keystroke in a cassandra.yaml ${baselineMillis.toFixed(1)} ms`)
console.log(
  `  in a compose file ${formatWithRatio(composeMillis)}; in an inventory ${formatWithRatio(inventoryMillis)}`,
)
