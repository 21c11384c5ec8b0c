/** Tests that a review sees a mesh by host, and says how to apply an edit of its tunnels. */

import { describe, expect, test } from 'vitest'
import { groupBy } from '../../../server/src/core/collections/group-by.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { derivePublicKey } from '../../../server/src/core/syntax/wireguard/keys.ts'
import { reviewFixture, reviewReplacement } from './review-fixture.ts'

interface Host {
  readonly name: string
  readonly address: string
  readonly endpoint: string
  readonly secret: string
}

const createHost = (name: string, number: number): Host => ({
  name,
  address: `10.20.1.1${number}`,
  endpoint: `192.0.2.${number}:51820`,
  secret: `foretellExampleKeyOfDb${number}///////////////////A=`,
})
const hosts = [1, 2, 3, 4].map(number => createHost(`db${number}`, number))
const [db1, db2, db3, db4] = hosts as [Host, Host, Host, Host]
const web = createHost('web1', 7)
const rekeyed = { ...db1, secret: createHost('', 9).secret }
const moved = { ...db1, endpoint: '203.0.113.77:51820' }

const formatPeer = ({ name, address, endpoint, secret }: Host): string =>
  `\n# ${name}\n[Peer]\nPublicKey = ${derivePublicKey(secret)}\nAllowedIPs = ${address}/32\nEndpoint = ${endpoint}\nPersistentKeepalive = 25\n`

function formatFile(host: Host, all: readonly Host[], hasKey: boolean): string {
  const key = hasKey ? `PrivateKey = ${host.secret}` : 'PostUp = wg set %i private-key /etc/wireguard/wg0.key'
  const peers = all.filter(({ name }) => name !== host.name).map(formatPeer)
  return `#- dc1/${host.name}/wg0.conf\n[Interface]\n${key}\nAddress = ${host.address}/24\nListenPort = 51820\nMTU = 1420\n${peers.join('')}`
}

const formatMesh = (all: readonly Host[], hasKey = true, files = all): string =>
  files.map(host => formatFile(host, all, hasKey)).join('')

/** Reviews an edit of four nodes in a full mesh. */
const review = (edit: string, hasKey = true) =>
  reviewFixture(`#- cluster: 1x4\n${formatMesh(hosts, hasKey)}#- edit\n${edit}`)
const replaceFirst = (host: Host): readonly Host[] => [host, db2, db3, db4]

/** Returns the fix of the finding, with the new text of each file that it edits. */
function applyFix({ report }: ReturnType<typeof review>, rule: string) {
  const fixes = report.added.filter(finding => finding.rule === rule).flatMap(finding => listFixes(finding))
  expect(fixes).toHaveLength(1)
  const { title, safe, edits } = fixes[0]!
  const texts = [...groupBy(edits, ({ span }) => span.file)].map(
    ([file, own]) => `#- ${file.path}\n${applyEdits(file, own).trimEnd()}\n`,
  )
  return { title, safe, text: texts.join('') }
}

describe('a new key', () => {
  test.each([true, false])('is one change with its plan (private keys in the files: %s)', hasKey => {
    const { changes, findings, text, report } = review(formatMesh(replaceFirst(rekeyed), hasKey), hasKey)
    expect(changes).toEqual(['wireguard wg0 PublicKey of db1'])
    expect(findings).toEqual(['info tunnel-rekeyed'])
    expect(text).toContain('`foretell plan rotate-key --node db1`')
    expect(report.touched.notAnalyzed).toEqual([])
  })

  test('in one peer is carried to the others, and not reverted to that of the majority', () => {
    const result = review(formatMesh(replaceFirst(rekeyed), false, [db2]), false)
    expect(result.text).toContain('Hosts db3 and db4 still have the old public key of db1')
    expect(result.report.added.map(({ rule }) => rule)).not.toContain('mesh/wrong-public-key')
    expect(applyFix(result, 'change/tunnel-rekeyed')).toMatchObject({
      safe: false,
      text: formatMesh(replaceFirst(rekeyed), false, [db3, db4]),
    })
  })

  test('in the file of the host is carried to all peers', () => {
    const result = review(formatFile(rekeyed, hosts, true))
    expect(result.text).toContain('First put the new key into the files of db2, db3 and db4')
    expect(applyFix(result, 'mesh/wrong-public-key')).toMatchObject({
      safe: false,
      text: formatMesh(replaceFirst(rekeyed), true, [db2, db3, db4]),
    })
  })

  const key = derivePublicKey(db1.secret)!
  test.each([
    ['a typo', `AA${key.slice(2)}`, false],
    ['the key of another host', derivePublicKey(db2.secret)!, false],
    ['a key that its private key contradicts', derivePublicKey(rekeyed.secret)!, true],
  ])('is not %s', (_, wrong, hasKey) => {
    const { findings } = review(formatFile(db2, hosts, hasKey).replace(key, wrong), hasKey)
    expect(findings.filter(finding => finding.includes('rekeyed'))).toEqual([])
  })
})

