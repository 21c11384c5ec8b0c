/** What the commands simulate from saved output. */
import { describe, expect, test } from 'vitest'
import type { CheckReport } from '../../../../server/src/cli/formats/print-json.ts'
import { buildFailureReport } from '../../../../server/src/core/reports/failure/failure-report.ts'
import {
  buildResilienceReport,
  type ResilienceReport,
} from '../../../../server/src/core/reports/resilience/resilience-report.ts'
import {
  createRunningNodes,
  formatDescribeCluster,
  formatRing,
  formatSettingsTable,
  formatStatus,
} from '../../../support/saved-outputs.ts'
import { unwrap } from '../../../support/unwrap.ts'
import {
  declareNode,
  healthy,
  oneDown,
  run,
  runJson,
  save,
  schema,
  simulateQuorum,
  takeSnapshot,
  withOwnership,
  withState,
} from './running-cluster-files.ts'

describe('simulate', () => {
  test('starts from the down nodes, and names the snapshot', async () => {
    const now = await simulateQuorum(save(oneDown))
    expect(now).toMatchObject({ verdict: 'survives', lost: { nodes: ['10.1.0.2'] }, snapshot: { down: ['10.1.0.2'] } })
    expect(now.assuming).toContain('saved output in cluster.txt may be out of date')
    const { verdict, ring } = await simulateQuorum(save(oneDown), '--lose node:10.1.0.3')
    expect([verdict, ring.basis]).toEqual(['partial', 'exact'])
    expect(ring.fraction).toBeCloseTo(4 / 6)
    expect((await simulateQuorum(save(oneDown), '--lose node:10.1.0.3 --all-up')).verdict).toBe('survives')
  })

  test('observed replication and racks win over the files, and an address selects a declared node', async () => {
    const files = {
      ...declareNode('db3', '10.1.0.3', 'r9'),
      'schema.cql': schema(3),
      ...save(healthy, { shop: 'dc1=2' }),
    }
    expect(await simulateQuorum(files, '--lose node:10.1.0.3')).toMatchObject({
      verdict: 'partial',
      lost: { nodes: ['db3'] },
    })
    expect((await simulateQuorum(files, '--lose rack:dc1/r3')).lost.nodes).toEqual(['10.1.0.6', 'db3'])
  })

  test('a joining node holds no replicas, unless it hides a dead node', async () => {
    const nodes = withState(1, 'UJ')
    expect((await simulateQuorum(save(nodes), '--lose 10.1.0.3')).verdict).toBe('survives')
    const dead = { ...healthy[1]!, address: '10.1.0.99', state: 'DN' }
    const text = formatStatus(nodes) + formatDescribeCluster([...nodes, dead], { shop: 'dc1=3' }) + formatRing(nodes)
    const result = await simulateQuorum({ 'cluster.txt': text }, '--lose 10.1.0.3')
    expect(result.verdict).toBe('partial')
    expect(result.assuming).toContain('10.1.0.2 may be replacing the dead node 10.1.0.99')
  })

  test('a range that is too narrow for any key does not count', async () => {
    const tokens = [0n, 100n, 200n]
    const nodes = createRunningNodes(['UN', 'DN', 'UN']).map((node, i) => ({ ...node, tokens: [tokens[i]!] }))
    const files = save(nodes, { shop: 'dc1=1' })
    expect((await simulateQuorum(files)).verdict).toBe('survives')
    expect((await simulateQuorum(files, '--lose 10.1.0.1')).verdict).toBe('fails')
    const command = 'resilience --keyspace shop --level ONE --operation'
    const findCutSets = async (options: string) =>
      (await runJson<ResilienceReport>(files, `${command} ${options}`)).clusters[0]!.rows[0]!.smallestFatal
    for (const options of ['read', 'read --all-up'])
      expect(await findCutSets(options)).toMatchObject({
        nodes: { sets: [['10.1.0.1']] },
        racks: { sets: [['dc1/r1']] },
      })
    expect((await findCutSets('scan')).nodes.size).toBe(0)
    expect((await run(files, 'check --select live')).output).not.toMatch(/are\s+failing|fail\s+now/)
  })

  test('ownership that does not add up shows that a joining node replaces a dead one', async () => {
    const status = withOwnership(withState(1, 'UJ'), '50.0%').replace(/(UJ.{1,40})50.0%/, '$1?')
    const result = await simulateQuorum({ 'status.txt': status, 'schema.cql': schema(3) })
    expect(result.lost.nodes).toEqual(['10.1.0.2'])
    expect(result.assuming).toContain('10.1.0.2 is replacing a dead node')
  })

  test('down nodes in a default datacenter cause no advice about replication, and fail the outage check', async () => {
    const toStatus = (upCount: number) =>
      formatStatus(
        healthy.map((node, i) => (i < upCount ? node : { ...node, state: 'DN', datacenter: 'DC1', rack: 'r1' })),
      ).replace(/(DN {2}[\d.]{8} {2})1.5 GiB/g, '$1?')
    const { findings } = await runJson<CheckReport>({ 'status.txt': toStatus(1), 'schema.cql': schema(3) }, 'check')
    expect(findings.filter(({ severity }) => severity !== 'info').map(({ rule }) => rule)).toEqual([
      'live/false-datacenter',
      'live/nodes-down',
    ])
    const files = { 'status.txt': toStatus(4), 'schema.cql': schema(3) }
    expect((await run(files, 'simulate --fail-on-outage --no-auth')).output).toContain('The real datacenter')
  })

  test('a status that is cut off gives no certain result', async () => {
    const status = `${formatStatus(healthy).split('\n').slice(0, 8).join('\n')}\n...\n`
    const files = { 'status.txt': status, 'schema.cql': schema(3) }
    expect((await simulateQuorum(files)).verdict).toBe('unknown')
    expect((await runJson<ResilienceReport>(files, 'resilience')).clusters[0]!.rows).toEqual([])
    expect((await run(files, 'plan rolling-restart')).errorOutput).toContain('does not list every node')
  })
})

