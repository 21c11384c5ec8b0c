/** Tests when a lost node is in doubt because the only WireGuard file may route others through it. */

import { expect, test } from 'vitest'
import type { FailureKind } from '../../../server/src/core/analysis/network/failure-kinds.ts'
import type { Failure } from '../../../server/src/core/analysis/network/reachability.ts'
import { addKindDoubts, assessFailure } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import { findGatewayDoubt } from '../../../server/src/core/simulation/verdict/failure-doubts.ts'
import { exampleInterface, examplePeer } from '../../support/example-mesh.ts'
import { formatDoubts, lose, type Options, oneHost, prepare, shop, twoSites } from './verdict-fixtures.ts'

const withPeers = (fixture: string, ...peers: readonly string[]): string =>
  `${fixture}#- dc1/db1/wg0.conf\n${[exampleInterface(1), ...peers].join('\n')}`
const toSite = (site: number): string => examplePeer(site + 1, { AllowedIPs: `10.20.${site}.0/24` })

const throughSite = withPeers(twoSites, examplePeer(2), toSite(2))
const throughSites = withPeers(
  `#- cluster: 3x2\n${shop({ dc1: 2, dc2: 2, dc3: 2 })}`,
  examplePeer(2),
  toSite(2),
  toSite(3),
)
const throughHub = withPeers(twoSites, examplePeer(3, { AllowedIPs: '10.20.0.0/16' }))
const throughDb3 = throughHub.replace('[Peer]', '[Peer]\n# db3')

const secondSite: Failure = { ...lose(2, 3), datacenters: ['dc2'] }
const quorum: Options = { levels: ['QUORUM'] }
const gate: Options = { strict: 'gate' }

test.each<[string, string, Failure | FailureKind[], string, Options?]>([
  ['a node of a routed site, for local requests', throughSite, lose(2), ''],
  ['the same at QUORUM', throughSite, lose(2), 'db3', quorum],
  ['the same for the gate', throughSite, lose(2), 'db3', gate],
  ['a node with a peer of its own', throughSite, lose(1), '', gate],
  ['the whole routed site', throughSite, secondSite, '', gate],
  ['the same with a third site', throughSites, secondSite, 'db3 db4', gate],
  ['a node that may be the hub', throughHub, lose(2), '', quorum],
  ['the same for the gate', throughHub, lose(2), 'db3', gate],
  ['the hub', throughDb3, lose(2), 'db3'],
  ['the site of the hub', throughDb3, secondSite, 'db3'],
  ['any node', throughSite, ['node'], 'db3 db4', gate],
  ['any rack', throughSite, ['rack'], 'db3 db4', gate],
  ['any link and any zone', throughSite, ['link', 'zone'], 'db3 db4', gate],
  ['any site of two', throughSite, ['datacenter'], '', gate],
  ['any site beside a hub', throughDb3, ['datacenter'], 'db3'],
  ['any link there', throughDb3, ['link'], ''],
])('the possible gateways when losing %s', (_, fixture, lost, nodes, options) => {
  const doubt = findGatewayDoubt(prepare(fixture, options), lost)
  expect(doubt).toEqual(nodes ? { reason: 'possible-gateway', nodes: nodes.split(' ') } : undefined)
})

test('a row names its possible gateways once, also beside another doubt', () => {
  const subject = addKindDoubts(prepare(throughDb3, { operations: [] }), ['node'])
  expect(formatDoubts(assessFailure(subject, lose(2)).doubts)).toBe('no-request, possible-gateway db3')
})

test.each<[FailureKind[], Failure | undefined, string]>([
  [['node'], lose(0), ''],
  [['node', 'zone'], lose(0), 'missing-nodes'],
  [['rack'], undefined, 'missing-nodes'],
])('the doubt about losing %j among assumed nodes', (kinds, failure, doubts) => {
  expect(formatDoubts(addKindDoubts(prepare(oneHost() + shop({ dc1: 3 })), kinds, failure).doubts)).toBe(doubts)
})
