/** Output that is only found in the workspace neither overrules the files nor lets a promise pass. */
import { describe, expect, test } from 'vitest'
import { capture, createHosts, edit, formatMap, graz, kiel, listProblems, open, run, writeFiles } from './history.ts'

const both = { kiel: 3, graz: 3 }
const grown = createHosts('kiel', 1, 9)
const moved = edit(kiel, 'kiel6', { address: '10.7.1.60' })

const histories = {
  'nodes have joined': [writeFiles(grown), capture(kiel), 'Node kiel7 is only in your files'],
  'half the nodes have left': [writeFiles(kiel.slice(0, 3)), capture(kiel), 'Node 10.7.1.4 is only in status.txt'],
  'a node has moved': [writeFiles(moved), capture(kiel), 'Node kiel6 is only in your files'],
  'a datacenter has joined': [writeFiles([...kiel, ...graz], both), capture(kiel), 'Node graz1 is only in your files'],
  'a datacenter has left': [
    writeFiles(kiel),
    capture([...kiel, ...graz], both, { legacy: 'kiel=3, graz=3' }),
    'Node 10.7.2.1 is only in status.txt',
  ],
  'an RF was raised': [
    writeFiles(kiel),
    capture(kiel, { kiel: 2 }),
    'Keyspace books has RF 3 in kiel in your files, and RF 2 in kiel in status.txt',
  ],
} as const

describe.each(Object.entries(histories))('after %s', (_, [files, output, sentence]) => {
  const workspace = { ...files, 'status.txt': output }

  test('check has one warning, which lists the difference', async () => {
    const own = listProblems(files)
    expect(listProblems(workspace).filter(problem => !own.includes(problem))).toEqual([
      expect.stringMatching(/^warning live\/drift-/),
    ])
    const { status, output } = await run('check', workspace)
    expect(status).toBe(0)
    expect(output.match(/status\.txt does not match your files/g)).toHaveLength(1)
    expect(output).toContain(`- ${sentence}.`)
    expect(output).toContain('save the output again')
    expect(output).not.toContain('state: new')
  })

  test('no gate passes, no restart is offered, and a plan stops', async () => {
    const { gate } = open(workspace).simulate({ lose: ['kiel1'], failOnOutage: true })
    expect(gate).toMatchObject({
      passed: false,
      reasons: expect.arrayContaining([expect.stringContaining('Save the output again')]),
    })
    expect(open(workspace).resilience().clusters[0]!.restartBatches).toEqual([])
    expect(await run('plan rolling-restart', workspace)).toMatchObject({
      status: 2,
      output: expect.stringContaining('Save the output again'),
    })
  })

  test('an answer starts with a warning, and no tunnel fails for an old member', async () => {
    const { output } = await run('simulate --level LOCAL_ONE --lose kiel1', workspace)
    expect(output).toMatch(/^WARN This answer follows the saved output, .*? OK With node kiel1 down/)
  })
})

describe('an assertion', () => {
  const judge = (declared: number, saved: number) =>
    open({
      ...writeFiles(kiel, { kiel: declared }),
      'status.txt': capture(kiel, { kiel: saved }),
    }).check.findings.filter(({ rule }) => rule.startsWith('assertions/'))

  test('fails on the files', () => expect(judge(2, 3)).toMatchObject([{ rule: 'assertions/failed' }]))

  test('is undecided if it fails only on the output, and folds under the warning', () => {
    expect(judge(3, 2)).toMatchObject([
      { rule: 'assertions/undecidable', causedBy: expect.stringContaining('live/drift-keyspace') },
    ])
  })

  test('holds if it holds on both', () => expect(judge(3, 5)).toEqual([]))
})

test('a keyspace that only the output has stays checked after a datacenter has left', () => {
  const output = capture([...kiel, ...graz], both, { legacy: 'kiel=1, graz=3' })
  const { findings } = open({ ...writeFiles(kiel), 'status.txt': output }).check
  expect(findings.filter(({ severity, message }) => severity === 'warning' && message.includes('legacy'))).not.toEqual(
    [],
  )
})

test('a member that the files leave out is still reported as down', () => {
  const files = { ...writeFiles(kiel.slice(0, 5)), 'status.txt': capture(edit(kiel, 'kiel6', { state: 'DN' })) }
  expect(listProblems(files)).toContain('warning live/nodes-down')
})

test('the files of some hosts are no difference', () => {
  const files = { ...writeFiles(kiel.slice(0, 3), undefined, false), 'status.txt': capture(kiel) }
  expect(open(files, ['status.txt']).simulate({ lose: ['kiel1'], failOnOutage: true }).gate!.passed).toBe(true)
})

test('diff does not repeat the warning', async () => {
  const output = { 'status.txt': capture(kiel) }
  const review = await run(
    'diff --base ../base',
    { ...writeFiles(grown), ...output },
    { ...writeFiles(kiel), ...output },
  )
  expect(review.output).toContain('will join datacenter kiel')
  expect(review.output).not.toContain('live/')
})

describe('a baseline', () => {
  const hide = (ids: readonly string[]) => ({ 'known.json': JSON.stringify({ version: 2, findings: ids }) })
  const listDrift = (files: Record<string, string>) =>
    open(files).check.findings.flatMap(({ id, rule }) => (rule.startsWith('live/drift-') ? id : []))

  test.each([
    ['new nodes', writeFiles(grown.slice(0, 8)), writeFiles(grown), 'Node kiel9 is only'],
    ['retired nodes', writeFiles(kiel.slice(0, 5)), writeFiles(kiel.slice(0, 4)), 'Node 10.7.1.5 is only'],
    ['a node', writeFiles(grown), writeFiles(grown, { kiel: 5 }), 'Keyspace books has RF 5'],
  ])('of %s hides no later difference', async (_, earlier, later, sentence) => {
    const saved = { 'status.txt': capture(kiel) }
    const baseline = hide(listDrift({ ...earlier, ...saved }))
    const check = async (files: Record<string, string>) =>
      (await run('check --baseline known.json', { ...files, ...saved, ...baseline })).output
    expect(await check(earlier)).not.toContain('does not match')
    expect((await check(later)).match(/ - (?:Node|Keyspace) \S+ \S+ \S+ ?\d?/g)).toEqual([
      expect.stringContaining(sentence),
    ])
  })

  test('of an earlier release still hides a member without files, unless the tunnels cut it off', async () => {
    const others = { 'status.txt': capture(kiel), ...hide(['live/drift-node-without-files cluster:ledger']) }
    const check = async (hasMesh: boolean) =>
      (await run('check --baseline known.json', { ...writeFiles(kiel.slice(0, 5), undefined, hasMesh), ...others }))
        .output
    expect(await check(false)).not.toContain('does not match')
    expect(await check(true)).toContain('does not match')
  })
})

test('what DESCRIBE printed is compared with the schema, and does not replace it', async () => {
  const described = `CREATE KEYSPACE books WITH replication = ${formatMap({ kiel: 3 })}  AND durable_writes = true;\n`
  const status = capture(kiel).split('Cluster Information')[0]
  const workspace = { ...writeFiles(kiel, { kiel: 2 }), 'status.txt': `${status}\n${described}` }
  expect(open(workspace).check.findings.map(({ rule }) => rule)).toContain('live/drift-keyspace')
  expect((await run('simulate --lose kiel3 --fail-on-outage', workspace)).status).toBe(1)
})
