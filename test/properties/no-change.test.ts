/** What changes nothing adds nothing: a comment is no edit for `diff`, and the file of `init` brings no finding. */

import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import { hasChecksum } from '../../server/src/core/model/keyspace/migration-name.ts'
import { generateInitialForetellYaml } from '../../server/src/core/reports/nodes/initial-foretell-yaml.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { detectFileEncryption } from '../../server/src/core/syntax/encrypted-file.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot } from '../support/check.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'
import { sampleNames } from '../support/sample-names.ts'
import { share } from '../support/test-size.ts'

const samplesFolder = join(import.meta.dirname, '../../samples')

function readSample(name: string): Fixture {
  const root = join(samplesFolder, name)
  const files = readdirSync(root, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
    .map(entry => join(entry.parentPath, entry.name))
    .map(path => ({ path: relative(root, path).replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }))
  return { ...parseFixture('#- cluster: 1x1'), files }
}

const workspaces = share([
  ...sampleNames.map(name => [name, () => readSample(name)] as const),
  ...allRules.map(({ id, invalid }) => [id, () => parseFixture(invalid)] as const),
])

function addComment(file: SourceFile): SourceFile {
  if (file.encoding || file.readError || detectFileEncryption(file.text)) return file
  // The one exception: Flyway refuses an applied script with a new comment.
  if (hasChecksum(file.path)) return file
  if (file.path.endsWith('.cql')) return { ...file, text: `-- Reviewed.\n${file.text}` }
  const hasHashComments = /\.(?:ya?ml|properties|options|conf|ini|py)(?:\.j2)?$/.test(file.path)
  return hasHashComments ? { ...file, text: `# Reviewed.\n${file.text}` } : file
}

test.each(workspaces)('a comment in %s gives an empty diff', (_, read) => {
  const fixture = read()
  const after = buildSnapshot({ ...fixture, files: fixture.files.map(addComment) })
  const { changes, added, fixed } = buildChangeReport(buildSnapshot(fixture), after, '2026-06-01')
  expect([...changes.map(({ description }) => description), ...[...added, ...fixed].map(({ id }) => id)]).toEqual([])
})

test.each(workspaces)('init adds no error or warning to %s', (_, read) => {
  const fixture = read()
  const files = fixture.files.filter(({ path }) => path !== 'foretell.yaml')
  const listProblems = ({ findings }: Snapshot) =>
    findings.flatMap(({ severity, id }) => (severity === 'error' || severity === 'warning' ? id : []))
  const before = buildSnapshot({ ...fixture, files })
  const text = generateInitialForetellYaml(before)
  const withConfig = (text: string) => buildSnapshot({ ...fixture, files: [...files, { path: 'foretell.yaml', text }] })
  expect(listProblems(withConfig(text))).toEqual(listProblems(before))
  const values = { COUNT: '3', RF: '3', LEVEL: 'QUORUM', SIZE: '16GiB', 'true|false': 'true' } as Record<string, string>
  const filled = text
    .replace(/^# /gm, '')
    .replaceAll('serial: <LEVEL>', 'serial: SERIAL')
    .replace(/<([\w|]+)>/g, (_, blank, at) => values[blank] ?? `name${at}`)
  expect(withConfig(filled).configs.getConfig('').problems).toEqual([])
})
