/** Tests `nodes`, `simulate`, `resilience`, the map and the tree for WireGuard meshes without Cassandra. */

import { expect, test } from 'vitest'
import type { Result } from '../../../server/src/core/control-flow/result.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildClusterMaps } from '../../../server/src/core/reports/map/cluster-map.ts'
import { precomputeSimulations } from '../../../server/src/core/reports/map/precomputed-simulations.ts'
import { selectMeshes } from '../../../server/src/core/reports/mesh/select-meshes.ts'
import { buildNodesReport } from '../../../server/src/core/reports/nodes/nodes-report.ts'
import { buildResilienceReport } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import { buildClusterTree } from '../../../server/src/lsp/commands/cluster-tree-handler.ts'
import { buildSnapshot } from '../../support/check.ts'
import { exampleInterface, examplePeer, type LineOverrides, setKeyHook } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const keyless = { PrivateKey: undefined, PostUp: setKeyHook }
const roaming = { Endpoint: undefined }
const hub = (overrides: LineOverrides = {}) => `#- hub/wg0.conf
${exampleInterface(1, overrides)}${examplePeer(2, roaming)}${examplePeer(3, roaming)}# phone\n${examplePeer(4, roaming)}`
const spoke = (name: string, n: number, peer: LineOverrides = {}, iface: LineOverrides = {}) => `#- ${name}/wg0.conf
${exampleInterface(n, iface)}${examplePeer(1, { AllowedIPs: '10.20.1.0/24', ...peer })}`
const star = hub() + spoke('laptop', 2) + spoke('nas', 3)

function unwrap<R>(result: Result<{ readonly report: R }>): R {
  if (!result.ok) throw new Error(result.error)
  return result.value.report
}

function load(text: string) {
  const snapshot = buildSnapshot(parseFixture(text))
  return {
    nodes: () => buildNodesReport(snapshot, snapshot.clusters, [], selectMeshes(snapshot, {})),
    simulate: (request: { lose: string[] }) => unwrap(buildFailureReport(snapshot, request)),
    resilience: () => unwrap(buildResilienceReport(snapshot, {})),
  }
}

const simulate = (text: string, ...lose: string[]) => load(text).simulate({ lose }).meshes[0]!
const listGaps = (text: string, ...lose: string[]) =>
  simulate(text, ...lose).noContact.map(({ between, cause }) => `${between.join('-')} ${cause}`)

test('nodes lists the hosts of a mesh, including those that are only known as peers', async () => {
  const { clusters, meshes } = load(star).nodes()
  expect(clusters).toEqual([])
  expect(meshes).toMatchObject([
    {
      mesh: 'wg0',
      tunnels: 3,
      hosts: [
        { name: 'hub', hub: true, addresses: ['10.20.1.11'], endpoints: ['192.0.2.1:51820'], files: ['hub/wg0.conf'] },
        { name: 'laptop', hub: false, peers: ['hub'] },
        { name: 'nas', peerOnly: false },
        { name: 'phone', peerOnly: true, addresses: ['10.20.1.14'], files: [] },
      ],
    },
  ])
  const files = parseFixture(star).files.map(({ path, text }) => [path, text] as const)
  const { output } = await runCommand(['nodes', '--format', 'markdown'], files)
  expect(output).toContain('### WireGuard mesh wg0: 4 hosts, 3 tunnels')
})

test('the mesh of a cluster is not listed again, and each target goes to its own cluster or mesh', () => {
  const office = `#- office/router/wg0.conf\n[Interface]\nAddress = 10.9.0.1/24\n# tv\n[Peer]\nPublicKey = {{ key }}\nAllowedIPs = 10.9.0.2/32\n`
  const analysis = load(`#- cluster: 1x2\n#- mesh: 2\n${office}`)
  expect(analysis.nodes().meshes.flatMap(({ hosts }) => hosts.map(({ name }) => name))).toEqual(['router', 'tv'])
  const count = (...lose: string[]) => {
    const { clusters, meshes } = analysis.simulate({ lose })
    return [clusters.length, meshes.length]
  }
  expect([count(), count('db1'), count('host:db1'), count('router'), count('db1', 'node:tv')]).toEqual([
    [1, 1],
    [1, 0],
    [1, 0],
    [0, 1],
    [1, 1],
  ])
})

test('in a full mesh, a failed host affects no other, and a failed tunnel only its ends', () => {
  expect(simulate('#- mesh: 3', 'db1').says).toEqual([
    {
      status: 'OK',
      says: 'Both remaining hosts can still reach each other. This covers the tunnel addresses in 10.20.1.0/24, not networks behind the hosts.',
    },
  ])
  expect(listGaps('#- mesh: 3', 'tunnel:db3/db1')).toEqual(['db1-db3 failure'])
  expect(load('#- mesh: 3').resilience().meshes[0]).toMatchObject({
    singlePointsOfFailure: [],
    says: [{ status: 'OK' }],
  })
})

