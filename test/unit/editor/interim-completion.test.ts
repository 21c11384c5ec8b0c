/** Completion from an earlier analysis and the current text offers what a new analysis would. */
import { expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { ansibleSite, templatePath, toSourceFiles } from '../../support/ansible-site.ts'
import { writeTunnel } from '../../support/plain-hosts.ts'
import { createNodeYaml } from '../lsp/two-datacenters.ts'

const service = 'services:\n  one:\n    image: cassandra:5.0\n    environment:\n      CASSANDRA_SEEDS: one\n'
const resource = `apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 4.1.5
  size: 3
  config:
    cassandra-yaml:
      num_tokens: 16
`
const table = 'CREATE TABLE shop.orders (id int PRIMARY KEY, total int);\n'
const tunnel = writeTunnel(1, [2]).replace(/Endpoint.*\n/, '')

const texts: Readonly<Record<string, string>> = {
  ...ansibleSite,
  'lab/compose.yaml': service,
  'k8s/east.yaml': resource,
  'db1/cassandra.yaml': createNodeYaml(1, 1),
  'db1/wg0.conf': tunnel,
  'db2/wg0.conf': writeTunnel(2, [1]),
  'db3/wg0.conf': writeTunnel(3, [2]),
  'orders.cql': table,
  'migrations/V1__items.sql': `CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
CREATE TABLE shop.items (id timeuuid PRIMARY KEY, tags set<text>);`,
  'migrations/V2__note.sql': 'ALTER TABLE shop.items ADD note text;\n',
  'foretell.yaml': 'exclude: [old/**]\n',
}

/** `|` marks the cursor. */
function type(path: string, marked: string) {
  const workspace = createWorkspace()
  workspace.apply({ set: toSourceFiles(texts) })
  const earlier = workspace.snapshot()
  const text = marked.replace('|', '')
  workspace.apply({ set: [{ path, text }] })

  const complete = (snapshot: Snapshot) =>
    getCompletions(snapshot, path, marked.indexOf('|')).map(({ label, insertText, replace: { file, start, end } }) => ({
      ...{ label, insertText, start, end },
      isInCurrentText: file.text === text,
    }))
  return { workspace, earlier, complete }
}

test.each([
  ['a template', templatePath, `${ansibleSite[templatePath]}key_ca|`, 'key_cache_size'],
  ['a variable', 'roles/cassandra/defaults/main.yml', 'snitch: Goss|\nreads: 32\n', 'GossipingPropertyFileSnitch'],
  ['a new variable of a service', 'lab/compose.yaml', `${service}      CASSANDRA_ENDPOINT_SNITCH: Ec|\n`, 'Ec2Snitch'],
  ['a half-typed key of a resource', 'k8s/east.yaml', `${resource}      concurrent_re|\n`, 'concurrent_reads'],
  ["a node's file", 'db1/cassandra.yaml', `${createNodeYaml(1, 1)}read_request_t|`, 'read_request_timeout'],
  ['a peer that has moved', 'db1/wg0.conf', `# A remark\n\n${tunnel}Endpoint = |`, '198.51.100.2:51820'],
  ['a query', 'orders.cql', `${table}SELECT to| FROM shop.orders;`, 'total'],
  ['a changed table', 'orders.cql', `${table.replace('total', 'tax')}SELECT t| FROM shop.orders;`, 'tax'],
  ['an SQL file among migrations', 'migrations/V2__note.sql', 'ALTER TABLE shop.it|', 'items'],
  ['a new file', 'queries.cql', 'SELECT to| FROM shop.orders;', 'total'],
])('in %s', (_, path, marked, label) => {
  const { workspace, earlier, complete } = type(path, marked)
  const before = complete(workspace.takeInterim(earlier, path)!)
  expect(before).toContainEqual(expect.objectContaining({ label, isInCurrentText: true }))

  // The values of the other nodes come first, and with a new analysis a half-typed one is among them.
  const exact = complete(workspace.snapshot()).filter(item => item.label !== 'Goss')
  expect(new Set(before)).toEqual(new Set(exact))

  // The new model has moved the excerpts of the earlier one.
  expect(complete(workspace.takeInterim(earlier, path)!)).toEqual(before)
})

test('an excluded file gets none', () => {
  const { workspace, earlier } = type('old/queries.cql', 'SELECT |')
  expect(workspace.takeInterim(earlier, 'old/queries.cql')).toBeUndefined()
})
