/**
 * Small repositories that declare clusters, with what the real programs make of them in `expected.json` beside the
 * files. Each declared node is compared field by field with the files that it is given here.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { GenerationalCache } from '../../server/src/core/cache/generational-cache.ts'
import { parseRelease } from '../../server/src/core/catalog/release.ts'
import { newestStableLine } from '../../server/src/core/catalog/releases/release-lines.ts'
import type { DeployedNode, Deployment } from '../../server/src/core/deployments/deployment.ts'
import { gatherDeployments } from '../../server/src/core/deployments/gather-deployments.ts'
import { lineText, positionAt } from '../../server/src/core/source/line-index.ts'
import { holdsPlaceholder } from '../../server/src/core/source/placeholder.ts'
import { writtenAt } from '../../server/src/core/source/rendered-file.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import type { ParsedCassandraYaml } from '../../server/src/core/syntax/parsed-file.ts'
import { entryFor, parseProperties } from '../../server/src/core/syntax/properties/properties.ts'
import { parseCassandraYaml } from '../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { entryOf, type YamlNode } from '../../server/src/core/syntax/yaml/yaml-tree.ts'
import { settingAsWritten } from '../../server/src/core/validation/cassandra-yaml/setting/as-written.ts'
import { readFolder } from '../read-corpus.ts'

type Expected = string | number | boolean | null | readonly string[]

interface ExpectedNode {
  readonly name: string
  readonly datacenter: string
  readonly rack: string
  readonly seeds: readonly string[] | null
  readonly settings: { readonly [name: string]: Expected }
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

export function deploymentsOf(files: readonly SourceFile[]): readonly Deployment[] {
  const deployments = gatherDeployments(files, new GenerationalCache())
  for (const { failure } of deployments) if (failure) throw failure.error
  return deployments
}

/** What is declared otherwise than the real programs have it: one line for each difference. */
export function differences(folder: string): readonly string[] {
  const expected: ExpectedClusters = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'))
  const files = readFolder(folder).filter(({ path }) => path !== 'expected.json')
  const nodes = deploymentsOf(files).flatMap(deployment => deployment.nodes)
  const wanted = expected.clusters.flatMap(cluster => cluster.nodes.map(node => ({ node, release: cluster.release })))
  const names = new Set(wanted.map(({ node }) => node.name))
  return [
    ...nodes.filter(({ name }) => !names.has(name)).map(({ name }) => `${name} is declared by nobody`),
    ...wanted.flatMap(({ node, release }) => {
      const found = nodes.find(({ name }) => name === node.name)
      return found ? differencesOf(found, node, release) : [`${node.name} is missing`]
    }),
  ]
}

function differencesOf(node: DeployedNode, wanted: ExpectedNode, release: string | null): readonly string[] {
  const yaml = node.cassandraYaml && parseCassandraYaml(node.cassandraYaml)
  const { file, start } = writtenAt(node.span)
  const line = lineText(file, positionAt(file, start).line)
  const pairs: readonly [string, Expected, Expected][] = [
    ['release', release, node.release?.value ?? null],
    ['file', wanted.declaredAt.file, file.path],
    ['line', true, line.includes(wanted.declaredAt.text)],
    ['stopped', wanted.state === 'stopped', node.isStopped ?? false],
    ['datacenter', wanted.datacenter, locationOf(node, yaml, 'dc')],
    ['rack', wanted.rack, locationOf(node, yaml, 'rack')],
    ...(wanted.seeds ? [['seeds', wanted.seeds.join(), seedsOf(yaml)] as [string, Expected, Expected]] : []),
    ...Object.entries(wanted.settings).map(([name, value]): [string, Expected, Expected] => [
      name,
      value,
      settingOf(yaml, node, name),
    ]),
  ]
  return pairs
    .filter(([, want, got]) => !isSame(want, got))
    .map(([field, want, got]) => `${node.name}: ${field} is ${got}, not ${want}`)
}

function isSame(want: Expected, got: Expected): boolean {
  if (want === 'unknown') return got === null || got === 'unknown'
  if (typeof want === 'number') return want === Number(got)
  if (Array.isArray(want)) return want.join() === String(got).replace(/[[\]\s]/g, '')
  const simple = (value: Expected) => String(value).toLowerCase().split('.').at(-1)
  return String(want).toLowerCase() === String(got).toLowerCase() || simple(want) === simple(got)
}

/** Where Cassandra puts the node: its snitch decides whether the properties are read. */
function locationOf(node: DeployedNode, yaml: ParsedCassandraYaml | undefined, key: 'dc' | 'rack'): Expected {
  const snitch = settingOf(yaml, node, 'endpoint_snitch')
  if (String(snitch).endsWith('SimpleSnitch')) return key === 'dc' ? 'datacenter1' : 'rack1'
  const entry = node.rackdc && entryFor(parseProperties(node.rackdc, 'rackdc'), key)
  return entry ? known(entry.value) : null
}

function settingOf(yaml: ParsedCassandraYaml | undefined, { release }: DeployedNode, name: string): Expected {
  const line = (release && parseRelease(release.value)?.line) ?? newestStableLine
  const value = entryOf(yaml?.root, name)?.value
  if (value?.kind === 'sequence') return value.items.map(item => (item?.kind === 'scalar' ? item.text : '')).join()
  if (value?.kind === 'mapping') return textOf(entryOf(value, 'class_name')?.value)
  const fact = settingAsWritten(yaml, line, name)
  return fact.kind === 'known' ? known(fact.value) : fact.kind === 'unknown' ? 'unknown' : null
}

function seedsOf(yaml: ParsedCassandraYaml | undefined): Expected {
  let node = entryOf(yaml?.root, 'seed_provider')?.value
  for (const key of ['parameters', 'seeds']) {
    const block = node?.kind === 'sequence' ? node.items[0] : node
    node = block?.kind === 'mapping' ? entryOf(block, key)?.value : undefined
  }
  return textOf(node)
}

function textOf(node: YamlNode | undefined): Expected {
  return node?.kind === 'scalar' ? known(node.text) : null
}

function known(text: string): Expected {
  return holdsPlaceholder(text) ? 'unknown' : text
}
