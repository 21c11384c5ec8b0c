/** Tests the conditions on which the severity or the help of a finding depends. */

import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'

const list = (rule: string, text: string): string =>
  getFindings(rule, text)
    .map(({ severity, help }) => `${severity} ${help}`)
    .join('\n')
const container = (fields: string): string =>
  `#- compose.yaml\nservices:\n  db: { image: "cassandra:5.0", ${fields} }\n`
const schema = (map: string): string =>
  `#- mail.cql\nCREATE KEYSPACE mail WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`
const cloud =
  '#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\nendpoint_snitch: Ec2Snitch\n#- dc1/db1/cassandra-rackdc.properties\ndc=oslo\n'
const statements = (table: string, level: string): string => `${schema("'oslo': 3")}
CREATE TABLE mail.inbox (id int PRIMARY KEY);
CREATE TABLE mail.sent (id int PRIMARY KEY);
#- app.py
from cassandra.cluster import Cluster
session = Cluster(['db']).connect('mail')
session.execute(SimpleStatement("INSERT INTO inbox (id) VALUES (1)", consistency_level=ConsistencyLevel.QUORUM))
session.execute(SimpleStatement("SELECT id FROM ${table} WHERE id = 1", consistency_level=ConsistencyLevel.${level}))
`

test.each<[string, string, RegExp]>([
  ['jvm', '#- jvm-server.options\n-Xms2G', /^warning/],
  ['jvm', '#- cassandra/jvm.options\n-Xms4G\n-Xmx2G', /^warning/],
  ['jvm', '#- search/jvm.options\n-Xms2G', /^$/],
  ['jvm', '#- jvm-server.options\n-Xms2G\n-Xmx2G', /^$/],
  ['jvm', '#- jvm17-server.options\n-Xms64G\n-Xmx64G\n-XX:+UseG1GC', /^warning Set the heap size to 31G/],
  ['jvm', '#- jvm17-server.options\n-Xms64G\n-Xmx64G\n-XX:+UseZGC', /^$/],
  ['jvm', container('mem_limit: 3g'), /^warning/],
  ['jvm', container('mem_limit: 2g, environment: [MAX_HEAP_SIZE=1536M]'), /^info/],
  ['jvm', container('mem_limit: 1g, environment: [MAX_HEAP_SIZE=768M]'), /^warning/],
  ['jvm', container('mem_limit: 8g, environment: [MAX_HEAP_SIZE=7G]'), /^warning/],
  ['hints', '#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\nhinted_handoff_enabled: false', /^info/],
  ['snitch', container('') + schema("'oslo': 1"), /^error Write 'datacenter1'/],
  ['snitch', container('') + schema("'oslo': 1, 'datacenter1': 1"), /^error On new nodes/],
  ['snitch', container('environment: [CASSANDRA_DC=oslo]') + schema("'oslo': 1"), /^error On new nodes/],
  [
    'snitch',
    container('environment: [CASSANDRA_DC=datacenter1, CASSANDRA_RACK=a]') + schema("'datacenter1': 1"),
    /^info/,
  ],
  ['snitch/file-ignored', cloud, /^info.*dc_suffix/],
  ['snitch/file-ignored', cloud + schema("'oslo': 1"), /^warning.*dc_suffix/],
  ['consistency/read-may-miss-write', statements('inbox', 'ONE'), /^info.*at QUORUM$/],
  ['consistency/read-may-miss-write', statements('inbox', 'QUORUM'), /^$/],
  ['consistency/read-may-miss-write', statements('inbox', 'SERIAL'), /^$/],
  ['consistency/read-may-miss-write', statements('sent', 'ONE'), /^$/],
])('%s in %s', (rule, text, expected) => expect(list(rule, text)).toMatch(expected))
