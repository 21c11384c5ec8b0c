/**
 * Tests incremental analysis: after any sequence of edits, a long-lived workspace has the same findings as a new
 * workspace with the same files.
 */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Finding } from '../../server/src/core/findings/finding.ts'
import { formatMessage } from '../../server/src/core/findings/finding.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { shareOfRuns } from '../support/test-size.ts'
import { type WordedFinding, wordFinding } from '../support/worded-finding.ts'

const yaml = (address: string, seeds: string, extra = '') => `cluster_name: prod
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
listen_address: ${address}
endpoint_snitch: GossipingPropertyFileSnitch
${extra}
`
const variants: Readonly<Record<string, readonly string[]>> = {
  'db1/cassandra.yaml': [
    yaml('10.0.0.1', '10.0.0.1,10.0.0.2'),
    yaml('10.0.0.1', '10.0.0.9'),
    yaml('10.0.0.1', '10.0.0.1', 'phi_convict_threshold: 99'),
    'x: [',
  ],
  'db1/cassandra-rackdc.properties': ['dc=dc1\nrack=r1\n', 'dc=dc2\nrack=r1\n', 'dc=dc1 # main\nrack=r1\n'],
  'db2/cassandra.yaml': [
    yaml('10.0.0.2', '10.0.0.1,10.0.0.2'),
    yaml('10.0.0.1', '10.0.0.1'),
    yaml('10.0.0.2', '10.0.0.1', 'num_token: 3'),
  ],
  'db2/cassandra-rackdc.properties': ['dc=dc1\nrack=r2\n', 'dc=DC1\nrack=r1\n'],
  'db3/cassandra.yaml': [yaml('10.0.0.3', '10.0.0.1,10.0.0.2'), yaml('10.0.0.3', '10.0.0.3')],
  'db3/cassandra-rackdc.properties': ['dc=dc2\nrack=r1\n', 'rack=r1\n'],
  'db1/wg0.conf': [
    '[Interface]\nAddress = 10.9.0.1/24\nListenPort = 70000\n',
    '[Interface]\nAddress = 10.9.0.1/24\nMTU = 9000\n\n[Peer]\nAllowedIPs = 10.9.0.2/32\n',
  ],
  'schema.cql': [
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n",
    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};\nCREATE TABLE shop.t (a int PRIMARY KEY) WITH gc_grace_seconds = 0;\n",
    "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc9': 3};\n",
  ],
  'foretell.yaml': [
    'cassandra: "4.1"\n',
    'cassandra: "5.0"\nrules: { seeds/too-few: "off" }\n',
    'datacenters: { dc2: { state: joining } }\n',
  ],
}
const paths = Object.keys(variants)

const toComparable = (finding: Finding) => [
  finding.rule,
  finding.severity,
  formatMessage(finding),
  finding.span.file.path,
  finding.span.start,
  finding.span.end,
  finding.related.map(location => [location.span.file.path, location.span.start, location.message]),
]

