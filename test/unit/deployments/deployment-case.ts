/**
 * Test harness for small repositories that declare clusters.
 *
 * Each repository has an `expected.json` with the nodes that the real programs produce. Every node is compared, field
 * by field, with the files that Foretell renders for it.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'
import { parseCassandraVersion } from '../../../server/src/core/catalog/cassandra-version.ts'
import { latestStableSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { collectDeployments } from '../../../server/src/core/deployments/collect-deployments.ts'
import type { DeployedNode, Deployment } from '../../../server/src/core/deployments/deployment.ts'
import { getLineText, offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { containsPlaceholder } from '../../../server/src/core/source/placeholder.ts'
import { resolveOrigin } from '../../../server/src/core/source/rendered-file.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import type { ParsedCassandraYaml } from '../../../server/src/core/syntax/parsed-file.ts'
import { findPropertyEntry, parseSnitchProperties } from '../../../server/src/core/syntax/properties/properties.ts'
import { parseCassandraYaml } from '../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { findYamlEntry, type YamlNode } from '../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { getRawSetting } from '../../../server/src/core/validation/cassandra-yaml/settings/raw-setting.ts'
import { readFolder } from '../../support/read-corpus.ts'

type FieldValue = string | number | boolean | null | readonly string[]

interface ExpectedNode {
  readonly name: string
  readonly datacenter: string
  readonly rack: string
  readonly seeds: readonly string[] | null
  readonly settings: { readonly [name: string]: FieldValue }
  readonly declaredAt: { readonly file: string; readonly text: string }
  readonly state?: 'stopped'
}

interface ExpectedClusters {
  readonly clusters: readonly {
    readonly name: string
    readonly release: string | null
    readonly nodes: readonly ExpectedNode[]
  }[]
}

export function readDeployments(files: readonly SourceFile[]): readonly Deployment[] {
  const deployments = runToCompletion(collectDeployments(files, new GenerationalCache()))
  for (const { readError } of deployments) if (readError) throw readError.error
  return deployments
}

/** Compares the nodes in a case folder with its `expected.json` and returns one line per difference. */
export function diffDeploymentCase(folder: string): readonly string[] {
  const expected: ExpectedClusters = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'))
  const files = readFolder(folder).filter(({ path }) => path !== 'expected.json')
  const nodes = readDeployments(files).flatMap(deployment => deployment.nodes)
  const expectedNodes = expected.clusters.flatMap(cluster =>
    cluster.nodes.map(node => ({ node, release: cluster.release })),
  )
  const names = new Set(expectedNodes.map(({ node }) => node.name))
  return [
    ...nodes.filter(({ name }) => !names.has(name)).map(({ name }) => `${name} is declared by nobody`),
    ...expectedNodes.flatMap(({ node, release }) => {
      const actual = nodes.find(({ name }) => name === node.name)
      return actual ? diffNode(actual, node, release) : [`${node.name} is missing`]
    }),
  ]
}

function diffNode(node: DeployedNode, expected: ExpectedNode, version: string | null): readonly string[] {
  const yaml = node.cassandraYaml && parseCassandraYaml(node.cassandraYaml)
  const { file, start } = resolveOrigin(node.span)
  const line = getLineText(file, offsetToPosition(file, start).line)
  const comparisons: readonly [string, FieldValue, FieldValue][] = [
    ['release', version, node.version?.value ?? null],
    ['file', expected.declaredAt.file, file.path],
    ['line', true, line.includes(expected.declaredAt.text)],
    ['stopped', expected.state === 'stopped', node.isStopped ?? false],
    ['datacenter', expected.datacenter, readLocation(node, yaml, 'dc')],
    ['rack', expected.rack, readLocation(node, yaml, 'rack')],
    ...(expected.seeds
      ? [['seeds', expected.seeds.join(), readSeedList(yaml)] as [string, FieldValue, FieldValue]]
      : []),
    ...Object.entries(expected.settings).map(([name, value]): [string, FieldValue, FieldValue] => [
      name,
      value,
      readSettingValue(yaml, node, name),
    ]),
  ]
  return comparisons
    .filter(([, want, got]) => !isEquivalent(want, got))
    .map(([field, want, got]) => `${node.name}: ${field} is ${got}, not ${want}`)
}

function isEquivalent(want: FieldValue, got: FieldValue): boolean {
  if (want === 'unknown') return got === null || got === 'unknown'
  if (typeof want === 'number') return want === Number(got)
  if (Array.isArray(want)) return want.join() === String(got).replace(/[[\]\s]/g, '')
  const toSimpleName = (value: FieldValue) => String(value).toLowerCase().split('.').at(-1)
  return String(want).toLowerCase() === String(got).toLowerCase() || toSimpleName(want) === toSimpleName(got)
}

/**
 * Returns the node's datacenter or rack as Cassandra would. The snitch determines whether the properties file is read.
 */
function readLocation(node: DeployedNode, yaml: ParsedCassandraYaml | undefined, key: 'dc' | 'rack'): FieldValue {
  const snitch = readSettingValue(yaml, node, 'endpoint_snitch')
  if (String(snitch).endsWith('SimpleSnitch')) return key === 'dc' ? 'datacenter1' : 'rack1'
  const entry = node.rackdc && findPropertyEntry(parseSnitchProperties(node.rackdc, 'rackdc'), key)
  return entry ? toFieldValue(entry.value) : null
}

function readSettingValue(yaml: ParsedCassandraYaml | undefined, { version }: DeployedNode, name: string): FieldValue {
  const series = (version && parseCassandraVersion(version.value)?.series) ?? latestStableSeries
  const value = findYamlEntry(yaml?.root, name)?.value
  if (value?.kind === 'sequence') return value.items.map(item => (item?.kind === 'scalar' ? item.text : '')).join()
  if (value?.kind === 'mapping') return readScalarText(findYamlEntry(value, 'class_name')?.value)
  const fact = getRawSetting(yaml, series, name)
  return fact.kind === 'known' ? toFieldValue(fact.value) : fact.kind === 'unknown' ? 'unknown' : null
}

function readSeedList(yaml: ParsedCassandraYaml | undefined): FieldValue {
  let node = findYamlEntry(yaml?.root, 'seed_provider')?.value
  for (const key of ['parameters', 'seeds']) {
    const block = node?.kind === 'sequence' ? node.items[0] : node
    node = block?.kind === 'mapping' ? findYamlEntry(block, key)?.value : undefined
  }
  return readScalarText(node)
}

function readScalarText(node: YamlNode | undefined): FieldValue {
  return node?.kind === 'scalar' ? toFieldValue(node.text) : null
}

function toFieldValue(text: string): FieldValue {
  return containsPlaceholder(text) ? 'unknown' : text
}
