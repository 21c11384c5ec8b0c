/** Tests that every command says what was not analyzed, and gives no all-clear then. */

import { expect, test } from 'vitest'
import { nodeAspects } from '../../../../server/src/core/source/not-analyzed.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { healthyCluster } from '../../../support/fixture.ts'
import { readFolder } from '../../../support/read-corpus.ts'
import { sampleNames } from '../../../support/sample-names.ts'
import { runCommand } from '../run-command.ts'

const terraform = 'resource "aws_instance" "cassandra" {\n  count = 6\n}\n'
const cluster = [...healthyCluster(1, 3)]
const files = [...cluster, ['infra/main.tf', terraform] as const]
const commands = [['check'], ['nodes'], ['simulate', '--lose', 'db1'], ['resilience'], ['plan', 'rolling-restart']]

test.each(commands)('%s lists what was not analyzed', async (...argv) => {
  const text = await runCommand(argv, files)
  expect(text.status).toBe(0)
  expect(text.output.replace(/\s+/g, ' ')).toContain(
    'Not analyzed - infra/main.tf:1: It sets up Cassandra with Terraform',
  )
  expect(text.output).not.toContain('No problems found')
  const json = await runCommand([...argv, '--format', 'json', '--require-complete'], files)
  expect(json.status).toBe(1)
  expect(JSON.parse(json.output).coverage).toEqual({
    complete: false,
    notAnalyzed: [
      {
        file: 'infra/main.tf',
        line: 1,
        kind: 'start',
        affects: nodeAspects,
        reason: expect.stringContaining('Terraform'),
      },
    ],
  })
  const complete = await runCommand([...argv, '--format', 'json', '--require-complete'], cluster)
  expect([complete.status, JSON.parse(complete.output).coverage]).toEqual([0, { complete: true, notAnalyzed: [] }])
})

test.each(['concise', 'sarif', 'github', 'gitlab', 'junit', 'markdown'])(
  'the %s format names the file',
  async format => {
    const { output, errorOutput } = await runCommand(['check', '--format', format], files)
    expect(output + errorOutput).toMatch(/Not analyzed/)
    expect(output + errorOutput).toContain('infra/main.tf')
  },
)

test('an outcome that depends on further nodes is unknown, and the HTML report has the list', async () => {
  const { output } = await runCommand(['simulate', '--lose', 'db1,db2'], files)
  expect(output).toMatch(/^UNKNOWN +With nodes db1 and db2 down/)
  expect(output.replace(/\s+/g, ' ')).toContain('infra/main.tf was not fully analyzed')
  const report = await runCommand(['report', '-o', 'page.html'], files)
  expect(report.files.get('page.html')).toMatch(/<h3>Not analyzed<\/h3>.*infra\/main\.tf:1/)
})

test('a workspace with only another database passes, but gets no all-clear', async () => {
  const scylla = [['compose.yaml', 'services:\n  db1:\n    image: scylladb/scylla:6.0\n']] as const
  expect(await runCommand(['check'], scylla)).toMatchObject({
    status: 0,
    output: expect.stringMatching(/^The check is incomplete/),
  })
  for (const argv of [
    ['simulate', '--lose', 'db1'],
    ['plan', 'rolling-restart'],
  ])
    expect((await runCommand(argv, scylla)).errorOutput).toMatch(/could be analyzed\. compose\.yaml:\d.*ScyllaDB/)
})

function getCoverage(set: readonly { path: string; text: string }[]) {
  const workspace = createWorkspace()
  workspace.apply({ set })
  return workspace.snapshot().coverage
}

const listNotAnalyzed = (path: string, text: string) => getCoverage([{ path, text }]).notAnalyzed

test.each([
  ['Terraform', 'db.tf', 'module "db" {\n  source = "acme/cassandra/aws"\n}\n'],
  ['Terraform', 'k8s.tf', 'resource "helm_release" "db" {\n  chart = "cassandra"\n}\n'],
  ['Puppet', 'site.pp', "node 'db1' {\n  class { 'cassandra':\n    settings => {},\n  }\n}\n"],
  ['Salt', 'salt/db.sls', 'cassandra:\n  pkg.installed: []\n'],
  ['Nix', 'db.nix', '{\n  services.cassandra.enable = true;\n}\n'],
  ['Chef', 'cookbooks/db/recipes/default.rb', "package 'cassandra'\n"],
  ['Nomad', 'db.nomad', 'config {\n  image = "cassandra:5.0"\n}\n'],
  [
    'Helm',
    'chart/templates/db.yaml',
    'kind: StatefulSet\nspec:\n  replicas: {{ .Values.size }}\n  image: cassandra:5.0\n',
  ],
  ['Helm', 'Chart.yaml', 'dependencies:\n  - name: cassandra\n    version: 12.0.0\n'],
  ['a script', 'up.sh', 'docker run -d --name db1 \\\n  -e CASSANDRA_SEEDS=db1 cassandra:5.0\n'],
  ['a script', 'Makefile', 'up:\n\tdocker run --rm -p 9042:9042 bitnami/cassandra\n'],
  ['syntax error', 'cassandra.yaml', 'cluster_name: "shop\nnum_tokens: 16\n'],
  ['syntax error', 'schema.cql', "CREATE KEYSPACE shop WITH replication = {'class' 'SimpleStrategy'};\n"],
  ['ScyllaDB', 'cassandra.yaml', 'cluster_name: shop\nnum_tokens: 16\napi_port: 10000\ndeveloper_mode: true\n'],
  ['template', 'cassandra.yaml.erb', 'cluster_name: shop\nnum_tokens: 16\nlisten_address: <%= @ip %>\n'],
])('lists %s in %s', (reason, path, text) => {
  expect(listNotAnalyzed(path, text)).toContainEqual(
    expect.objectContaining({ file: path, reason: expect.stringContaining(reason) }),
  )
})

test.each([
  ['network.tf', 'resource "aws_security_group" "cassandra" {\n  name = "cassandra"\n}\n'],
  ['app.tf', '# talks to cassandra\nresource "aws_instance" "web" {\n  env = { name = "CASSANDRA_HOST" }\n}\n'],
  ['shell.nix', '{ buildInputs = [ pkgs.cassandra ]; }\n'],
  ['query.sh', 'docker run --rm cassandra:5.0 cqlsh db1\n'],
  ['app.sh', 'docker run --network cassandra --link cassandra shop/web\n'],
  [
    'chart/templates/web.yaml',
    'kind: Deployment\nspec:\n  image: {{ .Values.image }}\n  env: [{ name: CASSANDRA_HOST }]\n',
  ],
  ['src/test/resources/db.tf', terraform],
  ['app.py', 'prefix = "CREATE KEYSPACE shop WITH replication = {"\n'],
  ['graph.cql', 'MATCH (person:Person) RETURN person;\n'],
])('does not list %s', (path, text) => {
  expect(listNotAnalyzed(path, text)).toEqual([])
})

test.each(sampleNames)('samples/%s has complete coverage', name => {
  expect(getCoverage(readFolder(`samples/${name}`))).toEqual({ complete: true, notAnalyzed: [] })
})
