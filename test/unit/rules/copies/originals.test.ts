/** Which of the hosts that share an address or a key is named as the original. */

import { describe, expect, test } from 'vitest'
import { getFindings } from '../../../support/check.ts'
import { listenOn, writeHost, writeKeyspace, writePeer, writeTunnel } from '../../../support/plain-hosts.ts'

/** Names each original, with a question mark if the help says that it may be the copy instead. */
function listOriginals(hosts: readonly string[]): readonly string[] {
  const names = getFindings('identity/unfinished-copy', hosts.join('')).map(
    ({ headline, help }) => `${/ of (\S+)/.exec(headline)![1]}${help.includes('is the original') ? '?' : ''}`,
  )
  return [...new Set(names)]
}

const own = listenOn('10.8.0.1')
const trees = ['ash', 'elm', 'oak']
const copy = (names: readonly string[], lines = own, seeds = '10.8.0.1') =>
  names.map(name => writeHost(name, lines, { seeds }))
const place = (places: Readonly<Record<string, string>>) =>
  Object.entries(places).map(([name, place]) => writeHost(name, 1, { place }))
const longComment = `# ${'text '.repeat(2000)}\n`

test.each<[string, readonly string[], string]>([
  ['the alphabet is a guess', copy(trees), 'ash?'],
  ['the first rack is a guess', place({ ash: 'porto r2', elm: 'porto r3', oak: 'porto r1' }), 'oak?'],
  ['the lowest number outranks the racks', place({ db10: 'porto r1', db2: 'porto r3', db3: 'porto r2' }), 'db2'],
  ['a last letter counts as a number', copy(['db-a', 'db-b', 'db-c']), 'db-a'],
  ['a number in only some names is a guess', copy(['db1', 'elm', 'oak']), 'db1?'],
  ['a number in the domain is none', copy(trees.map(name => `${name}.site1.net`)), 'ash.site1.net?'],
  [
    'an edited line marks a copy',
    [writeHost('ash', listenOn('10.8.0.1', '10.8.0.2')), ...copy(['elm', 'oak'])],
    'elm?',
  ],
  ['a comment has the name', copy(['Ash', 'Elm', 'Oak'], `# Written for OAK.\n${own}`), 'Oak'],
  ['a seed has the name of another host', copy(trees, own, '10.8.0.1,oak'), 'ash?'],
  ['a word in a long file may be no name', copy(trees, `${longComment}# oak\n${own}`), 'ash?'],
  ['a numbered name counts in a long file', copy(['db1', 'db2', 'db3'], `${longComment}# db3\n${own}`), 'db3'],
  ['the address outranks a comment', copy(trees, `# Like ash.\n${listenOn('oak.example.net')}`), 'oak'],
  ['a folder is named after the address', copy(['10.8.0.0', '10.8.0.1', '10.8.0.2']), '10.8.0.1'],
  [
    'the folder agrees with the datacenter',
    [...place({ 'faro/ash': 'porto r1', 'porto/oak': 'porto r2' }), writeKeyspace("'faro': 1, 'porto': 1")],
    'oak',
  ],
  [
    'the datacenter is the first of the keyspace',
    [...place({ ash: 'faro r1', oak: 'porto r1' }), writeKeyspace("'porto': 1, 'faro': 1")],
    'oak',
  ],
  [
    'a neighbor in the subnet has the datacenter',
    [
      ...place({ ash: 'faro r1', oak: 'porto r1' }),
      writeHost('elm', 2, { place: 'porto r2' }),
      writeKeyspace("'faro': 1, 'porto': 1"),
    ],
    'oak',
  ],
])('%s', (_, hosts, original) => {
  expect(listOriginals(hosts)).toEqual([original])
})

describe('in a mesh', () => {
  const withTunnel = (name: string, host: number, peers: readonly (number | string)[], key = host) =>
    writeHost(name, host, { tunnel: writeTunnel(host, peers, key) })
  const twins = (key: number) => [withTunnel('ash', 1, [3], key), withTunnel('oak', 1, [3], key)]

  test.each<[string, readonly string[], string]>([
    [
      'the peers have its key',
      [withTunnel('ash', 1, [3], 2), withTunnel('oak', 1, [3]), withTunnel('elm', 3, [1])],
      'oak',
    ],
    [
      'a hidden key contradicts no peer',
      [withTunnel('ash', 1, [3], 0), withTunnel('oak', 1, [3]), withTunnel('elm', 3, [1])],
      'ash?',
    ],
    ['a peer has its name', [...twins(0), withTunnel('elm', 3, [writePeer(1, { name: 'OAK.example.net' })])], 'oak'],
    ['a peer has the name of the copy', [...twins(0), withTunnel('elm', 3, [1, writePeer(2, { name: 'ash' })])], 'oak'],
    [
      'a name of two hosts names neither',
      [
        withTunnel('ash', 1, [3], 0),
        withTunnel('oak', 1, [3], 0),
        withTunnel('old/oak', 3, [writePeer(1, { name: 'oak' })]),
      ],
      'ash?',
    ],
    [
      'the copy lists itself',
      [withTunnel('ash', 1, [1, 3]), withTunnel('oak', 1, [3]), withTunnel('elm', 3, [1])],
      'oak',
    ],
    [
      'a copy is no original',
      [withTunnel('db1', 1, [3], 0), withTunnel('db2', 1, [3], 2), withTunnel('db3', 3, [1], 2)],
      'db1',
    ],
  ])('%s', (_, hosts, original) => {
    expect(listOriginals(hosts)).toEqual([original])
  })
})

test.each([
  ['oak', 'ash'],
  ['ash', 'oak'],
])('in an inventory, %s owns an address that %s has on a later line', (owner, copied) => {
  const template = writeHost('templates', 'listen_address: {{ ip }}\n').replace('.yaml', '.yaml.j2')
  const inventory = `[cassandra]\n${owner} ip=10.8.0.1\n${copied} ip=10.8.0.1\nelm ip=10.8.0.3\nfir ip=10.8.0.3\n`

  expect(getFindings('identity/duplicate-address', `${template}#- hosts.ini\n${inventory}`)).toMatchObject([
    {
      headline: `Node ${copied} has the same address as node ${owner} (10.8.0.1)`,
      help: `Give ${copied} its own address`,
      span: { start: inventory.lastIndexOf('10.8.0.1') },
      related: expect.arrayContaining([expect.objectContaining({ message: `address of node ${owner}` })]),
    },
    { headline: 'Node fir has the same address as node elm (10.8.0.3)' },
  ])
})
