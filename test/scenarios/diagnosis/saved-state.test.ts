/** Tests the answers to someone on call, who has saved output and perhaps an error. */
import { describe, expect, test } from 'vitest'
import { listUnreadBundleParts } from '../../../server/src/core/workspace/files/diagnostics-bundles.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { createRunningNodes, formatDescribeCluster, formatRing, formatStatus } from '../../support/saved-outputs.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { explain, formatUnavailable, listCauses } from './explain.ts'

function createCapture(states: string, keyspaces: Readonly<Record<string, string>> = { shop: 'dc1=3' }): string {
  const nodes = createRunningNodes(states.split(' '))
  return formatStatus(nodes) + formatDescribeCluster(nodes, keyspaces) + formatRing(nodes)
}

/** Runs a command beside a capture, and returns its output on one line. */
async function run(command: string, capture: string): Promise<{ readonly status: number; readonly text: string }> {
  const { status, output, errorOutput } = await runCommand(command.split(' '), [['cluster.txt', capture]])
  return { status, text: (output + errorOutput).replace(/\s+/g, ' ') }
}

describe('advice on a node that is down', () => {
  const commands = ['check --verbose', 'simulate --for 11d', 'explain cluster.txt']
  const error = 'A node with address /10.1.0.2:7000 already exists, cancelling join\n'

  test.each(commands)('%s does not give up the only copy', async command => {
    const { text } = await run(command, createCapture('UN DN UN', { shop: 'dc1=3', notes: 'dc1=1' }) + error)
    expect(text).toMatch(/Do not replace or remove (?:10.1.0.2|the node), which can lose part of keyspace notes/)
    expect(text).not.toMatch(/cannot come back|replace-node --node 10/)
  })

  test.each(commands)('%s names the replacement if other nodes have the data', async command => {
    expect((await run(command, createCapture('UN DN UN') + error)).text).toMatch(
      /replace-node --node (?:10.1.0.2|NODE)/,
    )
  })

  test.each(['check', 'simulate', 'plan replace-node --node 10.1.0.2'])('%s says to start it first', async command => {
    expect((await run(command, createCapture('UN DN UN'))).text).toMatch(/Start (?:10.1.0.2|the node) again, unless/)
  })

  test('a single replica needs no repair', async () => {
    const files = Object.entries({
      'status.txt': formatStatus(createRunningNodes(['UN', 'DN', 'UN'])).replace(/^Note.*/m, ''),
      'schema.cql': "CREATE KEYSPACE notes WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};",
    })
    const { output } = await runCommand(['simulate', '--for', '11d'], files, { columns: 200 })
    expect(output).toContain('nothing to repair')
    expect(output).not.toMatch(/deleted data|repair -full/)
  })
})

