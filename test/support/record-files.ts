/** Records the files whose functions a test file executes, for `npm run test:changed`. Vitest runs this before each file. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { Session } from 'node:inspector/promises'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect } from 'vitest'
import { getRecordPath } from '../../tasks/affected-tests.ts'
import { getTestName } from '../../tasks/test-files.ts'

const root = join(import.meta.dirname, '../..')

/** V8 counts only in functions that it compiles after the start, so one session serves all files of a process. */
const shared = globalThis as { coverageSession?: Session }
if (!shared.coverageSession) {
  shared.coverageSession = new Session()
  shared.coverageSession.connect()
  await shared.coverageSession.post('Profiler.enable')
  // Without `detailed`, V8 would stop optimizing.
  await shared.coverageSession.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true })
}

function getSourcePath(url: string): string {
  const path = relative(root, url.startsWith('file:') ? fileURLToPath(url) : url).replaceAll('\\', '/')
  return path.replace(/^\.cache\/compiled\/(.*)\.mjs$/, 'server/src/$1.ts')
}

afterAll(async () => {
  const { result } = await shared.coverageSession!.post('Profiler.takePreciseCoverage')

  // The top level of a module starts at offset 0, and runs only for the first test that imports it.
  const executed = result
    .filter(({ url }) => /^(?:file:|\/|\w:)/.test(url) && !url.includes('node_modules'))
    .filter(({ functions }) => functions.some(({ ranges: [whole] }) => whole!.count > 0 && whole!.startOffset > 0))
    .map(({ url }) => getSourcePath(url))

  const path = getRecordPath(root, getTestName(root, expect.getState().testPath!))
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, executed.join('\n'))
})
