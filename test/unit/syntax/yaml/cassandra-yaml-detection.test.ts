/**
 * Tests the detection of cassandra.yaml. Even a badly damaged file counts, but another program's file with the same
 * name never does.
 */
import { describe, expect, test } from 'vitest'
import { parseFile } from '../../../../server/src/core/syntax/file-kind.ts'
import { check } from '../../../support/check.ts'

const detectKind = (text: string, path = 'conf/cassandra.yaml') => parseFile({ path, text }).kind

describe('a file named exactly cassandra.yaml', () => {
  test.each([
    ['empty', ''],
    ['blank lines', '\n\n  \n'],
    ['comments only', '# Cassandra storage config YAML\n\n---\n# cluster_name: prod\n'],
    ['bytes', '\x7fELF\x02\x01\x01\0\0\0\ufffd\ufffd'],
    ['bytes that happen to open a placeholder', '\x7fELF{{\x02\0\0{%'],
    ['one long line', 'a'.repeat(100_000)],
    ['the text of a symbolic link', '../shared/cassandra.yaml'],
    ['cut after its first setting', "# Cassandra storage config YAML\ncluster_name: 'Te"],
    ['cut inside its second key', 'cluster_name: prod\nnum_to'],
    ['a slip of the hand in its only key', 'seed_provide=r:\n  - class_name: org.apache.cassandra.locator.Own\n'],
  ])('%s', (_, text) => {
    expect(detectKind(text)).toBe('cassandra-yaml')
    expect(detectKind(text, 'conf/cassandra-production.yaml')).toBe('unrecognised')
  })

  test.each([
    ['a manifest of Kubernetes', 'apiVersion: v1\nkind: Service\n---\napiVersion: v1\n'],
    ['one that is commented out', '# apiVersion: v1\n# kind: Service\n'],
    ['a playbook', '---\n- hosts: db\n  roles: [cassandra]\n'],
    ['variables of Ansible', 'cluster_name: prod\ncassandra_version: 4.1\n'],
    ['CloudFormation, which has tags of its own', 'Resources:\n  db: !Ref Cluster\n'],
    ['compose', 'services:\n  db:\n    image: cassandra\n'],
    ['a template of Helm', '{{ toYaml .Values.cassandra }}\n'],
    ['a flow', '{"cluster_name": "x"}'],
  ])('is ignored when it is %s', (_, text) => {
    expect(detectKind(text)).toBe('unrecognised')
  })
})

test('reports the missing settings of an empty file', () => {
  check('#- conf/cassandra.yaml\n# nothing yet\n#^^^^^^^^^^^^ error[settings/missing-key]: has no settings\n')
})

test('reports binary content as unreadable YAML', () => {
  check('#- conf/cassandra.yaml\nELF\x01\x02\n#  ^ error[syntax/yaml-unreadable]\n')
})

test('reports a bare line of text as unreadable YAML', () => {
  check('#- conf/cassandra.yaml\n../shared/cassandra.yaml\n#^^^^^^^^^^^^^^^^^^^^^^^ error[syntax/yaml-unreadable]\n')
})
