/** Tests that a Dockerfile is read by Docker's rules for quotes, variables and here-documents. */
import { describe, expect, test } from 'vitest'
import { splitDockerWords } from '../../../server/src/core/deployments/compose/dockerfile.ts'
import { interpolateCompose } from '../../../server/src/core/deployments/compose/interpolation.ts'
import { mapWholeFile } from '../../../server/src/core/source/mapped-text.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { printOnFixture, runOnFixture } from '../../support/run-fixture.ts'

const official = 'FROM cassandra:5.0\nENV CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch\n'

function buildNode(dockerfile: string, args = '{}') {
  const fixture = `
#- compose.yaml
services:
  db:
    build: { context: ., args: ${args} }
#- Dockerfile
${dockerfile}
#- north.properties
dc=north
rack=a
`
  return buildSnapshot(parseFixture(fixture)).nodes[0]!
}

function findDatacenter(dockerfile: string, args?: string): string {
  const { datacenter } = buildNode(dockerfile, args).location
  return datacenter.kind === 'known' ? datacenter.value : datacenter.kind
}

test.each([
  ["ENV CASSANDRA_DC 'north'", 'north'],
  ['ENV CASSANDRA_DC no"rt"\\h', 'north'],
  ['ENV SIDE=nor\nENV CASSANDRA_DC "${SIDE}th"', 'north'],
  ['ENV NOTE="a b" CASSANDRA_DC=${SIDE:-"north"}', 'north'],
  ['ENV SIDE=north\nENV SIDE=south CASSANDRA_DC=$SIDE', 'north'],
  ['WORKDIR \'/etc/cassandra\'\nCOPY "north.properties" cassandra-rackdc.properties', 'north'],
])('values lose their quotes: %s', (lines, datacenter) => {
  expect(findDatacenter(official + lines)).toBe(datacenter)
})

test.each([
  ["'$SIDE'", '$SIDE'],
  ['"\\$SIDE"', '$SIDE'],
  ['"a\\b"', 'a\\b'],
])('%s has no variable', (value, text) => {
  const [word] = splitDockerWords(mapWholeFile({ path: 'Dockerfile', text: value }))
  const side = mapWholeFile({ path: 'side', text: 'north' })
  expect(interpolateCompose(word!, new Map([['SIDE', side]])).text).toBe(text)
})

describe('an argument', () => {
  const use = 'ENV CASSANDRA_DC=${SIDE}'

  test.each([
    ['is empty in a stage that does not declare it', `ARG SIDE=north\n${official}${use}`, '{}', 'dc1'],
    ['is ignored if no ARG declares it', `${official}${use}`, '{ SIDE: north }', 'dc1'],
    ['keeps its default when it is declared again', `ARG SIDE="north"\n${official}ARG SIDE\n${use}`, '{}', 'north'],
    ['takes the value of the build', `${official}ARG A=1 SIDE=south\n${use}`, '{ SIDE: north }', 'north'],
    ["takes its own stage's default", `FROM alpine\nARG SIDE=south\n${official}ARG SIDE=north\n${use}`, '{}', 'north'],
    ['is inherited', `${official.replace('\n', ' AS base\n')}ARG SIDE=north\nFROM base\n${use}`, '{}', 'north'],
    ['is unknown after an ENV of its name', `${official}ENV SIDE=south\nARG SIDE=north\n${use}`, '{}', 'unknown'],
  ])('%s', (_, dockerfile, args, datacenter) => {
    expect(findDatacenter(dockerfile, args)).toBe(datacenter)
  })
})

test.each(['ENV TAG 3.11', 'ARG TAG=3.11'])('FROM does not see `%s` of another stage', line => {
  expect(buildNode(`ARG TAG=4.1\nFROM alpine AS tools\n${line}\nFROM cassandra:$TAG`).version.series).toBe('4.1')
})

test.each([
  "COPY --chown=cassandra <<-'END' $CASSANDRA_CONF/cassandra-rackdc.properties\n\tdc=north\n\tEND",
  'COPY <<motd <<cassandra-rackdc.properties /etc/cassandra/\nhello\nmotd\ndc=north\ncassandra-rackdc.properties',
])('the target of a here-document is unknown: %s', lines => {
  expect(findDatacenter(official + lines)).toBe('unknown')
  expect(buildNode(`${official}${lines}\nFROM cassandra:4.0`).version.series).toBe('4.0')
})

describe('an image that no Compose file builds', () => {
  const createFixture = (lines: string, setting = '') => `
#- conf/cassandra.yaml
cluster_name: parcels
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
endpoint_snitch: GossipingPropertyFileSnitch
${setting}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.4.0.1,10.4.0.2"
#- schema.cql
CREATE KEYSPACE parcels WITH replication = {'class': 'NetworkTopologyStrategy', 'north': 3};
#- tune.sh
sed -i "s/^authenticator.*/authenticator: $AUTH/" /etc/cassandra/cassandra.yaml
#- Dockerfile
FROM cassandra:5.0
${lines}
`
  const copy = 'COPY conf/cassandra.yaml /etc/cassandra/'
  const rateLostNode = async (fixture: string): Promise<string> =>
    JSON.parse(await printOnFixture('resilience --format json', fixture)).clusters[0].scorecard[0].result

  test.each(['COPY conf/ /etc/cassandra/', `${copy}\nRUN chown cassandra /etc/cassandra/*\nENV MAX_HEAP_SIZE=8G`])(
    'takes no answer away if it only copies, and passes no gate: %s',
    async lines => {
      expect(await rateLostNode(createFixture(lines))).toBe('ok')
      const gate = await runOnFixture('simulate --lose 10.4.0.1 --fail-on-outage --all-up', createFixture(lines))
      expect(gate.status).not.toBe(0)
    },
  )

  test.each([
    'RUN sed -i s/Gossiping/$SNITCH/ /etc/cassandra/cassandra.yaml',
    'COPY tune.sh /\nRUN /tune.sh',
    'COPY tune.sh /\nENTRYPOINT ["/tune.sh"]',
    'ENV CASSANDRA_DC=south',
    'COPY --from=tools /out/cassandra-rackdc.properties /etc/cassandra/',
  ])('stays a doubt with %s', async line => {
    expect(await rateLostNode(createFixture(`${copy}\n${line}`))).toBe('unknown')
  })

  test.each([
    ['SimpleSnitch', 'north', '', 'unknown'],
    ['SimpleSnitch', 'datacenter1', '', 'ok'],
    ['GossipingPropertyFileSnitch', 'north', 'south', 'unknown'],
    ['GossipingPropertyFileSnitch', 'north', 'north', 'ok'],
  ])('with %s, a keyspace in %s and the rack file of "%s", the answer is %s', async (snitch, mapped, own, result) => {
    const rackFile = own && `#- conf/cassandra-rackdc.properties\ndc=${own}\nrack=r1\n`
    const fixture = createFixture('COPY conf/ /etc/cassandra/')
      .replace('GossipingPropertyFileSnitch', snitch)
      .replace("'north'", `'${mapped}'`)
    expect(await rateLostNode(fixture + rackFile)).toBe(result)
  })

  test('keeps the doubt about logins that the copied file enables', async () => {
    expect(await rateLostNode(createFixture(copy, 'authenticator: PasswordAuthenticator'))).toBe('unknown')
    expect(await rateLostNode(createFixture(copy, 'authenticator:\n  class_name: AllowAllAuthenticator'))).toBe('ok')
  })
})
