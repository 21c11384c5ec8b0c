/** Tests the HTML page of `foretell report`: it is self-contained, runs only its own script, and escapes names. */

import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import type { SavedWhatIfPage } from '../../../../client/panel/messages.ts'
import { printFailureOverviews } from '../../../../server/src/cli/formats/print-failure-overview.ts'
import { unpackJson } from '../../../../server/src/core/collections/pack-json.ts'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { pluralize } from '../../../../server/src/core/format/text-format.ts'
import { buildClusterMaps } from '../../../../server/src/core/reports/map/cluster-map.ts'
import { precomputeSimulations } from '../../../../server/src/core/reports/map/precomputed-simulations.ts'
import { askWhatIf } from '../../../../server/src/core/reports/what-if/ask-what-if.ts'
import { findLeaks, plantSecrets } from '../../../scenarios/secrets/planted-secrets.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { shareOfRuns } from '../../../support/test-size.ts'
import { runCommand } from '../run-command.ts'

async function generatePage(files: Iterable<readonly [string, string]>): Promise<string> {
  const { status, files: filesAfter } = await runCommand(['report', '-o', 'page.html', '.'], files)
  expect(status).toBe(0)
  return filesAfter.get('page.html')!
}

const parseEmbeddedJson = (page: string, id: string) =>
  JSON.parse(page.split(`<script type="application/json" id="${id}">`)[1]!.split('</script>')[0]!)

const parseSavedPage = (page: string) => unpackJson(parseEmbeddedJson(page, 'saved')) as SavedWhatIfPage

const fixture = parseFixture(`#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM from dc1 survives any 1 rack
  - shop QUORUM from dc1 survives any 1 datacenter
`)

const cluster = new Map(fixture.files.map(({ path, text }) => [path, text]))

test('embeds the result of every single failure, the findings and the assertions', async () => {
  const page = await generatePage(cluster)
  const { answers, clusters } = parseSavedPage(page)
  expect(clusters).toHaveLength(1)
  const simulatedFailures = answers.map(({ lose }) => lose.join())
  expect(simulatedFailures).toEqual(expect.arrayContaining(['', 'dc:dc1', 'rack:dc1/r1', 'node:db1']))
  expect(page).not.toContain('Not simulated')
  const { check, promises } = parseEmbeddedJson(page, 'data')
  expect(check.summary.nodes).toBe(6)
  expect(promises.map(({ verdict }: { verdict: string }) => verdict)).toEqual(['kept', 'broken'])
  expect(page).toContain('<strong>failed</strong> <code>shop QUORUM from dc1 survives any 1 datacenter</code>')
})

