/** `simulate --fail-on-outage` passes only when the input proves that requests succeed. */
import { describe, expect, test } from 'vitest'
import type { FailureReport } from '../../../../server/src/core/reports/failure/failure-report.ts'
import {
  createRunningNodes,
  formatSettingsTable,
  formatStatus,
  type RunningNode,
} from '../../../support/saved-outputs.ts'
import {
  declareNode,
  type Files,
  healthy,
  oneDown,
  run,
  runGate,
  save,
  schema,
  withOwnership,
  withState,
} from './running-cluster-files.ts'

describe('--fail-on-outage', () => {
  const workload = (level: string) => `workloads:\n  - { keyspace: shop, read: ${level}, write: ${level} }\n`
  const toDc2 = (node: RunningNode, i: number) => ({
    ...node,
    datacenter: 'dc2',
    address: `10.2.0.${i + 1}`,
    hostId: node.hostId.replace('a', 'b'),
    tokens: [node.tokens[0]! + 100n],
  })
  const withLocalWorkload = (dc2Factor: number) => ({
    ...save([...healthy, ...healthy.map(toDc2)], { shop: `dc1=3, dc2=${dc2Factor}` }),
    'foretell.yaml': workload('LOCAL_ONE'),
  })
  const weakAuth = save(healthy, { shop: 'dc1=3', system_auth: 'dc1=1' })
  const authTable = formatSettingsTable({ authenticator: 'PasswordAuthenticator', max_hint_window: '3h' })
  const declared = Object.assign(
    { 'schema.cql': schema(3) },
    ...[1, 2, 3].map(i => declareNode(`db${i}`, `10.1.0.${i}`, `r${i}`)),
  )
  const cases: readonly (readonly [string, Files, string, string | undefined])[] = [
    ['a node in the same rack as the down node', save(oneDown), '10.1.0.5', undefined],
    ['a node that shares data with the down node', save(oneDown), '10.1.0.3', 'part of the data'],
    [
      'unknown tokens',
      {
        'status.txt': formatStatus(createRunningNodes(['UN', 'DN', 'UN', 'UN', 'UN', 'UN'], 1)),
        'schema.cql': schema(3),
      },
      '10.1.0.5 --no-auth',
      'LOCAL_QUORUM requests',
    ],
    ['an assumed keyspace', { 'status.txt': formatStatus(healthy) }, '10.1.0.1 --no-auth', 'replication is assumed'],
    ['no node states', declared, 'db1', 'state of nodes'],
    ['no node states, with --all-up', declared, 'db1 --all-up', undefined],
    [
      'a known workload that succeeds',
      { ...save(oneDown), 'foretell.yaml': workload('LOCAL_ONE') },
      '10.1.0.3 --no-auth',
      undefined,
    ],
    ['a known workload that fails', { ...save(healthy), 'foretell.yaml': workload('ALL') }, '10.1.0.3', 'ALL requests'],
    [
      'a workload without its keyspace',
      { ...save(healthy, { carts: 'dc1=3' }), 'foretell.yaml': workload('ONE') },
      '10.1.0.3',
      'keyspace shop, which was not found',
    ],
    ['unknown clients that are safe in every datacenter', withLocalWorkload(3), '10.2.0.1 --no-auth', undefined],
    ['unknown clients that fail in one datacenter', withLocalWorkload(1), '10.2.0.1 --no-auth', 'from dc2 will fail'],
    ['unknown clients whose datacenter may be down', withLocalWorkload(3), 'dc:dc2 --no-auth', 'No node is up in dc2'],
    ['unknown authentication', weakAuth, '10.1.0.1', '--no-auth'],
    ['disabled authentication', weakAuth, '10.1.0.1 --no-auth', undefined],
    ['enabled authentication', { ...weakAuth, 'settings.txt': authTable }, '10.1.0.1 --no-auth', 'Logins will fail'],
    [
      'a query for the authenticator alone',
      { ...weakAuth, 'settings.txt': formatSettingsTable({ authenticator: 'AllowAllAuthenticator' }) },
      '10.1.0.1',
      undefined,
    ],
    [
      'ownership that fits the files',
      { 'status.txt': withOwnership(healthy, '50.0%'), 'schema.cql': schema(3) },
      '10.1.0.1 --no-auth',
      undefined,
    ],
    [
      'ownership that contradicts the files',
      { 'status.txt': withOwnership(healthy, '33.3%'), 'schema.cql': schema(3) },
      '10.1.0.1 --no-auth',
      '`Owns` column',
    ],
    ...Object.entries({
      replication: save(healthy, { shop: 'dc1=2' }),
      members: save(healthy.slice(0, 5)),
      racks: save(healthy.map(node => ({ ...node, rack: 'r1' }))),
      tokens: save(healthy.map(node => ({ ...node, tokens: [node.tokens[0]! + 1n] }))),
    }).map(
      ([subject, newer]) =>
        [
          `two saved outputs with different ${subject}`,
          { 'cluster.txt': save(healthy)['cluster.txt'] + newer['cluster.txt'] },
          '10.1.0.1',
          'not fully analyzed',
        ] as const,
    ),
    ['two equal outputs', { ...save(healthy), 'b.txt': save(healthy)['cluster.txt'] }, '10.1.0.1', undefined],
    ['a leaving node', save(withState(1, 'UL')), '10.1.0.1', 'joining, leaving or moving'],
    [
      'a missing datacenter',
      { 'status.txt': formatStatus(healthy), 'schema.cql': schema(3).replace('}', ", 'dc2': 3}") },
      '10.1.0.1 --no-auth',
      'no node in dc2',
    ],
    [
      'incomplete coverage',
      { ...save(healthy), 'broken.cql': 'CREATE KEYSPACE x WITH WITH;' },
      '10.1.0.1',
      'not fully analyzed',
    ],
  ]

  test.each(cases)('%s', async (_, files, options, reason) => {
    const { status, output } = await runGate(files, `--format json --lose ${options}`)
    const { gate }: FailureReport = JSON.parse(output)
    if (reason === undefined) expect(gate!.reasons).toEqual([])
    else expect(gate!.reasons.join('\n')).toContain(reason)
    expect(status).toBe(reason === undefined ? 0 : 1)
  })

  test('says what a pass ignores, and how to leave out a keyspace', async () => {
    const command = 'simulate --fail-on-outage --lose 10.1.0.3'
    expect((await run(save(oneDown), `${command} --all-up`)).output).toContain('ignores that node 10.1.0.2 is down')
    expect((await run(save(healthy, { shop: 'dc1=3', scratch: 'dc1=1' }), command)).output).toContain('`--keyspace`')
  })
})
