/** A plan that creates empty replicas protects every read level that `resilience` shows for the keyspace. */

import { expect, test } from 'vitest'
import { healthyCluster } from '../../../support/fixture.ts'
import { share } from '../../../support/test-size.ts'
import { runCommand } from '../../cli/run-command.ts'

type Files = Readonly<Record<string, string>>

const query = 'SELECT total FROM orders WHERE id = 1'
const python = (hosts: string, setup = '', keyspace = '"shop"') => ({
  'app.py': `import os
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
session = Cluster([${hosts}]).connect(${keyspace})
${setup}
session.execute("${query}")
`,
})

const clients: Readonly<Record<string, Files>> = {
  'Python with a host from a variable': python('os.environ["DB_HOST"]'),
  'Python with an unknown host': python('"db.example.org"'),
  'Python with a keyspace from a variable': python('os.environ["DB_HOST"]', '', 'os.environ["KEYSPACE"]'),
  'Python at ONE': python('os.environ["DB_HOST"]', 'session.default_consistency_level = ConsistencyLevel.ONE'),
  'Python at QUORUM': python('os.environ["DB_HOST"]', 'session.default_consistency_level = ConsistencyLevel.QUORUM'),
  'Go at ONE': {
    'main.go': `package main
import ("os"; "github.com/gocql/gocql")
func main() {
	cluster := gocql.NewCluster(os.Getenv("DB_HOST"))
	cluster.Keyspace = "shop"
	cluster.Consistency = gocql.One
	session, _ := cluster.CreateSession()
	session.Query("${query}").Exec()
}
`,
  },
  'Node.js with a datacenter from a variable': {
    'app.js': `const cassandra = require('cassandra-driver')
const client = new cassandra.Client({ contactPoints: [process.env.DB], localDataCenter: process.env.DC, keyspace: 'shop' })
client.execute('${query}')
`,
  },
  'Spring with a default for its level': {
    'src/main/resources/application.properties': `spring.cassandra.contact-points=\${DB_HOST}
spring.cassandra.local-datacenter=\${DC:datacenter1}
spring.cassandra.keyspace-name=shop
spring.cassandra.request.consistency=\${LEVEL:LOCAL_ONE}
`,
  },
}

const schema = (replication: string): Files => ({
  'schema.cql': `CREATE KEYSPACE shop WITH replication = {${replication}};
CREATE TABLE shop.orders (id int PRIMARY KEY, total int);
`,
})
const byDatacenter = (factors: string) => schema(`'class': 'NetworkTopologyStrategy', ${factors}`)
const simple = schema("'class': 'SimpleStrategy', 'replication_factor': 2")
const hosts = (datacenters: number) => Object.fromEntries(healthyCluster(datacenters, 3))

const plans: readonly (readonly [string, Files, string])[] = [
  ['a schema alone', byDatacenter("'dc1': 2"), 'change-factor --dc dc1 --to 3'],
  ['two datacenters of a schema', byDatacenter("'dc1': 2, 'dc2': 2"), 'change-factor --dc dc1,dc2 --to 3'],
  ['two datacenters of hosts', { ...hosts(2), ...byDatacenter("'dc1': 2, 'dc2': 2") }, 'change-factor --dc dc2 --to 3'],
  ['SimpleStrategy', simple, 'change-factor --to 3'],
  ['a new strategy', { ...hosts(1), ...simple }, 'change-strategy --to 3'],
]

/** One empty replica cannot answer these alone. */
const safeLevels = ['LOCAL_QUORUM', 'QUORUM']

const pairs = plans.flatMap(([plan, cluster, options]) =>
  Object.entries(clients).map(([name, client]) => ({ name, client, plan, cluster, options })),
)

test.each(share(pairs))('the reads of $name are safe or protected for $plan', async ({ client, cluster, options }) => {
  const run = async (command: string) =>
    (await runCommand(command.split(' '), Object.entries({ ...cluster, ...client }))).output
  const shown = [...(await run('resilience')).matchAll(/^ {2}([A-Z_]+)(?: \(reads\))? \*/gm)].map(match => match[1]!)
  const plan = (await run(`plan ${options} --keyspace shop`)).replace(/\s+/g, ' ')

  const [, protectedLevels = ''] = /change the reads of keyspace `shop` from (.+?) to \w*QUORUM/.exec(plan) ?? []
  const isCovered = (level: string) => safeLevels.includes(level) || protectedLevels.split(/, | and /).includes(level)
  expect(shown).not.toEqual([])
  expect(shown.filter(level => !isCovered(level))).toEqual([])
  expect(plan).toContain('ALTER KEYSPACE shop')
  expect(plan).not.toContain('(unnamed)')
  if (!protectedLevels) return
  expect(plan).not.toContain('Clients read keyspace')
  // At RF 2, a quorum cannot spare the node that a read at LOCAL_ONE could.
  expect(plan).toContain('reduces availability')
})
