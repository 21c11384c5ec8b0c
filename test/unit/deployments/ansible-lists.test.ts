/** Tests lists that a template builds incrementally, against the behavior of ansible-core 2.19. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

/** Returns the seeds of a node whose template collects them in the variable `seeds`. */
function renderSeeds(statements: string): string | undefined {
  const { nodes } = buildSnapshot(
    parseFixture(`#- hosts
[cassandra]
db1 ansible_host=10.0.0.1
db2
db3 ansible_host=10.0.0.3
#- templates/cassandra.yaml.j2
cluster_name: shop
endpoint_snitch: GossipingPropertyFileSnitch
${statements}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ seeds | join(',') }}"
`),
  )
  const { seeds } = nodes[0]!
  return seeds.kind === 'known' ? seeds.value.map(({ value }) => value.text).join() : undefined
}

const loopOverHosts = (statement: string) =>
  `{% set seeds = [] %}\n{% for host in groups['cassandra'] %}\n${statement}\n{% endfor %}`

test.each([
  ["{% set _ = seeds.append(hostvars[host]['ansible_host'] | default(host)) %}", '10.0.0.1,db2,10.0.0.3'],
  ['{{ seeds.append(host) }}', 'db1,db2,db3'],
  ["{{ seeds.append(host) or '' }}", 'db1,db2,db3'],
  ['{% if seeds.append(host) %}{% endif %}', 'db1,db2,db3'],
  ['{% if loop.index < 3 %}{% set _ = seeds.append(host) %}{% endif %}', 'db1,db2'],
  // An assignment inside a loop is local to the loop.
  ['{% set seeds = seeds + [host] %}', ''],
  // These changes are not tracked, so the list is unknown.
  ['{% set _ = seeds.insert(0, host) %}', undefined],
  ['{% if ansible_memtotal_mb > 8000 %}{% set _ = seeds.append(host) %}{% endif %}', undefined],
])('%s', (statement, expected) => expect(renderSeeds(loopOverHosts(statement))).toBe(expected))
