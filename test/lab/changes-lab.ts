/**
 * `npm run lab:changes`: what `foretell diff` and `foretell plan` say, against real nodes that are edited and
 * restarted. `--small` takes every eighth edit, and plans on the first release alone; `--restarts` and `--plans` one
 * half. Needs Java 17 and Maven.
 */
import { withNodes } from './cassandra-node.ts'
import { planLab } from './plan-lab.ts'
import { type Observe, restartLab } from './restart-lab.ts'

const words = process.argv.slice(2)
const releases = words.filter(word => !word.startsWith('--'))
const isSmall = words.includes('--small')
let [observed, faults] = [0, 0]

for (const release of releases) {
  const observe: Observe = (what, fault) => {
    observed++
    if (fault !== undefined) faults++
    console.log(fault === undefined ? `✓ ${release} ${what}` : `✗ ${release} ${what}: ${fault}`)
  }
  if (!words.includes('--plans')) await withNodes(() => restartLab(release, isSmall ? 8 : 1, observe))
  if (!words.includes('--restarts') && (!isSmall || release === releases[0]))
    await withNodes(() => planLab(release, observe))
}
console.log(`${observed - faults} of ${observed} restarts and steps went as foretold`)
process.exit(faults === 0 && observed > 0 ? 0 : 1)
