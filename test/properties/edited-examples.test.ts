/** Edits the examples of the rules into each other in one workspace, which must always agree with a new workspace. */
import { expect, test } from 'vitest'
import { groupBy } from '../../server/src/core/collections/group-by.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import type { Span } from '../../server/src/core/source/span.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../support/fixture.ts'
import { share, sparse } from '../support/test-size.ts'
import { wordFinding } from '../support/worded-finding.ts'

type Files = readonly SourceFile[]

const locate = ({ file, start, end }: Span): string => `${file.path} ${start}-${end}`

const summarize = ({ findings, coverage, nodes }: Snapshot) => ({
  findings: findings
    .map(wordFinding)
    .map(({ rule, severity, message, span, related }) => [
      `${locate(span)} ${severity} ${rule}: ${message}`,
      ...related.map(location => `${locate(location.span)} ${location.message}`),
    ]),
  coverage,
  nodes: nodes.map(({ name, deployment }) => ({ name, deployment })),
})

/** Returns a function that applies only the differences to its workspace, as an editor does, and checks the result. */
function createEditor(): (files: Files, label?: string) => Snapshot {
  const workspace = createWorkspace()
  let current = new Map<string, string>()
  return (files, label) => {
    const next = new Map(files.map(file => [file.path, JSON.stringify(file)]))
    workspace.apply({
      set: files.filter(({ path }) => current.get(path) !== next.get(path)),
      remove: [...current.keys()].filter(path => !next.has(path)),
    })
    current = next
    workspace.checkEdits()
    const fresh = createWorkspace()
    fresh.apply({ set: files.map(file => ({ ...file })) })
    expect(summarize(workspace.snapshot()), label).toEqual(summarize(fresh.snapshot()))
    return workspace.snapshot()
  }
}

/** Cuts the last file off before its last entry, such as a service, so that the earlier ones keep their offsets. */
function dropLastEntry(files: Files): Files {
  const last = files.at(-1)
  if (!last) return files
  const end = [...last.text.matchAll(/^ {0,2}\S/gm)].at(-1)?.index
  return files.with(-1, { ...last, text: last.text.slice(0, end) })
}

test.each([...groupBy(share(allRules, sparse), ({ id }) => id.split('/')[0])])(
  'the examples of %s',
  (_, rules) => {
    const edit = createEditor()
    for (const { id, valid, invalid, moreInvalid = [] } of rules)
      for (const example of [valid, invalid, ...moreInvalid]) {
        const { before, files } = parseFixture(example)
        for (const state of before ? [before, files] : [files, dropLastEntry(files), files]) edit(state, id)
      }
  },
  120_000,
)

const formatService = (name: string, seed: string): string =>
  `  ${name}:\n    image: cassandra:5.0\n    environment: [CASSANDRA_SEEDS=${seed}]\n`
const compose = (...services: string[]): Files => [{ path: 'compose.yaml', text: `services:\n${services.join('')}` }]

test('a node sees the services that are added after it', () => {
  const edit = createEditor()
  const services = [formatService('db2', 'dbl'), formatService('db1', 'db1'), formatService('db3', 'db1')]
  const warns = (count: number): boolean =>
    edit(compose(...services.slice(0, count))).findings.some(({ headline }) =>
      headline.includes('dbl will not resolve'),
    )
  expect([1, 2, 3, 1].map(warns)).toEqual([false, true, true, false])
})

test('an edit of one service does not rebuild the node of another', () => {
  const edit = createEditor()
  const [before, after] = ['db1', 'db1x'].map(
    seed => edit(compose(formatService('db1', 'db1'), formatService('db2', seed))).nodes,
  )
  expect(after!.map(node => before!.includes(node))).toEqual([true, false])
})
