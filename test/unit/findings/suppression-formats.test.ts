/** Tests suppression comments outside Cassandra's own files: where they can be inserted, and what they cover. */

import { describe, expect, test } from 'vitest'
import { getSuppressionAction } from '../../../server/src/core/editor/quick-fix.ts'
import { severityByEffect } from '../../../server/src/core/rules/rule.ts'
import { offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { findCommentSlot } from '../../../server/src/core/syntax/comments/comment-syntax.ts'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

/** In each text, the line with NOTE is the comment that belongs to the line with HERE. */
test.each([
  ['compose.yaml', 'a:\n  # NOTE\n  b: HERE\n'],
  ['compose.yaml', 'a: [\n  # NOTE\n  HERE]\n'],
  ['compose.yaml', 'a:\n  # NOTE\n  command: >\n    run\n    HERE\n'],
  ['compose.yaml', '# NOTE\na: "one\nHERE"\n'],
  ['compose.yaml', '# NOTE\na: one\n  HERE\n'],
  ['compose.yaml', 'a: |\n  text\n\n# NOTE\nb: HERE\n'],
  ['map.yaml', 'data:\n  cassandra.yaml: |\n    a: 1\n    # NOTE\n    b: HERE\n'],
  ['map.yaml', 'data:\n  init.cql: |\n    -- NOTE\n    HERE;\n'],
  ['map.yaml', 'data:\n  init.sh: |\n    # NOTE\n    cqlsh \\\n      HERE\n'],
  ['map.yaml', 'data:\n  # NOTE\n  seeds: |\n    HERE\n'],
  ['kustomization.yaml', 'patches:\n  - patch: |-\n      - op: add\n        # NOTE\n        value: HERE\n'],
  ['group_vars/all', '# NOTE\nseeds: >-\n  HERE\n'],
  ['hosts', '[db]\n# NOTE\ndb1 rack=HERE\n'],
  ['.env', 'A="x"\n# NOTE\nB="one \\"\nHERE"\n'],
  ['Dockerfile', 'FROM x\n# NOTE\nENV A=1 \\\n# why\n  B=HERE\n'],
  ['Dockerfile', 'FROM x\n# NOTE\nRUN <<EOF\nHERE\nEOF\n'],
  ['Dockerfile', '# syntax=docker/dockerfile:1\n# NOTE\nFROM HERE\n'],
  ['init.sh', '#!/bin/sh\n# NOTE\ncqlsh <<EOF\nHERE\nEOF\n'],
  ['init.sh', 'cat <<EOF\nx\nEOF\n# NOTE\ncqlsh -e "a\nHERE"\n'],
  ['db.py', 'def f():\n    # NOTE\n    run("""\n    HERE""")\n'],
  ['db.py', '# NOTE\ncql = "a" \\\n  "HERE"\n'],
  ['Db.java', 'run("a" +\n  // NOTE\n  "HERE");\n'],
  ['db.go', '// NOTE\nrun(`a\nHERE`)\n'],
  ['application.properties', '# NOTE\npoints=a,\\\n  HERE\n'],
  ['application.conf', '# NOTE\na = """one\nHERE"""\n'],
  [
    'status.txt',
    `Saved today\n# NOTE\n$ nodetool status\nDatacenter: dc1\n===\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving
--  Address   Load     Tokens  Owns  Host ID                               Rack
UN  10.0.0.1  1.5 GiB  16      ?     0f8c2a52-6b1d-4f6e-9a53-1c2d3e4f5a6b  HERE\n`,
  ],
  ['templates/wg0.conf', '# NOTE\nA = {{ a\n  | HERE }}\n'],
  ['wg0.netdev', '[WireGuardPeer]\n# NOTE\nAllowedIPs=HERE\n'],
  ['cassandra.yaml.j2', 'a:\n{# NOTE #}\n  b: HERE\n'],
  ['cassandra.yaml.j2', '{# NOTE #}\na: {% if x -%}\n  HERE\n'],
  ['wg0.conf.j2', '#jinja2: trim_blocks: True\n{# NOTE #}\nA = {{ a\n  | HERE }}\n'],
])('places a comment in %s: %j', (path, expected) => {
  const lines = expected.split('\n').filter(line => !line.includes('NOTE'))
  const file = { path, text: lines.join('\n') }
  const slot = findCommentSlot(parseFile(file), offsetToPosition(file, file.text.indexOf('HERE')).line)!
  expect(lines.toSpliced(slot.line, 0, `${slot.prefix}NOTE${slot.suffix}`).join('\n')).toBe(expected)
})

test.each(['group_vars/all.json', 'manifest.yaml'])('places no comment in the JSON of %s', path => {
  expect(findCommentSlot(parseFile({ path, text: '{\n  "a": 1\n}\n' }), 1)).toBeUndefined()
})

const service = (rest: string) => `#- compose.yaml\nservices:\n  db:\n${rest}`
const snitch = 'CASSANDRA_ENDPOINT_SNITCH'
const resource = `apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:`
const template = '#- templates/cassandra.yaml.j2\ncluster_name: prod\nendpoint_snitch:'
const keyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc9': 3};"

/** Each has one error, on the line after `@`. */
const workspaces = {
  'Compose file': service(`    image: cassandra:4.1\n    environment:\n@      ${snitch}: Nope\n`),
  'env file': `${service('    image: cassandra:4.1\n    env_file: db.env\n')}#- db.env\n@${snitch}=Nope\n`,
  Dockerfile: `${service('    build: .\n')}#- Dockerfile\nFROM cassandra:4.1\n@ENV A=1 \\\n  ${snitch}=Nope\n`,
  'Kustomize patch': `#- dc.yaml\n${resource} { clusterName: prod, serverType: cassandra, serverVersion: 4.1.5, size: 1 }
#- kustomization.yaml\nresources: [dc.yaml]\npatches:\n  - path: tuning.yaml
#- tuning.yaml\n${resource}\n  config:\n    cassandra-yaml:\n@      concurrent_reeds: 64\n`,
  'INI inventory': `${template} {{ snitch }}\n#- hosts\n[cassandra]\n@db1 snitch=Nope\n`,
  'YAML inventory': `${template} {{ snitch }}\n#- hosts.yml\ncassandra:\n  hosts:\n    db1:\n@      snitch: Nope\n`,
  group_vars: `${template} {{ snitch }}\n#- hosts\n[cassandra]\ndb1\n#- group_vars/all.yml\n@snitch: Nope\n`,
  'template without an inventory': `${template} SimpleSnitch\nlisten_address: {{ address }}\n@concurrent_reeds: 64\n`,
  'shell script': `#- cluster: 1x3\n#- init.sh\n@cqlsh <<EOF\n${keyspace}\nEOF\n`,
  'source file': `#- cluster: 1x3\n#- db.py\n@session.execute("""\n${keyspace}""")\n`,
}

describe.each(Object.entries(workspaces))('%s', (_name, text) => {
  const analyze = (comment?: string) => {
    const fixture = parseFixture(text.replace(/^@( *)/m, comment ? `$1# foretell: ${comment}\n$1` : '$1'))
    return buildSnapshot(fixture)
  }
  const snapshot = analyze()
  const markedPath = [...text.split('\n@')[0]!.matchAll(/#- (\S+)/g)].at(-1)![1]!
  const finding = snapshot.findings.find(
    ({ span, rule, effect }) =>
      span.file.path === markedPath && severityByEffect[effect] === 'error' && !rule.includes('missing'),
  )
  const listRules = ({ findings }: typeof snapshot) => findings.map(({ rule }) => rule)
  const listNewRules = (comment: string) =>
    listRules(analyze(comment)).filter(rule => !listRules(snapshot).includes(rule))

  test('the Suppress action hides the finding and nothing else', () => {
    const { file } = snapshot.parsed.get(markedPath)!
    const { edits } = getSuppressionAction(snapshot, markedPath, [finding!])!
    expect(listRules(snapshot.withTexts(new Map([[markedPath, applyEdits(file, edits)]])))).toEqual(
      listRules(snapshot).filter(rule => rule !== finding!.rule),
    )
  })

  test('faulty comments are reported once', () => {
    const { rule } = finding!
    expect(listNewRules(`ignore ${rule} it is planned`)).toEqual([])
    expect(listNewRules(`ignore ${rule}`)).toEqual(['suppressions/without-reason'])
    expect(listNewRules(`ignore ${rule} until 2020-01-31 it is planned`)).toEqual(['suppressions/expired'])
    expect(listNewRules(`ignore ${rule} until 01/02/2031 it is planned`)).toEqual(['suppressions/invalid-date'])
    expect(listNewRules('ignore seeds/too-fw it is planned')).toEqual(['suppressions/unknown-rule'])
    expect(listNewRules('ignore seeds/empty-entry it is planned')).toEqual(['suppressions/needless'])
  })
})
