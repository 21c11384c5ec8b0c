/** Tests the HTML page of `foretell report`: it is self-contained, runs only its own script, and escapes names. */
import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { parseFixture } from '../fixture.ts'
import { findLeaks, plantSecrets } from '../secrets/planted-secrets.ts'
import { runCommand } from './run-command.ts'

async function generatePage(files: Iterable<readonly [string, string]>): Promise<string> {
  const { status, files: filesAfter } = await runCommand(['report', '-o', 'page.html', '.'], files)
  expect(status).toBe(0)
  return filesAfter.get('page.html')!
}

const parseEmbeddedJson = (page: string, id: string) =>
  JSON.parse(page.split(`<script type="application/json" id="${id}">`)[1]!.split('</script>')[0]!)

const { files: fixtureFiles } = parseFixture(`#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM from dc1 survives any 1 rack
  - shop QUORUM from dc1 survives any 1 datacenter
`)

const cluster = new Map(fixtureFiles.map(({ path, text }) => [path, text]))

test('embeds the result of every single failure, the findings and the assertions', async () => {
  const page = await generatePage(cluster)
  const { answers, clusters } = parseEmbeddedJson(page, 'saved')
  expect(clusters).toHaveLength(1)
  const simulatedFailures = answers.answers.map(({ lose }: { lose: string[] }) => lose.join())
  expect(simulatedFailures).toEqual(expect.arrayContaining(['', 'dc:dc1', 'rack:dc1/r1', 'node:db1']))
  expect(answers.leftOut).toBe(0)
  const { check, promises } = parseEmbeddedJson(page, 'data')
  expect(check.summary.nodes).toBe(6)
  expect(promises.map(({ verdict }: { verdict: string }) => verdict)).toEqual(['kept', 'broken'])
  expect(page).toContain('<strong>failed</strong> <code>shop QUORUM from dc1 survives any 1 datacenter</code>')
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

test('requires an output file', async () => {
  expect(await runCommand(['report', '.'], cluster)).toMatchObject({
    status: 2,
    errorOutput: expect.stringContaining('--output FILE'),
  })
})

test('describes the changes when --base is given', async () => {
  const copyToFolder = (folder: string) => [...cluster].map(([path, text]) => [`${folder}/${path}`, text] as const)
  const files = new Map([...copyToFolder('old'), ...copyToFolder('new')])
  files.set('new/dc1/db3/cassandra-rackdc.properties', 'dc=dc1\nrack=<img>\n')
  const page = (await runCommand(['report', '-o', 'page.html', '--base', 'old', 'new'], files)).files.get('page.html')!
  expect(page).toContain('Changes since old: Node db3 will not start after this edit.')
  expect(page).not.toContain('<img')
  expect(parseEmbeddedJson(page, 'data').diff.changes).toMatchObject([{ key: 'rack', takesEffect: 'refused' }])
})
