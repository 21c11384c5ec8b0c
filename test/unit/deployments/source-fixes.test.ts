/** Tests where fixes are written in deployments, and that a shared line never gives another node a wrong value. */

import { diffLines } from 'diff'
import { describe, expect, test } from 'vitest'
import { getQuickFixes } from '../../../server/src/core/editor/quick-fix.ts'
import { expandOccurrences, listFixes } from '../../../server/src/core/findings/finding.ts'
import { collectSafeFixEdits } from '../../../server/src/core/findings/safe-fixes.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

/** Returns the lines that the first fix of a rule's first finding removes and adds, or undefined without a fix. */
function diffFix(rule: string, text: string): readonly string[] | undefined {
  const fixture = parseFixture(text)
  const finding = buildSnapshot(fixture).findings.find(candidate => candidate.rule === rule)
  expect(finding, `a finding of ${rule}`).toBeDefined()
  const fix = listFixes(finding!)[0]
  if (!fix) return undefined
  return fixture.files.flatMap(file =>
    diffLines(file.text, applyEdits(file, fix.edits))
      .filter(({ added, removed }) => added || removed)
      .flatMap(({ added, value }) => value.match(/.+/g)!.map(line => `${file.path} ${added ? '+' : '-'}${line}`)),
  )
}

const compose = (environment: string, { header = '', image = 'cassandra:4.1' } = {}) =>
  `#- compose.yaml\n${header}services:\n${['a', 'b', 'c'].map(name => `  ${name}:\n    image: ${image}\n${environment}`).join('')}`

describe('Compose', () => {
  test('adds a second seed by its service name, once in an anchor', () => {
    const text = compose('    environment: *env\n', { header: 'x-env: &env\n  CASSANDRA_SEEDS: a\n' })
    expect(diffFix('seeds/too-few', text)).toEqual([
      'compose.yaml -  CASSANDRA_SEEDS: a',
      'compose.yaml +  CASSANDRA_SEEDS: a,b',
    ])
  })

  test('quotes a seed list in braces', () => {
    expect(diffFix('seeds/too-few', compose('    environment: { CASSANDRA_SEEDS: a }\n'))).toContain(
      'compose.yaml +    environment: { CASSANDRA_SEEDS: "a,b" }',
    )
  })

  test('edits the variable in .env', () => {
    const text = `${compose('    environment:\n      - CASSANDRA_SEEDS=${SEEDS}\n')}#- .env\nSEEDS=a\n`
    expect(diffFix('seeds/too-few', text)).toEqual(['.env -SEEDS=a', '.env +SEEDS=a,b'])
  })

  test('adds a missing variable to the anchor that the services merge', () => {
    const header = 'x-env: &env\n  CASSANDRA_CLUSTER_NAME: prod\n'
    expect(diffFix('seeds/islands', compose('    environment:\n      <<: *env\n', { header }))).toEqual([
      'compose.yaml +  CASSANDRA_SEEDS: "a,b"',
    ])
  })

  test('adds the environment of a service that has none', () => {
    expect(diffFix('seeds/islands', compose(''))?.slice(0, 2)).toEqual([
      'compose.yaml +    environment:',
      'compose.yaml +      CASSANDRA_SEEDS: "a,b"',
    ])
  })
})

describe('Kubernetes', () => {
  const k8ssandra = (settings: string) => `#- deploy/cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: prod }
spec:
  cassandra:
    serverVersion: 4.1.5
    config:
      cassandraYaml:
        ${settings}
    datacenters:
      - metadata: { name: dc1 }
        size: 3
`

  test('corrects a misspelled key that the defaults of the operator also have', () => {
    const text = k8ssandra('concurrent_reeds: 64')
    expect(diffFix('settings/unknown-key', text)).toContain('deploy/cluster.yaml +        concurrent_reads: 64')
    const edits = collectSafeFixEdits(buildSnapshot(parseFixture(text)).findings)
    expect(edits.map(({ newText }) => newText)).toEqual(['concurrent_reads'])
  })

  test('removes a key without a value', () => {
    expect(diffFix('settings/null-value', k8ssandra('num_tokens: 16\n        concurrent_reads:'))).toContain(
      'deploy/cluster.yaml -        concurrent_reads:',
    )
  })

  test('adds a seed in the domain of the first one', () => {
    const text = `#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: ring
  replicas: 3
  template:
    spec:
      containers:
        - name: db
          image: cassandra:4.1
          env:
            - name: CASSANDRA_SEEDS
              value: db-0.ring.prod.svc
`
    expect(diffFix('seeds/too-few', text)).toContain(
      'db.yaml +              value: db-0.ring.prod.svc,db-1.ring.prod.svc',
    )
  })
})

