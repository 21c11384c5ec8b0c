/** The [Peer] section that a fix adds has a placeholder for each value that no file shows. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../../support/check.ts'
import { keys, listFixedLines, writeHost, writePeer, writeTunnel } from '../../../support/plain-hosts.ts'

const writeMesh = (...tunnels: readonly string[]) =>
  tunnels.map((tunnel, index) => writeHost(`db${index + 1}`, index + 1, { tunnel })).join('')

const [key, allowed] = [`PublicKey = ${keys[2]!.publicKey}`, 'AllowedIPs = 10.8.0.2/32']
const [endpoint, preshared] = ['Endpoint = <address-of-db2>:51820', 'PresharedKey = <preshared-key-of-db2>']
const withPreshared = (lines = '') =>
  writeTunnel(2, [3, `${writePeer(1)}PresharedKey = ${keys[6]!.privateKey}\n${lines}`])

// No host lists db2. A row has its file, and the section that db1 gets.
test.each<[string, string, readonly string[]]>([
  ['a hidden private key', writeTunnel(2, [1, 3], 0), ['PublicKey = <public-key-of-db2>', allowed, endpoint]],
  ['a preshared key', withPreshared(), [key, allowed, endpoint, preshared]],
  ['a keepalive, so that it dials in', withPreshared('PersistentKeepalive = 25\n'), [key, allowed, preshared]],
  ['no port', withPreshared().replace(/ListenPort.*\n/, ''), [key, allowed, preshared]],
])('the section for a host with %s', (_, tunnel, lines) => {
  const [finding] = getFindings('mesh/one-sided-peer', writeMesh(writeTunnel(1, [3]), tunnel, writeTunnel(3, [1])))
  const settings = listFixedLines(listFixes(finding!)[0]).filter(line => /^db1: \w*(Key|IPs|Endpoint) /.test(line))
  expect(settings.toSorted()).toEqual(lines.map(line => `db1: ${line}`).sort())
})

test.each([
  ['<address-of-db2>:51820', 1],
  ['<set-by-the-installer>:51820', 0],
  ['db2.example.net:51820', 0],
])('the endpoint %s is reported as unfilled %i times', (value, count) => {
  const mesh = writeMesh(writeTunnel(1, [writePeer(2, { endpoint: value })]), writeTunnel(2, [1]))
  expect(getFindings('wireguard/unfilled-values', mesh)).toHaveLength(count)
})