describe('resilience', () => {
  test('counts the down nodes, and leaves the unsafe nodes out of the batches', async () => {
    const command = 'resilience --keyspace shop --level LOCAL_QUORUM --operation read'
    const [now] = (await runJson<ResilienceReport>(save(oneDown), command)).clusters
    expect(now!.rows[0]!.tolerates.nodes).toBe(0)
    expect(now!.restartBatches).toEqual([['10.1.0.5']])
    expect(now!.unsafeToRestart).toEqual(['10.1.0.1', '10.1.0.3', '10.1.0.4', '10.1.0.6'])
    const [allUp] = (await runJson<ResilienceReport>(save(oneDown), `${command} --all-up`)).clusters
    expect([allUp!.rows[0]!.tolerates.nodes, allUp!.restartBatches.length]).toEqual([1, 3])
  })

  test('without a schema, an entered replication decides which nodes can be restarted', async () => {
    const files = { 'status.txt': formatStatus(oneDown) }
    expect((await runJson<ResilienceReport>(files, 'resilience')).clusters[0]!.restartBatches).toEqual([])
    expect((await run(files, 'resilience')).output).toContain('enter it with `--replication`')
    const [entered] = (await runJson<ResilienceReport>(files, 'resilience --replication 3')).clusters
    expect(entered!.restartBatches).toEqual([['10.1.0.5']])
    expect(entered!.unsafeToRestart).toEqual(['10.1.0.1', '10.1.0.3', '10.1.0.4', '10.1.0.6'])
  })

  test.each([
    ['with tokens', true],
    ['without tokens', false],
  ])('never tolerates a failure that simulate does not, %s', (_, hasTokens) => {
    const nodes = createRunningNodes(['UN', 'DN', 'UN', 'UN', 'UN', 'UN', 'UN'], 2)
    const text =
      formatStatus(nodes) + formatDescribeCluster(nodes, { shop: 'dc1=5' }) + (hasTokens ? formatRing(nodes) : '')
    const snapshot = takeSnapshot(text)
    const up = nodes.flatMap(({ address, state }) => (state === 'UN' ? address : []))
    const failures = [[], ...up.flatMap((a, i) => [[a], ...up.slice(i + 1).map(b => [a, b])])]
    for (const level of ['TWO', 'QUORUM', 'ALL']) {
      const request = { keyspace: 'shop', level, operation: 'read' }
      const breaking = failures.filter(
        lose =>
          unwrap(buildFailureReport(snapshot, { ...request, lose })).report.clusters[0]!.outcomes[0]!.verdict !==
          'survives',
      )
      const smallest = Math.min(3, ...breaking.map(lose => lose.length))
      const { size, atLeast } = unwrap(buildResilienceReport(snapshot, request)).report.clusters[0]!.rows[0]!
        .smallestFatal.nodes
      if (hasTokens) expect(size).toBe(smallest)
      else expect(size ?? atLeast).toBeLessThanOrEqual(smallest)
    }
  })
})