const createKeyspace = (name: string, rf: number) =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}, 'dc2': ${rf}};\n`

/** Returns the rows of the table of failures, each as its status, its targets and its text. */
function listFailureRows(page: string) {
  const table = page.slice(0, page.indexOf('<script'))
  return [...table.matchAll(/<tr class="(\w+)">(.*?)<\/tr>/g)].map(([, status, row]) => ({
    status,
    targets: [...row!.matchAll(/data-target="([^"]+)"/g)].map(([, id]) => id).join(' '),
    text: row!,
  }))
}

test('has a table of failures, worst first, in which equal failures share a row', async () => {
  const schema = createKeyspace('shop', 3) + createKeyspace('sessions', 3).replace("'dc2': 3", "'dc2': 2")
  const rows = listFailureRows(await generatePage(new Map(cluster).set('schema.cql', schema)))
  expect(rows.map(({ status, targets }) => `${status} ${targets}`)).toEqual([
    'fail rack:dc2/r1 rack:dc2/r2 rack:dc2/r3',
    'fail node:db4 node:db5 node:db6',
    'ok dc:dc1 dc:dc2',
    'ok rack:dc1/r1 rack:dc1/r2 rack:dc1/r3',
    'ok node:db1 node:db2 node:db3',
    'ok link:dc1/dc2',
  ])
  expect(rows[1]!.text).toContain('Keyspace sessions, clients in dc2: about 67 % of the data is unavailable')
  expect(rows[2]!.text).toContain('if the clients switch to dc')
  expect(rows[4]!.text).toContain('LOCAL_QUORUM reads and writes succeed')
})

const readHeader = (page: string) =>
  [...page.slice(page.indexOf('<body'), page.indexOf('<main')).matchAll(/href="#(.+?)".*?>(.+?)</g)].map(
    ([, id, text]) => ({ id, text }),
  )

test('starts with its counts, which link to the first error and the first warning', async () => {
  const page = await generatePage(new Map(cluster).set('schema.cql', createKeyspace('shop', 2)))
  const { errors, warnings } = parseEmbeddedJson(page, 'data').check.summary
  expect(readHeader(page)).toEqual([
    { id: 'first-error', text: pluralize(errors, 'error') },
    { id: 'first-warning', text: pluralize(warnings, 'warning') },
  ])
  for (const severity of ['error', 'warning'])
    expect(new RegExp(`<li class="${severity}"[^>]*>`).exec(page)![0]).toContain(`id="first-${severity}"`)
})

test('says beside its counts that the check is incomplete', async () => {
  const page = await generatePage([
    ['cassandra.yaml', 'cluster_name: shop\nnum_tokens: 16\n'],
    [
      'compose.yaml',
      'services:\n  db:\n    image: cassandra:5.0\n    volumes: [./missing.yaml:/etc/cassandra/cassandra.yaml]\n',
    ],
  ])
  expect(readHeader(page)).toContainEqual({ id: 'not-analyzed', text: 'The check is incomplete' })
  expect(page).toContain('<div id="not-analyzed"><h3>')
})

test('lists every location of a finding', async () => {
  const paths = [...cluster.keys()].filter(path => path.endsWith('cassandra.yaml'))
  const page = await generatePage(
    [...cluster].map(([path, text]) => [path, paths.includes(path) ? `concurent_reads: 64\n${text}` : text]),
  )
  expect(paths).toHaveLength(6)
  for (const path of paths) expect(page).toContain(`<code>${path}:1</code>`)
})

test('says which failures the table leaves out', () => {
  const snapshot = buildSnapshot(fixture)
  const { overviews } = runToCompletion(precomputeSimulations(snapshot, 10))
  expect(printFailureOverviews(overviews, buildClusterMaps(snapshot))).toContain('Not simulated: 5 nodes.')
})

test('keeps the resilience rows of every keyspace while there are few', async () => {
  const files = new Map(cluster).set('schema.cql', createKeyspace('shop', 3) + createKeyspace('carts', 3))
  const [resilience] = parseEmbeddedJson(await generatePage(files), 'data').resilience.clusters
  const { output } = await runCommand(['resilience', '--format', 'json', '.'], files)
  expect(resilience).toEqual(JSON.parse(output).clusters[0])
})

test('grows with distinct replications, not with keyspaces', async () => {
  const names = Array.from({ length: shareOfRuns(200) }, (_, index) => `tenant_${index}`)
  const schema = names.map(name => createKeyspace(name, 3)).join('') + createKeyspace('sessions', 2)
  const workloads = names.map(name => `  - { keyspace: ${name}, read: LOCAL_QUORUM, write: QUORUM }\n`).join('')
  const page = await generatePage(
    new Map(cluster).set('schema.cql', schema).set('foretell.yaml', `workloads:\n${workloads}`),
  )
  const { check, resilience } = parseEmbeddedJson(page, 'data')
  // Each keyspace has findings of its own.
  expect(page.length - JSON.stringify(check).length).toBeLessThan(2_450_000)
  expect(check.summary.errors).toBe(0)
  const [{ rows, sameReplicationAs }] = resilience.clusters
  expect(new Set(rows.map(({ keyspace }: { keyspace: string }) => keyspace))).toEqual(new Set(['tenant_0', 'sessions']))
  expect(sameReplicationAs).toEqual(Object.fromEntries(names.slice(1).map(name => [name, 'tenant_0'])))
})

test('the page holds the same answers as the panel in the editor', async () => {
  const schema = createKeyspace('shop', 3) + createKeyspace('sessions', 2) + createKeyspace('carts', 3)
  const workloads = 'workloads: [{ keyspace: sessions, read: LOCAL_QUORUM }, { keyspace: carts, write: ALL }]'
  const files = new Map(cluster).set('schema.cql', schema).set('foretell.yaml', workloads)
  const { answers, now } = parseSavedPage(await generatePage(files))
  const snapshot = buildSnapshot({ ...fixture, files: [...files].map(([path, text]) => ({ path, text })) })
  const question = { cluster: now.cluster, lose: ['node:db1'] }
  const { remedies: _, ...expected } = runToCompletion(askWhatIf(snapshot, question)).answer!
  const services = expected.services.map(({ advice: __, remedyIds: _ids, limits: _limits, ...service }) => service)
  // The page has no remedies to try, so the notes of its scorecard list them.
  const scorecard = { ...expected.scorecard, notes: expect.arrayContaining([...expected.scorecard!.notes]) }
  expect(answers.find(({ lose }) => lose[0] === 'node:db1')).toEqual({ ...expected, services, scorecard })
  expect(now.answer!.scorecard!.rows[0]).toMatchObject({ result: 'fails', target: 'node:db1' })
})

test('loads no external resources and allows only its own script', async () => {
  const page = await generatePage(cluster)
  const [policy] = /default-src[^"]*/.exec(page)!
  const script = page.slice(page.lastIndexOf('<script>') + '<script>'.length, page.lastIndexOf('</script>'))
  const hash = createHash('sha256').update(script).digest('base64')
  expect(policy).toBe(`default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${hash}'`)
  expect(page).not.toMatch(/<(?:link|img|iframe)\b|\bsrc=/)
})

test('escapes HTML in names', async () => {
  const name = '</script><img src=x onerror=alert(1)>'
  const files = new Map(cluster).set(
    'schema.cql',
    `CREATE KEYSPACE "${name}" WITH replication = {'class': 'NoStrategy'};`,
  )
  const page = await generatePage(files)
  expect(page).toContain('&lt;img')
  expect(page).not.toContain('<img')
})

test('contains no secrets', async () => {
  const { files, secrets } = plantSecrets()
  expect(findLeaks(await generatePage(files), secrets)).toEqual([])
})

test('has a default file name', async () => {
  const { status, errorOutput, files } = await runCommand(['report', '.'], cluster)
  expect(status).toBe(0)
  expect(errorOutput).toContain('Wrote foretell-report.html')
  expect(files.get('foretell-report.html')).toMatch(/^<!doctype html>/i)
})

test('describes the changes when --base is given', async () => {
  const copyToFolder = (folder: string) => [...cluster].map(([path, text]) => [`${folder}/${path}`, text] as const)
  const files = new Map([...copyToFolder('old'), ...copyToFolder('new')])
  files.set('new/dc1/db3/cassandra-rackdc.properties', 'dc=dc1\nrack=<img>\n')
  const page = (await runCommand(['report', '-o', 'page.html', '--base', 'old', 'new'], files)).files.get('page.html')!
  expect(readHeader(page)).toContainEqual({
    id: 'changes',
    text: 'Changes since old: Node db3 will not start after this edit.',
  })
  expect(page).toContain('id="changes">Changes since old: Node db3 will not start after this edit.')
  expect(page).not.toContain('<img')
  expect(parseEmbeddedJson(page, 'data').diff.changes).toMatchObject([{ key: 'rack', takesEffect: 'refused' }])
})