describe('workspace', () => {
  test('incremental analysis equals analysis from scratch', () => {
    const edit = fc.record({ path: fc.constantFrom(...paths), variant: fc.nat(4) })
    fc.assert(
      fc.property(fc.array(edit, { minLength: 1, maxLength: 25 }), edits => {
        const longLived = createWorkspace()
        const files = new Map<string, SourceFile>()
        for (const { path, variant } of edits) {
          const text = variants[path]![variant]
          if (text === undefined) {
            files.delete(path)
            longLived.apply({ remove: [path] })
          } else {
            const file = { path, text }
            files.set(path, file)
            longLived.apply({ set: [file] })
          }
          // Requesting intermediate results must not affect later findings.
          if (variant % 2 === 0) longLived.checkEdits()
          if (variant < 3) void longLived.snapshot().findings
        }
        const fromScratch = createWorkspace()
        fromScratch.apply({ set: [...files.values()].map(({ path, text }) => ({ path, text })) })
        expect(longLived.snapshot().findings.map(toComparable)).toEqual(
          fromScratch.snapshot().findings.map(toComparable),
        )
      }),
      { numRuns: shareOfRuns(60) },
    )
  })

  test('the immediate findings for an edit that affects one node equal those of a full analysis', () => {
    const lines = ['# a comment', '', 'num_token: 3', 'concurrent_reads: 32x', 'saved_caches_directory: [a]']
    const edit = fc.record({ at: fc.nat(12), line: fc.constantFrom(...lines), node: fc.constantFrom('db1', 'db2') })
    const files = Object.entries(variants).map(([path, texts]) => ({ path, text: texts[0]! }))
    const serialize = ({ rule, severity, message, span, related }: WordedFinding) =>
      JSON.stringify([
        rule,
        severity,
        message,
        span.start,
        span.end,
        related.map(({ span }) => [span.file.path, span.start]),
      ])
    fc.assert(
      fc.property(fc.array(edit, { minLength: 1, maxLength: 6 }), edits => {
        const workspace = createWorkspace()
        workspace.apply({ set: files })
        void workspace.snapshot().findings
        const texts = new Map(files.map(({ path, text }) => [path, text]))
        for (const { at, line, node } of edits) {
          const path = `${node}/cassandra.yaml`
          const currentLines = texts.get(path)!.split('\n')
          // Insert between top-level settings, never inside the seed_provider block.
          const lineIndex = at > 4 && at < 9 ? 4 : at
          const text = [...currentLines.slice(0, lineIndex), line, ...currentLines.slice(lineIndex)].join('\n')
          texts.set(path, text)
          workspace.apply({ set: [{ path, text }] })
          const immediate = workspace.checkEdits()?.get(path)
          const complete = workspace.snapshot().getFileFindings(path)
          const parses = !complete.some(({ rule }) => rule === 'syntax/yaml-unreadable')
          expect(immediate?.map(wordFinding).map(serialize).sort()).toEqual(
            parses ? complete.map(wordFinding).map(serialize).sort() : undefined,
          )
        }
      }),
      { numRuns: shareOfRuns(60) },
    )
  })

  test('reports a typo in foretell.yaml immediately, and shifts the findings about its suppressions', () => {
    const path = 'foretell.yaml'
    const text = `cassandra: "4.1"
suppress:
  - { rule: settings/renamed-key, reason: it hides something }
  - { rule: jvm/large-heap, reason: it hides nothing }
`
    const workspace = createWorkspace()
    workspace.apply({ set: [...paths.map(path => ({ path, text: variants[path]![0]! })), { path, text }] })
    expect(workspace.snapshot().getFileFindings(path)).toHaveLength(1)
    workspace.apply({ set: [{ path, text: `exlude: []\n${text}` }] })
    const immediate = workspace.checkEdits()?.get(path)
    expect(immediate).toHaveLength(2)
    expect(immediate?.map(toComparable).sort()).toEqual(
      workspace.snapshot().getFileFindings(path).map(toComparable).sort(),
    )
    // A file that does not parse waits for the full pass, which keeps its last good findings.
    workspace.apply({ set: [{ path, text: `exclude: [\n${text}` }] })
    expect(workspace.checkEdits()).toBeUndefined()
  })

  test.each(['cassandra: "4.1"', 'java: 11'])('with %s, an unedited node keeps its object identity', text => {
    const workspace = createWorkspace()
    const files = Object.entries(variants).map(([path, texts]) => ({ path, text: texts[0]! }))
    workspace.apply({ set: [...files, { path: 'foretell.yaml', text }] })
    const before = workspace.snapshot()
    workspace.apply({
      set: [{ path: 'db3/cassandra.yaml', text: variants['db3/cassandra.yaml']![0]!.replace('16', '17') }],
    })
    const after = workspace.snapshot()
    const indexByName = (nodes: typeof before.nodes) => new Map(nodes.map(node => [node.name as string, node]))
    expect(indexByName(after.nodes).get('db1')).toBe(indexByName(before.nodes).get('db1'))
    expect(indexByName(after.nodes).get('db3')).not.toBe(indexByName(before.nodes).get('db3'))
  })
})
