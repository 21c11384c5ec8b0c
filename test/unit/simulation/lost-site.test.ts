/** The answer to "Can we lose this site?": what fails elsewhere, in every cluster, and the way back. */

import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { askWhatIf } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { handleSimulate } from '../../../server/src/lsp/commands/simulate-handler.ts'
import { estate, estateFiles, writeClient } from '../../support/lost-site.ts'
import { runCommand } from '../cli/run-command.ts'
import { createCluster, createKeyspace, type Files, runText, simulate } from './simulation-fixtures.ts'

/** Returns the output on one line. */
async function run(files: Files, ...args: readonly string[]): Promise<string> {
  const { output } = await runCommand(args, Object.entries(files))
  return output.replace(/\s+/g, ' ')
}

const shop: Files = {
  ...createCluster({ east: 'abc', west: 'abc' }),
  'schema.cql': `${createKeyspace('shop', { east: 3, west: 3 })}CREATE TABLE shop.items (id int PRIMARY KEY);\n`,
}
const withDriver = (level: string, failover = ''): Files => ({
  ...shop,
  'app/src/main/resources/application.conf': `datastax-java-driver {
  basic { contact-points = ["10.0.0.1:9042"], session-keyspace = shop, request.consistency = ${level} }
  basic.load-balancing-policy.local-datacenter = east
  advanced.load-balancing-policy.dc-failover { ${failover} }
}
`,
})
const remote = 'max-nodes-per-remote-dc = 2'

describe('one cluster', () => {
  const loseFra = (cluster: string, options = '') =>
    runText(estate, `simulate --lose dc:fra --cluster ${cluster}${options}`)

  test('leads with the clients elsewhere, and gives the others one line', async () => {
    const output = await loseFra('core')
    expect(output.split('\n').slice(0, 2)).toEqual([
      'FAIL  With datacenter fra down, QUORUM on keyspace shipments fails for clients in ams. QUORUM needs 4 of the 6 replicas, but only 3 are up.',
      'FAIL  Clients in fra that do not fail over cannot reach keyspace carts.',
    ])
    expect(output.match(/\w+\/store\.py/g)).toEqual(['shipping/store.py'])
  })

  test('lists the statements of the lost site last with --verbose, and in the JSON', async () => {
    expect((await loseFra('core', ' --verbose')).match(/\w+(?=\/store\.py:)/g)).toEqual(['shipping', 'cart'])
    expect((await simulate(estate, '--lose dc:fra --cluster core')).statements).toHaveLength(2)
  })

  test('says first that nothing else fails, and still fails', async () => {
    expect(await loseFra('cache')).toMatch(
      /^FAIL {2}With datacenter fra down, only the clients in fra fail\. They cannot reach keyspace sessions\. Their driver connects only to fra/,
    )
  })

  test('does not say so while something is unknown', async () => {
    const files = { ...withDriver('LOCAL_QUORUM'), 'other/Db.cs': 'using Cassandra;\n' }
    expect(await run(files, 'simulate', '--lose', 'east')).toContain('only the clients in east are known to fail')
  })

  test('names a statement that fails although its client fails over', async () => {
    const code = `import com.datastax.oss.driver.api.core.*;
class Items { Object get() {
  return session.execute(SimpleStatement.newInstance("SELECT id FROM items").setConsistencyLevel(ConsistencyLevel.LOCAL_ONE));
} }
`
    const files = { ...withDriver('TWO', remote), 'app/src/main/java/Items.java': code }
    const output = await run(files, 'simulate', '--lose', 'east')
    expect(output).toContain('because their driver does not fail over at LOCAL_ONE')
    expect(output).toContain('Items.java:3: scan on items at LOCAL_ONE')
  })
})

test('the panel shows a failover only at the levels at which the driver has one', () => {
  const workspace = createWorkspace({ today: '2026-01-31' })
  workspace.apply({ set: Object.entries(withDriver('TWO', remote)).map(([path, text]) => ({ path, text })) })
  const { answer } = runToCompletion(askWhatIf(workspace.snapshot(), { cluster: 'prod', lose: ['dc:east'] }))
  const readCell = (label: string) =>
    answer!.keyspaces[0]!.rows.find(row => row.label === label)!.cells.find(({ client }) => client === 'east')!.text
  expect(['ONE', 'LOCAL_ONE'].map(readCell)).toEqual(['works after failover to west', 'no node is up'])
})