test.each([
  ['with keys', star],
  ['without keys', hub(keyless) + spoke('laptop', 2, {}, keyless) + spoke('nas', 3, {}, keyless)],
])('spokes depend on their hub, %s', (_, text) => {
  expect(listGaps(text)).toEqual([])
  expect(simulate(text).assuming).toContain('IP forwarding is enabled on hub.')
  expect(simulate(text, 'hub').isolated).toEqual(['laptop', 'nas', 'phone'])
  expect(listGaps(text, 'nas/hub')).toEqual(['hub-nas failure', 'laptop-nas failure', 'nas-phone failure'])
  expect(load(text).resilience().meshes[0]!.singlePointsOfFailure[0]).toEqual({
    target: 'host:hub',
    separatedPairs: 3,
    isolated: ['laptop', 'nas', 'phone'],
  })
})

test('spokes whose hub has no file form one mesh', () => {
  const text = spoke('laptop', 2) + spoke('nas', 3)
  expect(
    load(text)
      .nodes()
      .meshes[0]!.hosts.map(({ name }) => name),
  ).toEqual(['laptop', 'nas', '192.0.2.1'])
  expect(listGaps(text)).toEqual([])
  expect(listGaps(text, '192.0.2.1')).toEqual(['laptop-nas failure'])
})

test('one file of a full mesh does not make its host a single point of failure', () => {
  const text = `#- db1/wg0.conf\n${exampleInterface(1)}${examplePeer(2)}${examplePeer(3)}`
  expect(simulate(text, 'db1')).toMatchObject({ isolated: [], says: [{ status: 'UNKNOWN' }] })
  expect(load(text).resilience().meshes[0]!.says).toMatchObject([{ status: 'UNKNOWN' }])
})

test.each<[LineOverrides, LineOverrides, string]>([
  [{ AllowedIPs: '10.20.1.11/32' }, {}, 'the AllowedIPs that nas has for hub do not include 10.20.1.12'],
  [roaming, {}, 'the tunnel between hub and nas cannot come up'],
  [{}, { MTU: '5' }, 'the WireGuard configuration of nas has an error that keeps its interface down'],
  [{}, { Address: '10.20.1.13/32', Table: 'off' }, 'nas has no route that sends 10.20.1.12 into the tunnel'],
])('without a failure, simulate says why a pair has no contact (%#)', (peer, iface, because) => {
  const { noContact } = simulate(hub() + spoke('laptop', 2) + spoke('nas', 3, peer, iface))
  expect(noContact).toContainEqual({ between: ['laptop', 'nas'], cause: 'broken', because })
})

test('clients that list only their server are not configured to reach each other', () => {
  const onlyHub = { AllowedIPs: '10.20.1.11/32' }
  expect(listGaps(hub() + spoke('laptop', 2, onlyHub) + spoke('nas', 3, onlyHub))).toContain(
    'laptop-nas not-configured',
  )
})

test('contact is unknown if a value that it depends on is unknown', () => {
  const { unknown, noContact, says } = simulate(
    hub() + spoke('laptop', 2) + spoke('nas', 3, { AllowedIPs: '{{ all }}' }),
  )
  expect(unknown).toContainEqual(['laptop', 'nas'])
  expect(noContact).toEqual([])
  expect(says.map(({ status }) => status)).toContain('UNKNOWN')
})

test('a private key that was left out is assumed to be on the host', () => {
  const { noContact, assuming } = simulate(hub({ PrivateKey: 'REDACTED' }) + spoke('laptop', 2))
  expect(noContact).toEqual([])
  expect(assuming).toContain('The keys that are not filled in for hub are valid on the host.')
})

test('an unknown target is an error that suggests a host', () => {
  expect(() => simulate(star, 'laptpo')).toThrow('Unknown host "laptpo". Did you mean "laptop"?')
  expect(() => simulate(star, 'tunnel:laptop/nas')).toThrow('Unknown tunnel')
})

test('the map, the tree and the saved page have the hosts', () => {
  const snapshot = buildSnapshot(parseFixture(star))
  const [map] = buildClusterMaps(snapshot)
  expect(map!.sites.map(({ name, racks }) => [name, racks[0]!.nodes.map(node => node.name)])).toEqual([
    ['Hubs', ['hub']],
    ['Hosts', ['laptop', 'nas']],
    ['Only known as peers', ['phone']],
  ])
  expect(map!.links[0]).toEqual({
    between: ['Hubs', 'Hosts'],
    count: 2,
    tunnels: ['hub/laptop', 'hub/nas'],
    ends: [
      ['hub', 'laptop'],
      ['hub', 'nas'],
    ],
  })
  const [tree] = runToCompletion(buildClusterTree(snapshot, path => `file:///${path}`)).clusters
  expect(tree!.children[0]).toMatchObject({ kind: 'host', loseId: 'node:hub', children: [{ name: 'wg0.conf' }] })
  expect(runToCompletion(precomputeSimulations(snapshot, 1)).answers).toMatchObject([
    { lose: [], closing: '' },
    { lose: ['node:hub'], result: 'fails', closing: 'Without a tunnel: laptop, nas and phone.' },
  ])
})
