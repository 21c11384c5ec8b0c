/** Tests which files on disk are read as saved output, and that their secrets reach no output. */
import { expect, test } from 'vitest'
import { findLeaks } from '../../scenarios/secrets/planted-secrets.ts'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { createTempFolder } from './temp-folder.ts'

const deadTunnel = `interface: wg0
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  allowed ips: 10.20.1.12/32
  transfer: 0 B received, 740 B sent
`

async function listReportedRules(
  files: Record<string, string | Buffer>,
  ...paths: string[]
): Promise<readonly string[]> {
  const { output } = await createTempFolder(files).foretell('check', '--allow-empty', '--format', 'json', ...paths)
  return JSON.parse(output.slice(output.indexOf('{'))).findings.map(({ rule }: { rule: string }) => rule)
}

test.each(['show', 'a/show.log', 'show.out', 'show.info', 'show.json', 'show.txt', 'show.log.1'])(
  'a walk finds %s',
  async path => expect(await listReportedRules({ [path]: deadTunnel })).toEqual(['live/tunnel-never-up']),
)

test('a walk finds UTF-16, as PowerShell saves it', async () => {
  const files = { 'show.txt': Buffer.from(`\ufeff${deadTunnel}`, 'utf16le') }
  expect(await listReportedRules(files)).toEqual(['live/tunnel-never-up'])
})

test.each(['guide.md', 'README', 'README.txt', 'parse.py', 'show.yaml', 'show.xyz'])(
  '%s is read only if it is named',
  async path => {
    expect(await listReportedRules({ [path]: deadTunnel })).toEqual([])
    expect(await listReportedRules({ [path]: deadTunnel }, path)).toEqual(['live/tunnel-never-up'])
  },
)

test('output in test data is not read', async () => {
  expect(await listReportedRules({ 'testdata/show.txt': deadTunnel })).toEqual([])
})

test("all of Cassandra's log is searched", async () => {
  const line = 'INFO Node configuration:[cluster_name=a; keystore_password=hunter22; write_request_timeout=2s]\n'
  expect(await listReportedRules({ 'system.log': 'INFO compacted\n'.repeat(150_000) + line })).toContain(
    'live/secret-in-output',
  )
})

const status = `Datacenter: dc1
--  Address  Load  Tokens  Owns (effective)  Host ID  Rack
${[1, 2, 3].map(n => `UN  10.0.0.${n}  1 GiB  16  100.0%  null  r${n}\n`).join('')}`

const fullSchema = `
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'}  AND durable_writes = true;

CREATE TABLE shop.carts (
    id int PRIMARY KEY
) WITH gc_grace_seconds = 864000;

CREATE KEYSPACE system WITH replication = {'class': 'LocalStrategy'}  AND durable_writes = true;

CREATE TABLE system.local (
    key text PRIMARY KEY
) WITH gc_grace_seconds = 0;

CREATE KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'}  AND durable_writes = true;

CREATE KEYSPACE system_distributed WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'}  AND durable_writes = true;

CREATE KEYSPACE system_traces WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'}  AND durable_writes = true;

/*
Warning: Keyspace system_views is a virtual keyspace and cannot be recreated with CQL.
*/
`

test.each([
  ['driver/schema', fullSchema],
  ['session.txt', `ReleaseVersion: 5.0.9\ncqlsh> DESCRIBE FULL SCHEMA;\n${fullSchema}cqlsh> exit\n`],
])('a full schema dump in %s has no findings', async (path, text) => {
  const folder = createTempFolder({ [path]: text, 'nodetool/status': status })
  const { output } = await folder.foretell('check', '--format', 'json')
  expect(JSON.parse(output)).toMatchObject({ findings: [], coverage: { complete: true } })
})

const secrets = [
  'qZ3vN8xLk2Tb7RwYc5HdJ9mFs4GpA6uEi1OoXy0KtBA=',
  'Wn7Cj2Vh9Ls4Dq6Xa1Zr8Mg3Tk5Pb0YfUe2IwOc7NdE=',
  'Tr0ub4dorNodetool',
  'Xk29PasteOfCqlsh',
  'Jv73StoreOfTable',
  'Hq51ListOfAnsible',
]
const filesWithSecrets = {
  'wg.dump': `wg0\t${secrets[0]}\taAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=\t51820\toff
wg0\tkJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=\t${secrets[1]}\t192.0.2.2:51820\t10.9.0.2/32\t0\t0\t148\t25\n`,
  'version.txt': `$ nodetool -u ops --password ${secrets[2]} version\nReleaseVersion: 5.0.9\n`,
  'settings.out': `$ cqlsh -p '${secrets[3]}'
 name | value
------+------
 server_encryption_options.keystore_password | ${secrets[4]}
 num_tokens | 16

(2 rows)
`,
  'play.log': `{"cmd": ["nodetool", "-pw", "${secrets[5]}", "status"], "stdout": "Status=Up/Down\\n"}\n`,
}

test.each([
  ...['pretty', 'json', 'sarif', 'github', 'junit', 'markdown'].map(format => ['check', '--format', format]),
  ['nodes', '--settings', 'server_encryption_options.keystore_password'],
  ['nodes', '--format', 'json'],
])('foretell %s %s %s shows no secret', async (...argv) => {
  const { output } = await createTempFolder(filesWithSecrets).foretell(...argv)
  expect(output.length).toBeGreaterThan(20)
  expect(findLeaks(output, secrets)).toEqual([])
})

test.each(Object.entries(filesWithSecrets))('the secrets in %s are reported', async (path, text) => {
  expect(await listReportedRules({ [path]: text })).toContain('live/secret-in-output')
})

test.each(['pretty', 'concise', 'sarif', 'github', 'gitlab', 'junit', 'markdown'])(
  'the %s format names the snapshot once',
  async format => {
    const folder = createTempFolder({ 'status.txt': formatStatus(createRunningNodes(['UN', 'UN', 'UN'])) })
    const { output } = await folder.foretell('check', '--format', format)
    expect(output.match(/saved output in \S*status\.txt/g)).toHaveLength(1)
  },
)
