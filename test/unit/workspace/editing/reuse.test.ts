/** Tests which results outlive an edit, because an edit in a large repository is only quick if most of them do. */

import { expect, test } from 'vitest'
import { getKeyspaceSchema } from '../../../../server/src/core/model/keyspace/keyspace-schema.ts'
import { compareSnapshots } from '../../../../server/src/core/workspace/revisions/compare-revisions.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../../../support/fixture.ts'

const writeNode = (cluster: string, address: string) => ({
  path: `${cluster}/db1/cassandra.yaml`,
  text: `cluster_name: ${cluster}
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${address}"
`,
})
const writeKeyspace = (name: string, rf: number) => ({
  path: 'loans/keyspace.cql',
  text: `CREATE KEYSPACE ${name} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}};\n`,
})
const tables = { path: 'loans/tables.cql', text: 'CREATE TABLE library.loans (id int PRIMARY KEY);\n' }
const files = [writeNode('loans', '10.1.0.1'), writeNode('search', '10.2.0.1'), writeKeyspace('library', 1), tables]

function openWorkspace() {
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  return workspace
}

test('keeps the tables of a cluster after an edit of its replication, but not of a table', () => {
  const workspace = openWorkspace()
  const getTables = () => workspace.snapshot().clusters[0]!.tables
  const first = getTables()
  workspace.apply({ set: [writeKeyspace('library', 2)] })
  expect(getTables()).toBe(first)
  workspace.apply({ set: [{ ...tables, text: tables.text.replace('id', 'isbn') }] })
  expect(getTables()).not.toBe(first)
})

test('replays the tables of a keyspace once, however often its replication is edited', () => {
  const workspace = openWorkspace()
  const replay = () => getKeyspaceSchema(workspace.snapshot().keyspaces.find(({ name }) => name === 'library')!)
  const first = replay()
  workspace.apply({ set: [writeKeyspace('library', 2)] })
  expect(replay()).toBe(first)
  workspace.apply({ set: [{ ...tables, text: tables.text.replace('loans', 'readers') }] })
  expect([...replay().tables.keys()]).toEqual(['readers'])
})

test('checks the tables again after their keyspace is misspelled where it is created', () => {
  const workspace = openWorkspace()
  const listMisspelled = () => workspace.snapshot().findings.filter(({ rule }) => rule === 'cql/name-not-created')
  expect(listMisspelled()).toEqual([])
  workspace.apply({ set: [writeKeyspace('libary', 1)] })
  expect(listMisspelled().map(({ span }) => span.file.path)).toEqual([tables.path])
})

test('reviews only the edited cluster again', () => {
  const workspace = openWorkspace()
  const base = workspace.createRevision({})
  base.apply({ set: files })
  expect(base.snapshot().parsed.get(tables.path)).toBe(workspace.snapshot().parsed.get(tables.path))
  const compare = (rf: number) => {
    workspace.apply({ set: [writeKeyspace('library', rf)] })
    return compareSnapshots(base.snapshot(), workspace.snapshot()).clusters
  }
  const [first, second] = [compare(2), compare(3)]
  expect(first.map((change, i) => change === second[i])).toEqual([false, true])
})

test('a keystroke and the model after it read no file of another node, although a fix would append to each', () => {
  const fixture = parseFixture('#- cluster: 2x3\n#- */*/cassandra.yaml (patch)\nhints_directory: /srv/hints\n')
  const [edited, ...others] = fixture.files.filter(({ path }) => path.endsWith('cassandra.yaml'))
  const read = new Set<string>()
  const watched = others.slice(1).map(({ path, text }) => ({
    path,
    get text() {
      read.add(path)
      return text
    },
  }))
  const workspace = createWorkspace()
  workspace.apply({ set: [...fixture.files, ...watched] })
  expect(workspace.snapshot().findings.map(({ rule }) => rule)).toContain('detection/hasty-phi')
  read.clear()
  workspace.apply({ set: [{ ...edited!, text: `# A remark\n${edited!.text}` }] })
  expect(workspace.checkEdits()).toBeDefined()
  expect(workspace.snapshot().nodes).toHaveLength(6)
  expect([...read]).toEqual([])
})