describe('an error beside the output', () => {
  const error = `${formatUnavailable('LOCAL_QUORUM', 2, 1)}\n`

  test('is explained by the nodes that are down, whichever comes first', async () => {
    for (const text of [createCapture('UN DN DN') + error, error + createCapture('UN DN DN')])
      expect(await explain(text, {})).toContain('because 10.1.0.2 and 10.1.0.3 are down')
  })

  test('that contradicts it is named, and no result is OK', async () => {
    const text = createCapture('UN DN UN') + error
    expect(await explain(text, {})).toContain('The error contradicts the saved output')
    expect((await run('simulate', text)).text).toMatch(/^UNKNOWN .* does not explain the error in cluster.txt/)
    expect((await run('resilience', text)).text).not.toContain(' OK ')
    const healthy = createCapture('UN UN UN') + error
    expect((await run('check', healthy)).text).not.toContain('No problems found')
    expect((await run('simulate --lose 10.1.0.1 --no-auth --fail-on-outage', healthy)).status).toBe(1)
  })

  test('about another level than the assumed one gives no OK', async () => {
    const { text } = await run('simulate', `${createCapture('UN DN UN')}${formatUnavailable('ALL', 3, 2)}\n`)
    expect(text).toMatch(/^UNKNOWN .*--level ALL/)
  })

  test.each([
    'NoNodeAvailableException: No node was available to execute the query',
    'DriverTimeoutException: Query timed out after PT2S',
    'Cassandra timeout during read query at consistency LOCAL_QUORUM (2 responses were required but only 1 replica responded)',
  ])('%s gives no OK at any level', async message => {
    const { text } = await run('simulate --level LOCAL_QUORUM', `${createCapture('UN DN UN')}${message}\n`)
    expect(text).toMatch(/^UNKNOWN .*[Tt]he error in cluster.txt/)
  })

  const startupError =
    'ERROR [main] 2026-05-04 10:00:00,000 CassandraDaemon.java:897 - Cannot change the number of tokens from 256 to 16\n'
  const queryError =
    'InvalidRequest: Error from server: code=2200 [Invalid query] message="Undefined column name emial"\n'

  test('of a start contradicts a state with all nodes up', async () => {
    const { text } = await run('simulate', createCapture('UN UN UN') + startupError)
    expect(text).toMatch(/^UNKNOWN .* does not explain the error in cluster.txt/)
  })

  test.each([
    ['UN DN UN', startupError],
    ['UN UN UN', queryError],
  ])('that fits the state %s is named by an OK', async (states, message) => {
    const text = createCapture(states, { shop: 'dc1=3', system_auth: 'dc1=3' }) + message
    expect((await run('simulate', text)).text).toMatch(
      /^OK [^.]*(?:\.\d+)*[^.]*\. [^.]*assumed that: [^.]*the error in cluster.txt does not affect/,
    )
    expect((await run('resilience', text)).text).toContain('the error in cluster.txt')
  })

  test('is not hidden by a mistake in a statement', async () => {
    const capture = createCapture('UN UN UN')
    for (const text of [error + capture + queryError, capture + error + queryError, capture + queryError + error])
      expect((await run('simulate', text)).text).toMatch(/^UNKNOWN /)
  })

  test('is not one of the warnings that nodetool prints', async () => {
    const text = `WARNING: An illegal reflective access operation has occurred
WARN  10:00:00,000 Only 20.1GiB free across all data volumes. Consider adding more capacity to your cluster
${createCapture('UN DN UN')}
  Warning: "nodetool ring" is used to output all the tokens of a node.
  To view status related info of a node use "nodetool status" instead.
`
    expect((await run('simulate', text)).text).toMatch(/^OK /)
    expect((await run('explain cluster.txt', text)).text).toContain('has no error message')
  })

  test('does not blame an RF that the nodes suffice for', async () => {
    const answer = await explain(formatStatus(createRunningNodes(['UN', 'DN', 'UN'])) + error, {})
    expect(listCauses(answer)[0]).not.toContain('higher than the number of nodes')
  })
})

describe('the order of causes', () => {
  const findFirstCause = async (message: string, states: string, keyspaces?: Readonly<Record<string, string>>) =>
    listCauses(await explain(message, { 'cluster.txt': createCapture(states, keyspaces) }))[0]

  test('follows the members', async () => {
    const format = (address: string) => `Cannot replace_address /${address}:7000 because it doesn't exist in gossip`
    expect(await findFirstCause(format('10.1.0.2'), 'UN DN UN')).toContain('no gossip about the dead node')
    expect(await findFirstCause(format('10.1.0.9'), 'UN DN UN')).toContain('The address is wrong')
  })

  test('counts a joining node', async () => {
    const answer = await explain(formatUnavailable('QUORUM', 3, 2), { 'cluster.txt': createCapture('UN UN DN DJ') })
    expect(answer).toContain('1 more than usual')
    expect(listCauses(answer).join()).toContain('A node is joining')
  })

  test('knows that a single copy is gone with its node', async () => {
    const message = 'Unable to find sufficient sources for streaming range (1,2] in keyspace notes'
    expect(await findFirstCause(message, 'UN DN UN', { notes: 'dc1=1' })).toMatch(/only replicas.*Do not replace/)
  })
})

