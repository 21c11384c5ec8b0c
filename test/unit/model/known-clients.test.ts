/** An answer assumes clients at LOCAL_QUORUM, unless the code that was read is all that uses the keyspace. */

import { expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { parseFixture } from '../../support/fixture.ts'
import { writeHost, writeKeyspace } from '../../support/plain-hosts.ts'

const cluster =
  [1, 2].map(host => writeHost(`db${host}`, host, { place: 'porto r1' })).join('') + writeKeyspace("'porto': 2")
const select = "'SELECT * FROM carts WHERE id = %s', [cart]"

/** The driver sends its requests at LOCAL_ONE, which survives the loss of a node. LOCAL_QUORUM does not. */
const writeClient = (host: string, request = select) => `#- web/cart.py
from cassandra.cluster import Cluster
session = Cluster(['${host}']).connect('shop')
session.execute(${request})
`
const known = writeClient('10.8.0.1')
const otherCluster = writeHost('staging/db9', 9, { place: 'porto r1', seeds: '10.8.0.9' }).replace('Harbor', 'Pier')

test.each([
  ['is the only one', known, 'ok'],
  [
    'has a level that was not read',
    writeClient('10.8.0.1', `SimpleStatement(query, consistency_level=load())`),
    'unknown',
  ],
  ['runs on localhost', writeClient('127.0.0.1'), 'unknown'],
  [
    'sets its level in a file, and runs on localhost',
    `#- web/application.conf
datastax-java-driver.basic {
  contact-points = ["127.0.0.1:9042"]
  load-balancing-policy.local-datacenter = porto
  session-keyspace = shop
  request.consistency = LOCAL_ONE
}
`,
    'unknown',
  ],
  ['may use another cluster', writeClient('db.example.net'), 'unknown'],
  ['is tried in each of two clusters', writeClient('db.example.net') + otherCluster, 'ok'],
  [
    'inserts a bound value beside a fixed one',
    writeClient('10.8.0.1', "'INSERT INTO carts (id, n) VALUES (%s, 1)'"),
    'unknown',
  ],
  ['inserts a formatted value', writeClient('10.8.0.1', "f'INSERT INTO carts (id) VALUES ({cart})'"), 'unknown'],
])('a client that %s', (_, files, result) => {
  const { clusters } = analyse(parseFixture(cluster + files).files).simulate({ lose: ['db2'] })
  expect(clusters[0]!.result).toBe(result)
})
