/**
 * Properties draw the same cases in every run, so that a commit is green or red by what it changed. To search for new
 * faults: `SEED=2 npx vitest run`.
 */
import fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) })
