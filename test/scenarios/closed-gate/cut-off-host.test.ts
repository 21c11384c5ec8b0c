/** A section without AllowedIPs looks like that of a laptop, but may have the key of a member that has no files. */
import { expect, test } from 'vitest'
import { listClusterFaults } from '../../../server/src/core/simulation/verdict/cluster-faults.ts'
import { buildSnapshot } from '../../support/check.ts'
import { createKey } from '../../support/file-editor.ts'
import { parseFixture } from '../../support/fixture.ts'

const status = `#- status.txt
Datacenter: dc1
===============
--  Address     Load   Tokens  Owns (effective)  Host ID                               Rack
${[1, 2, 3].map(n => `UN  10.20.1.1${n}  1 GiB  16      100.0%            00000000-0000-4000-8000-00000000000${n}  r${n}`).join('\n')}
`

function listFaults(edit: (text: string) => string) {
  const fixture = parseFixture(`#- cluster: 1x3\n#- mesh: 3\n${status}`)
  const files = fixture.files
    .filter(({ path }) => !/db[23]\//.test(path))
    .map(file => (file.path.endsWith('wg0.conf') ? { ...file, text: edit(file.text) } : file))
  const { clusters, faults } = buildSnapshot({ ...fixture, files })
  return listClusterFaults(clusters[0]!, faults.standing).map(({ rule, hosts }) => `${rule} ${hosts}`)
}

test('a mistake in a peer is a fault only if it may cut the host off from a member', () => {
  const addPeer = (findKey: (text: string) => string) =>
    listFaults(text => `${text}\n[Peer]\nPublicKey = ${findKey(text)}\n`)
  expect(addPeer(text => /^PublicKey = (.*)/m.exec(text)![1]!)).toContain('wireguard/peer-without-prefix db1')
  expect(addPeer(() => createKey('laptop'))).toEqual([])
})
