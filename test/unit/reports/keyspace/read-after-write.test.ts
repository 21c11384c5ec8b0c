/** Tests the read-after-write claims of the keyspace hover against a search over all replica sets. */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { renderKeyspaceDetails } from '../../../../server/src/core/reports/keyspace/level-tables.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { shareOfRuns } from '../../../support/test-size.ts'

/** Each replica is represented by the name of its datacenter, and each set by the indexes of its replicas. */
type Replicas = readonly string[]

const isMajority = (part: number, whole: number) => 2 * part > whole

function listSets(replicas: Replicas, level: string, client: string): readonly (readonly number[])[] {
  const count = (set: readonly number[], name: string) => set.filter(index => replicas[index] === name).length
  const all = [...replicas.keys()]
  const hasQuorum = (set: readonly number[], name: string) => isMajority(count(set, name), count(all, name))
  return all
    .reduce<readonly (readonly number[])[]>((sets, index) => sets.flatMap(set => [set, [...set, index]]), [[]])
    .filter(set => {
      if (level === 'LOCAL_ONE') return count(set, client) > 0
      if (level === 'LOCAL_QUORUM') return hasQuorum(set, client)
      if (level === 'EACH_QUORUM') return replicas.every(name => hasQuorum(set, name))
      return isMajority(set.length, replicas.length)
    })
}

const claims = [
  ['LOCAL_QUORUM', 'LOCAL_QUORUM', (reader: string, writer: string) => reader === writer],
  ['LOCAL_QUORUM', 'LOCAL_ONE', (reader: string, writer: string) => reader === writer],
  ['LOCAL_QUORUM', 'LOCAL_QUORUM', (reader: string, writer: string) => reader !== writer],
  ['EACH_QUORUM', 'LOCAL_QUORUM', () => true],
  ['QUORUM', 'QUORUM', () => true],
] as const

function analyze(factors: readonly number[], config: string) {
  const options = factors.map((rf, index) => `'dc${index + 1}': ${rf}`).join(', ')
  return buildSnapshot(
    parseFixture(`
#- cluster: ${factors.length}x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${options}};
#- foretell.yaml
${config}
`),
  )
}

function listClaims({ keyspaces }: ReturnType<typeof analyze>): readonly string[] {
  const hover = renderKeyspaceDetails(keyspaces.find(({ name }) => name === 'shop')!)
  return hover.split('\n').filter(line => line.includes(' write, a '))
}

test('a claim that holds only in some datacenters names them', () => {
  expect(listClaims(analyze([3, 2], 'workloads: []'))[1]).toBe(
    '- ◐ After a LOCAL_QUORUM write, a LOCAL_ONE read in the same datacenter may miss it in dc1, but sees it in dc2',
  )
})

test('each claim agrees with all replica sets, and with `check`', () => {
  const anyFactors = fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 2, maxLength: 3 })
  fc.assert(
    fc.property(anyFactors, fc.boolean(), fc.nat(2), (factors, isJoining, clientIndex) => {
      const names = factors.map((_, index) => `dc${index + 1}`)
      const joining = isJoining ? names.at(-1) : undefined
      const replicas = names.flatMap((name, index) => Array.from({ length: factors[index]! }, () => name))
      const earlier = replicas.filter(name => name !== joining)
      const sees = (read: string, reader: string, write: string, writer: string) => {
        const writes = [...listSets(replicas, write, writer), ...listSets(earlier, write, writer)]
        return listSets(replicas, read, reader).every(
          set =>
            set.some(index => index < earlier.length) &&
            writes.every(written => written.some(index => set.includes(index))),
        )
      }
      const state = joining ? `datacenters: { ${joining}: { state: joining } }\n` : ''
      const client = names[clientIndex % names.length]!
      for (const [index, [write, read, isPair]] of claims.entries()) {
        const snapshot = analyze(
          factors,
          `${state}workloads: [{ keyspace: shop, read: ${read}, write: ${write}, strong: true, clients: [${client}] }]`,
        )
        const line = listClaims(snapshot)[index]!
        const promised = line.endsWith('sees it') ? names : (line.split('but sees it in ')[1]?.match(/dc\d/g) ?? [])
        expect(promised).toEqual(
          names.filter(reader => names.every(writer => !isPair(reader, writer) || sees(read, reader, write, writer))),
        )
        const isReported = snapshot.findings.some(({ rule }) => rule === 'consistency/read-may-miss-write')
        expect(isReported).toBe(!sees(read, client, write, client))
      }
    }),
    { seed: 1, numRuns: shareOfRuns(25) },
  )
}, 120_000)
