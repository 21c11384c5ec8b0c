/** Advice waits only for a mistake in its own cluster, and only if that concerns its keyspace. */

import { expect, test } from 'vitest'
import { formatHelp } from '../../../server/src/core/findings/finding.ts'
import { buildTracedSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { writeHost } from '../../support/plain-hosts.ts'

const writeCluster = (name: string, first: number, datacenters: string) =>
  datacenters
    .split(' ')
    .map((dc, index) =>
      writeHost(`${name}/db${first + index}`, first + index, { seeds: `10.8.0.${first}`, place: `${dc} r1` }),
    )
    .join('')
    .replaceAll('Harbor', name)

const schema = `#- harbor/schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};
`
const logs = "CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'Porto': 2};\n"
const sound = writeCluster('harbor', 1, 'porto porto faro') + schema

test.each([
  ['a node of its cluster', writeCluster('harbor', 1, 'porto porto Porto faro') + schema, true],
  ['a node of another cluster', sound + writeCluster('pier', 5, 'lima lima Lima'), false],
  ['the map of another keyspace', sound + logs, false],
])('a misspelled datacenter in %s', (_, text, waits) => {
  const { findings } = buildTracedSnapshot(parseFixture(text))
  expect(findings.some(({ misplacements }) => misplacements)).toBe(true)
  expect(formatHelp(findings.find(({ rule }) => rule === 'replication/simple-strategy')!).startsWith('First fix')).toBe(
    waits,
  )
})
