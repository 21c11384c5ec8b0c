/** `check` on the monorepo. With `EARLIER=FILE`, also against that cli.cjs of an earlier version. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { loadBenchTools, printRatio, writeBenchFolder } from './measure.ts'
import { monorepoFiles as files, range } from './monorepo-files.ts'

const { processorOf, processorOfCommand, rounds } = await loadBenchTools()
const monorepo = writeBenchFolder('monorepo', files)
const withBundle = writeBenchFolder('bundle', [...files, ['tools/foretell.cjs', readFileSync('dist/cli.cjs', 'utf8')]])
const check = (folder: string, ...options: string[]): number => processorOfCommand(folder, ['check', ...options])
const compare = (label: string, baseline: string, getRatio: () => number): void =>
  printRatio(`\`check\` on ${label} (CPU time)`, baseline, range(rounds).map(getRatio))

compare('a monorepo, with remedies', 'without them', () => check(monorepo) / check(monorepo, '--format', 'concise'))
compare("a monorepo that holds Foretell's own bundle", 'without it', () => check(withBundle) / check(monorepo))
const { EARLIER: earlier } = process.env
if (earlier)
  compare(
    'a monorepo',
    'the earlier version',
    () => check(monorepo) / processorOf([resolve(earlier), 'check'], 1, monorepo),
  )
