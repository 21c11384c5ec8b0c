/** What an answer assumes about clients, logins and keyspace names, and that a strict result does not. */

import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildFailureReport, type FailureRequest } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildClusterScorecard } from '../../../server/src/core/reports/resilience/scorecard-report.ts'
import { isIrrelevantFile } from '../../../server/src/core/syntax/file-kind.ts'
import { unwrap } from '../../support/unwrap.ts'
import { formatVerdict } from '../../support/verdict-text.ts'
import {
  containers,
  createKeyspace,
  judgeStrictly,
  load,
  python,
  simulateWrites,
  twoDatacenters,
} from './client-fixtures.ts'

const simulate = (text: string, request: Partial<FailureRequest> = {}) =>
  unwrap(buildFailureReport(load(text), { lose: ['db1'], ...request })).report.clusters[0]!

/** Returns the answer and the strict result for one lost node. */
const judge = (text: string) => `${simulate(text).result} ${judgeStrictly(text, 'db1')}`

const read = 'session.execute("SELECT items FROM carts WHERE id = 1")'
const client = (rest = read, hosts = "['db1']", keyspace = "'shop'") =>
  python(`session = Cluster(${hosts}).connect(${keyspace})\n${rest}`)
const at = (level: string) => `session.default_consistency_level = ${level}`

describe('LOCAL_QUORUM beside a client at LOCAL_ONE', () => {
  test('is a warning in an answer, and fails a strict result', () => {
    const text = containers(2) + client()
    expect(judge(text)).toBe('ok fails')
    const { says, assumes } = simulate(text)
    expect(says.filter(({ status }) => status === 'WARN').map(line => line.says)).toEqual([
      'LOCAL_QUORUM on keyspace shop would fail, but no client in the files uses it.',
    ])
    expect(assumes).toEqual(['no-other-clients'])
    const snapshot = load(text)
    expect(runToCompletion(buildClusterScorecard(snapshot.clusters[0]!, snapshot)).caveat).toContain(
      'would fail with one node down',
    )
  })

  test('gets no warning if it would succeed', () => {
    expect(simulate(containers(3) + client()).says.map(({ status }) => status)).not.toContain('WARN')
  })

  test.each([
    ['a Spark job', `${client()}#- job.py\nframe.write.format("org.apache.spark.sql.cassandra").save()`],
    ["Spark in the client's own file", client(`${read}\nframe.write.format("org.apache.spark.sql.cassandra").save()`)],
    ["Spark's short format name", `${client()}#- job.py\nframe.write.format("cassandra").save()`],
    ["Spark's Scala package", `${client()}#- Job.scala\nimport org.apache.spark.sql.cassandra._`],
    [
      "Spark's catalog",
      `${client()}#- job.py\nconf.set(key, "com.datastax.spark.connector.datasource.CassandraCatalog")`,
    ],
    ['PyFlink', `${client()}#- job.py\nfrom pyflink.datastream.connectors.cassandra import CassandraSink`],
    ['a notebook', `${client()}#- report.ipynb\n{"cells": [{"source": ["from cassandra.cluster import Cluster"]}]}`],
    ['phantom', `${client()}#- Db.scala\nimport com.outworkers.phantom.dsl._`],
    [
      'a container for notebooks',
      `${client()}#- compose.override.yaml\nservices:\n  lab: { image: jupyter/pyspark-notebook }`,
    ],
    ['a computed level', client(`${read}\nSimpleStatement(text, consistency_level=choose())`)],
    ['a level in a file without the import', `${client()}#- app/view.py\n${read}\nquery.consistency_level = wanted`],
    ['a client that may use another cluster', client(read, "['203.0.113.9']")],
    [
      'a client without its code',
      `${client()}#- web/application.properties\nspring.cassandra.contact-points=db1\nspring.cassandra.keyspace-name=shop`,
    ],
  ])('leaves the answer unknown with %s', (_, files) => {
    expect(judge(containers(2) + files)).toBe('unknown fails')
  })

  test('still fails with a script that only creates tables', () => {
    expect(judge(containers(2) + client('session.execute("CREATE TABLE t (id int PRIMARY KEY)")'))).toBe('fails fails')
  })
})

