/** Tests supersession: each root cause has one finding, which hides only the findings that it explains. */

import { describe, expect, test } from 'vitest'
import { createEntityResolver } from '../../../server/src/core/findings/entity-names.ts'
import type { RawFinding } from '../../../server/src/core/findings/finding.ts'
import {
  removeSupersededFindings,
  sortRulesBySupersession,
} from '../../../server/src/core/findings/phases/supersession.ts'
import { noFixes } from '../../../server/src/core/findings/revise-finding.ts'
import {
  datacenterEntity,
  type Entity,
  nodeSettingEntity,
  workloadEntity,
} from '../../../server/src/core/model/entity.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import type { Severity } from '../../../server/src/core/rules/rule.ts'
import { buildSnapshot } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'
import { parseFixture } from '../../support/fixture.ts'

const file = { path: 'a', text: '' }
const createFinding = (
  rule: string,
  entities: readonly Entity[],
  severity: Severity = 'warning',
  relatedEntities: readonly Entity[] = [],
): RawFinding => ({
  rule,
  severity,
  effect: 'informs',
  certainty: 'proven',
  headline: '',
  detail: '',
  advice: { actions: { rule: { text: '' } } },
  renderWithout: () => '',
  span: { file, start: 0, end: 0 },
  related: [],
  entities,
  relatedEntities,
  fixes: noFixes,
})

/** Two clusters of three nodes, each with a datacenter dc1 and a keyspace shop. */
const snapshot = buildSnapshot(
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
const entityResolver = createEntityResolver(snapshot)
const listRemaining = (...findings: RawFinding[]) =>
  removeSupersededFindings(findings, entityResolver).map(({ rule }) => rule)

describe('a finding is superseded', () => {
  test('only by a finding about the same entity in the same cluster', () => {
    const islands = createFinding('seeds/islands', [prod!])
    expect(listRemaining(islands, createFinding('seeds/lists-differ', [prod!]))).toEqual(['seeds/islands'])
    expect(listRemaining(islands, createFinding('seeds/lists-differ', [staging!]))).toHaveLength(2)
  })

  test('only if all required entities are shared', () => {
    const [shop] = prod!.keyspaces
    const [dc1] = prod!.datacenters
    const exceeds = createFinding('replication/factor-exceeds-nodes', [shop!, dc1!])
    expect(listRemaining(exceeds, createFinding('failure/lost-with-one-node', [shop!, dc1!]))).toHaveLength(1)
    expect(
      listRemaining(exceeds, createFinding('failure/lost-with-one-node', [shop!, datacenterEntity(prod!, 'dc2')])),
    ).toHaveLength(2)
    expect(
      listRemaining(
        exceeds,
        createFinding('failure/lost-with-one-node', [staging!.keyspaces[0]!, staging!.datacenters[0]!]),
      ),
    ).toHaveLength(2)
  })

  test('by a hidden finding only if a failed assertion restates that one', () => {
    const [shop, dc1] = [prod!.keyspaces[0]!, prod!.datacenters[0]!]
    const use = workloadEntity(shop)
    const racks = createFinding('topology/racks-fewer-than-factor', [shop, dc1])
    const lostRack = createFinding('failure/lost-with-one-rack', [shop, dc1], 'warning', [use])
    const failed = createFinding('assertions/failed', [shop], 'error', [use, dc1])

    expect(listRemaining(racks, lostRack, failed)).toEqual(['assertions/failed'])
    expect(listRemaining(racks, failed)).toEqual(['topology/racks-fewer-than-factor', 'assertions/failed'])
  })

  test('by a loopback warning, but not by a loopback note that only concerns clients', () => {
    const seeds = createFinding('seeds/lists-differ', [prod!.nodes[0]!])
    expect(listRemaining(createFinding('identity/loopback-in-cluster', [prod!.nodes[0]!], 'info'), seeds)).toHaveLength(
      2,
    )
    expect(
      listRemaining(createFinding('identity/loopback-in-cluster', [prod!.nodes[0]!], 'warning'), seeds),
    ).toHaveLength(1)
  })

  test('by a warning about the same setting of the same node, if it reports drift', () => {
    const [db1, db2] = prod!.nodes
    const settingEntities = (node: typeof db1, name: string) => [nodeSettingEntity(node!, name)]
    const drift = createFinding('drift/differs-in-datacenter', settingEntities(db1, 'num_tokens'), 'info')
    expect(listRemaining(createFinding('tokens/count-differs', settingEntities(db1, 'num_tokens')), drift)).toEqual([
      'tokens/count-differs',
    ])
    expect(
      listRemaining(createFinding('tokens/count-differs', settingEntities(db2, 'num_tokens')), drift),
    ).toHaveLength(2)
    expect(
      listRemaining(createFinding('tokens/many-tokens', settingEntities(db1, 'num_tokens'), 'info'), drift),
    ).toHaveLength(2)
    expect(
      listRemaining(createFinding('detection/hasty-phi', settingEntities(db1, 'phi_convict_threshold')), drift),
    ).toHaveLength(2)
  })

  test('only by a finding that is not superseded itself', () => {
    const [db1] = prod!.nodes
    const seeds = createFinding('seeds/lists-differ', [db1!])
    const tooFew = createFinding('seeds/too-few', [prod!.datacenters[0]!], 'warning', [db1!])
    expect(listRemaining(seeds, tooFew)).toEqual(['seeds/lists-differ'])
    expect(listRemaining(createFinding('seeds/port-mismatch', [db1!]), seeds, tooFew)).toEqual([
      'seeds/port-mismatch',
      'seeds/too-few',
    ])
  })
})

test('a misspelled datacenter is one finding, although it affects rules that count nodes', () => {
  const problems = buildSnapshot(
    parseFixture(
      exampleCluster(
        '1x3',
        {},
        "#- dc1/db3/cassandra-rackdc.properties\ndc=DC1\nrack=r3\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n",
      ),
    ),
  ).findings.filter(({ severity }) => severity === 'error' || severity === 'warning')
  expect(problems.filter(({ rule }) => !rule.startsWith('security/')).map(({ rule }) => rule)).toEqual([
    'topology/names-nearly-equal',
  ])
})

test('rules are superseded only by rules and groups that exist', () => {
  const validPatterns = new Set(['*', ...allRules.flatMap(({ id }) => [id, `${id.slice(0, id.indexOf('/'))}/*`])])
  const supersedingRules = allRules.flatMap(({ supersededBy }) => (supersededBy ?? []).map(({ rule }) => rule))
  expect(supersedingRules.filter(id => !validPatterns.has(id))).toEqual([])
})

test('supersession between rules has no cycles', () => {
  expect(() => sortRulesBySupersession(allRules)).not.toThrow()
})
