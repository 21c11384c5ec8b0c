/** What the what-if page keeps from one answer to the next, and what it shows while it has none. */

import { expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { createKeyspace } from '../simulation/simulation-fixtures.ts'
import { openPage } from './open-page.ts'

const createFiles = (size: string, rest: string) => parseFixture(`#- cluster: ${size}\n#- schema.cql\n${rest}`).files
const shop = createKeyspace('shop', { dc1: 3 })
const twoKeyspaces = createFiles('1x3', shop + createKeyspace('tokens', { dc1: 2 }))
const assumedNodes = [{ path: 'schema.cql', text: createKeyspace('shop', { oslo: 2, riga: 3 }) }]

test('a stepper after Try it keeps the remedy, and Undo keeps the stepper', async () => {
  const { read, click, find } = await openPage(assumedNodes, { lose: ['node:db1'] })
  const readValues = () => ['RF in oslo', 'Nodes in riga'].map(name => Reflect.get(find(name, 'input'), 'value'))
  await click('Try it')
  expect(readValues()).toEqual(['3', '3'])

  await click('Raise Nodes in riga')
  expect(readValues()).toEqual(['3', '4'])
  expect(read('.badge')).toEqual(['OK'])
  expect(read('.step.remedy')[0]).toMatch(/^Raise shop to RF 3 in oslo.*Undo$/)

  await click('Undo')
  expect(readValues()).toEqual(['2', '4'])
  expect(read('.headline')[0]).toMatch(/^FAIL .* TRIAL$/)
})

test('a second remedy leaves the condition of the first in view', async () => {
  const files = createFiles('1x3', createKeyspace('carts', { dc1: 2 }) + createKeyspace('logs', { dc1: 1 }))
  const { read, click } = await openPage(files, { lose: ['node:db1'] })
  await click('Try it')
  await click('Try it')
  expect(read('.badge')).toEqual(['OK'])
  expect(read('.step.remedy')).toEqual([
    expect.stringMatching(/^Raise carts to RF 3 New replicas are empty/),
    expect.stringMatching(/^Raise logs to RF 3 New replicas are empty.*Undo$/),
  ])

  await click('Undo')
  expect(read('.headline')[0]).toMatch(/^FAIL .* logs fails/)
})

test.each(['RF in riga', 'Nodes in riga'])('two clicks before the first answer raise %s twice', async name => {
  const { click, find, hold, post } = await openPage(assumedNodes)
  const release = hold()
  await click(`Raise ${name}`)
  await post({ phase: 'asking' })
  await click(`Raise ${name}`)
  await release()
  expect(find(name, 'input')).toHaveProperty('value', '5')
})

test('tabs keep their order and selection, whatever fails', async () => {
  const { read, click } = await openPage(twoKeyspaces)
  const readSelection = () => read('.keyspace[aria-pressed="true"], [aria-selected="true"]')
  expect(readSelection()).toEqual(['tokens', 'Timeline'])
  await click('shop')
  await click('Levels')

  for (const target of ['db1', 'db2', 'Reset']) {
    await click(target)
    expect(read('.keyspace')).toEqual(['shop', 'tokens'])
    expect(read('[role="tab"]').slice(0, 4)).toEqual(['Timeline', 'Levels', 'Ring', 'Assumptions'])
    expect(readSelection()).toEqual(['shop', 'Levels'])
  }
})

test('the keyspace stays when the host is a click behind, but not when it opens another failure', async () => {
  const { read, click, hold, refresh } = await openPage(createFiles('1x5', shop + createKeyspace('tokens', { dc1: 5 })))
  await click('tokens')
  const release = hold()
  await click('db1')
  await click('db2')
  await release()
  expect(read('.keyspace[aria-pressed="true"]')).toEqual(['tokens'])

  await refresh(['node:db3', 'node:db4'])
  expect(read('.keyspace[aria-pressed="true"]')).toEqual(['shop'])
})

test("the timeline has the cluster's own settings, and a phase gives its advice", async () => {
  const table = 'CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 172800;\n'
  const files = createFiles('1x3', `${shop}${table}#- */*/cassandra.yaml (patch)\nmax_hint_window: 6h\n`)
  const { read, click, sent } = await openPage(files, { lose: ['node:db2'] })
  expect(read('.start').slice(2)).toEqual(['6 h max_hint_window', '2 d gc_grace_seconds'])
  expect(read('.advice')).toEqual([])

  await click('Repair')
  expect(read('.advice')).toEqual([expect.stringMatching(/repair.*db2|db2.*repair/i)])

  await click('Replace, do not restart')
  expect(read('.advice')).toEqual([expect.stringMatching(/replace/i)])
  await click('Open the plan')
  expect(sent.at(-1)).toEqual({ kind: 'replace', node: 'db2' })
})

test.each([
  ['cancelled', undefined, /^CANCELED With db1 down/],
  ['failed', 'The simulation failed.', /^NO RESULT The simulation failed\.$/],
] as const)(
  'after a simulation that was %s, the verdict is gray and nothing has a tick',
  async (phase, problem, text) => {
    const { read, click, post, sent } = await openPage(createFiles('1x3', shop), { lose: ['node:db1'] })
    const ticks = '.sign.ok, .panel:not(.doubted) .dots.ok'
    await click('Levels')
    expect(read(ticks)).not.toEqual([])

    await post({ lose: ['node:db1', 'node:db2'], phase, problem })
    expect(read('.verdict.pending .headline')).toEqual([expect.stringMatching(text)])
    expect(read('.conditions')).toEqual(['These are the previous results. Run again'])
    expect(read(ticks)).toEqual([])

    await click('Run again')
    expect(sent.at(-1)).toEqual({ kind: 'ask' })
  },
)
