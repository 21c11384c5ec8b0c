/** A replacement is no decommission, no join and no change of address. */
import { describe, expect, test } from 'vitest'
import { capture, createHosts, edit, type Host, kiel, listProblems, open, run, writeFiles } from './history.ts'

const firstBoot = (address: string) => `replace_address_first_boot=${address}`
const withDead = edit(kiel, 'kiel6', { state: 'DN' })
const heir = { name: 'kiel16', address: '10.7.1.16', option: firstBoot('10.7.1.6') }

async function review(hosts: readonly Host[], ring?: readonly Host[], base: readonly Host[] = kiel) {
  const saved = ring ? { 'status.txt': capture(ring) } : {}
  const [now, before] = [hosts, base].map(some => ({ ...writeFiles(some), ...saved }))
  return run('diff --base ../base --fail-on warning', now!, before)
}

describe.each([
  ['no output', undefined],
  ['output from before the death', kiel],
  ['output that shows the dead node', withDead],
])('with %s', (_, ring) => {
  test.each([
    ['at the same address', { option: firstBoot('10.7.1.6') }],
    ['at a new address', { ...heir, name: 'kiel6', key: 'new' }],
    ['in a new folder', heir],
    ['with a port in the option', { ...heir, option: firstBoot('10.7.1.6:7000') }],
  ])('a replacement %s is reviewed as one', async (_, changes) => {
    const { status, output } = await review(edit(kiel, 'kiel6', changes), ring)
    expect(output).toMatch(/Node kiel1?6 will replace/)
    expect(output).not.toMatch(/decommission|nodetool cleanup|Change the address/i)
    expect(status).toBe(0)
  })

  test('a seed cannot replace itself', async () => {
    const { status, output } = await review(edit(kiel, 'kiel2', { option: firstBoot('10.7.1.2') }), ring)
    expect([status, output]).toEqual([1, expect.stringContaining('own seed list')])
  })

  test('a new machine without the option is no change of address', async () => {
    const { status, output } = await review(edit(kiel, 'kiel6', { address: '10.7.1.16', key: 'new' }), ring)
    expect([status, output]).toEqual([1, expect.stringContaining('-Dcassandra.replace_address_first_boot=10.7.1.6')])
    expect(output).not.toContain('Change the address of node')
  })
})

test('a replacement in another rack is an error that does not speak of old data', async () => {
  const { output } = await review(edit(kiel, 'kiel6', { ...heir, rack: 'r1' }))
  expect(output).toContain('has the rack "r1", but the node that it replaces has "r3"')
})

test('a plan never names the new address as the one to replace', async () => {
  const typed = writeFiles(edit(kiel, 'kiel6', { ...heir, name: 'kiel6' }))
  const { status, output } = await run('plan replace-node --node kiel6 --to 10.7.1.16', typed)
  expect([status, output]).toEqual([2, expect.stringContaining('in place of 10.7.1.6')])
})

test('a copy that inherits the option cannot start', async () => {
  const base = edit(kiel, 'kiel6', { option: firstBoot('10.7.1.6') })
  const copy = { ...createHosts('kiel', 1, 7)[6]!, option: firstBoot('10.7.1.6') }
  const { status, output } = await review([...base, copy], undefined, base)
  expect([status, output]).toEqual([1, expect.stringContaining('Node kiel7 will not start')])
})

test('nobody is told to decommission a node that is down', async () => {
  const { output } = await review(kiel.slice(0, 5), withDead)
  expect(output).toContain('Remove the dead node kiel6')
  expect(output).not.toMatch(/decommission/i)
})

describe('beside a capture', () => {
  const check = (ring: readonly Host[], changes: Partial<Host> = heir) =>
    listProblems({ ...writeFiles(edit(kiel, 'kiel6', changes)), 'now.txt': capture(ring) }, ['now.txt'])

  test('the dead node and its replacement count as one', () => {
    expect(check(withDead).toSorted()).toEqual(['warning live/drift-node-not-in-ring', 'warning live/nodes-down'])
  })

  test('a target that is up or unknown stops the start', () => {
    expect(check(kiel)).toContain('error jvm/startup-refused')
    expect(check(kiel.slice(0, 5))).toContain('error jvm/startup-refused')
  })

  test('the option of a node that has joined is harmless', () => {
    expect(check(edit(kiel, 'kiel6', heir))).toEqual([])
  })
})

test('the plain option closes the gate of a node that has joined, and of no other', () => {
  const files = {
    ...writeFiles(edit(kiel, 'kiel2', { option: 'replace_address=10.7.1.99' })),
    'status.txt': capture(kiel),
  }
  const passes = (node: string) =>
    open(files, ['status.txt']).simulate({ lose: [node], failOnOutage: true }).gate!.passed
  expect([passes('kiel2'), passes('kiel3')]).toEqual([false, true])
  expect(listProblems(files)).toEqual(['warning jvm/replace-address-left'])
})

test('system_auth blocks a replacement only where logins may be on', async () => {
  const saved = { 'status.txt': capture(withDead, undefined, { system_auth: 'kiel=1' }) }
  expect((await run('plan replace-node --node 10.7.1.6', { ...writeFiles(kiel), ...saved })).status).toBe(0)
  expect((await run('plan replace-node --node 10.7.1.6', saved)).output).toContain('--accept-data-loss')
})

test.each([
  ['100.0%', '100.0%', '100.0%', /^Node 10\.7\.1\.9 is joining/],
  ['100.0%', '48.0%', '52.0%', /^Node 10\.7\.1\.9 is replacing the dead node/],
  ['?', '?', '?', /^Node 10\.7\.1\.9 may be replacing the dead node/],
])('beside an unreachable node, the Owns %s, %s and %s tell what a joining node does', (...row) => {
  const owns = [...row.slice(0, 3), '?']
  const ring = [...kiel.slice(0, 3), { ...kiel[0]!, address: '10.7.1.9', state: 'UJ' }]
  const text = capture(ring)
    .replaceAll('16  ?', () => `16  ${owns.shift()}`)
    .replace('Owns', row[0] === '?' ? 'Owns' : 'Owns (effective)')
    .replace('Database versions', '\t\tUNREACHABLE: [10.7.1.8]\nDatabase versions')
  const finding = open({ 'now.txt': text }).check.findings.find(({ rule }) => rule === 'live/topology-changing')
  expect(finding!.headline).toMatch(row[3])
})
