/** The names of the folders in samples/, for the tests that run on each of them. */
import { readdirSync } from 'node:fs'

export const sampleNames: readonly string[] = readdirSync('samples', { withFileTypes: true })
  .filter(entry => entry.isDirectory())
  .map(({ name }) => name)
  .sort()
