/** No promise passes where the answer is not OK, on random clusters whose clients leave various things open. */
import { expect, test } from 'vitest'
import { buildAssertionReport } from '../../server/src/core/reports/assertion-report.ts'
import { buildFailureReport, type FailureRequest } from '../../server/src/core/reports/failure-report.ts'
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
