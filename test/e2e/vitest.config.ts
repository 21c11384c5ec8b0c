/** The tests that install packages from a registry, which `npm test` leaves out. */
import { defineConfig } from 'vitest/config'

export default defineConfig({
  test: { include: ['test/e2e/*.test.ts'], testTimeout: 900_000, hookTimeout: 900_000 },
})
