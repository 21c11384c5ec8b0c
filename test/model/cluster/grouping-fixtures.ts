/** Fixtures and summaries for the tests of how files become nodes and clusters. */
import { expect } from 'vitest'
import { nodePath } from '../../../server/src/core/model/cluster/node-layout.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../../fixture.ts'

/** A complete cassandra.yaml at `path`. */
export function nodeFile(path: string, address: string, seeds: string, clusterName = 'shop'): string {
  return `#- ${path}
cluster_name: '${clusterName}'
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
`
}

function analyze(files: readonly SourceFile[], prefix: string): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files.map(file => ({ ...file, path: prefix + file.path })) })
  return workspace.snapshot()
}

/** Nodes are identified by path, because a file at the root has no folder to take its name from. */
export function summarizeAtDepth(files: readonly SourceFile[], prefix: string) {
  const { clusters, findings, leftOut } = analyze(files, prefix)
  const relative = (path: string) => path.replaceAll(prefix, '')
  return {
    clusters: clusters.map(({ nodes }) =>
      nodes.map(node => [nodePath(node), ...node.files.map(({ path }) => path)].map(relative)),
    ),
    findings: findings.map(({ rule, severity, span }) => [rule, severity, relative(span.file.path), span.start]),
    leftOut: [...leftOut.templates, ...leftOut.notNodes, ...leftOut.skipped].map(({ file }) => relative(file)),
  }
}

/** Analyzes a fixture, and asserts that the result is the same in a subfolder. */
export function group(...texts: readonly string[]) {
  const { files } = parseFixture(texts.join(''))
  expect(summarizeAtDepth(files, 'infra/db-hosts/')).toEqual(summarizeAtDepth(files, ''))
  const { clusters, findings, leftOut } = analyze(files, '')
  const leftOutFiles = [...leftOut.templates, ...leftOut.notNodes, ...leftOut.skipped]
  return {
    sizes: clusters.map(({ nodes }) => nodes.length),
    names: clusters.map(({ name }) => name),
    nodeNames: clusters.flatMap(({ nodes }) => nodes.map(({ name }) => name)),
    findings,
    rules: findings.map(({ rule }) => rule),
    errors: findings.filter(({ severity }) => severity === 'error').map(({ rule }) => rule),
    reasons: Object.fromEntries(leftOutFiles.map(({ file, why }) => [file, why])),
  }
}
