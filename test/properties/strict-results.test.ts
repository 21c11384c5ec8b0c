/** Laws of answers and strict results, on random clusters whose clients leave various things open. */
import { expect, test } from 'vitest'
import { buildFailureReport, type FailureRequest } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildAssertionReport } from '../../server/src/core/reports/resilience/assertion-report.ts'
import { createSeededRandom, type SeededRandom } from '../model-check/seeded-random.ts'
import { load, python } from '../scenarios/clients/client-fixtures.ts'
import { shareOfRuns } from '../support/test-size.ts'
import { unwrap } from '../support/unwrap.ts'

function drawClient({ oneOf, isTrue }: SeededRandom, path: string): string {
  const rarely = (usual: string, ...others: readonly string[]) => (isTrue(0.75) ? usual : oneOf(others))
  const level = oneOf(['ONE', 'LOCAL_ONE', 'LOCAL_QUORUM', 'LOCAL_QUORUM', 'QUORUM', 'ALL'])
  const hosts = rarely("['10.20.1.11'], ", 'hosts, ', '', "['localhost'], ", "['203.0.113.9'], ")
  const local = rarely("'dc1'", '', 'site', "os.getenv('DC', 'dc1')", "os.getenv('DC', 'datacenter1')", "'dc1', 2")
  const written = rarely(`CL.${level}`, `getattr(CL, os.getenv('LEVEL', '${level}'))`, 'choose()')
  const lines = [
    `cluster = Cluster(${hosts}load_balancing_policy=DCAwareRoundRobinPolicy(${local}))`,
    `session = cluster.connect(${rarely("'shop'", "'audit'", 'name', '')})`,
    isTrue(0.6) && `session.default_consistency_level = ${written}`,
    isTrue(0.2) && `session.default_serial_consistency_level = CL.${oneOf(['SERIAL', 'LOCAL_SERIAL'])}`,
    isTrue(0.6) && `session.execute("DELETE FROM carts WHERE id = 1${rarely('', ' IF EXISTS')}")`,
  ]
  return python(lines.filter(Boolean).join('\n'), path)
}

function drawCase(seed: number) {
  const random = createSeededRandom(seed)
  const { oneOf, isTrue } = random
  const sites = oneOf([['dc1'], ['dc1', 'dc2']])
  const create = (name: string) =>
    `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${sites.map(site => `'${site}': ${oneOf([2, 3, 3, 3])}`)}};`
  const site = sites.length > 1 && isTrue(0.4) && oneOf(sites)
  const text = `#- cluster: ${sites.length}x3
#- schema.cql
${create('shop')}
CREATE TABLE shop.carts (id int PRIMARY KEY);
${isTrue(0.4) ? create('audit') : ''}
#- foretell.yaml
assertions: [shop survives ${site ? `datacenter ${site}` : 'node db1'}]
${isTrue(0.2) ? 'workloads: [{ keyspace: shop, read: LOCAL_ONE, write: LOCAL_ONE, clients: [dc1] }]' : ''}
${drawClient(random, 'web/db.py')}${isTrue(0.3) ? drawClient(random, 'jobs/db.py') : ''}`
  const options = oneOf([{}, {}, {}, { keyspace: 'shop' }, { level: 'ONE' }, { clientDatacenter: 'dc1' }])
  return { text, options, lose: [site ? `dc:${site}` : 'db1'] }
}

test('no gate or assertion passes where the answer is not OK', () => {
  const seen = new Set<string>()
  for (let run = 0; run < shareOfRuns(300); run++) {
    const { text, options, lose } = drawCase(Number(process.env.SEED ?? 1) * 1000 + run)
    const snapshot = load(text)
    const simulate = (request: Partial<FailureRequest>) =>
      unwrap(buildFailureReport(snapshot, { lose, allUp: true, ...request })).report
    const answer = simulate(options).clusters[0]!.result
    const { passed } = simulate({ ...options, failOnOutage: true }).gate!
    if (passed) expect(answer, JSON.stringify(options) + text).toBe('ok')
    const { verdict } = buildAssertionReport(snapshot)[0]!
    if (verdict === 'kept') expect(simulate({ keyspace: 'shop' }).clusters[0]!.result, text).toBe('ok')
    seen.add(`${answer} ${passed}`).add(verdict)
  }
  expect([...seen]).toEqual(expect.arrayContaining(['ok true', 'ok false', 'fails false', 'kept']))
}, 300_000)

const probes = [
  ['ops/check.py', 'session.execute("SELECT now() FROM system.local")'],
  ['fill/rows.py', 'session.execute("INSERT INTO shop.carts (id) VALUES (1)")'],
  ['setup/tables.py', 'session.execute("CREATE TABLE shop.notes (id int PRIMARY KEY)")'],
  ['monitor/healthcheck.py', 'session.execute("SELECT id FROM shop.carts LIMIT 1")'],
  ['start/await.py', 'time.sleep(5)'],
] as const

function drawProbe({ oneOf }: SeededRandom): string {
  const [path, body] = oneOf(probes)
  const policy = `DCAwareRoundRobinPolicy(${oneOf(["'dc1'", "'dc1', 2"])})`
  const session = `Cluster([${oneOf(["'10.20.1.11'", "'localhost'"])}], load_balancing_policy=${policy}).connect(${oneOf(["'shop'", ''])})`
  const level = oneOf(['', ...['ONE', 'LOCAL_QUORUM'].map(name => `session.default_consistency_level = CL.${name}`)])
  return python(`session = ${session}\n${level}\n${body}`, path)
}

test('a probe, or a workload for another keyspace, improves no verdict', () => {
  const seen = new Set<number>()
  for (let run = 0; run < shareOfRuns(200); run++) {
    const seed = Number(process.env.SEED ?? 1) * 1000 + run
    const random = createSeededRandom(seed + 500)
    const { text: drawn, lose } = drawCase(seed)
    const text = `${random.isTrue(0.3) ? drawn.split('#- web/')[0] : drawn}#- logs.cql
CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
${random.isTrue(0.2) ? '#- billing/Db.cs\nusing Cassandra;\n' : ''}`
    const rate = (files: string): readonly number[] => {
      const snapshot = load(files)
      const simulate = (failOnOutage: boolean) =>
        unwrap(buildFailureReport(snapshot, { lose, keyspace: 'shop', allUp: true, failOnOutage })).report
      return [
        ['fails', 'unknown', 'ok'].indexOf(simulate(false).clusters[0]!.result),
        Number(simulate(true).gate!.passed),
        Number(buildAssertionReport(snapshot)[0]!.verdict === 'kept'),
      ]
    }
    const workload = `{ keyspace: logs, ${random.oneOf(['read: QUORUM, write: ALL, serial: SERIAL', 'read: ONE, write: LOCAL_QUORUM', 'writesPerSecond: 9'])} }`
    const withWorkload = text.includes('workloads: [')
      ? text.replace('workloads: [', `$&${workload}, `)
      : text.replace('assertions:', `workloads: [${workload}]\n$&`)
    const before = rate(text)
    seen.add(before[0]!)
    for (const added of [text + drawProbe(random), withWorkload])
      for (const [index, rating] of rate(added).entries())
        expect(rating, `${lose} ${index}\n${added}`).toBeLessThanOrEqual(before[index]!)
  }
  expect(seen.size).toBe(3)
}, 300_000)