describe('several clusters', () => {
  test.each(['fra', 'dc:fra'])('start with one line each for %s', async target => {
    expect((await runText(estate, `simulate --lose ${target}`)).split('\n').slice(0, 4)).toEqual([
      'FAIL  core   shipments fails for clients in ams',
      'FAIL  cache  only the clients in fra fail, because their datacenter is down',
      '',
      'Cluster core (Cassandra 5.0)',
    ])
  })

  test('give the editor those lines, with the failure to open and the application', () => {
    const workspace = createWorkspace({ today: '2026-01-31' })
    workspace.apply({ set: estateFiles })
    const summarize = (text: string) =>
      runToCompletion(handleSimulate(workspace.snapshot(), { lose: [], typed: text })).offers
    expect(summarize('fra')).toMatchObject([
      { cluster: 'core', status: 'FAIL', lose: ['dc:fra'], clients: ['services/shipping/store.py'] },
      { cluster: 'cache', status: 'FAIL', clients: [] },
    ])
    expect(summarize('10.1.0.2')).toMatchObject([{ cluster: 'archive', status: 'OK', lose: ['node:archive-oslo2'] }])
  })

  const sketches = {
    'prod/schema.cql': createKeyspace('carts', { fra: 3, ams: 3 }),
    'staging/schema.cql': createKeyspace('users', { fra: 3, oslo: 3 }),
  }

  test.each([[[]], [['--verbose']], [['--fail-on-outage']], [['--fail-on-outage', '--verbose']]])(
    'include sketches, and ask once for their nodes with %j',
    async options => {
      const output = await run(sketches, 'simulate', '--lose', 'fra', ...options)
      expect(output.match(/requests succeed if clients in fra connect to another/g)).toHaveLength(2)
      expect(output.match(/To give your real nodes|The nodes are assumed/g)).toHaveLength(1)
    },
  )
})

describe('the way back', () => {
  const sentences = { driver: 'returns to east by itself', writes: 'not yet sent to west', hints: 'Hints are lost' }
  const failsOver = withDriver('LOCAL_QUORUM', `${remote}, allow-for-local-consistency-levels = true`)

  test.each([
    ['a driver that fails over', failsOver, 'east', 'driver writes'],
    ['the same for an hour', failsOver, 'east --for 1h', 'driver writes hints'],
    ['the same beyond the hint window', failsOver, 'east --for 8h', 'driver writes'],
    ['a driver that stays', withDriver('LOCAL_QUORUM'), 'east', 'writes'],
    ['writes that need the other site', withDriver('QUORUM'), 'east', ''],
    ['writes at EACH_QUORUM', shop, 'east --level EACH_QUORUM', ''],
    ['one node', failsOver, 'east1 --for 1h', 'hints'],
    ['both sites', failsOver, 'east --lose west --for 1h', ''],
  ])('has only what applies to %s', async (_name, files, options, expected) => {
    const output = await run(files, 'simulate', '--lose', ...options.split(' '))
    expect(
      Object.entries(sentences)
        .flatMap(([name, text]) => (output.includes(text) ? name : []))
        .join(' '),
    ).toBe(expected)
  })
})

test('the assumptions of a scorecard name the assumed level once', async () => {
  const schema = shop['schema.cql'] + createKeyspace('logs', { east: 2, west: 2 })
  const files = { ...shop, 'schema.cql': schema, 'app/db.py': writeClient('10.0.0.1', 'east', 'shop', 'ONE') }
  const [assumptions] = /Your files .*? foretell\.yaml\./.exec(await run(files, 'resilience')) ?? []
  expect(assumptions!.match(/LOCAL_QUORUM/g)).toHaveLength(1)
})

describe('a client that picks coordinators everywhere', () => {
  const client = (policy = '') => `import "github.com/gocql/gocql"
func connect() {
	cluster := gocql.NewCluster("10.0.0.1", "10.0.0.2")
	cluster.Keyspace = "shop"
	cluster.Consistency = gocql.LocalQuorum
	${policy}
}
`
  const onlyEast = { ...shop, 'schema.cql': createKeyspace('shop', { east: 3 }), 'app/store.go': client() }
  const explain = (files: Files, level = 'LOCAL_QUORUM') =>
    run(files, 'explain', `Cannot achieve consistency level ${level}`)
  const cause = /auses?(?:, in order)? - The client picks coordinators in every datacenter/

  test('is the cause of its error, and not the replication', async () => {
    const output = await explain(onlyEast)
    expect(output).toMatch(cause)
    expect(output).toMatch(/can cause this error - app\/store\.go:5: .*DCAwareRoundRobinPolicy/)
    expect(output).not.toContain('change-factor')
  })

  test('is the first cause if the files do not show what is down', async () => {
    expect(await explain({ ...shop, 'app/store.go': client() })).toMatch(cause)
  })

  test('is named beside the roles that one remote node takes with it', async () => {
    const output = await explain({
      ...createCluster({ east: 'abc', west: 'abc' }, 'authenticator: PasswordAuthenticator'),
      'schema.cql': shop['schema.cql'] + createKeyspace('system_auth', { east: 3, west: 1 }),
      'app/store.go': client(),
    })
    expect(output).toContain('system_auth needs 1 of 1 replica in west. You get this error with 1 node down')
    expect(output).toMatch(/can cause this error .*remote-coordinators.*system_auth has RF 1 in west/)
  })

  test('is no cause at a level that is not local, or with a local policy', async () => {
    const local = client('cluster.PoolConfig.HostSelectionPolicy = gocql.DCAwareRoundRobinPolicy("east")')
    expect(await explain(onlyEast, 'QUORUM')).not.toContain('picks coordinators')
    expect(await explain({ ...onlyEast, 'app/store.go': local })).not.toContain('picks coordinators')
  })

  test('is corrected before `check` advises more replicas', async () => {
    expect(await run(onlyEast, 'check', '--select', 'consistency/level-never-met')).toMatch(
      /help: First fix .* picks coordinators in every datacenter/,
    )
  })
})
