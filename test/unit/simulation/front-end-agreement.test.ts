/**
 * Tests that the hover, the code lens, the panel, `simulate`, `resilience` and assertions give the same result for the
 * same query on the same workspace, including over tunnels.
 */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import type { FailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import { listFailureTargets } from '../../../server/src/core/reports/scenarios/failure-target-list.ts'
import { computeSingleFailureTolerance } from '../../../server/src/core/simulation/tolerance/keyspace-survival.ts'
import { handleSimulate } from '../../../server/src/lsp/commands/simulate-handler.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { exampleMesh, exampleKeys as keys } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { findKeyspaceLens, toleratesNode } from '../../support/keyspace-lens.ts'
import { unwrap } from '../../support/unwrap.ts'

const createSchema = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const oneDatacenterSchema = createSchema("'dc1': 3")
const twoDatacenterSchema = createSchema("'dc1': 3, 'dc2': 3")

const createGateway = (index: number, peer: number) => `#- gw${index}/wg0.conf
[Interface]
PrivateKey = ${keys[index - 1]!.private}
Address = 10.255.0.${index}/32
ListenPort = 51820
[Peer]
PublicKey = ${keys[peer - 1]!.public}
AllowedIPs = 10.255.0.${peer}/32, 10.20.${peer}.0/24
Endpoint = 192.0.2.${peer}:51820
`
const gateways = `#- cluster: 2x3\n${twoDatacenterSchema}${createGateway(1, 2)}${createGateway(2, 1)}`
const missingTunnel = exampleMesh(3, { 1: { peers: { 3: undefined } }, 3: { peers: { 1: undefined } } }, true)

type Unit = 'node' | 'gateway'

/**
 * Returns, for each front end, whether reads from dc1 at a level tolerate the failure of any one unit of a kind. The
 * code lens covers only LOCAL_QUORUM.
 */
function queryFrontEnds(text: string, config: string, level: string, unit: Unit): Record<string, boolean> {
  const assertion = `assertions:\n  - shop read ${level} from dc1 survives any 1 ${unit}\n`
  const fixture = `${text}#- foretell.yaml\n${config}${assertion}`
  const snapshot = buildSnapshot(parseFixture(fixture))
  const request = { operation: 'read', level, keyspace: 'shop', clientDatacenter: 'dc1' }
  const survives = (lose: string) =>
    unwrap(buildFailureReport(snapshot, { ...request, lose: [lose] })).report.clusters[0]!.outcomes.every(
      ({ verdict }) => verdict === 'survives',
    )
  const survivesOnPanel = (lose: string) => {
    const { report } = runToCompletion(handleSimulate(snapshot, { ...request, lose: [lose] }))
    const [failure] = (report as FailureReport).clusters
    return failure!.says.every(({ kind }) => kind === 'goes on')
  }
  // Without a workload, clients are also assumed in a joining datacenter.
  const workload = 'workloads: [{ keyspace: shop, read: LOCAL_QUORUM, clients: [dc1] }]\n'
  const lens = findKeyspaceLens(buildSnapshot(parseFixture(fixture + (config && workload))), 'shop')?.title
  const targets = listFailureTargets(snapshot).filter(({ kind }) => kind === unit)
  const [row] = unwrap(buildResilienceReport(snapshot, request)).report.clusters[0]!.rows
  const { size, basis, atLeast } = row!.smallestFatal[`${unit}s`]
  const keyspace = snapshot.keyspaces.find(({ name }) => name === 'shop')!
  const survival = unwrap(computeSingleFailureTolerance(keyspace))
  const hoverRow = survival.levels.find(
    candidate => candidate.level === level && (candidate.clientDatacenter ?? 'dc1') === 'dc1',
  )!
  return {
    simulate: targets.every(({ id }) => survives(id)),
    panel: targets.every(({ id }) => survivesOnPanel(id)),
    resilience: size === null ? basis === 'exact' || (atLeast ?? 0) > 1 : size > 1,
    hover: hoverRow.judge(unit)?.verdict === 'survives',
    promise: getFindings('assertions/failed', fixture).length === 0,
    ...(level === 'LOCAL_QUORUM'
      ? {
          lens: unit === 'node' ? toleratesNode(lens) : !lens!.includes(`fails without ${unit}`),
        }
      : {}),
  }
}

const joining = 'datacenters: { dc2: { state: joining } }\n'

test.each<[string, string, string, string, Unit, boolean]>([
  ['a whole mesh', exampleMesh(3, {}, true) + oneDatacenterSchema, '', 'QUORUM', 'node', true],
  ['a mesh with a hole', missingTunnel + oneDatacenterSchema, '', 'QUORUM', 'node', false],
  ['gateways', gateways, '', 'LOCAL_QUORUM', 'gateway', true],
  ['gateways', gateways, '', 'QUORUM', 'gateway', false],
  ['gateways', gateways, '', 'QUORUM', 'node', true],
  ['a joining datacenter that has joined', `#- cluster: 2x3\n${twoDatacenterSchema}`, '', 'QUORUM', 'node', true],
  ['a joining datacenter', `#- cluster: 2x3\n${twoDatacenterSchema}`, joining, 'QUORUM', 'node', true],
  ['a joining datacenter', `#- cluster: 2x3\n${twoDatacenterSchema}`, joining, 'LOCAL_QUORUM', 'node', true],
  ['a joining datacenter behind a gateway', gateways, joining, 'LOCAL_QUORUM', 'gateway', true],
  ['a joining datacenter behind a gateway', gateways, joining, 'LOCAL_QUORUM', 'node', true],
  ['a joining datacenter behind a gateway', gateways, joining, 'QUORUM', 'gateway', false],
])('%s: %#', (_, text, config, level, unit, expected) => {
  const results = queryFrontEnds(text, config, level, unit)
  expect(results).toEqual(Object.fromEntries(Object.keys(results).map(frontEnd => [frontEnd, expected])))
})

test('the code lens reports that a mesh with a missing tunnel tolerates no node failure', () => {
  const getLens = (text: string) => findKeyspaceLens(buildSnapshot(parseFixture(text + oneDatacenterSchema)))?.title
  expect(getLens(exampleMesh(3, {}, true))).toContain('tolerates 1 node')
  expect(getLens(missingTunnel)).toBe('LOCAL_QUORUM fails with one node down')
})

test('a tunnel that carries no traffic between nodes can be down', () => {
  const separateNetwork = exampleMesh(2, {}, true).replaceAll(/(Address|AllowedIPs) = 10\.20\.1\.1/g, '$1 = 10.99.0.1')
  const { report, pages } = unwrap(
    buildFailureReport(buildSnapshot(parseFixture(separateNetwork + createSchema("'dc1': 2"))), {
      lose: ['tunnel:db1/db2'],
    }),
  )
  expect(report.clusters[0]!.lost.tunnels).toEqual(['db1/db2'])
  expect(pages[0]!.lines[0]!.says).toContain('No traffic between nodes uses tunnel db1/db2')
})
