/**
 * Entry point of `npm run lab:changes`, which tests `foretell diff` and `foretell plan` against real nodes that are
 * edited and restarted. Requires Java 17 and Maven.
 *
 * `--restarts`, `--plans` and `--data` select parts of the lab. `--small` runs every eighth edit, and runs the plans
 * only on the first version. `--skip=repair` and `--skip=rebuild` leave those commands out of the plans of `--data`, to
 * show that the lab then finds missing rows. `--disk` runs only the last part of `--data`, which predicts a load.
 * `--upgrade` follows the advice for an upgrade from 4.1 to the first version. `--rebuild` runs the rebuilds that
 * `diff` prints. `--old-output` changes a cluster beside its committed output, and `--interrupted` kills and freezes
 * nodes while they stream. Those two are not part of `--small`.
 *
 * Neither are the parts that follow the plans of typed edits. `--commands`, `--directories`, `--undo` and
 * `--tls-stages` need 4.1 or later. `--security` and `--dead-seed` run on the first version.
 */
import { isSince, parseCassandraVersion } from '../../server/src/core/catalog/cassandra-version.ts'
import { withNodes } from './cassandra-node.ts'
import { runCommandLab } from './command-lab.ts'
import { runDataLab } from './data-lab.ts'
import { runDeadSeedLab } from './dead-seed-lab.ts'
import { runDirectoryLab } from './directory-lab.ts'
import { runDiskLab } from './disk-lab.ts'
import { runInterruptedLab } from './interrupted-lab.ts'
import { runOldOutputLab } from './old-output-lab.ts'
import { runPlanLab } from './plan-lab.ts'
import { runRebuildLab } from './rebuild-lab.ts'
import { type ExperimentReporter, runRestartLab } from './restart-lab.ts'
import { runSecurityLab } from './security-lab.ts'
import { runTlsStagesLab } from './tls-stages-lab.ts'
import { runUndoLab } from './undo-lab.ts'
import { runUpgradeLab } from './upgrade-lab.ts'

const args = process.argv.slice(2)
const versions = args.filter(arg => !arg.startsWith('--'))
const isSmall = args.includes('--small')
const skippedOperation = args.find(arg => arg.startsWith('--skip='))?.slice('--skip='.length)
const typedParts = ['--commands', '--directories', '--undo', '--tls-stages', '--security', '--dead-seed']
const allParts = [
  '--restarts',
  '--plans',
  '--data',
  '--disk',
  '--old-output',
  '--upgrade',
  '--rebuild',
  '--interrupted',
  ...typedParts,
]
const parts = allParts.some(part => args.includes(part)) ? args : allParts
let [observed, mismatches] = [0, 0]

for (const version of versions) {
  const observe: ExperimentReporter = (description, mismatch) => {
    observed++
    if (mismatch !== undefined) mismatches++
    const line = `${Math.round(performance.now() / 1000)} s ${version} ${description}`
    console.log(mismatch === undefined ? `✓ ${line}` : `✗ ${line}: ${mismatch}`)
  }
  if (parts.includes('--restarts')) await withNodes(() => runRestartLab(version, isSmall ? 8 : 1, observe))
  if (parts.includes('--upgrade') && version === versions[0] && isSince(parseCassandraVersion(version)!.series, '5.0'))
    await withNodes(() => runUpgradeLab(version, observe))
  if (isSmall && version !== versions[0]) continue
  if (parts.includes('--rebuild')) await withNodes(() => runRebuildLab(version, observe))
  if (parts.includes('--plans')) await withNodes(() => runPlanLab(version, observe))
  if (parts.includes('--data')) await withNodes(() => runDataLab(version, observe, { isSmall, skippedOperation }))
  if (parts.includes('--data') || parts.includes('--disk')) await withNodes(() => runDiskLab(version, observe))
  if (parts.includes('--old-output') && !isSmall) await withNodes(() => runOldOutputLab(version, observe))
  if (parts.includes('--interrupted') && !isSmall) await withNodes(() => runInterruptedLab(version, observe))

  if (isSmall || !isSince(parseCassandraVersion(version)!.series, '4.1')) continue
  if (parts.includes('--commands')) await runCommandLab(version, observe)
  if (parts.includes('--directories')) await withNodes(() => runDirectoryLab(version, observe))
  if (parts.includes('--undo')) await withNodes(() => runUndoLab(version, observe))
  if (parts.includes('--tls-stages')) await withNodes(() => runTlsStagesLab(version, observe))
  if (version !== versions[0]) continue
  if (parts.includes('--security')) await withNodes(() => runSecurityLab(version, observe))
  if (parts.includes('--dead-seed')) await withNodes(() => runDeadSeedLab(version, observe))
}
console.log(`${observed - mismatches} of ${observed} restarts and steps went as predicted`)
process.exit(mismatches === 0 && observed > 0 ? 0 : 1)
