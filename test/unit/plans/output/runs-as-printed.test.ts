/** What every plan must say so that it can be followed word for word, for every procedure and kind of deployment. */

import { describe, expect, test } from 'vitest'
import { replicatedSystemKeyspaces } from '../../../../server/src/core/catalog/cql-replication.ts'
import { buildChangeReport } from '../../../../server/src/core/change-review/change-report.ts'
import { allProcedures } from '../../../../server/src/core/plans/all-procedures.ts'
import { isContainer } from '../../../../server/src/core/plans/deployed/platform.ts'
import { buildPlanPage, type PlanLine } from '../../../../server/src/core/plans/output/plan-page.ts'
import type { Plan } from '../../../../server/src/core/plans/plan.ts'
import type { PlanClusterState } from '../../../../server/src/core/plans/procedure.ts'
import { parsePlanRequest } from '../../../../server/src/core/plans/requests/plan-request.ts'
import { compareRevisions } from '../../../../server/src/core/workspace/revisions/compare-revisions.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { deployedSamples } from '../deployed/deployed-cases.ts'
import { createClusterState, loadTwoDatacenters, readSampleFiles, requestPlan, requirePlan } from '../plan-fixtures.ts'
import { procedureCases } from '../procedures/procedure-cases.ts'
import { buildCluster } from '../safety/cluster-sketch.ts'

const planWith = (state: PlanClusterState, name: string, options = '') =>
  requirePlan(name, unwrap(parsePlanRequest(options)), state)

function listDeployedPlans() {
  return deployedSamples.flatMap(({ sample, options }) => {
    const state = createClusterState(readSampleFiles(sample))
    return allProcedures.flatMap(({ name }) => {
      const plan = requestPlan(name, unwrap(parsePlanRequest(options[name] ?? '')), state)
      return plan.ok ? { where: sample, plan: plan.value } : []
    })
  })
}

/** Plans with steps that the samples do not need. */
function listSketchedPlans() {
  const single = buildCluster({ nodes: [3], racks: 3, keyspaces: { shop: 1 } })
  const regional = buildCluster({ nodes: [3, 3], racks: 3, keyspaces: { shop: [3, 0], events: [0, 1] } })
  const readsAtOne = buildCluster({
    nodes: [3, 3],
    keyspaces: { shop: [3, 0] },
    workloads: ['{keyspace: shop, read: ONE, clients: [dc1]}'],
  })
  const gateways = createClusterState(readSampleFiles('site-gateways'))
  return [
    planWith(single, 'change-strategy', '--to 3'),
    planWith(single, 'add-datacenter', '--dc dc2 --new b1=10.20.2.1,r1'),
    planWith(regional, 'change-factor', '--keyspace events --dc dc1,dc2 --to 3'),
    planWith(regional, 'add-datacenter', '--dc dc3 --new c1=10.20.3.1,r1 --keyspace shop,events'),
    planWith(readsAtOne, 'change-factor', '--keyspace shop --dc dc2 --to 3'),
    planWith(single, 'decommission', '--node a1'),
    planWith(regional, 'remove-datacenter', '--dc dc2'),
    planWith(gateways, 'add-node', '--dc east --new db10=10.1.0.14,r1'),
    planWith(gateways, 'replace-node', '--node db2'),
    planWith(loadTwoDatacenters(), 'replace-node', '--node db3 --to 10.20.1.33'),
  ].map(plan => ({ where: 'a sketch', plan }))
}

const plans = [
  ...procedureCases.map(({ name, request, version, createStart }) => ({
    where: 'hosts',
    plan: requirePlan(name, request, createStart?.() ?? loadTwoDatacenters(version)),
  })),
  ...listDeployedPlans(),
  ...listSketchedPlans(),
].map(({ where, plan }) => ({ label: `${plan.name} on ${where}`, plan, page: buildPlanPage(plan) }))

const joinLines = (lines: readonly PlanLine[]) => lines.map(({ text }) => text).join('\n')
const listLines = (plan: Plan) => buildPlanPage(plan).steps.flatMap(({ lines }) => lines)
const getWork = (plan: Plan) => joinLines(listLines(plan).filter(({ label }) => label !== 'Undo'))

/** Selects the plans that a point applies to. There must be some, or its test would assert nothing. */
function selectPlans(applies: (plan: Plan) => boolean): typeof plans {
  const selected = plans.filter(({ plan }) => applies(plan))
  expect(selected.length).toBeGreaterThan(0)
  return selected
}

