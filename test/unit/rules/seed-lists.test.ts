/** Which seeds the rules advise, and what their fixes write. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { listenOn, listFixedLines, saveStatus, writeHost } from '../../support/plain-hosts.ts'

const expand = (text: string): string => text.replace(/(?<![\w.:])\d(?![\w.])/g, '10.8.0.$&')

/** Host n is db<n> in a rack of its own. In a seed list, the digit n stands for its address. */
function writeLists(lists: string, racks = 'abcdef'): string {
  const write = (seeds: string, index: number) =>
    writeHost(`db${index + 1}`, index + 1, { seeds: expand(seeds), place: `porto ${racks[index]}` })
  return lists.split(' ').map(write).join('')
}

/** Returns the first sentence of the help, the rewritten lists and the caution of each finding, with digits for the addresses. */
const listAdvice = (rule: string, text: string): readonly string[] =>
  getFindings(rule, text).map(({ help, fixes }) => {
    const [fix] = listFixes({ fixes })
    expect(fix?.safe).not.toBe(true)
    const lists = listFixedLines(fix).map(line => line.replace(': - seeds: ', '=').replaceAll('"', ''))
    return `${help.split('. ')[0]}: ${lists.join(' ')}${fix?.caution ? ` (${fix.caution})` : ''}`.replaceAll(
      '10.8.0.',
      '',
    )
  })

const replacing = (host: string) => `#- ${host}/jvm-server.options\n-Dcassandra.replace_address_first_boot=10.8.0.9\n`
const configure = (text: string) => `#- foretell.yaml\n${text}\n`
const withNames = (text: string) =>
  text.replace(/listen_address: 10\.8\.0\.(\d)/g, '$&\nbroadcast_address: db$1.example.net')

describe('lists that differ', () => {
  const likeDb1 = 'Use the seed list of node db1'

  test.each<[string, string, ...string[]]>([
    ['an order, an empty entry and the default port are no difference', writeLists('1,2 2,1, 1:7000,2')],
    ['the order of other hosts is no difference', writeLists('1,a.net,b.net 1,B.net,a.net 1,a.net,b.net')],
    [
      'a name and an address of one node are no difference',
      withNames(writeLists('1,2 db1.example.net:7000,2 1,db2.example.net')),
    ],
    ['a missing seed is added', writeLists('1,2 1,2 1'), `${likeDb1}: db3=1,2`],
    ['to drop a seed is a guess', writeLists('1,2 1,2 1,2 1,3'), `${likeDb1}: db4=1,2 (guess)`],
    ['to drop an unknown seed is a guess', writeLists('1,2 1,2 1,a.net'), `${likeDb1}: db3=1,2 (guess)`],
    ['another spelling drops no seed', writeLists('1,2 1,2 1:7000'), `${likeDb1}: db3=1,2`],
    ['a wrong port is left to its own rule', writeLists('1,2 1,2 1,2:7001')],
    ['localhost is another seed on each host', writeLists('1,2 1,localhost 1,2'), `${likeDb1}: db2=1,2`],
    ['so is a loopback address', writeLists('1,2 1,127.0.0.1 1,2'), `${likeDb1}: db2=1,2`],
    [
      'a list of one seed is no model',
      writeLists('1 1 1,2'),
      'Use only 1 and 2 as seeds on all nodes: db1=1,2 db2=1,2',
    ],
    [
      'a seed is not kept in a second spelling',
      writeLists('1:7000 1:7000 1,2'),
      'Use only 1 and 2 as seeds on all nodes: db1=1,2 db2=1,2',
    ],
    [
      'a seed that most lists name is kept',
      writeLists('1,2 1,2 1,3,4 2,3 1,2,3'),
      ...Array(3).fill('Use only 1, 2 and 3 as seeds on all nodes: db1=1,2,3 db2=1,2,3 db3=1,2,3 db4=1,2,3 (guess)'),
    ],
    [
      'a seed that half of the lists name is not kept',
      writeLists('1,2 1,2 1,2,4 1,2,4'),
      `${likeDb1}: db3=1,2 db4=1,2 (guess)`,
    ],
    ['beside unknown hosts, a fix may add seeds', writeLists('1,a.net 1,a.net 1'), `${likeDb1}: db3=1,a.net`],
    ['beside unknown hosts, no fix drops one', writeLists('1 1 1,a.net'), `${likeDb1}: `],
    [
      'beside unknown hosts, the help keeps what most lists name',
      writeLists('1,2 1,2 1,a.net a.net 2,a.net'),
      ...Array(3).fill('Use one seed list on all nodes, and keep a.net in it: '),
    ],
    ['a new node may have its own list', writeLists('1,2 1,2 1') + configure('nodes: { db3: { state: new } }')],
    ['so may a joining node', writeLists('1,2 1,2 1') + configure('nodes: { db3: { state: joining } }')],
    [
      'a node that replaces another becomes no seed',
      writeLists('1 1 1 1,2') + replacing('db2'),
      'Use only 1 and 3 as seeds on all nodes: db1=1,3 db2=1,3 db3=1,3 db4=1,3 (guess)',
    ],
    [
      'the list of a new node is left alone, and it becomes no seed',
      writeLists('1 1 1 1,2') + configure('nodes: { db2: { state: new } }'),
      'Use only 1 and 3 as seeds on all nodes: db1=1,3 db3=1,3 db4=1,3 (guess)',
    ],
    [
      'a seed keeps its most frequent host name',
      withNames(writeLists('db1.example.net db1.example.net DB1.example.net,db2.example.net')),
      'Use only db1.example.net and db2.example.net as seeds on all nodes: db1=db1.example.net,db2.example.net db2=db1.example.net,db2.example.net db3=db1.example.net,db2.example.net',
    ],
    [
      'localhost is no name of a seed',
      writeLists('localhost,2 1 1'),
      'Use only 1 and 2 as seeds on all nodes: db1=1,2 db2=1,2 db3=1,2',
    ],
    [
      'a node that only lists itself is taken out',
      writeLists('1,2 1,2 1,2,3'),
      'Take db3 out of its own seed list: db3=1,2 (guess)',
    ],
    [
      'unless one seed would be left',
      writeLists('1 1 1,3'),
      'Use only 1 and 2 as seeds on all nodes: db1=1,2 db2=1,2 db3=1,2 (guess)',
    ],
  ])('%s', (_, text, ...advice) => {
    expect(listAdvice('seeds/lists-differ', text)).toEqual(advice)
  })

  test('the detail names the missing and the extra seeds in order', () => {
    const [{ detail } = {}] = getFindings('seeds/lists-differ', writeLists('2,1,3 2,1,3 3,b.net,a.net'))
    expect(detail).toBe(expand('Seeds 1 and 2 are missing. Seeds a.net and b.net are extra.'))
  })
})

