/**
 * Fuzzer that compares Foretell with the reference model on thousands of generated workspaces. It prints each kind of
 * difference once, with the smallest workspace that reproduces it.
 *
 *     npm run fuzz -- simulation --seed N --count N
 */
import { parseArgs } from 'node:util'
import { describeCluster } from './describe-cluster.ts'
import { findDifferences } from './find-differences.ts'
import { generateTestCase } from './generate-test-case.ts'
import { renderClusterFiles } from './render-files.ts'
import { shrinkTestCase } from './shrink.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '300' },
    /** Also prints the generated files. */
    files: { type: 'boolean', default: false },
    /** Reports only the kinds of difference that contain this text. */
    kind: { type: 'string', default: '' },
    /** Skips the workspaces whose description matches this regular expression. */
    without: { type: 'string' },
  },
})

const start = performance.now()
const firstSeed = Number(values.seed)
const count = Number(values.count)
const statsByKind = new Map<string, { occurrences: number; readonly seeds: number[] }>()

function reportDifference(kind: string, detail: string, seed: number): void {
  const { cluster, queries } = generateTestCase(seed)
  const shrunk = shrinkTestCase(kind, cluster, queries)
  const shrunkDetail = shrunk.differences[0]?.detail ?? detail
  console.log(`\n${kind}\n  seed ${seed}: ${shrunkDetail}`)
  for (const line of describeCluster(shrunk.cluster)) console.log(`    ${line}`)
  if (values.files) for (const { path, text } of renderClusterFiles(shrunk.cluster)) console.log(`#- ${path}\n${text}`)
}

const skipPattern = values.without === undefined ? undefined : new RegExp(values.without)
let checkedCount = 0
let differingCount = 0
for (let seed = firstSeed; seed < firstSeed + count; seed++) {
  const { cluster, queries } = generateTestCase(seed)
  if (skipPattern?.test(describeCluster(cluster).join('\n'))) continue
  checkedCount++
  const differences = findDifferences(cluster, queries).filter(({ kind }) => kind.includes(values.kind))
  if (differences.length > 0) differingCount++
  for (const { kind, detail } of differences) {
    const stats = statsByKind.get(kind)
    if (stats) {
      stats.occurrences++
      if (stats.seeds.at(-1) !== seed) stats.seeds.push(seed)
    } else {
      statsByKind.set(kind, { occurrences: 1, seeds: [seed] })
      reportDifference(kind, detail, seed)
    }
  }
}
const seconds = ((performance.now() - start) / 1000).toFixed(0)
console.log(
  `\nSeeds ${firstSeed} to ${firstSeed + count - 1}: ${checkedCount} workspaces in ${seconds} s, ${differingCount} with a difference.`,
)
for (const [kind, { occurrences, seeds }] of statsByKind)
  console.log(
    `  ${String(occurrences).padStart(6)}  ${kind} (${seeds.length} workspaces: ${seeds.slice(0, 6).join(' ')})`,
  )
process.exitCode = differingCount === 0 ? 0 : 1