const hasData = ({ steps }: Plan, ...kinds: readonly string[]) =>
  steps.some(({ actions }) => actions.some(({ data }) => data && kinds.includes(data.kind)))

test('every procedure has a plan here', () => {
  expect(new Set(plans.map(({ plan }) => plan.name)).size).toBe(allProcedures.length)
})

describe('every plan', () => {
  test('says when to deploy each edit of a node or a tunnel', () => {
    const staysInWorkspace = /\.cql$|foretell\.yaml$/
    for (const { label, plan, page } of plans)
      for (const [index, { files, pendingEdits, title }] of plan.steps.entries()) {
        if (pendingEdits.length === 0 && files.every(({ path }) => staysInWorkspace.test(path))) continue
        const text = [...page.notes, joinLines(page.steps[index]!.lines)].join('\n')
        expect(text, `${label}: ${title}`).toMatch(/(Deploy|Copy) each .*edit .* before you run|\b[Aa]pply the edit/)
      }
  })

  test('gives cqlsh the address of a node that is no container', () => {
    const applies = (plan: Plan) => !plan.start.cluster.nodes.some(isContainer) && getWork(plan).includes('`cqlsh')
    for (const { label, plan } of selectPlans(applies))
      for (const [command] of getWork(plan).matchAll(/`cqlsh[^`]*`/g)) expect(command, label).toMatch(/^`cqlsh 10\./)
  })

  test('checks with commands that a shell can run', () => {
    for (const { label, plan } of plans)
      for (const { verifyWith = '' } of plan.steps.flatMap(({ preconditions }) => preconditions))
        expect(verifyWith, label).not.toMatch(/^[A-Z]/)
  })

  test('verifies the tunnel of a new or replaced host before Cassandra starts', () => {
    const applies = (plan: Plan) => !!plan.start.cluster.mesh && hasData(plan, 'bootstrap', 'start-empty', 'replace')
    for (const { label, plan } of selectPlans(applies)) {
      const lines = listLines(plan)
      const start = lines.findIndex(({ text }) => text.startsWith('Start Cassandra'))
      const checks = lines.slice(0, start).filter(line => line.label === 'Verify')
      expect(joinLines(checks), label).toMatch(/latest-handshakes|`ping` must reach/)
    }
  })

  test('turns clients away from a running node that it counts as down, and lets them back', () => {
    const ways = [
      [/nodetool disablebinary/, /nodetool enablebinary/],
      [/In a firewall, reject/, /Open the client port/],
      [
        /nodetool drain|The pod drains/,
        /Start Cassandra|Restart Cassandra|must then show every node as UN|Continue only/,
      ],
    ] as const
    const countsNodeDown = ({ description }: { description: string }) => /while node \S+ is down/.test(description)
    const applies = (plan: Plan) =>
      plan.name !== 'replace-node' && plan.steps.some(({ preconditions }) => preconditions.some(countsNodeDown))

    for (const { label, plan, page } of selectPlans(applies))
      for (const [index, { preconditions }] of plan.steps.entries()) {
        if (!preconditions.some(countsNodeDown)) continue
        const { lines } = page.steps[index]!
        const first = lines.find(line => line.label !== 'Edit' && (line.kind === 'command' || line.label === 'Do'))!
        const way = ways.find(([away]) => away.test(first.text))
        expect(way, `${label}: ${first.text}`).toBeDefined()

        const later = page.steps.slice(index).flatMap(step => step.lines.filter(line => line.label !== 'Undo'))
        expect(joinLines(later), label).toMatch(way![1])
        expect(joinLines(lines.filter(line => line.label === 'Undo').slice(-1)), label).toMatch(way![1])
      }
  })

  test('requires no read level while an earlier step has changed it', () => {
    for (const { label, page } of selectPlans(plan => hasData(plan, 'restrict-reads'))) {
      const text = joinLines(page.steps.flatMap(({ lines }) => lines.filter(line => line.label !== 'Undo')))
      const periods = /(change the reads of|Stop the clients that read).*?(back to|Start the clients)/gs
      for (const [period] of text.matchAll(periods)) expect(period, label).not.toMatch(/lients read .* at LOCAL_QUORUM/)
    }
    const [protect] = buildPlanPage(listSketchedPlans()[0]!.plan).steps.filter(({ title }) => /^Protect/.test(title))
    expect(protect!.lines[0]!.text).toMatch(/^Clients read keyspace `shop` at LOCAL_QUORUM/)
  })

  test('names the keyspace of a rebuild, unless it has moved the system keyspaces', () => {
    for (const { label, plan } of selectPlans(plan => getWork(plan).includes('nodetool rebuild'))) {
      const [before, ...rest] = getWork(plan).split(/nodetool rebuild(?! -ks)/)
      for (const keyspace of rest.length > 0 ? replicatedSystemKeyspaces : [])
        expect(before, label).toContain(`ALTER KEYSPACE ${keyspace} WITH replication = {'class': 'NetworkTopology`)
    }
  })

  test('reports before a step what the review of its edit would, or has the steps that the review asks for', () => {
    const stepsByRule: Readonly<Record<string, RegExp>> = {
      'change/client-port-moved': /Connect the clients to datacenter/,
      'change/datacenter-added': /change the reads of .*nodetool rebuild/s,
      'change/datacenter-dropped': /set the local datacenter to/,
      'change/login-at-once': /Roll out the user name and password/,
      'change/nodes-removed': /nodetool (decommission|removenode)|decommissions/,
      'change/replicas-dropped': /nodetool repair/,
      'change/replicas-moved': /nodetool (repair|rebuild)|no data moves/,
      'change/seeds-replaced': /nodetool reloadseeds/,
      'change/tolerance-lost': /will tolerate 0/,
    }
    for (const { label, plan, page } of plans)
      for (const [index, { after, preconditions }] of plan.steps.entries()) {
        const { snapshot } = plan.steps[index - 1]?.after ?? plan.start
        const { added } = compareRevisions(snapshot, after.snapshot, undefined)
        for (const { rule, severity, headline } of added) {
          if (!rule.startsWith('change/') || severity === 'info' || severity === 'hint') continue
          const text = [...page.summary.map(line => line.text), plan.rationale, getWork(plan)].join('\n')
          const isReported = preconditions.some(({ description }) => description.includes(headline))
          // Beside the steps that carry it out, the advice of a review would have the operator do it twice.
          expect(isReported, `${label}: ${rule}`).toBe(!stepsByRule[rule])
          if (!isReported) expect(text, `${label}: ${rule}`).toMatch(stepsByRule[rule]!)
        }
      }
  })

  test('has no check mark beside a request that fails with all nodes up', () => {
    for (const { label, plan, page } of plans.filter(({ page }) => page.summary[0]!.kind === 'good'))
      expect(page.summary[0]!.text + getWork(plan), label).not.toContain('even with all nodes up')
  })
})

