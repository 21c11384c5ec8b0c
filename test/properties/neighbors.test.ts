/** Several clusters in one repository: each gets the answers that it gets alone. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { getRingReplication } from '../../server/src/core/model/client/workload.ts'
import { getRunningCluster } from '../../server/src/core/model/observed/running-cluster.ts'
import { formatReplication } from '../../server/src/core/simulation/scenario/replication-option.ts'
import '../support/properties.ts'
import { buildSnapshot } from '../support/check.ts'
import { healthyCluster, parseFixture } from '../support/fixture.ts'
import { keyspace, run } from '../support/joined-workspace.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'

interface Design {
  readonly name: string
  readonly octet: number
  readonly rf: number
}

function writeNodes({ name, octet }: Design, folder: string): string {
  const adapt = (text: string) =>
    text.replaceAll('10.20.', `10.${octet}.`).replace(/^cluster_name:.*/m, `cluster_name: ${name}`)
  const toPath = (path: string) => folder + path.replace(/^dc1\/db/, `n${octet}-`)
  return [...healthyCluster(1, 3)].map(([path, text]) => `#- ${toPath(path)}\n${adapt(text)}`).join('')
}

const schema = (path: string, { rf }: Design) => `#- ${path}\n${keyspace('app', `'dc1': ${rf}`)}`
const slug = ({ name }: Design) =>
  name
    .toLowerCase()
    .replace(/ prod$/, '')
    .replaceAll(' ', '_')
const client = ({ octet }: Design) =>
  `from cassandra.cluster import Cluster\nsession = Cluster(['10.${octet}.1.11', '10.${octet}.1.12']).connect('app')\n`

/** Each layout writes one cluster, and its entry in foretell.yaml if it needs one. */
const layouts: Readonly<Record<string, (design: Design) => readonly [files: string, entry?: string]>> = {
  'own folder': d => [writeNodes(d, `site${d.octet}/`) + schema(`site${d.octet}/schema.cql`, d)],
  'named file': d => [writeNodes(d, 'hosts/') + schema(`cql/${slug(d)}.cql`, d)],
  'named folder': d => [writeNodes(d, 'hosts/') + schema(`cql/prod/${slug(d)}/V1__keyspace.cql`, d)],
  'numbered files': d => [writeNodes(d, 'hosts/') + schema(`cql/${d.octet}-${slug(d)}.cql`, d)],
  service: d => [
    `${writeNodes(d, 'hosts/')}${schema(`apps/a${d.octet}/db/init.cql`, d)}#- apps/a${d.octet}/src/store.py\n${client(d)}`,
  ],
  command: d => [
    `${writeNodes(d, 'hosts/')}${schema(`cql/s${d.octet}.cql`, d)}#- bin/load${d.octet}.sh\ncqlsh 10.${d.octet}.1.11 -f cql/s${d.octet}.cql\n`,
  ],
  stated: d => [writeNodes(d, 'hosts/') + schema(`s${d.octet}/a.cql`, d), `  ${d.name}: { schemas: [s${d.octet}] }\n`],
}

function analyze(layout: string, designs: readonly Design[]) {
  const parts = designs.map(layouts[layout]!)
  const entries = parts.map(([, entry = '']) => entry).join('')
  return run(parts.map(([files]) => files).join('') + (entries && `#- foretell.yaml\nclusters:\n${entries}`))
}

test('each cluster gets the findings and verdicts that it gets alone', () => {
  const names = fc.shuffledSubarray(['billing', 'User Data Prod', 'search', 'search-archive'], { minLength: 2 })
  const factors = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 4, maxLength: 4 })
  fc.assert(
    fc.property(fc.constantFrom(...Object.keys(layouts)), names, factors, (layout, names, factors) => {
      const designs = names.map((name, i) => ({ name, octet: 31 + i, rf: factors[i]! }))
      const summarize = (results: readonly ReturnType<typeof run>[]) => ({
        findings: results.flatMap(({ findings }) => findings.map(f => `${f.severity} ${f.rule} ${f.file}`)).sort(),
        verdicts: results.flatMap(({ getVerdicts }) => getVerdicts()),
      })
      expect(summarize([analyze(layout, designs)])).toEqual(summarize(designs.map(design => analyze(layout, [design]))))
    }),
    { numRuns: shareOfRuns(150, sparse) },
  )
})

