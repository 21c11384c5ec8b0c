/** Property test of `foretell new`: every even design passes its own check, and agrees with its sketch. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { type DesignRequest, networkKinds } from '../../../server/src/core/new-cluster/design.ts'
import { buildAssertionReport } from '../../../server/src/core/reports/resilience/assertion-report.ts'
import { buildResilienceReport } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { analyse } from '../../../server/src/library/analyse.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { generateFiles } from './generate.ts'

const today = '2026-06-01'
/** Several of these mean something to YAML, CQL, the grammar of assertions, or the reader of folders. */
const siteNames = ['east', 'West', 'test', 'no', 'us-east-1', '1e3', 'rack', 'db1', 'node_modules', 'fra_2']
const subnets = ['10.1.0.0/24', '10.99.0.0/16', '172.20.4.0/22', '192.168.7.64/27', '10.2.0.0/23']

const design: fc.Arbitrary<DesignRequest> = fc
  .record({
    names: fc.shuffledSubarray(siteNames, { minLength: 1, maxLength: 4 }),
    sizes: fc.array(fc.constantFrom(3, 3, 3, 6, 9), { minLength: 4, maxLength: 4 }),
    given: fc.shuffledSubarray(subnets),
    endpoint: fc.constantFrom(undefined, '198.51.100.2', '203.0.113.9', 'vpn.example.com'),
    network: fc.constantFrom(...networkKinds),
    cassandra: fc.constantFrom(...allVersionSeries, '4.1.10'),
    cluster: fc.constantFrom(undefined, 'Orders 2', '1.0', 'true'),
    keyspace: fc.constantFrom(undefined, 'Shop', 'select', 'null', 'rack'),
  })
  .map(({ names, sizes, given, endpoint, ...rest }) => {
    const host = { mesh: 'db1', gateways: names.length > 1 && `gw-${names[0]}`, none: false }[rest.network]
    return {
      ...rest,
      datacenters: names.map((name, index) => `${name}:${sizes[index]}`).join(),
      subnets: given.slice(0, names.length).map((subnet, index) => `${names.at(-1 - index)}=${subnet}`),
      endpoints: host && endpoint ? [`${host}=${endpoint}`] : [],
    }
  })

function generate(request: DesignRequest): Snapshot {
  const workspace = createWorkspace({ today })
  workspace.apply({ set: [...generateFiles(request)].map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

test('a design with a multiple of three nodes in each site is sound, and equals its sketch', () => {
  fc.assert(
    fc.property(design, request => {
      const snapshot = generate(request)
      const isSplit = request.datacenters.includes(',')
      // The owner can act on each of these: upgrade, enable TLS, or give the datacenters the same size.
      const allowed = [
        new Set(request.datacenters.match(/:\d/g)).size > 1 && 'topology/asymmetric-datacenters',
        request.network !== 'mesh' && 'security/client-plaintext',
        request.cassandra === '3.11' && 'migration/unsupported-release',
        request.network === 'none' && isSplit && 'security/internode-plaintext',
        request.network !== 'none' && isSplit && 'security/tunnel-without-certificates',
      ]
      const problems = snapshot.findings.filter(({ rule }) => !allowed.includes(rule))
      expect(problems.map(({ rule, headline }) => `${rule}: ${headline}`)).toEqual([])
      expect(snapshot.coverage).toMatchObject({ complete: true })
      expect(snapshot.clusters.map(({ name }) => name)).toEqual([request.cluster ?? 'main'])
      const assertionCount = isSplit ? 5 + Number(request.network === 'gateways') : 3
      expect(buildAssertionReport(snapshot).map(({ verdict }) => verdict)).toEqual(Array(assertionCount).fill('kept'))

      const result = buildResilienceReport(snapshot, { level: 'LOCAL_QUORUM' })
      const scorecard = result.ok ? result.value.report.clusters[0]!.scorecard : []
      expect(scorecard.filter(({ failure }) => failure === 'node' || failure === 'rack')).toMatchObject([
        { result: 'ok' },
        { result: 'ok' },
      ])
      const sketch = analyse([], { cassandra: request.cassandra!, today }).resilience({
        sketch: request.datacenters,
        level: 'LOCAL_QUORUM',
      })
      expect(scorecard.filter(({ failure }) => failure !== 'gateway' && failure !== 'tunnel')).toEqual(
        sketch.clusters[0]!.scorecard,
      )
    }),
    { numRuns: Number(process.env.RUNS ?? shareOfRuns(24)), endOnFailure: true },
  )
})
