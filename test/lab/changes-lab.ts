/**
 * Entry point of `npm run lab:changes`, which tests `foretell diff` and `foretell plan` against real nodes that are
 * edited and restarted. Requires Java 17 and Maven.
 *
 * `--small` runs every eighth edit, and runs the plans only on the first version. `--restarts` and `--plans` each run
 * only that half of the lab.
 */
import { withNodes } from './cassandra-node.ts'
import { runPlanLab } from './plan-lab.ts'
import { type ExperimentReporter, runRestartLab } from './restart-lab.ts'

const args = process.argv.slice(2)
const versions = args.filter(arg => !arg.startsWith('--'))
const isSmall = args.includes('--small')
let [observed, mismatches] = [0, 0]

for (const version of versions) {
  const observe: ExperimentReporter = (description, mismatch) => {
    observed++
    if (mismatch !== undefined) mismatches++
    console.log(mismatch === undefined ? `✓ ${version} ${description}` : `✗ ${version} ${description}: ${mismatch}`)
  }
  if (!args.includes('--plans')) await withNodes(() => runRestartLab(version, isSmall ? 8 : 1, observe))
  if (!args.includes('--restarts') && (!isSmall || version === versions[0]))
    await withNodes(() => runPlanLab(version, observe))
}
console.log(`${observed - mismatches} of ${observed} restarts and steps went as predicted`)
process.exit(mismatches === 0 && observed > 0 ? 0 : 1)