describe('a client is tried wherever it may be', () => {
  const twoKeyspaces = (rf: number) => `${containers(3)}${createKeyspace('audit', rf)};\n`
  const bare = [1, 2, 3]
    .map(
      n => `#- db${n}/cassandra.yaml\ncluster_name: c\nlisten_address: 10.0.0.${n}\nendpoint_snitch: GossipingPropertyFileSnitch
seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: 10.0.0.1}]}]\n`,
    )
    .join('')

  test.each([
    ['without hosts', containers(3) + client(read, ''), 'ok'],
    ['without hosts, at ALL', containers(3) + client(at('CL.ALL'), ''), 'fails'],
    ['with foreign hosts', containers(3) + client(read, "['203.0.113.9']"), 'ok'],
    ['with foreign hosts, at ALL', containers(3) + client(at('CL.ALL'), "['203.0.113.9']"), 'unknown'],
    ['on the only keyspace', containers(3) + client('', undefined, 'name'), 'ok'],
    ['on two keyspaces that work', twoKeyspaces(3) + client('', undefined, 'name'), 'ok'],
    ['on two keyspaces that fail', twoKeyspaces(3) + client(at('CL.ALL'), undefined, 'name'), 'fails'],
    ['but not with a keyspace that does not exist', containers(3) + client('', '', "'other'"), 'unknown'],
    [
      'on nodes without a datacenter',
      `${bare}#- schema.cql\n${createKeyspace('shop', 3)};\n${client('', "['10.0.0.1'], load_balancing_policy=DCAwareRoundRobinPolicy('east')")}`,
      'ok',
    ],
  ])('%s', (_, text, answer) => {
    expect(judge(text)).toBe(`${answer} unknown`)
  })

  test.each([
    ['dc1', true],
    ['dc2', false],
  ])('and --level does not pass over its datacenter %s', (site, passed) => {
    const text =
      twoDatacenters.replace(", 'dc2': 3", '') + client('', `load_balancing_policy=DCAwareRoundRobinPolicy('${site}')`)
    const request = { lose: ['dc:dc2'], level: 'ONE', allUp: true, failOnOutage: true }
    expect(unwrap(buildFailureReport(load(text), request)).report.gate!.passed).toBe(passed)
  })

  test('and the answer is unknown if the keyspaces disagree', () => {
    const text = `#- cluster: 1x4\n#- schema.cql\n${createKeyspace('shop', 3)};\n${createKeyspace('audit', 4)};\n`
    expect(simulate(text + client(at('CL.THREE'), "['10.20.1.11']", 'name')).result).toBe('unknown')
  })
})

describe('a level from a variable', () => {
  const convert = (level: string) => client(at(`getattr(ConsistencyLevel, os.getenv("CL", "${level}").upper())`))
  const fromSettings = `${client(at('parse_level(settings.consistency)'))}#- app/settings.py\nconsistency = os.getenv("CL", "QUORUM")\n`

  test.each([
    ['uses the default', convert('one'), 'ok'],
    ['also if that fails', convert('all'), 'fails'],
    ['is unknown if a Dockerfile sets another value', `${convert('one')}#- app/Dockerfile\nENV CL=ALL`, 'unknown'],
    ['is unknown if a script does', `${convert('one')}#- run.sh\nexport CL=ALL`, 'unknown'],
    [
      'also if the driver converts it',
      `${client(at('ConsistencyLevel.valueOf(os.getenv("CL", "ONE"))'))}#- .env\nCL=ALL`,
      'unknown',
    ],
    ['uses a default that an .env file repeats', `${convert('one')}#- .env\nCL=ONE`, 'ok'],
    ['ignores a comment there', `${convert('all')}#- .env\n#CL=ONE`, 'fails'],
    ['is unknown without a default', client(at('getattr(ConsistencyLevel, os.getenv("CL"))')), 'unknown'],
    ['is unknown under a condition', client(at('wanted if wanted else to_level(os.getenv("CL", "one"))')), 'unknown'],
  ])('%s', (_, files, answer) => {
    expect(simulate(containers(3) + files).result).toBe(answer)
    expect(judgeStrictly(containers(3) + files, 'db1')).not.toBe('ok')
  })

  test.each([
    ['ALL', 'unknown unknown'],
    ['ONE', 'ok ok'],
  ])("in Spring's settings, beside a script that sets %s, is %s", (level, results) => {
    const settings = ['contact-points=db1', 'keyspace-name=shop', `request.consistency=\${CL:ONE}`]
    const files = `#- web/application.properties\n${settings.map(line => `spring.cassandra.${line}\n`).join('')}`
    expect(judge(`${containers(3)}${files}#- web/run.sh\nexport CL=${level}\n`)).toBe(results)
  })

  test('has the value of each container', () => {
    const services = `#- compose.yaml
services:
  east: { build: app, environment: { HOST: 10.20.1.11, CL: ALL } }
  west: { build: app, environment: { HOST: 10.20.2.11 } }\n`
    const writes = simulateWrites(
      twoDatacenters + services + convert('one').replace("'db1'", "os.environ['HOST']"),
      'db1',
    )
    expect(writes.filter(text => text.endsWith('fails'))).toEqual(['ALL from dc1 fails'])
  })

  test.each(['app/Dockerfile', 'run.sh', 'web.service'])('%s is kept if it sets one', path => {
    expect(['CL=ALL', 'CL=7'].map(text => isIrrelevantFile({ path, text }))).toEqual([false, true])
  })

  test('may come from a module of settings, and the answer says that it is a default', () => {
    const text = containers(3) + fromSettings
    expect(judge(text)).toBe('ok unknown')
    expect(formatVerdict(simulate(text))).toContain('assumed that CL is QUORUM')
  })
})