describe('Ansible', () => {
  const ansible = ({ seeds = '10.0.0.1,10.0.0.2', lines = '', variables = '', third = '' }) => `#- hosts
[cassandra]
db1 ansible_host=10.0.0.1
db2 ansible_host=10.0.0.2
db3 ansible_host=10.0.0.3 ${third}
#- group_vars/cassandra.yml
${variables}
#- templates/cassandra.yaml.j2
cluster_name: prod
listen_address: {{ ansible_host }}
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
${lines}
`
  const commitLog = 'commitlog_sync: periodic\ncommitlog_sync_period: 10s\n'

  test('adds an item to a list of seeds', () => {
    const text = ansible({ seeds: "{{ seeds | join(',') }}", variables: 'seeds:\n  - 10.0.0.1', lines: commitLog })
    expect(diffFix('seeds/too-few', text)).toEqual(['group_vars/cassandra.yml +  - 10.0.0.2'])
  })

  test("does not change a host's address to extend a seed list that is computed from it", () => {
    const text = ansible({ seeds: '{{ hostvars.db1.ansible_host }}', lines: commitLog })
    expect(diffFix('seeds/too-few', text)).toBeUndefined()
  })

  test('adds a missing setting once, outside the last condition of the template', () => {
    const text = ansible({ lines: '{% if true %}\nnum_tokens: 16\n{% endif %}' })
    const [finding] = buildSnapshot(parseFixture(text)).findings.filter(({ rule }) => rule === 'settings/missing-key')
    const { edits } = listFixes(finding!)[0]!
    expect(edits).toHaveLength(1)
    expect(applyEdits(edits[0]!.span.file, edits)).toContain('{% endif %}\ncommitlog_sync: periodic')
  })

  test('changes the variable of the one host that differs', () => {
    const lines = `${commitLog}phi_convict_threshold: {{ phi }}`
    expect(diffFix('drift/differs-in-datacenter', ansible({ lines, variables: 'phi: 10', third: 'phi=12' }))).toEqual([
      'hosts -db3 ansible_host=10.0.0.3 phi=12',
      'hosts +db3 ansible_host=10.0.0.3 phi=10',
    ])
  })

  test('does not change a variable that another setting uses too', () => {
    const lines = `${commitLog}phi_convict_threshold: {{ phi }}\n#- templates/cassandra-rackdc.properties.j2\ndc=dc1\nrack=r{{ phi }}`
    expect(
      diffFix('drift/differs-in-datacenter', ansible({ lines, variables: 'phi: 10', third: 'phi=12' })),
    ).toBeUndefined()
  })
})

test('a copied WireGuard peer gets its own address', () => {
  const { files } = parseFixture('#- mesh: 3')
  const copied = files[0]!.text.replace('AllowedIPs = 10.20.1.13/32', 'AllowedIPs = 10.20.1.12/32')
  expect(diffFix('wireguard/stolen-prefix', `#- mesh: 3\n#- db1/wg0.conf\n${copied}`)).toEqual([
    'db1/wg0.conf -AllowedIPs = 10.20.1.12/32',
    'db1/wg0.conf +AllowedIPs = 10.20.1.13/32',
  ])
})

describe('a heap above the memory limit', () => {
  const limited = (limit: string) =>
    compose(`    mem_limit: ${limit}\n    environment: *env\n`, {
      header: 'x-env: &env\n  MAX_HEAP_SIZE: 8G\n  HEAP_NEWSIZE: 2G\n  CASSANDRA_SEEDS: a,b\n',
    })

  test('is lowered together with the young generation', () => {
    expect(diffFix('jvm/heap-beyond-memory', limited('4g'))?.filter(line => line.includes('+'))).toEqual([
      'compose.yaml +  MAX_HEAP_SIZE: 2G',
      'compose.yaml +  HEAP_NEWSIZE: 512M',
    ])
  })

  test('is not lowered to a size that is too small', () => {
    expect(diffFix('jvm/heap-beyond-memory', limited('512m'))).toBeUndefined()
  })
})

describe('a large deployment', () => {
  const services = Array.from(
    { length: 80 },
    (_, index) => `  n${index}:\n    image: cassandra:4.1\n    environment:\n      CASSANDRA_SEEDS: n0,,n1\n`,
  )
  const fixture = parseFixture(`#- compose.yaml\nservices:\n${services.join('')}`)
  const findings = buildSnapshot(fixture).findings.filter(({ rule }) => rule === 'seeds/empty-entry')

  test('offers the fix at the cursor, although reports leave it out', () => {
    const last = findings.flatMap(expandOccurrences).at(-1)!
    expect(listFixes(last)).toEqual([])
    expect(getQuickFixes([last])[0]).toMatchObject({ rule: 'seeds/empty-entry', preferred: true })
  })

  test('gets all safe fixes in one pass', () => {
    const [file] = fixture.files
    expect(applyEdits(file!, collectSafeFixEdits(findings))).toBe(file!.text.replaceAll(',,', ','))
  })
})

describe('Helm values', () => {
  test('get a new key', () => {
    const text = '#- values.yaml\nreplicaCount: 3\ncluster:\n  endpointSnitch: SimpleSnitch\n'
    expect(diffFix('seeds/too-few', text)).toEqual(['values.yaml +  seedCount: 2'])
  })

  test('of a subchart get a new value', () => {
    const text = `#- Chart.yaml
name: shop
dependencies: [{ name: cassandra, repository: 'https://charts.bitnami.com/bitnami' }]
#- values.yaml
cassandra:
  replicaCount: 3
  cluster:
    seedCount: 1
`
    expect(diffFix('seeds/too-few', text)).toEqual(['values.yaml -    seedCount: 1', 'values.yaml +    seedCount: 2'])
  })
})