describe('a new endpoint', () => {
  test('is one change with its steps', () => {
    const { changes, findings, text } = review(formatMesh(replaceFirst(moved)))
    expect(changes).toEqual(['wireguard wg0 Endpoint of db1'])
    expect(findings).toEqual([])
    expect(text).toContain('Host db1 moves from endpoint 192.0.2.1:51820 to 203.0.113.77:51820.')
    expect(text).toContain('hosts db2, db3 and db4. Reload with `wg syncconf wg0 <(wg-quick strip wg0)`.')
  })

  test.each([
    ['warning', [db2, db3], [db4]],
    ['info', [db2], [db3, db4]],
  ])('gets a %s with a fix for the files that it misses', (severity, edited, missed) => {
    const result = review(formatMesh(replaceFirst(moved), true, edited))
    expect(result.findings).toEqual([`${severity} tunnel-moved`])
    expect(applyFix(result, 'change/tunnel-moved')).toMatchObject({
      safe: false,
      text: formatMesh(replaceFirst(moved), true, missed),
    })
  })

  test('on the local network is no move', () => {
    const local = replaceFirst({ ...db1, endpoint: '192.168.1.5:51820' })
    expect(review(formatMesh(local, true, [db2, db3])).findings).toEqual([])
  })

  test('with a new key is still one change', () => {
    const { changes, text } = review(formatMesh(replaceFirst({ ...moved, secret: rekeyed.secret })))
    expect(changes).toHaveLength(1)
    expect(text).toContain('Host db1 gets a new WireGuard key and moves from endpoint')
  })
})

describe('a node with a new address', () => {
  const readdressed = { ...db4, address: '10.20.1.24' }
  const edit = (host: Host) =>
    `${formatMesh([db1, db2, db3, host])}#- dc1/db4/cassandra.yaml (patch)\nlisten_address: ${host.address}\nrpc_address: ${host.address}\n`

  test('is one change of the mesh, with its plan', () => {
    const { changes, text } = review(edit(readdressed))
    expect(changes.filter(change => change.startsWith('wireguard'))).toHaveLength(1)
    expect(text).toContain('`foretell plan change-address --node db4 --to 10.20.1.24`')
  })

  test('and a replace option is a new machine, whose key needs no rotation', () => {
    const option = `#- dc1/db4/jvm-server.options\n-Dcassandra.replace_address_first_boot=${db4.address}\n`
    const { text } = review(edit({ ...readdressed, secret: rekeyed.secret }) + option)
    expect(text).toContain('Host db4 takes the place of the dead machine in the mesh.')
    expect(text).toMatch(/Deploy the edit to hosts db1, db2 and db3\..*\nStart the tunnel on host db4/)
    expect(text).not.toMatch(/rotate-key|change-address/)
  })
})

describe('a new host', () => {
  test('is one change, and its file is analyzed', () => {
    const { changes, text, report } = review(formatMesh([...hosts, web]))
    expect(changes).toEqual(['wireguard wg0 peer web1'])
    expect(text).toContain('Start the tunnel on host web1')
    expect(text).not.toContain('ip route')
    expect(report.touched.notAnalyzed).toEqual([])
  })

  test('that is a node needs its handshakes before Cassandra starts', () => {
    const condition = 'handshake with each peer before Cassandra starts'
    expect(review(`#- cluster: 1x5\n${formatMesh([...hosts, createHost('db5', 5)])}`).text).toContain(condition)
    expect(review(formatMesh([...hosts, web])).text).not.toContain(condition)
  })

  test('names the files that do not list it', () => {
    const { text } = review(formatMesh([...hosts, web], true, [db1, db2, db3, web]))
    expect(text).toContain('Host web1 is added to the mesh. The edit misses the file of db4.')
  })

  test('outside the tunnel network needs a route', () => {
    const { text } = review(formatMesh([...hosts, { ...web, address: '10.30.0.7' }]))
    expect(text).toContain('`ip route replace 10.30.0.7 dev wg0` on hosts db1, db2, db3 and db4')
  })
})

