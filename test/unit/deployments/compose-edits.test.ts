/**
 * Tests incremental analysis of a Compose file: an edit reuses unaffected nodes and gives the same results as a fresh
 * analysis.
 */
import { expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { checkOnly } from '../../support/check.ts'
import { wordFinding } from '../../support/worded-finding.ts'

const path = 'compose.yaml'
const text = `x-common: &common
  CASSANDRA_CLUSTER_NAME: shop
  CASSANDRA_SEEDS: db1,db2
services:
  db1:
    image: cassandra:4.1
    environment:
      <<: *common
      CASSANDRA_RACK: r1
      CASSANDRA_SNITCH: GossipingPropertyFileSnitch
  db2:
    image: cassandra:4.1
    environment:
      <<: *common
      CASSANDRA_RACK: r2
  db3:
    extends: db2
    configs: [{ source: rackdc, target: /etc/cassandra/cassandra-rackdc.properties }]
configs:
  rackdc:
    content: |
      dc=east
      rack=r3
`

function collectResults(workspace: ReturnType<typeof createWorkspace>) {
  const snapshot = workspace.snapshot()
  const hovers = ['shop', 'db1,db2', 'r2', 'SEEDS', 'db3'].map(word =>
    getHover(snapshot, path, snapshot.parsed.get(path)!.file.text.indexOf(word) + 1),
  )
  return [
    snapshot.findings
      .map(wordFinding)
      .map(({ rule, message, span }) => [rule, message, span.file.path, span.start, span.end]),
    hovers.map(hover => [hover?.markdown, hover?.span.start]),
  ]
}

test('edits to lines, values and shared values give the same results as a fresh analysis', () => {
  const workspace = createWorkspace()
  workspace.apply({ set: [{ path, text }] })
  const [, , thirdNode] = workspace.snapshot().nodes
  const edits: readonly [from: string, to: string][] = [
    ['x-common', '# a note\n\nx-common'],
    ['CASSANDRA_RACK: r1', 'CASSANDRA_RACK: rack-one'],
    ['SEEDS: db1,db2', 'SEEDS: db1,db2,db3'],
    ['rack=r3', 'rack=r33'],
    ['  db2:\n', '  db4: { extends: db1 }\n  db2:\n'],
  ]
  let currentText = text
  for (const [from, to] of edits) {
    currentText = currentText.replace(from, to)
    workspace.apply({ set: [{ path, text: currentText }] })
    const fresh = createWorkspace()
    fresh.apply({ set: [{ path, text: currentText }] })
    expect(collectResults(workspace), to).toEqual(collectResults(fresh))
  }
  expect(thirdNode?.name).toBe('db3')
})

test('undoing an edit restores the positions of findings', () => {
  // The language server passes the same object again when a document returns to its text on disk.
  const original = { path, text }
  const workspace = createWorkspace()
  workspace.apply({ set: [original] })
  const expected = collectResults(workspace)
  workspace.apply({ set: [{ path, text: `# a comment\n\n${text}` }] })
  expect(collectResults(workspace)).not.toEqual(expected)
  workspace.apply({ set: [original] })
  expect(collectResults(workspace)).toEqual(expected)
})

test('reuses the nodes of other services when one service is edited', () => {
  const workspace = createWorkspace()
  workspace.apply({ set: [{ path, text }] })
  const before = workspace.snapshot().nodes.map(({ deployed }) => deployed)
  workspace.apply({ set: [{ path, text: text.replace('CASSANDRA_RACK: r1', '# a note\n      CASSANDRA_RACK: r9') }] })
  const after = workspace.snapshot().nodes.map(({ deployed }) => deployed)
  expect(after.map((deployed, i) => deployed === before[i])).toEqual([false, true, true])
})

test('reports an image default at the service declaration and explains how to change it', () => {
  const service = (name: string, marker = '') => `  ${name}:
${marker}    image: cassandra:4.1
    ports: ["9042:9042"]
    deploy: { placement: {} }
    environment:
      CASSANDRA_CLUSTER_NAME: shop
      CASSANDRA_SEEDS: db1,db2
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
      CASSANDRA_DC: ${name === 'db1' ? 'east' : 'west'}
`
  const marker = '# ^^^ warning[security/internode-plaintext]: To set server_encryption_options, mount\n'
  checkOnly('security/internode-plaintext', `#- compose.yaml\nservices:\n${service('db1', marker)}${service('db2')}`)
})