describe('overlays of one base', () => {
  const datacenter = (name: string) =>
    `{ metadata: { name: ${name} }, size: 3, racks: [{ name: r1 }, { name: r2 }, { name: r3 }] }`
  const base = `#- k8s/base/kustomization.yaml
resources: [cluster.yaml, schema.yaml]
#- k8s/base/cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: "4.1.8"
    datacenters: [${datacenter('east')}]
  reaper: { autoScheduling: { enabled: true } }
#- k8s/base/schema.yaml
apiVersion: v1
kind: ConfigMap
metadata: { name: schema }
data:
  schema.cql: |
    ${keyspace('app', "'east': 3")}    CREATE TABLE app.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 86400;
`
  const patches: Readonly<Record<string, string>> = {
    nothing: '',
    'a datacenter': `{ op: add, path: /spec/cassandra/datacenters/-, value: ${datacenter('west')} }`,
    'a size': '{ op: replace, path: /spec/cassandra/datacenters/0/size, value: 6 }',
    'no Reaper': '{ op: remove, path: /spec/reaper }',
  }
  const writeOverlay = (folder: string, patch: string): string => `#- ${folder}/kustomization.yaml
resources: [${'../'.repeat(folder.split('/').length)}k8s/base]
${patches[patch] && `patches:\n  - target: { kind: K8ssandraCluster }\n    patch: |\n      - ${patches[patch]}\n`}`
  const laptop = '#- compose.yaml\nservices:\n  db: { image: "cassandra:4.1" }\n'
  const summarize = (fixture: string, folder: string) => {
    const { clusters } = buildSnapshot(parseFixture(fixture))
    const cluster = clusters.find(({ nodes }) => nodes[0]!.deployment?.overlayPaths[0]?.startsWith(folder))!
    const { scorecard } = run(fixture).analysis.resilience({ cluster: cluster.name }).clusters[0]!
    return {
      keyspaces: cluster.keyspaces.map(
        keyspace => `${keyspace.name} ${formatReplication(getRingReplication(keyspace)!)}`,
      ),
      reapers: cluster.repairJobs!.map(({ reaper }) => reaper),
      verdicts: scorecard.map(({ failure, result }) => `${failure} ${result}`),
    }
  }

  test('each get the keyspaces, repairs and verdicts that they get alone', () => {
    const folders = fc.shuffledSubarray(['k8s/overlays/production', 'k8s/staging', 'sites/eu/live'], { minLength: 2 })
    const changes = fc.array(fc.constantFrom(...Object.keys(patches)), { minLength: 3, maxLength: 3 })
    fc.assert(
      fc.property(folders, changes, fc.constantFrom('', laptop), (folders, changes, other) => {
        const overlays = folders.map((folder, i) => writeOverlay(folder, changes[i]!))
        for (const [i, folder] of folders.entries())
          expect(summarize(base + overlays.join('') + other, folder)).toEqual(summarize(base + overlays[i], folder))
      }),
      { numRuns: shareOfRuns(60, sparse) },
    )
  })

  const two = (patch: string) => base + writeOverlay('k8s/prod', patch) + writeOverlay('k8s/staging', 'nothing')

  test('have the Reaper and the system keyspaces of the resource as they build it', () => {
    const weekly = { days: 7, excludedKeyspaces: [] }
    expect(summarize(two('a datacenter'), 'k8s/prod')).toMatchObject({
      keyspaces: expect.arrayContaining(['system_auth RF east: 3, west: 3']),
      reapers: ['manual', weekly],
    })
    expect(summarize(two('no Reaper'), 'k8s/prod').reapers).toEqual([])
    expect(summarize(two('no Reaper'), 'k8s/staging').reapers).toEqual(['manual', weekly])
  })

  test('name their nodes after their folders', () => {
    const names = buildSnapshot(parseFixture(two('nothing'))).nodes.map(({ name }) => name)
    expect(names).toEqual(expect.arrayContaining(['prod/shop-east-r1-sts-0', 'staging/shop-east-r1-sts-0']))
  })

  const machine = 'resource "aws_instance" "cassandra" {\n}\n'
  test.each([
    ['a bucket', '#- cassandra/backup.tf\nresource "azurerm_storage_container" "backups" {\n}\n', 'ok ok'],
    ['an override of Compose', '#- compose.override.yaml\nservices:\n  cassandra:\n    image: [\n', 'ok ok'],
    ['a script that starts a container', '#- start.sh\ndocker run -d cassandra:4.1\n', 'ok ok'],
    ['Terraform for staging', `#- terraform/staging/main.tf\n${machine}`, 'ok assumed'],
    ['Terraform for any environment', `#- terraform/main.tf\n${machine}`, 'assumed assumed'],
    ['Terraform that a pipeline runs', `#- ci/main.tf\n${machine}`, 'assumed assumed'],
    ['Terraform in a folder with the letters ci', `#- terraform/prod-capacity/main.tf\n${machine}`, 'assumed ok'],
    ['a Helm command', '#- up.sh\nhelm install db bitnami/cassandra\n', 'assumed assumed'],
  ])('assume something about %s only if it could change them', (_name, file, expected) => {
    const { clusters } = run(two('nothing') + file).analysis.resilience()
    const verdicts = clusters.map(({ cluster, scorecard }) => {
      expect(scorecard[0]).toMatchObject({ failure: 'node', result: 'ok' })
      const { decidingAssumptions } = run(two('nothing') + file).analysis.simulate({ cluster, lose: [] }).clusters[0]!
      return decidingAssumptions.some(({ text }) => text.includes('ordinary nodes')) ? 'assumed' : 'ok'
    })
    expect(verdicts.join(' ')).toBe(expected)
  })

  const status = (datacenter: string, prompt = '') =>
    `${prompt}Datacenter: ${datacenter}\n================\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving
--  Address    Load    Tokens  Owns  Host ID                               Rack\n${[1, 2, 3]
      .map(
        n =>
          `UN  10.${datacenter.length}.0.${n}   9 GiB   16      ?     5eb561a4-2163-4369-8b52-9b4a97b750${datacenter.length}${n}  r${n}\n`,
      )
      .join('')}`
  const note =
    "\nNote: Non-system keyspaces don't have the same replication settings, effective ownership information is meaningless\n"
  const countNodes = (fixture: string) =>
    buildSnapshot(parseFixture(fixture)).clusters.map(
      cluster =>
        `${cluster.nodes.length} declared, ${cluster.observed ? getRunningCluster(cluster).nodes.length : 'no'} running`,
    )

  test.each(['', 'cassandra@shop-east-r1-sts-0:/$ nodetool status\n'])(
    'keep the output from before their second datacenter has started, after "%s"',
    prompt => {
      const fixture = `${base}${writeOverlay('k8s/prod', 'a datacenter')}#- status.txt\n${status('east', prompt)}${note}`
      expect(countNodes(fixture)).toEqual(['6 declared, 3 running'])
      expect(run(fixture).analysis.simulate({ lose: [] }).clusters[0]!.result).not.toBe('fails')
    },
  )

  test('leave such output to the one that has no second datacenter', () => {
    expect(countNodes(`${two('a datacenter')}#- status.txt\n${status('east')}`)).toEqual([
      '6 declared, no running',
      '3 declared, 3 running',
    ])
  })

  test('keep the output that lists an external datacenter too', () => {
    const external = base.replace('  reaper:', '  externalDatacenters: [old]\n  reaper:')
    const fixture = `${external}#- status.txt\n${status('east')}${status('old')}`
    expect(countNodes(fixture)).toEqual(['6 declared, 6 running'])
  })
})

