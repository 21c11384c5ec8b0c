/** Fixtures and summaries for the tests of how files become nodes and clusters. */
import { expect } from 'vitest'
import { getNodeCassandraYamlPath } from '../../../../server/src/core/model/node/node-layout.ts'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../../../support/fixture.ts'

/** Returns the fixture text of a complete cassandra.yaml at `path`. */
export function createNodeFixture(path: string, address: string, seeds: string, clusterName = 'shop'): string {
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

/**
 * Summarizes the analysis of files moved under `prefix`. Nodes are identified by path, because a file at the root has
 * no folder to take its name from.
 */
export function summarizeAtDepth(files: readonly SourceFile[], prefix: string) {
  const { clusters, findings, omitted } = analyze(files, prefix)
  const stripPrefix = (path: string) => path.replaceAll(prefix, '')
  return {
    clusters: clusters.map(({ nodes }) =>
      nodes.map(node => [getNodeCassandraYamlPath(node), ...node.files.map(({ path }) => path)].map(stripPrefix)),
    ),
    findings: findings.map(({ rule, severity, span }) => [rule, severity, stripPrefix(span.file.path), span.start]),
    leftOut: [...omitted.templates, ...omitted.notNodes, ...omitted.skipped].map(({ file }) => stripPrefix(file)),
  }
}

/** Analyzes a fixture, and asserts that the result is the same in a subfolder. */
export function analyzeGrouping(...texts: readonly string[]) {
  const { files } = parseFixture(texts.join(''))
  expect(summarizeAtDepth(files, 'infra/db-hosts/')).toEqual(summarizeAtDepth(files, ''))
  const { clusters, findings, omitted } = analyze(files, '')
  const omittedFiles = [...omitted.templates, ...omitted.notNodes, ...omitted.skipped]
  return {
    sizes: clusters.map(({ nodes }) => nodes.length),
    names: clusters.map(({ name }) => name),
    nodeNames: clusters.flatMap(({ nodes }) => nodes.map(({ name }) => name)),
    findings,
    rules: findings.map(({ rule }) => rule),
    errors: findings.filter(({ severity }) => severity === 'error').map(({ rule }) => rule),
    reasons: Object.fromEntries(omittedFiles.map(({ file, why }) => [file, why])),
  }
}
