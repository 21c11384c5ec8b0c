/** Tests which workspaces make the extension start its server. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  isEvidenceOfClusterOrMesh,
  isEvidenceWhenOpened,
  selectEvidenceCandidates,
} from '../../../server/src/core/syntax/workspace-evidence.ts'
import { computeWorkspaceStatus } from '../../../server/src/lsp/commands/simulate-handler.ts'
import { load } from '../../support/ask-panel.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { sampleNames } from '../../support/sample-names.ts'

test.each([
  ['deploy/cluster.yaml', 'kind: K8ssandraCluster\n'],
  ['stack.yml', 'services:\n  db:\n    image: cassandra:4.1\n'],
  ['hosts', '[cassandra]\ndb1\n'],
  ['group_vars/all', 'wireguard_port: 51820\n'],
  ['Dockerfile', 'FROM cassandra:5.0\n'],
  ['etc/site.conf', '[Interface]\nListenPort = 51820\n'],
  ['tables.cql', 'CREATE TABLE shop.orders (id uuid PRIMARY KEY);\n'],
  ['db/schema.ddl', 'CREATE TABLE log (id uuid PRIMARY KEY) WITH default_time_to_live = 60;\n'],
  ['app/db.py', 'run("CREATE KEYSPACE shop")\n'],
  ['incident/out.txt', 'Datacenter: dc1\nStatus=Up/Down\n'],
  ['peers.txt', ' peer | data_center | rack\n'],
  ['net/10-vpn.netdev', '[NetDev]\nKind=wireguard\n'],
  ['src/main/resources/application.properties', 'spring.cassandra.local-datacenter=dc1\n'],
  ['application-prod.yml', 'spring:\n  data:\n    cassandra:\n      port: 9042\n'],
  ['application.yaml', 'spring.cassandra:\n  port: 9042\n'],
  ['conf/application.conf', 'datastax-java-driver {\n  basic.session-keyspace = shop\n}\n'],
  ['foretell.yaml', ''],
])('%s starts the server', (path, text) => {
  expect(isEvidenceOfClusterOrMesh({ path, text })).toBe(true)
})

test.each([
  ['compose.yaml', '# Replaces Cassandra.\nservices:\n  db:\n    image: postgres\n'],
  ['k8s/web.yaml', 'kind: StatefulSet\n'],
  ['hosts', '[web]\nweb1 ansible_host=10.0.0.1\n'],
  ['.env', 'PORT=80\n'],
  ['db/schema.ddl', 'CREATE TABLE users (id serial PRIMARY KEY, name text);\n'],
  ['pnpm-lock.yaml', 'cassandra-driver: 4.7.2\n'],
  ['requirements.txt', 'cassandra-driver\n'],
  ['README.md', 'Works with Cassandra and WireGuard.\n'],
  ['people.py', 'name = "Cassandra"\n'],
  ['migration.sql', 'DROP TABLE users;\nCREATE TABLE users (id int);\n'],
  ['measure.cql', "library Asthma version '1'\nusing FHIR version '4.0.1'\ndefine Author: 'Cassandra'\n"],
  ['config/jvm.options', '-Xmx1g\n'],
  ['application.yml', 'spring:\n  application:\n    name: cassandra-exporter\n'],
  ['application.properties', 'spring.autoconfigure.exclude=org.example.cassandra.CassandraAutoConfiguration\n'],
  ['application.properties', 'spring.data.cassandra.repositories.type=none\n'],
  ['application.conf', '// Moved away from Cassandra and datastax-java-driver.\nplay.http.port = 9000\n'],
])('%s does not start the server', (path, text) => {
  expect(isEvidenceWhenOpened({ path, text })).toBe(false)
})

test.each(sampleNames)('samples/%s starts the server without its foretell.yaml', name => {
  const files = readFolder(join('samples', name)).filter(({ path }) => !/foretell\.yaml|expected\.txt/.test(path))
  const candidates = selectEvidenceCandidates(files.map(({ path }) => path))
  expect(files.some(file => candidates.includes(file.path) && isEvidenceOfClusterOrMesh(file))).toBe(true)
})

test('a large repository is searched in part, likely files first', () => {
  const paths = Array.from({ length: 3000 }, (_, i) => [`apps/${i}.yaml`, `src/${i}.ts`, `img/${i}.png`]).flat()
  const candidates = selectEvidenceCandidates([...paths, 'zone/cluster.yaml'])
  expect(candidates[0]).toBe('zone/cluster.yaml')
  expect(candidates).toHaveLength(1100)
})

test.each([
  ['store.py', 'from cassandra.cluster import Cluster\n'],
  ['Store.java', 'import com.datastax.oss.driver.api.core.CqlSession;\n'],
  ['store.go', 'import "github.com/gocql/gocql"\n'],
  ['store.ts', "import { Client } from 'cassandra-driver'\n"],
])('the driver in %s starts the server once the file is open', (path, text) => {
  expect(isEvidenceOfClusterOrMesh({ path, text })).toBe(false)
  expect(isEvidenceWhenOpened({ path, text })).toBe(true)
})

test('a jvm.options and a schema without a sign of Cassandra count for nothing in the status', () => {
  const options = '-Xms1g\n-Xmx1g\n-XX:+UseG1GC\n'
  const getStatus = (path: string, columns: string) =>
    computeWorkspaceStatus(
      load([
        { path, text: options },
        { path: 'db/schema.ddl', text: `CREATE TABLE users (${columns});\n` },
      ]),
    )

  for (const columns of ['id serial PRIMARY KEY, name varchar(80) NOT NULL', 'id uuid PRIMARY KEY'])
    expect(getStatus('conf/jvm.options', columns)).toMatchObject({
      files: 0,
      nodes: 0,
      keyspaces: 0,
      coverage: { complete: true },
    })
  expect(getStatus('cassandra/jvm.options', 'id uuid PRIMARY KEY').files).toBeGreaterThan(0)
})
