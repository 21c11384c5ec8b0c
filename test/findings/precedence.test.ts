/** One finding for each root cause, and only the ones that it explains give way. */
import { describe, expect, test } from 'vitest'
import type { UnnamedFinding } from '../../server/src/core/findings/finding.ts'
import { inOrderOfYielding, leaveSilenced } from '../../server/src/core/findings/precedence.ts'
import { namesOfModel } from '../../server/src/core/findings/thing-names.ts'
import { datacenterNamed, settingOf, type Thing } from '../../server/src/core/model/thing.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { Severity } from '../../server/src/core/rules/rule.ts'
import { snapshotOf } from '../check.ts'
import { exampleCluster } from '../example-cluster.ts'
import { parseFixture } from '../fixture.ts'

const file = { path: 'a', text: '' }
const finding = (
  rule: string,
  about: readonly Thing[],
  severity: Severity = 'warning',
  concerns: readonly Thing[] = [],
): UnnamedFinding => ({
  rule,
  severity,
  effect: 'informs',
  certainty: 'proven',
  message: rule,
  span: { file, start: 0, end: 0 },
  related: [],
  about,
  concerns,
  fixes: () => [],
})

/** Two clusters of three nodes, each with a datacenter dc1 and a keyspace shop. */
const snapshot = snapshotOf(
  parseFixture(
    ['prod', 'staging']
      .map((name, i) =>
        [1, 2, 3]
          .map(
            n =>
              `#- ${name}/db${n}/cassandra.yaml\ncluster_name: ${name}\nlisten_address: 10.${i}.0.${n}\nendpoint_snitch: GossipingPropertyFileSnitch\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: 10.${i}.0.1\n#- ${name}/db${n}/cassandra-rackdc.properties\ndc=dc1\nrack=r1\n`,
          )
          .join('')
          .concat(
            `#- ${name}/schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n`,
          ),
      )
      .join(''),
  ),
)
const [prod, staging] = snapshot.clusters
const names = namesOfModel(snapshot)
const left = (...findings: UnnamedFinding[]) => leaveSilenced(findings, names).map(({ rule }) => rule)

describe('a finding gives way', () => {
  test('only to one about the same thing, in the same cluster', () => {
    const islands = finding('seeds/islands', [prod!])
    expect(left(islands, finding('seeds/lists-differ', [prod!]))).toEqual(['seeds/islands'])
    expect(left(islands, finding('seeds/lists-differ', [staging!]))).toHaveLength(2)
  })

  test('of two things that must both be shared, not for one of them', () => {
    const [shop] = prod!.keyspaces
    const [dc1] = prod!.datacenters
    const exceeds = finding('replication/factor-exceeds-nodes', [shop!, dc1!])
    expect(left(exceeds, finding('failure/lost-with-one-node', [shop!, dc1!]))).toHaveLength(1)
    expect(left(exceeds, finding('failure/lost-with-one-node', [shop!, datacenterNamed(prod!, 'dc2')]))).toHaveLength(2)
    expect(
      left(exceeds, finding('failure/lost-with-one-node', [staging!.keyspaces[0]!, staging!.datacenters[0]!])),
    ).toHaveLength(2)
  })

  test('for a remark about clients not, when it is about seeds', () => {
    const seeds = finding('seeds/lists-differ', [prod!.nodes[0]!])
    expect(left(finding('identity/loopback-in-cluster', [prod!.nodes[0]!], 'info'), seeds)).toHaveLength(2)
    expect(left(finding('identity/loopback-in-cluster', [prod!.nodes[0]!], 'warning'), seeds)).toHaveLength(1)
  })

  test('as drift, to a warning about the same setting of the same node', () => {
    const [db1, db2] = prod!.nodes
    const about = (node: typeof db1, name: string) => [settingOf(node!, name)]
    const drift = finding('drift/differs-in-datacenter', about(db1, 'num_tokens'), 'info')
    expect(left(finding('tokens/count-differs', about(db1, 'num_tokens')), drift)).toEqual(['tokens/count-differs'])
    expect(left(finding('tokens/count-differs', about(db2, 'num_tokens')), drift)).toHaveLength(2)
    expect(left(finding('tokens/many-tokens', about(db1, 'num_tokens'), 'info'), drift)).toHaveLength(2)
    expect(left(finding('detection/hasty-phi', about(db1, 'phi_convict_threshold')), drift)).toHaveLength(2)
  })

  test('to nothing that gives way itself', () => {
    const [db1] = prod!.nodes
    const seeds = finding('seeds/lists-differ', [db1!])
    const tooFew = finding('seeds/too-few', [prod!.datacenters[0]!], 'warning', [db1!])
    expect(left(seeds, tooFew)).toEqual(['seeds/lists-differ'])
    expect(left(finding('seeds/port-mismatch', [db1!]), seeds, tooFew)).toEqual([
      'seeds/port-mismatch',
      'seeds/too-few',
    ])
  })
})

test('a misspelt datacenter is one finding, whatever counts its nodes', () => {
  const found = snapshotOf(
    parseFixture(
      exampleCluster(
        '1x3',
        {},
        "#- dc1/db3/cassandra-rackdc.properties\ndc=DC1\nrack=r3\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n",
      ),
    ),
  ).findings.filter(({ severity }) => severity === 'error' || severity === 'warning')
  expect(found.filter(({ rule }) => !rule.startsWith('security/')).map(({ rule }) => rule)).toEqual([
    'topology/names-nearly-equal',
  ])
})

test('rules yield to rules and groups that exist', () => {
  const known = new Set(['*', ...allRules.flatMap(({ id }) => [id, `${id.slice(0, id.indexOf('/'))}/*`])])
  const named = allRules.flatMap(({ yieldsTo }) => (yieldsTo ?? []).map(({ rule }) => rule))
  expect(named.filter(id => !known.has(id))).toEqual([])
})

test('no rules yield to each other in a circle', () => {
  expect(() => inOrderOfYielding(allRules)).not.toThrow()
})
