/** An application that also runs in a surviving site gets a WARN, and the gate says how to declare the move. */

import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { summarizeCluster } from '../../../server/src/core/reports/failure/cluster-summaries.ts'
import {
  buildFailureReport,
  type FailureReportResult,
} from '../../../server/src/core/reports/failure/failure-report.ts'
import { createKeyspaceJudge } from '../../../server/src/core/reports/resilience/keyspace-verdict.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { runCommand } from '../cli/run-command.ts'
import { createCluster, createKeyspace, type Files, runResilience, runText, simulate } from './simulation-fixtures.ts'

const both = { east: 3, west: 3 }
const cluster: Files = { ...createCluster({ east: 'abc', west: 'abc' }), 'schema.cql': createKeyspace('shop', both) }

const writeApplication = (name: string, sites: readonly string[], level = 'local_quorum'): Files =>
  Object.fromEntries(
    sites.map(site => [
      `${name}/src/main/resources/application-${site}.properties`,
      [
        `contact-points=10.0.${site === 'east' ? 0 : 1}.1`,
        `local-datacenter=${site}`,
        'keyspace-name=shop',
        ...(level ? [`request.consistency=${level}`] : []),
      ]
        .map(line => `spring.cassandra.${line}\n`)
        .join(''),
    ]),
  )
const sites = ['east', 'west']
const everywhere = { ...cluster, ...writeApplication('cart', sites) }