describe('a retired host', () => {
  const remaining = [db1, db2, db3]

  test('loses its tunnels after it has left the ring', () => {
    const { changes, text, report } = review(`#- removed: dc1/db4\n${formatMesh(remaining)}`)
    expect(changes).toEqual(['wireguard wg0 peer db4', 'node-removed db4'])
    expect(text).toMatch(/Host db4 is removed from the mesh\.\nWait until db4 has left the ring.*\nDeploy/)
    expect(report.touched.notAnalyzed).toEqual([])
  })

  test.each([true, false])('is removed from all hosts by one fix (private keys in the files: %s)', hasKey => {
    expect(applyFix(review('#- removed: dc1/db4\n', hasKey), 'change/route-removed')).toEqual({
      title: 'Remove peer db4 from all hosts, only after the node has left the ring',
      safe: false,
      text: formatMesh(remaining, hasKey),
    })
  })

  test('has no such fix where that would delete the last copy of a preshared key', () => {
    const shared = `PresharedKey = ${createHost('', 8).secret}\n`
    const mesh = formatMesh(hosts).replaceAll('# db4\n[Peer]\n', `$&${shared}`)
    const { report } = reviewFixture(`#- cluster: 1x4\n${mesh}#- edit\n#- removed: dc1/db4\n`)
    const findings = report.added.filter(({ rule }) => rule === 'change/route-removed')
    expect(findings).not.toEqual([])
    expect(findings.flatMap(finding => listFixes(finding))).toEqual([])
  })

  test('is not a node that only loses its WireGuard file', () => {
    const { changes, findings, report } = review('#- removed: dc1/db4/wg0.conf\n')
    expect([...changes, ...findings]).toEqual([])
    expect(report.touched.notAnalyzed).not.toEqual([])
  })
})

describe('an edit of a tunnel', () => {
  const addRange = (range: string, file = formatFile(db1, hosts, true)) => file.replace('1.12/32', `1.12/32, ${range}`)
  const withTable = (table: string) =>
    formatFile(db1, hosts, true).replace('MTU', `Table = ${table}\nMTU`).replace('11/24', '11/32')

  test.each([
    [
      addRange('10.40.0.0/16'),
      'A reload adds no routes, so also run `ip route replace 10.40.0.0/16 dev wg0` on host db1',
    ],
    [addRange('0.0.0.0/0'), 'A reload is not enough, so run `systemctl restart wg-quick@wg0`'],
    [formatFile(db1, hosts, true).replace('1420', '1400'), 'run `ip link set dev wg0 mtu 1400`'],
    [formatFile(db1, hosts, true).replace('Keepalive = 25', 'Keepalive = 20'), 'Reload with `wg syncconf'],
  ])('says how to apply it (%#)', (edit, step) => {
    expect(
      review(edit)
        .report.changes.flatMap(({ steps }) => steps)
        .join('\n'),
    ).toContain(step)
  })

  test.each([
    ['77', '`ip route replace 10.40.0.0/16 dev wg0 table 77`'],
    ['off', 'add the routing for 10.40.0.0/16 on host db1'],
  ])('follows Table = %s', (table, step) => {
    const base = `#- cluster: 1x4\n${formatMesh(hosts)}${withTable(table)}`
    const { report } = reviewFixture(`${base}#- edit\n${addRange('10.40.0.0/16', withTable(table))}`)
    expect(report.changes[0]!.steps).toEqual([expect.stringContaining('Reload'), expect.stringContaining(step)])
  })

  test('needs no route inside the tunnel network', () => {
    expect(review(addRange('10.20.1.99/32')).text).not.toContain('ip route')
  })

  test('is seen in a playbook that reads its keys at run time', () => {
    const formatHost = (name: string, number: number) => `#- host_vars/${name}.yml
wireguard_addresses: [10.77.0.${number}/24]
wireguard_endpoint: 192.0.2.${number}
wireguard_allowed_ips: "10.77.0.${number}/32, 10.8.${number}.0/24"
`
    const files = `#- site.yml\n- hosts: vpn\n  roles: [githubixx.ansible_role_wireguard]\n#- hosts.ini\n[vpn]\nleft\nright\n${formatHost('left', 1)}${formatHost('right', 2)}`
    const { changes, text } = reviewReplacement(files, ['10.8.2.0/24', '10.9.2.0/24'])
    expect(changes).toEqual(['wireguard left wg0 AllowedIPs of right'])
    expect(text).toContain('`ip route replace 10.9.2.0/24 dev wg0` on host left')
    expect(text).toContain('`ip route del 10.8.2.0/24 dev wg0` on host left')
  })
})
