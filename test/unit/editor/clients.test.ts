/** Tests the editor features in the HOCON and Spring files of clients. */

import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { findDefinition } from '../../../server/src/core/editor/definition.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { computeRename } from '../../../server/src/core/editor/rename/rename.ts'
import { buildClusterMaps } from '../../../server/src/core/reports/map/cluster-map.ts'
import { askWhatIf } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { driverFile, load, springFile, twoDatacenters } from '../../scenarios/clients/client-fixtures.ts'
import { buildSnapshot } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { parseFixture } from '../../support/fixture.ts'

function open(client: string) {
  const fixture = parseFixture(twoDatacenters + client)
  return [buildSnapshot(fixture), fixture.cursor!.file.path, fixture.cursor!.offset] as const
}
const hover = (client: string) => getHover(...open(client))?.markdown
const complete = (client: string) => getCompletions(...open(client)).map(({ insertText }) => insertText)
const listDefinitions = (client: string) => findDefinition(...open(client))?.targets.map(({ file }) => file.path)
function rename(client: string, name: string) {
  const result = runToCompletion(computeRename(...open(client), name))!
  if (!result.ok) return result.error
  return result.value.edits.map(({ span, newText }) => `${span.file.path.split('/').at(-1)}: ${newText}`)
}

const properties = (line: string) => `#- shop/application.properties
spring.data.cassandra.contactPoints=10.20.1.11
${line}
`
const failover = 'advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 2'

describe('hover on a consistency level', () => {
  test.each([
    driverFile('basic.request.consistency = LOCAL_$0QUORUM'),
    springFile('dc1', 'request.consistency: local-$0quorum'),
  ])('has the quorum of the client, and says that it has no failover', client => {
    const markdown = hover(client)
    expect(markdown).toContain('Client `shop`: Keyspace **shop**, from datacenter **dc1**')
    expect(markdown).toContain('| **LOCAL_QUORUM** (yours) | 2 of 3 | 1 | ○○○ **fails** in dc1')
    expect(markdown).not.toContain('in dc2')
    expect(markdown).toContain('allow no failover')
  })

  test('promises failover only for a level that allows it', () => {
    expect(hover(driverFile('basic.request.consistency = T$0WO', failover))).toContain('to another datacenter')
    expect(hover(driverFile('basic.request.consistency = LOCAL_$0ONE', failover))).toContain('allow no failover')
  })

  test('has no table for a client that leads to no cluster', () => {
    const markdown = hover(
      driverFile('basic.contact-points = ["db.example.org:9042"]', 'basic.request.consistency = O$0NE'),
    )
    expect(markdown).toContain('lead to no cluster')
    expect(markdown).not.toContain('✓')
  })
})

test.each([
  [driverFile('basic.load-balancing-policy.local-datacenter = $0'), ['dc1', 'dc2']],
  [driverFile('basic { load-balancing-policy { local-datacenter = "d$0', '} }'), ['dc1', 'dc2']],
  [driverFile('advanced.load-balancing-policy.dc-failover.preferred-remote-dcs = ["$0'), ['dc1', 'dc2']],
  [driverFile('basic.session-keyspace = $0', 'basic.request.timeout = 1s'), ['shop']],
  [driverFile('basic.request.serial-consistency = $0'), ['SERIAL', 'LOCAL_SERIAL']],
  [driverFile('basic.session-keyspace = ${?$0}'), []],
  [driverFile('basic.session-key$0space = shop'), []],
  [driverFile('# basic.session-keyspace = $0'), []],
  [springFile('$0'), ['dc1', 'dc2']],
  [springFile('"$0'), ['dc1', 'dc2']],
  [springFile('${DC:d$0}'), ['dc1', 'dc2']],
  [`${springFile('dc1')}other:\n  consistency: $0\n`, []],
  [properties('spring.data.cassandra.keyspace_name=s$0'), ['shop']],
])('completion in %s', (client, expected) => {
  expect(complete(client)).toEqual(expected)
})

test('completion quotes a keyspace with capitals as the driver needs it', () => {
  const schema = `#- more.cql
CREATE KEYSPACE "Cart" WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`
  const inserted = complete(schema + driverFile('basic.session-keyspace = $0')).find(text => text.includes('Cart'))
  const { clients } = load(twoDatacenters + schema + driverFile(`basic.session-keyspace = ${inserted}`))
  expect(clients[0]!.keyspace).toMatchObject({ value: 'Cart' })
})

test('definitions are in the files of the cluster', () => {
  expect(listDefinitions(springFile('d$0c2'))).toEqual(
    ['db4', 'db5', 'db6'].map(name => `dc2/${name}/cassandra-rackdc.properties`),
  )
  expect(listDefinitions(driverFile('basic.session-keyspace = "SH$0OP"'))).toEqual(['schema.cql'])
})

test('lenses simulate a failure for the keyspace of the client', () => {
  const [snapshot, path] = open(springFile('dc1$0'))
  const lenses = getCodeLenses(snapshot, path)
  expect(lenses.map(({ span, command }) => [getSpanText(span), command!.arguments[0]])).toMatchObject([
    ['dc1', { lose: [], keyspace: 'shop' }],
  ])
})

test('the lens of a client at QUORUM leads to the loss of a datacenter', () => {
  const [snapshot, path] = open(driverFile('basic.request.consistency = QUORUM$0'))
  const [{ cluster, keyspace }] = getCodeLenses(snapshot, path)[0]!.command!.arguments as [
    { cluster: string; keyspace: string },
  ]
  const { answer } = runToCompletion(askWhatIf(snapshot, { cluster, lose: [], weakest: { keyspace } }))
  expect(answer).toMatchObject({ result: 'fails', lose: [expect.stringMatching(/^dc:/)] })
})

test('the map has each client in its local datacenter', () => {
  const [map] = buildClusterMaps(load(twoDatacenters + driverFile('basic.request.consistency = TWO', failover)))
  expect(map!.sites.map(({ clients }) => clients)).toEqual([
    [{ name: 'shop', requests: [{ keyspace: 'shop', level: 'TWO', canFailOver: true }] }],
    undefined,
  ])
})

describe('rename', () => {
  const rackDc = '#- dc1/db1/cassandra-rackdc.properties\ndc=d$0c1\nrack=r1\n'

  test.each([
    [driverFile(), 'application.conf: ams'],
    [springFile('"dc1"'), 'application.yml: ams'],
    [springFile('${DC:dc1}'), 'application.yml: ams'],
    [properties('spring.data.cassandra.local-datacenter=dc1'), 'application.properties: ams'],
  ])('of a datacenter updates %s', (client, edit) => {
    expect(rename(rackDc + client, 'ams')).toContain(edit)
  })

  test('works from the file of a client', () => {
    expect(rename(springFile('d$0c1'), 'ams')).toContain('cassandra-rackdc.properties: ams')
    expect(rename(driverFile('basic.session-keyspace = s$0hop'), 'store')).toEqual([
      'schema.cql: store',
      'application.conf: store',
    ])
  })

  test('is rejected if a client would keep the old name or get another one', () => {
    const composed = driverFile('n = 1', 'basic.load-balancing-policy.local-datacenter = dc${datastax-java-driver.n}')
    expect(rename(rackDc + composed, 'ams')).toContain('client shop')
    expect(rename(driverFile('basic.session-keyspace = s$0hop'), 'Store')).toMatch(/needs quotes.*application\.conf/)
  })
})
