/** `check --fix --not-deployed` on 1,000 nodes with ten mistakes: four on every node, and six in one place each. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { loadBenchTools, printRatio, writeBenchFolder } from './measure.ts'
import { generateManyNodes } from './thousand-nodes.ts'

const { processorOfCommand, rounds } = await loadBenchTools()

const seedsOfOneDatacenter = `seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.1.1.1,10.1.2.1"`

/** A part of the paths, a text and its replacement. */
const mistakes: readonly (readonly [string, string | RegExp, string])[] = [
  ['cassandra.yaml', /^hinted_handoff_enabled:/m, 'hinted_handof_enabled:'],
  ['cassandra.yaml', /^disk_failure_policy: .*/m, ''],
  ['cassandra.yaml', /^allocate_tokens_for_local_replication_factor: .*/m, ''],
  // The generated comments would count as the user's, and protect the seeds.
  ['cassandra.yaml', /^(?:#.*\n)*seed_provider:[\s\S]*?- seeds: .*/m, seedsOfOneDatacenter],
  ['db17/cassandra.yaml', 'cluster_name: big', 'cluster_name: bgi'],
  ['db130/cassandra.yaml', 'GossipingPropertyFileSnitch\n', 'SimpleSnitch\n'],
  ['db420/cassandra.yaml', /^listen_address: .*/m, 'listen_address: 10.1.9.1'],
  ['db610/cassandra.yaml', /^concurrent_reads:/m, 'concurent_reads:'],
  ['db777/cassandra-rackdc', 'dc=dc2', 'dc=DC2'],
  ['schema.cql', "'dc2': 3", "'dc2': 2"],
]

function writeDraft(): string {
  const made = new Set<unknown>()
  const files = generateManyNodes(1000).map(({ path, text }) => {
    // The generated keyspaces have weak factors of their own.
    let result = text.replaceAll("'dc1': 2", "'dc1': 3")
    for (const mistake of mistakes.filter(([part]) => path.includes(part))) {
      const spoiled = result.replace(mistake[1], mistake[2])
      if (spoiled !== result) made.add(mistake)
      result = spoiled
    }
    return [path, result] as const
  })
  assert.equal(made.size, mistakes.length)
  return writeBenchFolder('mending', files)
}

function measureMending(): number {
  const folder = writeDraft()
  const check = processorOfCommand(folder, ['check'])
  const mending = processorOfCommand(folder, ['check', '--fix', '--not-deployed'])

  // A run that gave up early would be fast too.
  const options = ['--fail-on', 'warning', '--ignore', 'security']
  const after = spawnSync(process.execPath, [resolve('dist/cli.cjs'), 'check', ...options], { cwd: folder })
  assert.equal(after.status, 0, after.stdout.toString())
  return mending / check
}

const ratios = Array.from({ length: rounds }, measureMending)
printRatio('`check --fix --not-deployed` with ten mistakes among 1,000 nodes (CPU time)', '`check`', ratios)
