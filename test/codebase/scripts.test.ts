/** Tests that the npm scripts start programs that exist, and that the docs name only those. */
import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { suitesByScript } from '../../tasks/run-suite.ts'
import { listSourceFiles, readSource } from '../support/source-files.ts'

const { scripts } = JSON.parse(readSource('package.json'))

test('every suite has its files', () => {
  const words = Object.values(suitesByScript).flatMap(suites => Object.values(suites).flat())
  expect(words.filter(word => word.includes('/') && !existsSync(word))).toEqual([])
})

test('the docs and CI name only scripts and suites that exist', () => {
  const pages = ['docs', 'test/conformance', 'test/lab'].flatMap(folder => listSourceFiles(folder, /\.md$/))
  const commands = ['README.md', 'CONTRIBUTING.md', '.ci/run', ...pages].flatMap(path => [
    ...readSource(path).matchAll(/npm run (?:--silent )?([a-z][\w:-]*)(?: -- ([a-z-]+))?/g),
  ])
  const unknown = commands.filter(([, script = '', name]) => {
    const suites = suitesByScript[script]
    return !(script in scripts) || (suites && name && !(name in suites))
  })
  expect(commands.length).toBeGreaterThan(20)
  expect(unknown.map(([command]) => command)).toEqual([])
})
