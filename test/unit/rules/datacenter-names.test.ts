/** A datacenter without nodes in a replication map is a slip, or a site whose files are yet to come. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { createKeyspace, listHelps, patchNodes, simple, topology, tryFirstFix, writeSeeds } from './first-fix.ts'

const rule = 'replication/unknown-datacenter'
const locate = (datacenter: string, folder = '*/*') =>
  `#- ${folder}/cassandra-rackdc.properties\ndc=${datacenter}\nrack=r1\n`
const schema = (...maps: string[]) =>
  `#- schema.cql\n${maps.map((map, i) => createKeyspace(`${topology}, ${map}`, `shop${i}`)).join('')}`
const correct = (name: string) => `If you meant "${name}", correct the name`
const addFirst = (name: string) => `Add the datacenter first, or correct the name if you meant "${name}"`
const noGuess = 'Correct or remove the name, or add the datacenter first'

describe('beside the only datacenter', () => {
  test.each([
    ['dc1', 'lisbon', true],
    ['datacenter1', 'dc1', true],
    ['Lisbon', 'lisbon', true],
    ['lis', 'lisbon', true],
    ['li', 'lisbon', false],
    ['dc2', 'dc1', false],
    ['oslo', 'lisbon', false],
  ])('%s is a slip for %s: %s', (written, real, isSlip) => {
    const fixture = `#- cassandra: 5.0\n#- cluster: 1x2\n${locate(real)}${schema(`'${written}': 2`)}`
    expect(listHelps(rule, fixture)).toEqual([isSlip ? correct(real) : addFirst(real)])
    expect(tryFirstFix(rule, fixture)?.caution).toBe(isSlip ? undefined : 'guess')
  })
})

describe('where another keyspace spells the datacenters correctly', () => {
  const cluster = `#- cassandra: 5.0\n#- cluster: 2x1\n${locate('lisbon', 'dc1/*')}${locate('oslo', 'dc2/*')}`

  test.each([
    ['a slip is still corrected', "'lisbonn': 1", correct('lisbon')],
    ['a map with only another name means another site', "'lisbon-2': 1", noGuess],
    ['a name beside a right one may mean the missing datacenter', "'lisbon': 1, 'bergen': 1", addFirst('oslo')],
    ['a name that resembles none gets no suggestion', "'bergen': 1", noGuess],
  ])('%s', (_, map, help) => {
    const helps = listHelps(rule, cluster + schema("'lisbon': 1, 'oslo': 1", map))
    expect(helps.map(text => text.split('. ')[0])).toEqual([help])
  })
})

describe('where the seeds are the names of the folders', () => {
  const named = `#- cluster: 1x2\n${locate('lisbon')}${patchNodes(writeSeeds('db1,db2'))}`
  const withOslo = schema("'lisbon': 2, 'oslo': 2")
  const unseen = 'No host in your files is in datacenter "oslo"'
  const list = (fixture: string) =>
    getFindings(rule, fixture)
      .filter(({ severity }) => severity === 'info')
      .map(({ headline }) => headline)

  test.each([
    ['a further datacenter', named + withOslo],
    ['the only datacenter of the map', named + schema("'oslo': 2")],
  ])('%s without hosts gets an info', (_, fixture) => {
    expect(list(fixture)).toEqual([unseen])
  })

  test.each([
    ['it gets no replicas', named + schema("'lisbon': 2, 'oslo': 0")],
    ['it is a near miss', named + schema("'lisbonn': 2")],
    ['the keyspace has SimpleStrategy', `${named}#- schema.cql\n${createKeyspace(simple(2))}`],
    ['a host may be in it', named + locate('{{ dc }}', 'dc1/db2') + withOslo],
    ['a seed may be in it', named + patchNodes(writeSeeds('db1,oslo1')) + withOslo],
    ['foretell.yaml counts its nodes', `${named}${withOslo}#- foretell.yaml\ndatacenters: { oslo: { nodes: 2 } }`],
  ])('a datacenter gets none if %s', (_, fixture) => {
    expect(list(fixture)).toEqual([])
  })
})
