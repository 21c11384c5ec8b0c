/** A copied WireGuard file lists its new host as a peer, where it should list the original. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../../support/check.ts'
import { keys, listFixedLines, writeHost, writePeer, writeTunnel } from '../../../support/plain-hosts.ts'

/** Host db2 has the peers of db1. `changes` has other tunnels, by the number of their host. */
function findCopies(changes: Readonly<Record<number, string>>, otherFiles = '') {
  const tunnels = { 1: writeTunnel(1, [2, 3]), 2: writeTunnel(2, [2, 3]), 3: writeTunnel(3, [1, 2]), ...changes }
  const hosts = Object.entries(tunnels).map(([host, tunnel]) => writeHost(`db${host}`, Number(host), { tunnel }))
  return getFindings('identity/unfinished-copy', hosts.join('') + otherFiles)
}

describe('the original', () => {
  const inPlaceOf = (copy: number, original: number) =>
    `Host db${copy} lists itself as a peer in place of db${original}`

  test.each<[string, Record<number, string>, readonly string[]]>([
    ['is the missing peer', {}, [inPlaceOf(2, 1)]],
    [
      'is the missing peer with the same peers',
      { 1: writeTunnel(1, [2, 3, 4]), 4: writeTunnel(4, [2, 3]) },
      [inPlaceOf(2, 4)],
    ],
    ['does not list itself', { 4: writeTunnel(4, [2, 4]), 1: writeTunnel(1, [2, 3, 5]) }, [inPlaceOf(2, 1)]],
    ['is no host without a tunnel', { 4: '' }, [inPlaceOf(2, 1)]],
    ['is no copy', { 4: writeTunnel(4, [2, 3], 3) }, [inPlaceOf(2, 1), 'Host db4 still has the PrivateKey of db3']],
    [
      'is the host with the same key',
      { 2: writeTunnel(2, [2, 3], 1), 4: writeTunnel(4, [2, 3]) },
      ['Host db2 is still a copy of db1 in 2 places'],
    ],
    ['is not guessed among two', { 4: writeTunnel(4, [2, 3]) }, []],
    ['is no host that is listed too', { 2: writeTunnel(2, [1, 2, 3]) }, []],
    ['is no host that lacks the section', { 1: writeTunnel(1, [3]) }, []],
    [
      'is not sought for a wrong address in its own section',
      { 2: writeTunnel(2, [writePeer(2, { key: 1 }), 3]), 1: writeTunnel(1, [2, 3]) },
      [],
    ],
    [
      'is not sought for a section with the key of a third host',
      { 2: writeTunnel(2, [writePeer(2, { key: 3 }), 3]) },
      [],
    ],
    [
      'is not sought for a section with a network',
      { 2: writeTunnel(2, [writePeer(2).replace('/32', '/32, 10.9.0.0/24'), 3]) },
      [],
    ],
  ])('%s', (_, changes, headlines) => {
    expect(findCopies(changes).map(({ headline }) => headline)).toEqual(headlines)
  })

  test('is not sought on a host with two tunnels', () => {
    expect(findCopies({}, `#- db2/wg1.conf\n${writeTunnel(6, []).replace('10.8', '10.7')}`)).toEqual([])
  })
})

describe('the fix', () => {
  const action = 'List db1 as a peer in place of db2 itself'
  const [key, allowed] = [`PublicKey = ${keys[1]!.publicKey}`, 'AllowedIPs = 10.8.0.1/32']
  const endpoint = 'Endpoint = 198.51.100.1:51820'
  const third = (options: Parameters<typeof writePeer>[1]) => writeTunnel(3, [writePeer(1, options), 2])
  const fourth = (options: Parameters<typeof writePeer>[1]) => ({
    2: writeTunnel(2, [2, 3, 4]),
    4: writeTunnel(4, [writePeer(1, options), 2, 3]),
  })
  const dual = (tunnel: string) =>
    tunnel.replace(/(\d)\/24/, '$&, fd00::$1/64').replace(/(\d)\/32/g, '$&, fd00::$1/128')
  const second = (options: Parameters<typeof writePeer>[1]) => writeTunnel(2, [3, writePeer(2, options)])

  test.each<[string, Record<number, string>, readonly string[], string?]>([
    ['derives the key from the private key', { 3: third({ key: 5 }) }, [key, allowed, endpoint]],
    ['takes a hidden key from the other hosts', { 1: writeTunnel(1, [2, 3], 0) }, [key, allowed, endpoint]],
    [
      'takes no key that hosts disagree on',
      { 1: writeTunnel(1, [2, 3], 0), ...fourth({ key: 5 }) },
      ['PublicKey = <public-key-of-db1>', allowed, endpoint],
      'PublicKey',
    ],
    [
      'takes the endpoint from a host that has one',
      { 3: third({ endpoint: '' }), ...fourth({}) },
      [key, allowed, endpoint],
    ],
    [
      'takes a host name',
      { 3: third({ endpoint: 'db1.example.net:51820' }) },
      [key, allowed, 'Endpoint = db1.example.net:51820'],
    ],
    [
      'takes no private endpoint for a public one',
      { 1: writeTunnel(1, [2, 3]).replace('Port = 51820', 'Port = 4500'), 3: third({ endpoint: '192.168.0.1:4500' }) },
      [key, allowed, 'Endpoint = <address-of-db1>:4500'],
      'Endpoint',
    ],
    [
      'takes a private endpoint for a private one',
      { 2: second({ endpoint: '192.168.0.2:51820' }), 3: third({ endpoint: '192.168.0.1:51820' }) },
      [key, allowed, 'Endpoint = 192.168.0.1:51820'],
    ],
    ['keeps the other settings', { 2: `${second({ endpoint: '' })}PersistentKeepalive = 25\n` }, [key, allowed]],
    [
      'allows each address of the original',
      { 1: dual(writeTunnel(1, [2, 3])), 2: dual(writeTunnel(2, [2, 3])) },
      [key, `${allowed}, fd00::1/128`, endpoint],
    ],
    [
      'takes a section with a further address',
      { 2: writeTunnel(2, [writePeer(2).replace('/32', '/32, 10.9.0.2/32'), 3]) },
      [key, allowed, endpoint],
    ],
    ['renames the host in a comment', { 2: second({ name: 'db2' }) }, ['# db1', key, allowed, endpoint]],
    [
      'uses the name that other files have',
      { 2: second({ name: 'second' }), 3: third({ name: 'first' }) },
      ['# first', key, allowed, endpoint],
    ],
    [
      'keeps the rest of a comment',
      { 2: second({ name: 'The link to db2, over fiber' }), 3: third({ name: 'first' }) },
      ['# The link to db1, over fiber', key, allowed, endpoint],
    ],
    [
      'leaves the comments of other sections alone',
      { 2: `# db2\n${writeTunnel(2, [2, writePeer(3, { name: 'beside db2' })])}` },
      [key, allowed, endpoint],
    ],
  ])('%s', (_, changes, lines, unknown) => {
    const [copy] = findCopies(changes)
    expect(copy!.help).toBe(unknown ? `${action}. No file has the ${unknown} of db1, so you must fill that in` : action)
    expect(listFixedLines(listFixes(copy!)[0])).toEqual(lines.map(line => `db2: ${line}`))
  })
})
