/**
 * Tests that repeat one assertion over many inputs take a share of them, unless `TEST_SIZE=full` is set, as in CI and
 * `npm run test:all`. `SEED` selects another share.
 */
export const isFullSize = process.env.TEST_SIZE === 'full'
const seed = Number(process.env.SEED ?? 1)
const defaultStep = 6
/** For inputs that each take a second or so. */
export const sparse = 18

/** Takes evenly spread items, and at least one. */
export function share<T>(items: readonly T[], step = defaultStep): T[] {
  const period = isFullSize ? 1 : Math.min(step, items.length)
  return items.filter((_, index) => (index + seed) % period === 0)
}

export const shareOfRuns = (count: number, step = defaultStep): number => (isFullSize ? count : Math.ceil(count / step))
