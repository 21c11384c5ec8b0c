/**
 * One keystroke where 300 nodes are declared together, in a compose file or an inventory, beside one in a cassandra.yaml
 * of as many nodes with files of their own.
 */
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { manyNodes } from './thousand-nodes.ts'

const count = 300
const numbers = Array.from({ length: count }, (_, i) => i)

const compose = `x-common: &common
  CASSANDRA_CLUSTER_NAME: big
  CASSANDRA_SEEDS: n0,n1,n2,n3
  CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
services:
${numbers
  .map(
    i => `  n${i}:
    image: cassandra:4.1
    environment: { <<: *common, CASSANDRA_DC: dc${1 + (i % 2)}, CASSANDRA_RACK: r${i % 6}, CASSANDRA_NUM_TOKENS: 16 }
`,
  )
  .join('')}`

const hosts = numbers.map(i => `db${i} ansible_host=10.1.${i >> 8}.${i & 255} dc=dc${1 + (i % 2)} tokens=16`)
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

const middle = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[values.length >> 1]!

/** Milliseconds of the processor from an edited text to all findings. */
function keystroke(files: readonly SourceFile[], path: string, tokens: RegExp): number {
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  workspace.snapshot()
  const { text } = files.find(file => file.path === path)!
  return middle(
    Array.from({ length: 25 }, (_, i) => {
      const from = process.cpuUsage()
      workspace.apply({ set: [{ path, text: text.replace(tokens, `$1${17 + i * 10}`) }] })
      workspace.snapshot()
      const { user, system } = process.cpuUsage(from)
      return (user + system) / 1000
    }),
  )
}

const own = keystroke(manyNodes(count), 'dc1/db7/cassandra.yaml', /^(num_tokens: )16/m)
const ofCompose = keystroke([{ path: 'compose.yaml', text: compose }], 'compose.yaml', /(n100:[^}]*TOKENS: )16/)
const ofInventory = keystroke(inventory, 'hosts', /(db100 .*tokens=)16/)
const beside = (time: number) => `${time.toFixed(1)} ms, ratio ${(time / own).toFixed(2)} (limit 3)`
console.log(`  ${count} nodes, a keystroke in a cassandra.yaml ${own.toFixed(1)} ms`)
console.log(`  in a compose file ${beside(ofCompose)}; in an inventory ${beside(ofInventory)}`)