test.each<[string, string, string, string]>([
  [
    'two seeds in two racks stay',
    'every-node-a-seed',
    writeLists('1,2,3,4 '.repeat(4).trim(), 'aabb'),
    'Keep only 1 and 3 in every seed list: db1=1,3 db2=1,3 db3=1,3 db4=1,3 (guess)',
  ],
  [
    'a datacenter of two nodes keeps one seed',
    'every-node-a-seed',
    writeLists('1,2,3,4 '.repeat(4).trim(), 'abcd').replace(/porto(?=\nrack=[cd])/g, 'faro'),
    'Keep only 1 and 3 in every seed list: db1=1,3 db2=1,3 db3=1,3 db4=1,3 (guess)',
  ],
  [
    'no seeds are chosen without datacenters',
    'every-node-a-seed',
    [1, 2, 3, 4].map(host => writeHost(`db${host}`, host, { seeds: expand('1,2,3,4') })).join(''),
    'Take at least one node of each datacenter out of every seed list: ',
  ],
  [
    'the seed that fewer lists name is replaced',
    'seeds-share-a-rack',
    writeLists('1,2 1,2 2', 'aab') + configure('rules: { seeds/lists-differ: off }'),
    'Replace 1 with 3 in every seed list: db1=3,2 db2=3,2 (guess)',
  ],
  [
    'a node that replaces another is not added',
    'too-few',
    writeLists('1 1 1') + replacing('db2'),
    'Add node db3 to every seed list: db1=1,3 db2=1,3 db3=1,3',
  ],
  [
    'a node that is still joining is not added',
    'too-few',
    writeLists('1 1 1 1') + saveStatus('UN', 'UJ', 'UN', 'UN'),
    'Add node db3 to every seed list: db1=1,3 db2=1,3 db3=1,3 db4=1,3',
  ],
  [
    'a node without a known address is not added',
    'too-few',
    writeLists('1 1 1').replace(listenOn('10.8.0.2'), 'listen_interface: eth0\n'),
    'Add node db3 to every seed list: db1=1,3 db2=1,3 db3=1,3',
  ],
  [
    'a node is added if all are new',
    'too-few',
    writeLists('1 1 1') + configure('nodes: { db1: { state: new }, db2: { state: new }, db3: { state: new } }'),
    'Add node db2 to every seed list: db1=1,2 db2=1,2 db3=1,2',
  ],
])('%s', (_, rule, text, advice) => {
  expect(listAdvice(`seeds/${rule}`, text)).toEqual([advice])
})

test('a seed is not added to a list that has it in another spelling', () => {
  const faro = [3, 4].map(host => writeHost(`db${host}`, listenOn(`10.8.0.${host}`), { place: 'faro a' }))
  expect(listAdvice('seeds/datacenter-without-seed', writeLists('1,3:7000 1') + faro.join(''))).toEqual([
    'Add node db3 to every seed list: db2=1,3 db3=1,3 db4=1,3',
  ])
})
