/**
 * Tests detection by content for files named cassandra.yaml: a partial Cassandra file counts, and another program's
 * file does not.
 */
import { expect, test } from 'vitest'
import { looksLikeCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml-detection.ts'

test.each([
  ['indented as a whole', '  cluster_name: prod\n  num_tokens: 16\n'],
  ['one setting alone', 'num_tokens: 16\n'],
  ['a sign of a diff in front', '- num_tokens: 16\n'],
  ['a mark of a conflict', '=======\nnum_tokens: 16\n'],
  ['another version of YAML', '%YAML 2.0\n---\nnum_tokens: 16\n'],
  ['line ends of an old mainframe', 'num_tokens: 16\x85foo: bar\x85cluster_name: prod\x85'],
])('detects a Cassandra file: %s', (_, text) =>
  expect(looksLikeCassandraYaml({ path: 'conf/cassandra.yaml', text })).toBe(true),
)

test.each([
  ['a playbook', '- hosts: cassandra\n  roles:\n    - num_tokens\n'],
  ['a manifest', 'apiVersion: v1\nkind: Service\nmetadata:\n  name: cassandra\n'],
  ['a template of a stack', '  Resources:\n    Cassandra:\n      Type: x\n'],
])('ignores %s', (_, text) => expect(looksLikeCassandraYaml({ path: 'cassandra.yaml', text })).toBe(false))
