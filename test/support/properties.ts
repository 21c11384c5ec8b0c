/**
 * Fixes the seed of property-based tests, so that a commit passes or fails only because of its changes. To search for
 * new bugs, run `SEED=2 npx vitest run`.
 */
import fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) })