function analyze(files: Files): Snapshot {
  const workspace = createWorkspace({ today: '2026-01-31' })
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

test.each([
  ['6.0', 'dc:east', true],
  ['6.0', 'rack:east/a', false],
  ['5.0', 'dc:east', false],
])('on %s, the loss of %s puts the metadata service in doubt: %s', async (version, target, isInDoubt) => {
  const text = await runText({ ...cluster, 'foretell.yaml': `cassandra: "${version}"\n` }, `simulate --lose ${target}`)
  expect(text).toMatch(/^OK /)
  expect(/majority of the\s+cluster\s+metadata\s+service/.test(text)).toBe(isInDoubt)
})

test('an application in each site gets a WARN, and programs still see a failure', async () => {
  expect(await runText(everywhere, 'simulate --lose dc:east')).toMatch(/^WARN .*works if its traffic moves to west/)
  expect(await simulate(everywhere, '--lose dc:east')).toMatchObject({ result: 'fails', trafficMovesTo: ['west'] })
  const text = await runText(everywhere, 'resilience')
  expect(text).toMatch(/WARN +If a datacenter is lost, the application works if its traffic moves/)
  expect(text).not.toContain('FAIL')
})

test('the picker, the tree and the HTML report show the same WARN', async () => {
  const snapshot = analyze(everywhere)
  const result = buildFailureReport(snapshot, { lose: ['dc:east'] })
  expect(result.ok && summarizeCluster(result.value.pages[0]!)).toMatchObject({
    status: 'WARN',
    text: 'works if its traffic moves to west',
  })
  const { summary, details } = runToCompletion(createKeyspaceJudge(snapshot.clusters[0]!, snapshot)('shop'))
  expect(summary).toBe('tolerates 1 failure, if traffic moves')
  expect(details.join()).toContain('WARN: If a datacenter is lost')
  const { files } = await runCommand(['report', '-o', 'page.html'], Object.entries(everywhere))
  const overview = files
    .get('page.html')!
    .match(/<section class="failures".*?<\/section>/gs)!
    .join()
  expect(overview).toContain('works if its traffic moves to west')
  expect(overview).not.toContain('FAIL')
})

test.each<[string, Files]>([
  ['runs in one site', { ...cluster, ...writeApplication('cart', ['east']) }],
  ['shares its requests with one that runs in one site', { ...everywhere, ...writeApplication('till', ['east']) }],
  [
    'has only a stranger in the other site',
    { ...cluster, ...writeApplication('cart', ['east']), ...writeApplication('till', ['west']) },
  ],
  ['needs both sites', { ...cluster, ...writeApplication('cart', sites, 'quorum') }],
  ['brings a level that fails there', { ...everywhere, ...writeApplication('cart', ['east'], 'quorum') }],
  ['stands beside an unread client', { ...everywhere, 'other/Db.cs': 'using Cassandra;\n' }],
  [
    'cannot log in there',
    { ...everywhere, ...createCluster({ east: 'abc', west: 'abc' }, 'authenticator: PasswordAuthenticator\n') },
  ],
])('an application that %s gets a FAIL', async (_, files) => {
  expect(await runText(files, 'simulate --lose dc:east')).toMatch(/^FAIL/)
})

test('the scorecard looks past a WARN to a site that cannot be lost', async () => {
  const { scorecard } = await runResilience({ ...everywhere, ...writeApplication('till', ['west']) })
  expect(scorecard).toContainEqual({ failure: 'datacenter', result: 'fails', example: ['dc:west'] })
})

describe('the lines that the gate prints', () => {
  function runGate(files: Files, site: string): FailureReportResult {
    const result = buildFailureReport(analyze(files), { lose: [`dc:${site}`], allUp: true, failOnOutage: true })
    if (!result.ok) throw new Error(result.error)
    return result.value
  }
  const listRequests = ({ pages }: FailureReportResult): readonly string[] =>
    pages[0]!.assessment.results.map(({ keyspace, operation, level, client }) =>
      [keyspace, operation, level, client].join(),
    )
  async function declare(files: Files): Promise<Files> {
    const text = await runText(files, 'simulate --lose dc:east --all-up --fail-on-outage')
    const lines = text.split('\n\n').find(block => block.startsWith('workloads:'))
    return { ...files, 'foretell.yaml': `${files['foretell.yaml']}${lines}\n` }
  }
  const openSite =
    'spring.cassandra.contact-points=${HOSTS}\nspring.cassandra.local-datacenter=${DC}\nspring.cassandra.keyspace-name=shop\nspring.cassandra.request.consistency=two\n'

  test.each<[string, Files]>([
    ['one application', everywhere],
    ['two levels', { ...everywhere, ...writeApplication('till', sites, 'three') }],
    ["a driver's default", { ...cluster, ...writeApplication('cart', sites, '') }],
    ['an open datacenter', { ...cluster, 'cart/src/main/resources/application.properties': openSite }],
    [
      'keyspaces without clients',
      { ...everywhere, 'more.cql': createKeyspace('audit', both) + createKeyspace('cold', { west: 3 }) },
    ],
    ['another application in the surviving site', { ...everywhere, ...writeApplication('till', ['west'], 'one') }],
  ])('let it pass, and keep every keyspace and level: %s', async (_, files) => {
    const declared = await declare(files)
    const [before, after] = [runGate(files, 'east'), runGate(declared, 'east')]
    expect(before.report.gate!.passed).toBe(false)
    expect(after.report.gate).toMatchObject({ passed: true, reasons: [] })
    expect(listRequests(after)).toEqual(expect.arrayContaining([...listRequests(before)]))
    expect(await runText(declared, 'check --format concise')).not.toMatch(/foretell\.yaml.*(?:error|warning)/)
  })

  test('declare no move for an application that runs in one site', async () => {
    const files = await declare({ ...everywhere, ...writeApplication('till', ['west']) })
    expect(runGate(files, 'west').report.gate!.passed).toBe(false)
  })

  test('add only a failover to a workload that exists', () => {
    const write = (more: string): Files => ({
      ...cluster,
      'foretell.yaml': `workloads:\n  - { keyspace: shop, read: ONE, clients: [east, west]${more} }\n`,
    })
    expect(runGate(write(''), 'east').report.gate!.declarations).toMatchObject([
      { help: expect.stringContaining('`failover: [east, west]`'), workloads: [] },
    ])
    expect(runGate(write(', failover: [east, west]'), 'east').report.gate!.passed).toBe(true)
  })
})

test.each([
  'simulate --lose dc:east',
  'simulate --lose dc:east --all-up --fail-on-outage --client-dc east',
  'resilience',
])("%s says once that a driver's failover needs the application to outlive its site", async command => {
  const conf = `datastax-java-driver {
  basic { contact-points = ["10.0.0.1:9042"], session-keyspace = shop, request.consistency = TWO }
  basic.load-balancing-policy.local-datacenter = east
  advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 3
}
`
  const text = await runText({ ...cluster, 'cart/src/main/resources/application.conf': conf }, command)
  expect(text.match(/helps\s+only\s+if\s+the\s+application/g)).toHaveLength(1)
})
