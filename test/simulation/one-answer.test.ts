/**
 * Hover, lens, the panel, `simulate`, `resilience` and promises are asked the same question of the same workspace,
 * and give the same answer: over tunnels, too.
 */

import { expect, test } from 'vitest'
import { withoutPause } from '../../server/src/core/control-flow/in-slices.ts'
import type { FailureReport } from '../../server/src/core/reports/failure-report.ts'
import { failureReport } from '../../server/src/core/reports/failure-report.ts'
import { survivalInOneLine } from '../../server/src/core/reports/keyspace-hover.ts'
import { losableThingsOf } from '../../server/src/core/reports/losable-things.ts'
import { resilienceReport } from '../../server/src/core/reports/resilience-report.ts'
import { keyspaceSurvival } from '../../server/src/core/simulation/keyspace-survival.ts'
import { simulate } from '../../server/src/lsp/simulate-answer.ts'
import { findingsOf, snapshotOf } from '../check.ts'
import { exampleMesh, exampleKeys as keys } from '../example-mesh.ts'
import { parseFixture } from '../fixture.ts'
import { unwrap } from '../unwrap.ts'

const schema = (factors: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const one = schema("'dc1': 3")
const two = schema("'dc1': 3, 'dc2': 3")

const gateway = (own: number, other: number) => `#- gw${own}/wg0.conf
[Interface]
PrivateKey = ${keys[own - 1]!.private}
Address = 10.255.0.${own}/32
[Peer]
PublicKey = ${keys[other - 1]!.public}
AllowedIPs = 10.255.0.${other}/32, 10.20.${other}.0/24
Endpoint = 192.0.2.${other}:51820
`
const gateways = `#- cluster: 2x3\n${two}${gateway(1, 2)}${gateway(2, 1)}`
const hole = exampleMesh(3, { 1: { peers: { 3: undefined } }, 3: { peers: { 1: undefined } } }, true)

type Unit = 'node' | 'gateway'

/**
 * Whether reads at a level from dc1 survive any one thing of a kind, by whom is asked. The lens speaks of LOCAL_QUORUM.
 */
function answers(text: string, foretell: string, level: string, unit: Unit): Record<string, boolean> {
  const promise = `assertions:\n  - shop read ${level} from dc1 survives any 1 ${unit}\n`
  const whole = `${text}#- foretell.yaml\n${foretell}${promise}`
  const snapshot = snapshotOf(parseFixture(whole))
  const request = { operation: 'read', level, keyspace: 'shop', clientDatacenter: 'dc1' }
  const survives = (lose: string) =>
    unwrap(failureReport(snapshot, { ...request, lose: [lose] })).report.clusters[0]!.outcomes.every(
      ({ verdict }) => verdict === 'survives',
    )
  const shownOnPanel = (lose: string) => {
    const { report } = withoutPause(simulate(snapshot, { ...request, lose: [lose] }))
    const [failure] = (report as FailureReport).clusters
    return failure!.says.every(({ kind }) => kind === 'goes on')
  }
  const lens = survivalInOneLine(snapshot.keyspaces.find(({ name }) => name === 'shop')!)
  const losable = losableThingsOf(snapshot).filter(({ kind }) => kind === unit)
  const [row] = unwrap(resilienceReport(snapshot, request)).report.clusters[0]!.rows
  const { size, basis, atLeast } = row!.smallestFatal[`${unit}s`]
  const keyspace = snapshot.keyspaces.find(({ name }) => name === 'shop')!
  const survival = unwrap(keyspaceSurvival(keyspace))
  const shown = survival.levels.find(each => each.level === level && (each.clientDatacenter ?? 'dc1') === 'dc1')!
  return {
    simulate: losable.every(({ id }) => survives(id)),
    panel: losable.every(({ id }) => shownOnPanel(id)),
    resilience: size === null ? basis === 'exact' || (atLeast ?? 0) > 1 : size > 1,
    hover: shown[unit] === 'survives',
    promise: findingsOf('assertions/failed', whole).length === 0,
    ...(level === 'LOCAL_QUORUM'
      ? { lens: unit === 'node' ? lens!.includes('tolerates one node') : !lens!.includes(`fails with one ${unit}`) }
      : {}),
  }
}

const joining = 'datacenters: { dc2: { state: joining } }\n'

test.each<[string, string, string, string, Unit, boolean]>([
  ['a whole mesh', exampleMesh(3, {}, true) + one, '', 'QUORUM', 'node', true],
  ['a mesh with a hole', hole + one, '', 'QUORUM', 'node', false],
  ['gateways', gateways, '', 'LOCAL_QUORUM', 'gateway', true],
  ['gateways', gateways, '', 'QUORUM', 'gateway', false],
  ['gateways', gateways, '', 'QUORUM', 'node', true],
  ['a joining datacenter that has joined', `#- cluster: 2x3\n${two}`, '', 'QUORUM', 'node', true],
  ['a joining datacenter', `#- cluster: 2x3\n${two}`, joining, 'QUORUM', 'node', false],
  ['a joining datacenter', `#- cluster: 2x3\n${two}`, joining, 'LOCAL_QUORUM', 'node', true],
  ['a joining datacenter behind a gateway', gateways, joining, 'LOCAL_QUORUM', 'gateway', true],
  ['a joining datacenter behind a gateway', gateways, joining, 'LOCAL_QUORUM', 'node', true],
  ['a joining datacenter behind a gateway', gateways, joining, 'QUORUM', 'gateway', false],
])('%s: %#', (_, text, foretell, level, unit, expected) => {
  const told = answers(text, foretell, level, unit)
  expect(told).toEqual(Object.fromEntries(Object.keys(told).map(face => [face, expected])))
})

test('the lens of a mesh with a hole promises no node', () => {
  const lens = (text: string) => survivalInOneLine(snapshotOf(parseFixture(text + one)).keyspaces[0]!)
  expect(lens(exampleMesh(3, {}, true))).toContain('tolerates one node')
  expect(lens(hole)).toBe('LOCAL_QUORUM fails with one node down')
})

test('a tunnel that carries nothing between nodes may go', () => {
  const aside = exampleMesh(2, {}, true).replaceAll(/(Address|AllowedIPs) = 10\.20\.1\.1/g, '$1 = 10.99.0.1')
  const { report, pages } = unwrap(
    failureReport(snapshotOf(parseFixture(aside + schema("'dc1': 2"))), {
      lose: ['tunnel:db1/db2'],
    }),
  )
  expect(report.clusters[0]!.lost.tunnels).toEqual(['db1/db2'])
  expect(pages[0]!.lines[0]!.says).toContain('No traffic between nodes uses tunnel db1/db2')
})
