/** No first fix in the example of any rule separates two hosts or nodes that could reach each other. */

import { expect, test } from 'vitest'
import { canNodesCommunicate } from '../../server/src/core/analysis/network/coordinator-groups.ts'
import { noFailure } from '../../server/src/core/analysis/network/reachability.ts'
import { listFixes } from '../../server/src/core/findings/finding.ts'
import { buildStandaloneMesh } from '../../server/src/core/model/mesh/standalone-meshes.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { AnyRule } from '../../server/src/core/rules/rule.ts'
import { listHostPairs } from '../../server/src/core/simulation/mesh/mesh-contacts.ts'
import { getClusterAnalysisInput } from '../../server/src/core/simulation/scenario/cluster-projection.ts'
import { applyEdits, type TextEdit } from '../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { analyzeFixture, buildSnapshot } from '../support/check.ts'
import { exampleInterface, examplePeer } from '../support/example-mesh.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'

/** The contacts that a first fix is meant to end. */
const intendedLosses: readonly string[] = [
  'Remove peer db4 from all hosts, only after the node has left the ring: hosts 10.20.1.14/db1',
]

/** Lists the pairs of hosts that reach each other's tunnel addresses, and the pairs of nodes that have a route. */
function listContacts({ meshes, clusters }: Snapshot): readonly string[] {
  const hosts = meshes
    .flatMap(mesh => listHostPairs(buildStandaloneMesh('', [mesh])))
    .flatMap(({ a, b, contact }) => (contact.kind === 'connected' ? `hosts ${[a.name, b.name].sort().join('/')}` : []))

  const nodes = clusters.flatMap(cluster => {
    const { network, nodes: members } = getClusterAnalysisInput(cluster)
    return members.flatMap((a, i) =>
      members.flatMap((b, j) =>
        i < j && canNodesCommunicate({ network }, noFailure, i, j) ? `nodes ${a.name}/${b.name}` : [],
      ),
    )
  })
  return [...hosts, ...nodes]
}

function listLostContacts(fixture: Fixture, edits: readonly TextEdit[]): readonly string[] {
  const files = fixture.files.map(file => ({ ...file, text: applyEdits(file, edits) }))
  const remaining = listContacts(buildSnapshot({ ...fixture, files }))
  return listContacts(buildSnapshot(fixture)).filter(contact => !remaining.includes(contact))
}

const examples = (allRules as readonly AnyRule[]).flatMap(({ id, invalid, moreInvalid = [] }) =>
  [invalid, ...moreInvalid].flatMap((text, index) =>
    /#- mesh|\[(?:Interface|Peer)\]|wireguard/i.test(text) ? { id, index, text } : [],
  ),
)

function listLossesOfExample(id: string, text: string): readonly string[] {
  const fixture = parseFixture(text)
  return analyzeFixture(fixture)
    .findings.filter(({ rule }) => rule === id)
    .flatMap(finding => listFixes(finding).slice(0, 1))
    .flatMap(({ title, edits }) => listLostContacts(fixture, edits).map(contact => `${title}: ${contact}`))
}

test.each(examples)('example $index of $id', ({ id, text }) => {
  expect(listLossesOfExample(id, text).filter(loss => !intendedLosses.includes(loss))).toEqual([])
})

test('every intended loss occurs', () => {
  expect(examples.flatMap(({ id, text }) => listLossesOfExample(id, text))).toEqual(intendedLosses)
})

test('an edit that takes the traffic of two spokes away from their hub is noticed', () => {
  const spoke = (n: number, other: number): string =>
    `#- db${n}/wg0.conf\n${exampleInterface(n, { ListenPort: undefined })}${examplePeer(1, { AllowedIPs: '10.20.1.0/24' })}${examplePeer(other, { AllowedIPs: undefined, Endpoint: undefined })}`
  const fixture = parseFixture(`#- mesh: 3\n${spoke(2, 3)}${spoke(3, 2)}`)
  const file = fixture.files.find(({ path }) => path === 'db2/wg0.conf')!
  const span = { file, start: file.text.length, end: file.text.length }

  expect(listLostContacts(fixture, [{ span, newText: '\nAllowedIPs = 10.20.1.13/32\n' }])).toEqual(['hosts db2/db3'])
})