test.each([
  ['is left out without a condition', read, 'ok'],
  ['counts with a condition', 'session.execute("DELETE FROM carts WHERE id = 1 IF EXISTS")', 'fails'],
  ['may count beside a statement that is passed in', `${read}\nsession.execute(text)`, 'unknown'],
  ['may count if a clause is filled in', 'session.execute(f"DELETE FROM carts WHERE id = 1 {condition}")', 'unknown'],
  ['may count without any statement', '', 'unknown'],
])('a serial level %s', (_, statements, answer) => {
  const levels = `${at('CL.ONE')}\nsession.default_serial_consistency_level = CL.SERIAL\n`
  expect(judge(containers(2) + client(levels + statements))).toBe(`${answer} fails`)
})

test.each([
  ['nothing suggests logins', '', 'ok'],
  ['a script creates a role', 'CREATE ROLE web WITH LOGIN = true;', 'unknown'],
  ['a client logs in', client(read, "['db1'], auth_provider=provider"), 'unknown'],
])('an unknown authenticator where %s', (_, rest, answer) => {
  expect(judge(containers(3, 'gcr.io/google-samples/cassandra:v13') + rest)).toBe(`${answer} unknown`)
})

describe('a keyspace whose name is a variable', () => {
  const create = (name: string, rest = '') =>
    containers(0) +
    client(`session.execute(f"${createKeyspace(name, 1).replace("{'", "{{'")}}")\n${rest}`, undefined, '')
  const accepts = (text: string, keyspace: string, failOnOutage = false) =>
    buildFailureReport(load(text), { lose: ['db1'], keyspace, failOnOutage }).ok

  test.each([
    [create('{NAME}', 'NAME = "shop"'), true],
    [containers(0) + client(`NAME = "shop"\nsession.execute("${createKeyspace('%s', 1)}" % NAME)`), true],
    [create('{NAME}', 'NAME = "shop"\nNAME = sys.argv[1]'), false],
  ])('takes the value of a constant (%#)', (text, isNamed) => {
    expect(load(text).keyspaces.some(({ name }) => name === 'shop')).toBe(isNamed)
  })

  test('takes the name that the user asks about, but not for a gate', () => {
    expect(simulate(create('{name}'), { keyspace: 'shop' })).toMatchObject({
      result: 'fails',
      decidingAssumptions: [{ kind: 'keyspace-name', text: expect.stringContaining('{name} is shop') }],
    })
    expect(accepts(create('{name}'), 'shop', true)).toBe(false)
  })

  test("takes the client's name, and then no other", () => {
    const text = create('{name}', 'session.set_keyspace("shop")')
    expect([accepts(text, 'shop'), accepts(text, 'audit')]).toEqual([true, false])
  })

  test('keeps the fixed part of its name', () => {
    expect(['shop_eu', 'audit'].map(name => accepts(create('shop_{region}'), name))).toEqual([true, false])
  })
})