describe('a keyspace that fails with all nodes up', () => {
  const keyspaces = { shop: 'dc1=3', leftover: 'dc1=9' }
  const [healthy, outage] = [createCapture('UN UN UN', keyspaces), createCapture('UN DN DN', keyspaces)]
  const gate = 'simulate cluster.txt --lose 10.1.0.1 --no-auth --fail-on-outage'

  test('follows what the outage adds, on one line', async () => {
    const lines = (await run('simulate --no-auth', outage)).text.split('FAIL ')
    expect(lines[1]).toMatch(/keyspace shop fail/)
    expect(lines[1]).not.toContain('leftover')
    expect(lines[2]).toMatch(/^LOCAL_QUORUM requests to keyspace leftover fail even with all nodes up\./)
  })

  test('is not blamed on an outage', async () => {
    expect((await run('simulate --lose 10.1.0.1', healthy)).text).toContain('The outage breaks nothing else')
  })

  test('does not hide what a failure adds to the scorecard', async () => {
    const { text } = await run('resilience --no-auth', createCapture('UN UN UN', { ...keyspaces, carts: 'dc1=2' }))
    expect(text).toMatch(/If any node or rack is lost, LOCAL_QUORUM on keyspace carts fails/)
  })

  test('blocks the gate until it is ignored, and is then named', async () => {
    expect(await run(gate, healthy)).toEqual({ status: 1, text: expect.stringContaining('--ignore-keyspace') })
    expect(await run(`${gate} --ignore-keyspace leftover`, healthy)).toEqual({
      status: 0,
      text: expect.stringContaining('did not check leftover, because of `--ignore-keyspace`'),
    })
    expect((await run(`${gate} --ignore-keyspace leftover`, createCapture('UN DN UN', keyspaces))).status).toBe(1)
  })

  test.each(['simulate', 'resilience'])('%s leaves it out of the JSON, apart from its name', async command => {
    const { text } = await run(`${command} --ignore-keyspace leftover --format json`, healthy)
    const { ignoredKeyspaces, ...rest } = JSON.parse(text).clusters[0]
    expect(ignoredKeyspaces).toEqual(['leftover'])
    expect(JSON.stringify(rest)).not.toContain('"keyspace":"leftover"')
  })

  test.each([
    ['leftovr', 2],
    ['system_auth', 2],
    ['shop --ignore-keyspace leftover', 1],
  ])('ignoring %s does not pass the gate', async (names, status) => {
    expect((await run(`${gate} --ignore-keyspace ${names}`, healthy)).status).toBe(status)
  })
})

describe('what a capture does not show', () => {
  const gate = 'simulate cluster.txt --lose 10.1.0.1 --no-auth --fail-on-outage'

  test('the gate asks for `nodetool info`, and passes without it', async () => {
    const info = `ID : ${createRunningNodes(['UN'])[0]!.hostId}\nGossip active : true\nNative Transport active: true\nLoad : 1.5 GiB\nData Center : dc1\nRack : r1\nExceptions : 0\n`
    expect(await run(gate, createCapture('UN UN UN'))).toEqual({
      status: 0,
      text: expect.stringContaining('gossiping'),
    })
    expect(await run(gate, createCapture('UN UN UN') + info)).toEqual({
      status: 0,
      text: expect.not.stringContaining('gossiping'),
    })
  })

  test('a node that is up but unreachable gives no OK, and is not to be started', async () => {
    const capture =
      formatStatus(createRunningNodes(['UN', 'UN', 'UN'])) +
      formatDescribeCluster(createRunningNodes(['UN', 'UN', 'DN']), { shop: 'dc1=3' })
    const { text } = await run('simulate', capture)
    expect(text).toMatch(/^UNKNOWN .*MTU/)
    expect(text + (await run('check', capture)).text).not.toContain('Start ')
    const causes = listCauses(await explain('Did not get replies from all endpoints', { 'cluster.txt': capture }))
    expect(causes[0]).toContain('MTU')
  })

  test('the unread parts of a bundle are listed once', () => {
    const workspace = createWorkspace({})
    workspace.apply({ set: [{ path: 'db1/nodetool/status.txt', text: createCapture('UN UN UN') }] })
    const list = (...paths: readonly string[]) =>
      listUnreadBundleParts(workspace.snapshot(), ['db1/nodetool/status.txt', 'notes.txt', ...paths], () => false)
    expect(list('db1/os/free.txt')).toEqual([])
    expect(list('db1/nodetool/tpstats.txt', 'db1/os/free.txt', 'db1/os/uptime.txt')).toEqual([
      expect.objectContaining({ reason: expect.stringContaining('It skipped nodetool/tpstats.txt and os/.') }),
    ])
  })
})
