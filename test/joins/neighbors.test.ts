/** Several clusters in one repository: each gets the answers that it gets alone. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import '../support/properties.ts'
import { buildSnapshot } from '../support/check.ts'
import { healthyCluster, parseFixture } from '../support/fixture.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'
import { keyspace, run } from './workspace.ts'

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