describe('the headline', () => {
  const getSummary = (plan: Plan) => buildPlanPage(plan).summary

  test('has no check mark if requests fail before and after the plan', () => {
    const state = buildCluster({ nodes: [2], keyspaces: { shop: [5] } })
    expect(getSummary(planWith(state, 'change-seeds', '--to 10.20.1.2'))).toEqual([
      {
        kind: 'bad',
        text: 'Before and after this plan, requests to keyspace `shop` at LOCAL_QUORUM fail even with all nodes up.',
      },
    ])
  })

  test('keeps its check mark if the plan makes those requests work', () => {
    const state = buildCluster({ nodes: [2], keyspaces: { shop: [3] }, workloads: ['{keyspace: shop, read: ALL}'] })
    expect(getSummary(planWith(state, 'add-node', '--new a3=10.20.1.3,r1'))[0]!.kind).toBe('good')
  })

  test('names a tolerance that the end state loses', () => {
    const state = buildCluster({ nodes: [6], racks: 3, keyspaces: { shop: [3] } })
    const raise = (rf: number) =>
      getSummary(planWith(state, 'change-factor', `--keyspace shop --dc dc1 --to ${rf}`))[0]!
    expect(raise(4).text).toMatch(/lowers the failure tolerance\. .* will tolerate 0 rack failures instead of 1\.$/)
    // RF 5 passes through RF 4, and ends with the tolerance that it had.
    expect(raise(5).text).not.toContain('lowers')
  })
})