describe('plan', () => {
  test.each([
    'rolling-restart',
    'decommission --node 10.1.0.3',
    'replace-node --node 10.1.0.3',
    'add-node --dc dc1 --new db7=10.1.0.7,r1',
    'add-datacenter --dc dc2 --new db7=10.2.0.1,r1 --new db8=10.2.0.2,r2 --new db9=10.2.0.3,r3',
    'upgrade --to 6.0',
    'login',
  ])('%s prints steps and edits no file', async procedure => {
    const { output, errorOutput } = await run(save(healthy), `plan ${procedure} --format json`)
    expect(errorOutput).toBe('')
    const { steps, summary }: { steps: { files: unknown[] }[]; summary: { kind: string }[] } = JSON.parse(output)
    expect(steps.length).toBeGreaterThan(0)
    expect(steps.flatMap(({ files }) => files)).toEqual([])
    expect(summary.filter(({ kind }) => kind === 'bad')).toEqual([])
    expect(output).toContain('saved output in cluster.txt')
    expect(output).not.toContain('~snapshot')
  })

  test('a down node blocks every plan but its own replacement', async () => {
    expect((await run(save(oneDown), 'plan rolling-restart')).output).toContain('Not met: Node 10.1.0.2 is down')
    expect((await run(save(oneDown), 'plan replace-node --node 10.1.0.2')).output).not.toContain('Not met')
  })
})

test('diff does not take a new snapshot for an edit', async () => {
  const base = { 'old/schema.cql': schema(3), 'old/cluster.txt': save(healthy)['cluster.txt'] }
  const files = { ...base, 'new/schema.cql': schema(3), 'new/cluster.txt': save(oneDown.slice(0, 5))['cluster.txt'] }
  expect((await run(files, 'diff new --base old')).errorOutput).toContain('No changes to cluster configuration')
  expect((await run({ ...files, 'new/schema.cql': schema(2) }, 'diff new --base old')).output).toContain('shop')
})

test.each(['pretty', 'markdown', 'json'])('check and diff name the snapshot in the format %s', async format => {
  const files = {
    'old/schema.cql': schema(3),
    'new/schema.cql': schema(2),
    'new/cluster.txt': save(healthy)['cluster.txt'],
  }
  const note = /saved output in \S{0,9}cluster.txt|"snapshot": \{/
  expect((await run(files, `check new --format ${format}`)).output).toMatch(note)
  expect((await run(files, `diff new --base old --format ${format}`)).output).toMatch(note)
})

describe('replication rules on observed keyspaces', () => {
  const listRules = (text: string) =>
    takeSnapshot(text).findings.flatMap(({ rule }) => (rule.startsWith('replication/') ? rule : []))

  test('they report what they would report in a schema file', () => {
    const text = save(healthy, { shop: 'dc1=3', scratch: 'dc1=1', wide: 'dc1=7' })['cluster.txt']
    expect(listRules(text).toSorted()).toEqual(['replication/factor-exceeds-nodes', 'replication/single-copy'])
  })

  test('an observed system_auth is not taken for the default', () => {
    const settings = formatSettingsTable({ authenticator: 'PasswordAuthenticator', listen_address: '10.1.0.1' })
    expect(listRules(save(healthy)['cluster.txt'] + settings)).toEqual([])
  })

  test('nodes that are shown in a default datacenter are no reason to change the replication', () => {
    const misplaced = { state: 'DN', datacenter: 'DC1', rack: 'r1' }
    const nodes = healthy.map((node, i) => (i < 2 ? node : { ...node, ...misplaced }))
    const status = formatStatus(nodes).replaceAll(/(DN {2}[\d.]{7,15} {2})1\.5 GiB/g, '$1?')
    const text = status + formatDescribeCluster(nodes, { shop: 'dc1=3' })
    const rules = takeSnapshot(text).findings.map(({ rule }) => rule)
    expect(rules).toContain('live/false-datacenter')
    expect(rules).not.toContain('topology/names-nearly-equal')
    expect(listRules(text)).toEqual([])
  })
})
