/** The tests that install packages from a registry or need a browser, which `npm test` leaves out. */
import { defineConfig } from 'vitest/config'
import { neutralEnvironment } from '../support/neutral-environment.ts'

export default defineConfig({
  test: { include: ['test/e2e/**/*.test.ts'], env: neutralEnvironment, testTimeout: 900_000, hookTimeout: 900_000 },
})
