/** What keeps the results of a large repository true and short. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { serializeBaseline } from '../../../../server/src/core/findings/stored/baseline.ts'
import { analyzeFixture, buildSnapshot, getFindings } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { keyspace, run } from '../../../support/joined-workspace.ts'
import { runCommand } from '../../cli/run-command.ts'

describe('one line of a client that uses three keyspaces', () => {
  const names = ['parcels', 'labels', 'routes']
  const schema = names.map(
    name => `${keyspace(name, "'dc1': 3, 'dc2': 3")}CREATE TABLE ${name}.t (id int PRIMARY KEY);\n`,
  )
  const files = `#- cluster: 2x3\n#- schema.cql\n${schema.join('')}#- app.py
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster, ExecutionProfile, EXEC_PROFILE_DEFAULT
profile = ExecutionProfile(consistency_level=ConsistencyLevel.QUORUM)
session = Cluster(['10.20.1.11'], execution_profiles={EXEC_PROFILE_DEFAULT: profile}).connect()
${names.map(name => `session.execute("SELECT * FROM ${name}.t WHERE id = 1")\n`).join('')}`
  const rule = 'failure/lost-with-one-datacenter'
  const list = (fixture: string) =>
    buildSnapshot(parseFixture(fixture)).findings.filter(finding => finding.rule === rule)

  test('gives one finding, which names the others', () => {
    expect(list(files)).toMatchObject([{ detail: expect.stringContaining('routes') }])
  })

  test('is hidden as far as a baseline lists its parts', () => {
    const parts = list(files)[0]!.parts!
    const withBaseline = (text: string) => `${files}#- foretell.yaml\nbaseline: b.json\n#- b.json\n${text}`
    expect(list(withBaseline(serializeBaseline(list(files))))).toEqual([])
    expect(list(withBaseline(serializeBaseline(parts.slice(1)))).map(({ id }) => id)).toEqual([parts[0]!.id])
  })
})

test('more than three infos of a rule take one line', async () => {
  const print = async (count: number) => {
    const schema = Array.from({ length: count }, (_, i) => keyspace(`k${i}`, "'dc1': 3")).join('')
    const { files } = parseFixture(`#- cluster: 2x3\n#- schema.cql\n${schema}`)
    const { output } = await runCommand(
      ['check'],
      files.map(({ path, text }) => [path, text]),
    )
    return output.split('\n').filter(line => line.includes('datacenter-left-out'))
  }
  expect(await print(3)).toHaveLength(3)
  expect(await print(4)).toEqual([expect.stringContaining('4 findings')])
})

test('a datacenter that only some keyspaces use is not offered to the others', () => {
  const files = `#- cluster: 2x3\n#- schema.cql\n${keyspace('reports', "'dc1': 3, 'dc2': 3")}${keyspace('cards')}`
  expect(getFindings('replication/datacenter-left-out', files).flatMap(finding => listFixes(finding))).toEqual([])
  expect(getFindings('replication/datacenter-left-out', files + keyspace('users'))).toEqual([])
})

test('a replace_address that was there before is not blamed on an edit', () => {
  const before = '#- cluster: 1x3\n#- dc1/db3/jvm-server.options\n-Dcassandra.replace_address=10.20.1.19\n'
  const edit = '#- edit\n#- dc1/*/cassandra.yaml (patch)\nconcurrent_reads: 64\n'
  expect(analyzeFixture(parseFixture(before + edit)).findings).toEqual([])
})

test.each([
  'file: { path: /etc/cassandra/cassandra-topology.properties, state: absent }',
  'command: rm -f /etc/cassandra/cassandra-topology.properties',
  'file: { path: /etc/cassandra/cassandra-topology.properties, state: absent }\n      when: found.stat.exists',
])('a file is absent after `%s`', task => {
  const yaml = parseFixture('#- cluster: 1x1').files.find(({ path }) => path.endsWith('.yaml'))!.text
  const { coverage, analysis } = run(`#- hosts\n[db]\ndb1\n#- templates/cassandra.yaml.j2\n${yaml}#- site.yml
- hosts: db
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
    - stat: { path: /etc/hosts }
      register: found
    - ${task}
`)
  expect(analysis.nodes().clusters).toHaveLength(1)
  expect(coverage.notAnalyzed).toEqual([])
})
