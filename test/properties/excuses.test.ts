/** Nothing that is added beside a file with an error removes or lowers that error. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import '../support/properties.ts'
import { buildSnapshot } from '../support/check.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'
import { shareOfRuns } from '../support/test-size.ts'

const examples = allRules
  .filter(({ scope }) => scope !== 'change' && scope !== 'foretell')
  .flatMap(({ invalid, moreInvalid = [] }) => [invalid, ...moreInvalid].map(parseFixture))
  .filter(({ files, marks }) => files.length === 1 && marks.some(({ severity }) => severity === 'error'))

const remark = fc.constantFrom(
  'Restart the nodes one at a time.',
  'Paste each statement one by one.',
  'A lesson from the last outage: this is not a test.',
  'We may move to ScyllaDB or Amazon Keyspaces next year.',
  'Only an example, do not use. See the rollback notes.',
)

const commentStarts: readonly (readonly [RegExp, string])[] = [
  [/\.cql$/, '--'],
  [/\.(?:ya?ml|properties|options|conf|sh|netdev|network)$/, '#'],
]

/** Each takes the file with the error and a remark, and returns the files to add or replace. */
const additions: Record<string, (file: SourceFile, remark: string) => readonly SourceFile[]> = {
  comment: (file, remark) => {
    const start = commentStarts.find(([pattern]) => pattern.test(file.path))?.[1]
    return start && file.text.endsWith('\n') ? [{ ...file, text: `${file.text}${start} ${remark}\n` }] : []
  },
  readme: ({ path }, remark) => [{ path: 'README.md', text: `# Database\n\n${path}: ${remark}\n` }],
  container: () => [{ path: 'dev/compose.yaml', text: 'services:\n  scratch:\n    image: cassandra:5.0\n' }],
  'local script': ({ text }) => {
    const edits = [...text.matchAll(/^(\w+):/gm)].map(
      ([, key]) => `sed -i 's/^${key}:.*/${key}: 1/' ~/ccm/conf/cassandra.yaml\n`,
    )
    return [{ path: 'tools/laptop.sh', text: `#!/bin/sh\n${edits.join('')}` }]
  },
  'other scripts': () => [
    { path: 'reports/weekly.cql', text: 'SELECT * FROM system.peers;\n' },
    { path: 'reports/run.sh', text: '#!/bin/sh\ncqlsh -f reports/weekly.cql\n' },
  ],
  'script for another database': () => [
    {
      path: 'aws/archive.cql',
      text: "CREATE KEYSPACE archive WITH replication = {'class': 'SingleRegionStrategy'};\n",
    },
  ],
}

const listErrors = (fixture: Fixture, path: string) =>
  buildSnapshot(fixture)
    .findings.flatMap(({ occurrences }) => occurrences)
    .filter(({ severity, span }) => severity === 'error' && span.file.path === path)
    .map(({ rule, span }) => `${rule} ${span.start}`)

test('there are examples of many rules', () => {
  expect(examples.length).toBeGreaterThan(40)
})

test.each(examples.map(example => [example.marks[0]!.rule, example] as const))('nothing excuses %s', (_, example) => {
  const file = example.files[0]!
  const errors = listErrors(example, file.path)
  expect(errors).not.toEqual([])
  fc.assert(
    fc.property(fc.subarray(Object.keys(additions), { minLength: 2 }), remark, (names, remark) => {
      const added = names.flatMap(name => additions[name]!(file, remark))
      const files = [...new Map([file, ...added].map(other => [other.path, other])).values()]
      expect(listErrors({ ...example, files }, file.path)).toEqual(expect.arrayContaining(errors))
    }),
    { numRuns: shareOfRuns(12) },
  )
})