describe('a client with one contact point', () => {
  const path = 'app/src/main/resources/application.conf'
  const formatConfig = (points: string) =>
    `datastax-java-driver.basic {\n  contact-points = [${points}]\n  load-balancing-policy.local-datacenter = dc1\n}\n`
  const withFiles = (files: Record<string, string>) =>
    buildCluster({ nodes: [4], keyspaces: { shop: [3], system_auth: [3] }, files })
  const state = withFiles({ [path]: formatConfig('"10.20.1.4:9042"') })

  test.each(['decommission', 'remove-node'])('gets another one in the first step of %s', name => {
    const plan = planWith(state, name, '--node a4')
    expect(plan.steps[0]!.title).toBe('Give client app another contact point')
    expect(plan.steps[0]!.files).toMatchObject([{ path, text: formatConfig('"10.20.1.1:9042"') }])
    expect(getWork(plan)).not.toContain('no working contact point')
  })

  test('is a skipped step in the review of an edit that only removes the node', () => {
    const paths = ['dc1/a4/cassandra.yaml', 'dc1/a4/cassandra-rackdc.properties']
    const edited = state.snapshot.withTexts(new Map(paths.map(removed => [removed, undefined])))
    const [procedure] = buildChangeReport(state.snapshot, edited, undefined).procedures
    expect(procedure!.steps.map(step => step.state)).toEqual(['missing', 'done'])
  })

  test('needs no step if another node leaves, or if it has a second one', () => {
    const withTwo = withFiles({ [path]: formatConfig('"10.20.1.4:9042", "10.20.1.2:9042"') })
    expect(getWork(planWith(state, 'decommission', '--node a3'))).not.toContain('contact point')
    expect(getWork(planWith(withTwo, 'decommission', '--node a4'))).not.toContain('contact point')
  })

  test('in code is reported before the node leaves, because no plan edits code', () => {
    const inCode = withFiles({
      'app/main.py': 'from cassandra.cluster import Cluster\nCluster(["10.20.1.4"]).connect()\n',
    })
    const plan = planWith(inCode, 'decommission', '--node a4')
    expect(plan.steps[0]!.files).toEqual([])
    expect(getWork(plan)).toMatch(/other than node a4.*will have no working contact point.*nodetool decommission/s)
  })

  test.each([
    ['rolling-restart', '--node a4'],
    ['rolling-restart', ''],
    ['client-encryption', '--to on'],
    ['upgrade', '--to 5.0'],
    ['change-address', '--node a4 --to 10.20.1.9'],
  ])('is named before %s stops that node', (name, options) => {
    expect(getWork(planWith(state, name, options))).toMatch(/a4 is the only contact point of client app.*drain/s)
  })
})

describe('rotate-key', () => {
  test('says to renew the backup of the key', () => {
    for (const { label, plan } of selectPlans(({ name }) => name === 'rotate-key'))
      expect(getWork(plan), label).toMatch(/wg set .*backup/s)
  })

  test('of a gateway says which requests can fail, and leaves the nodes behind it in service', () => {
    const text = getWork(planWith(createClusterState(readSampleFiles('site-gateways')), 'rotate-key', '--node gw-west'))
    expect(text).toMatch(/requests that cross gateway gw-west .* QUORUM.*wg set/s)
    expect(text).not.toContain('disablebinary')
  })
})

describe('the ports', () => {
  const withSettings = (version: string, settings: string) => {
    const { snapshot } = buildCluster({ nodes: [3], keyspaces: { shop: [3] }, version })
    const files = [...snapshot.parsed.values()].map(({ file }) => file)
    return createClusterState(
      files.map(({ path, text }) => ({ path, text: path.endsWith('cassandra.yaml') ? text + settings : text })),
    )
  }

  test.each([
    ['3.11', 'all', 'TCP port 7001.'],
    ['3.11', 'dc', 'TCP ports 7000 and 7001.'],
    ['3.11', 'none', 'TCP port 7000.'],
    ['4.1', 'all', 'TCP port 7000.'],
  ])('between nodes of %s with encryption %s are %s', (version, mode, ports) => {
    const state = withSettings(version, `server_encryption_options:\n  internode_encryption: ${mode}\n`)
    expect(getWork(planWith(state, 'add-datacenter', '--dc dc2 --new b1=10.20.2.1,r1'))).toContain(`other on ${ports}`)
  })

  test('of cqlsh follow the settings for clients', () => {
    const state = withSettings('4.1', 'native_transport_port: 9043\nnative_transport_port_ssl: 9142\n')
    expect(getWork(planWith(state, 'client-encryption', '--to on'))).toContain(
      'must accept `cqlsh 10.20.1.1 9142 --ssl` and reject `cqlsh 10.20.1.1 9043`',
    )
  })
})