describe('two clusters', () => {
  const [billing, search] = [
    { name: 'billing', octet: 31, rf: 3 },
    { name: 'search', octet: 32, rf: 1 },
  ]
  const nodes = writeNodes(billing, 'hosts/') + writeNodes(search, 'hosts/')
  const named = nodes + schema('cql/billing.cql', billing) + schema('cql/search.cql', search)
  const getNodeRows = (fixture: string) =>
    run(fixture)
      .getVerdicts()
      .map(([row]) => row)

  test('are unknown if two definitions fit both, and the answer names the key that settles it', () => {
    const open = nodes + schema('blue/a.cql', billing) + schema('green/a.cql', search)
    expect(getNodeRows(open)).toEqual(['node unknown', 'node unknown'])
    expect(JSON.stringify(run(open).coverage)).toContain('clusters.billing.schemas')
    const settled = `${open}#- foretell.yaml\nclusters:\n  billing: { schemas: [blue] }\n`
    expect(getNodeRows(settled)).toEqual(['node ok', 'node fails'])
  })

  test('are both tried with a script that says nothing, which then fails no build', () => {
    const { findings } = run(`${nodes}#- a.cql\n${keyspace('app', "'dc1': 5")}`)
    expect(findings.filter(({ file }) => file === 'a.cql')).toContainEqual(
      expect.objectContaining({ severity: 'warning', message: expect.stringContaining('clusters.NAME.schemas') }),
    )
  })

  test('get the migrations of their own keyspaces, whatever those are called', () => {
    const files = `${nodes}#- cql/billing.cql\n${keyspace('search')}#- cql/search.cql\n${keyspace('words')}#- app/search/1_t.cql\nCREATE TABLE search.t (id int PRIMARY KEY) WITH gc_grace_seconds = 0;\n`
    const { clusters } = buildSnapshot(parseFixture(files))
    expect(clusters.map(({ schemas }) => schemas.some(({ file }) => file.path.startsWith('app/')))).toEqual([
      true,
      false,
    ])
  })

  test('have their own assertions and workloads', () => {
    const config = (name: string, entry: string) =>
      run(`${named}#- foretell.yaml\nclusters:\n  ${name}:\n    ${entry}\n`)
    const assertion = 'assertions: [app survives any 1 node]'
    expect(config('billing', assertion).problems.join()).not.toContain('assertions/')
    expect(config('search', assertion).problems).toContain('error assertions/failed')
    expect(config('serch', assertion).problems).toContain('error assertions/names-nothing')
    expect(config('search', 'schemas: [nowhere]').problems).toContain('warning assertions/names-nothing')
    expect(config('search', 'assertions: [app survivs]').problems).toContain('error syntax/foretell-unreadable')
    const top = 'workloads: [{ keyspace: app, read: ONE, write: ONE, clients: [dc1] }]\n'
    const own = `${named}#- foretell.yaml\n${top}clusters:\n  billing:\n    ${top.replaceAll('ONE', 'all')}`
    expect(getNodeRows(`${named}#- foretell.yaml\n${top}`)[0]).toBe('node ok')
    expect(getNodeRows(own)[0]).toBe('node fails')
  })

  test('are in doubt only for their own unread files', () => {
    expect(getNodeRows(`${named}CREATE KEYSPACE broken WITH;\n`)[0]).toBe('node ok')
    expect(getNodeRows(`${named}#- misc/x.cql\nALTER KEYSPACE broken WITH;\n`)[0]).toBe('node unknown')
  })
})
