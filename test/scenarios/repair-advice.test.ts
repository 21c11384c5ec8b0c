/** Advice for a repair, a rebuild or a cleanup names the command and its nodes, and asks for none that does nothing. */

import { expect, test } from 'vitest'
import { renderText } from '../../server/src/core/format/text.ts'
import { knownErrors } from '../../server/src/core/help/errors/tables/all-errors.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { runCommand } from '../unit/cli/run-command.ts'
import { type ClusterSpec, writeCluster } from '../unit/remedies/cluster-spec.ts'

type Files = Iterable<readonly [string, string]>

const print = async (command: string, files: Files): Promise<string> =>
  (await runCommand(command.split(' '), files)).output.replace(/\s+/g, ' ')

const twoRacks = ['r1', 'r1', 'r1', 'r2', 'r2', 'r2']
const oneRack = twoRacks.map(() => 'r1')
const repair = '`nodetool repair -full shop` on every node, one at a time'

/** An order without a command, or a command without its nodes. */
const vagueAdvice =
  /(?<!you )\b[Rr]un (?:a )?(?:full |second )?(?:repair|rebuild|cleanup)\b|\b[Rr]epair (?:it|them|the (?:nodes|cluster))\b(?<!you repair them)|(?<!not )\b[Rr]un `nodetool (?:repair|rebuild|cleanup)\b[^`]*`(?! on )/

test('no page of a rule and no explanation of an error leaves out the command or the nodes', () => {
  const steps = knownErrors.flatMap(({ causes }) => causes.map(({ next }) => next))
  const texts = [...allRules.map(({ remedy }) => remedy), ...steps].map(wording => renderText(wording))
  expect(texts.filter(text => vagueAdvice.test(text))).toEqual([])
})

test.each(['check', 'resilience', 'simulate --lose east-1 --verbose', 'simulate --lose dc:east --for 20d'])(
  '`%s` says where each command runs',
  async command => {
    const output = await print(command, writeCluster({ nodes: { east: twoRacks, west: twoRacks }, replication: 2 }))
    expect(output).toMatch(/`nodetool (?:repair -full|rebuild)[^`]*` on /)
    expect(output).not.toMatch(vagueAdvice)
  },
)

test.each<[string, ClusterSpec['nodes'], number, { first: boolean; cleanup: boolean }]>([
  ['one copy', { east: twoRacks }, 1, { first: false, cleanup: false }],
  ['one copy in two datacenters', { east: twoRacks, west: twoRacks }, 1, { first: false, cleanup: false }],
  ['two copies in one rack', { east: oneRack }, 2, { first: true, cleanup: false }],
  ['two copies in two racks', { east: twoRacks }, 2, { first: true, cleanup: true }],
])('leaving SimpleStrategy with %s has the same steps in the help and the plan', async (_, nodes, rf, expected) => {
  const files = writeCluster({ nodes, replication: rf })
  const help = await print('check', files)
  const plan = await print('plan change-strategy --keyspace shop --to 3', files)

  expect(help).toContain(repair)
  expect({ first: help.includes('Before the change'), cleanup: help.includes('nodetool cleanup') }).toEqual(expected)
  expect({ first: plan.includes('Repair before'), cleanup: plan.includes('nodetool cleanup') }).toEqual(expected)
})

test('an RF that a template fills in is not taken for a single copy', async () => {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${RF}};"
  const files = writeCluster({ nodes: { east: twoRacks, west: twoRacks }, replication: 1 }).set('schema.cql', schema)
  expect(await print('check', files)).toMatch(/Before the change, run `nodetool repair.*nodetool cleanup/)
})

test.each([
  [3, false],
  [5, true],
])('lowering RF 5 to 3 on %i nodes needs a cleanup: %s', async (length, needsCleanup) => {
  const files = writeCluster({ nodes: { east: oneRack.slice(0, length) }, replication: { east: 5 } })
  const plan = await print('plan change-factor --keyspace shop --dc east --to 3', files)
  expect(plan).toContain('nodetool repair')
  expect(plan.includes('nodetool cleanup')).toBe(needsCleanup)
})

test('the advice for system_auth warns about connected clients', async () => {
  const files = writeCluster({ nodes: { east: twoRacks }, replication: { east: 3 }, authReplication: 1 })
  expect(await print('check', files)).toContain('Logins and the requests of connected clients can fail until')
})
