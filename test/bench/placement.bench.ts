/**
 * Benchmark: replica placement of every token range, compared with Cassandra's own code in the same run.
 *
 * Uses 1,000 nodes with 16 and with 256 tokens each, and `{dc1: 3, dc2: 3}`. Requires Java 11 or later and Maven, which
 * downloads the jars from Maven Central into .cache/. Both sides must produce the same placement (compared by SHA-256).
 * Prints the ratios of the times.
 */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync } from 'node:fs'
import { listReplicatedRanges, placeReplicas } from '../../server/src/core/analysis/replicas/replica-placement.ts'
import { createTopology, type RingReplication } from '../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../server/src/core/analysis/ring/token-ring.ts'
import { generateRingNodes } from '../conformance/placement/generated-rings.ts'

const version = process.argv[2] ?? '5.0.9'
const jars = `.cache/cassandra/${version}/lib`
const classes = `.cache/bench/classes-${version}`

function run(command: string, args: readonly string[]): string {
  const result = spawnSync(command, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], timeout: 600_000 })
  if (result.status !== 0) throw new Error(`${command} ended with ${result.status ?? result.signal}`)
  return result.stdout
}

if (!existsSync(jars)) {
  run('mvn', [
    '-q',
    '-B',
    '-f',
    'test/bench/java/pom.xml',
    `-Dcassandra=${version}`,
    'dependency:copy-dependencies',
    `-DoutputDirectory=${process.cwd()}/${jars}`,
  ])
}
mkdirSync(classes, { recursive: true })
run('javac', [
  '-nowarn',
  '-encoding',
  'UTF-8',
  '-d',
  classes,
  '-cp',
  `${jars}/*`,
  'test/bench/java/PlacementBench.java',
])

const moduleFlags = [
  'java.lang',
  'java.io',
  'java.nio',
  'java.util',
  'sun.nio.ch',
  'jdk.internal.ref',
  'jdk.internal.misc',
].flatMap(name => ['--add-opens', `java.base/${name}=ALL-UNNAMED`, '--add-exports', `java.base/${name}=ALL-UNNAMED`])
const replication: RingReplication = {
  kind: 'networkTopology',
  rfByDatacenter: new Map([
    ['dc1', { total: 3, transient: 0 }],
    ['dc2', { total: 3, transient: 0 }],
  ]),
}
const racks = ['rack1', 'rack2', 'rack3']

for (const [tokenCount, warmupRuns, runs] of [
  [16, 20, 31],
  [256, 4, 11],
] as const) {
  const javaOutput = run('java', [
    ...moduleFlags,
    '-XX:+UseSerialGC',
    '-Xms2g',
    '-Xmx2g',
    '-cp',
    `${classes}:${jars}/*`,
    'PlacementBench',
    String(tokenCount),
    String(warmupRuns),
    String(runs),
  ])
    .trim()
    .split('\n')
  const ring = buildTokenRing(
    createTopology(
      generateRingNodes({
        name: '',
        nodes: 1000,
        vnodes: tokenCount,
        seed: String(1_000_000 + tokenCount),
        dcs: ['dc1', 'dc2'],
        racks: { dc1: racks, dc2: racks },
      }),
    ),
  )
  const hash = createHash('sha256')
  for (const range of listReplicatedRanges(placeReplicas(ring, replication)))
    hash.update(`${range.upTo}:${range.replicas.join(',')}\n`)
  const isSamePlacement = hash.digest('hex') === javaOutput[javaOutput.length - 2]
  const times: number[] = []
  for (let i = -warmupRuns; i < runs; i++) {
    // Copy the ring for each run, because results are memoized per ring object.
    const ringCopy = { ...ring }
    const start = performance.now()
    placeReplicas(ringCopy, replication)
    if (i >= 0) times.push(performance.now() - start)
  }
  times.sort((a, b) => a - b)
  const [min, median] = [times[0]!, times[runs >> 1]!]
  const [droppedMin, droppedMedian, keptMin, keptMedian] = javaOutput[javaOutput.length - 1]!.split(' ').map(
    Number,
  ) as [number, number, number, number]
  console.log(
    `1,000 nodes × ${tokenCount} tokens, ${ring.tokens.length} ranges; placements ${isSamePlacement ? 'are the same' : 'DIFFER'} (Cassandra ${version})`,
  )
  console.log(`  Cassandra, results dropped  least ${droppedMin.toFixed(1)} ms  median ${droppedMedian.toFixed(1)} ms`)
  console.log(`  Cassandra, results kept     least ${keptMin.toFixed(1)} ms  median ${keptMedian.toFixed(1)} ms`)
  console.log(`  here, results kept          least ${min.toFixed(1)} ms  median ${median.toFixed(1)} ms`)
  console.log(
    `  ratio to dropped            least ${(droppedMin / min).toFixed(1)}   median ${(droppedMedian / median).toFixed(1)} times as fast`,
  )
  if (!isSamePlacement) process.exitCode = 1
}
