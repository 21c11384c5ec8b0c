/** Compare with Branch: what the edits since a revision do, beside the problems of the files as they are. */

import { afterEach, expect, test } from 'vitest'
import { err, ok } from '../../server/src/core/control-flow/result.ts'
import type { FailureReport } from '../../server/src/core/reports/failure-report.ts'
import {
  type CompareAnswer,
  compareRequest,
  type SimulateAnswer,
  simulateRequest,
} from '../../server/src/lsp/custom-requests.ts'
import { type Conversation, converse } from './conversation.ts'
import { twoDatacenters } from './two-datacenters.ts'

let it: Conversation
afterEach(async () => {
  expect(it.errors).toEqual([])
  await it.end()
})

const rackdc = 'dc1/db13/cassandra-rackdc.properties'
const before = twoDatacenters()
const filesAt = async (folder: string, revision: string) =>
  revision === 'main'
    ? ok(Object.entries(before).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
    : err('no such folder or revision')

test('an edit that is still being typed is compared, too', async () => {
  it = await converse(before, { host: { filesAt } })
  const untouched = await it.request<CompareAnswer>(compareRequest, { base: 'main' })
  expect(untouched).toEqual({
    markdown: '### Foretell: No cluster notices this edit.\n',
    verdict: 'No cluster notices this edit.',
    files: [],
    groups: [],
    lenses: [],
  })
  await it.open(rackdc)
  await it.edit(rackdc, 'dc=dc1\nrack=r9\n')
  const { markdown, files } = await it.request<CompareAnswer>(compareRequest, { base: 'main' })
  expect(markdown).toContain('db13 refuses to start with this edit.')
  expect(files.map(({ uri }) => uri)).toEqual([it.uri(rackdc)])
  expect(files[0]!.diagnostics).toMatchObject([
    {
      code: 'change/immutable-setting',
      source: 'Foretell: change against main',
      range: { start: { line: 1, character: 5 }, end: { line: 1, character: 7 } },
    },
  ])
  expect(it.published.get(rackdc) ?? []).not.toContainEqual(
    expect.objectContaining({ code: 'change/immutable-setting' }),
  )
})

test('why there is nothing to compare with is said', async () => {
  it = await converse(before, { host: { filesAt } })
  const { problem } = await it.request<CompareAnswer>(compareRequest, { base: 'nowhere' })
  expect(problem).toBe('nowhere: no such folder or revision')
})

test('without a disk there are no revisions', async () => {
  it = await converse(before)
  expect((await it.request<CompareAnswer>(compareRequest, { base: 'main' })).problem).toContain('not in the browser')
})

test('a refused edit is in the tree, and has a lens that restores it', async () => {
  it = await converse({ ...before, [rackdc]: 'dc=dc1\nrack=r9\n' }, { host: { filesAt } })
  const { groups, lenses } = await it.request<CompareAnswer>(compareRequest, { base: 'main' })
  const range = { start: { line: 1, character: 5 }, end: { line: 1, character: 7 } }
  const [uri, newText] = [it.uri(rackdc), /rack=(.*)/.exec(before[rackdc]!)![1]]
  expect(groups[0]).toMatchObject({ kind: 'refused', rows: [{ at: { uri, range } }] })
  expect(lenses).toMatchObject([
    {
      uri,
      range,
      title: 'Refused at the next start of db13',
      fixes: [{ title: `Restore ${newText}`, edit: { changes: { [uri]: [{ range, newText }] } } }],
    },
  ])
})

test('the matrix tells what the same loss does on the base, until the comparison ends', async () => {
  const schema = Object.keys(before).find(path => path.endsWith('.cql'))!
  it = await converse({ ...before, [schema]: before[schema]!.replace("'dc1': 3", "'dc1': 1") }, { host: { filesAt } })
  const simulated = async (cluster?: string) =>
    ((await it.request<SimulateAnswer>(simulateRequest, { lose: ['node:db13'], cluster })).report as FailureReport)
      .clusters[0]!
  const { cluster } = await simulated()
  const changed = async () =>
    (await simulated(cluster)).outcomes.filter(
      ({ onBase, operation, level }) => onBase && operation === 'read' && level === 'LOCAL_QUORUM',
    )
  await it.request(compareRequest, { base: 'main' })
  expect(await changed()).toMatchObject([{ clientDatacenter: 'dc1', onBase: 'survives', verdict: 'partial' }])
  await it.request(compareRequest, {})
  expect(await changed()).toEqual([])
})

test('typing does not read the base again', async () => {
  let reads = 0
  const counted: typeof filesAt = (...asked) => {
    reads++
    return filesAt(...asked)
  }
  it = await converse(before, { host: { filesAt: counted } })
  for (const again of [false, true, true]) await it.request(compareRequest, { base: 'main', again })
  expect(reads).toBe(1)
})
