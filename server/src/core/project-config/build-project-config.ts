/** Converts the validated values of foretell.yaml into a project config, with normalized units and source spans. */

import { type CassandraVersion, parseCassandraVersion } from '../catalog/cassandra-version.ts'
import { dirName, joinPath } from '../source/source-file.ts'
import { type Located, located, type Span } from '../source/span.ts'
import type { ForetellYaml } from './foretell-yaml-schema.ts'
import { parseConfigDuration, parseConfigRate, parseConfigSize } from './foretell-yaml-values.ts'
import type {
  ClusterConfig,
  DatacenterProjectConfig,
  LinkConfig,
  MachineConfig,
  NodeConfig,
  ProjectConfig,
  ProjectConfigFileReference,
  StatedMembers,
  WorkloadConfig,
} from './project-config.ts'
import type { SpanLookup } from './read-stated-facts.ts'
import { readStatedKeyspaces, readStatedMembers } from './read-stated-facts.ts'

export function buildProjectConfig(yaml: ForetellYaml, spans: SpanLookup): Omit<ProjectConfig, 'problems'> {
  const { getValueSpan, getKeySpan } = spans
  const { network = {} } = yaml

  return {
    file: spans.file,
    ...optionalField('version', parseOptionalVersion(yaml.cassandra)),
    ...optionalField('upgradeTo', parseOptionalVersion(yaml.upgradeTo)),
    ...optionalField('java', yaml.java),
    ...readMachine(yaml, getValueSpan('memory')),
    ...optionalField('wireguardTools', yaml.wireguardTools?.toString()),
    clusters: readClusters(yaml, spans),
    ...readScopedEntries(yaml, spans),
    nodes: readNodes(yaml, spans),
    layout: yaml.layout ?? [],
    exclude: yaml.exclude ?? [],
    ...optionalField(
      'underlayMtu',
      network.underlayMtu && located(network.underlayMtu, getValueSpan('network', 'underlayMtu')),
    ),
    ...optionalField('localRoundTripMillis', parseOptional(network.localRoundTrip, parseConfigDuration)),
    links: readLinks(yaml, spans),
    ...optionalField('longestOutageMillis', parseLocatedDuration(yaml.longestOutage, getValueSpan('longestOutage'))),
    ...optionalField('clockSkewMillis', parseLocatedDuration(yaml.clockSkew, getValueSpan('clockSkew'))),
    ...readRepair(yaml, spans),
    keysWithoutEffect: listKeysWithoutEffect(yaml, spans),
    rules: new Map(
      Object.entries(yaml.rules ?? {}).map(([id, severity]) => [
        id,
        located(severity as string, getKeySpan('rules', id)),
      ]),
    ),
    suppress: (yaml.suppress ?? []).map((suppression, i) => ({
      rule: suppression.rule,
      ...optionalField('entity', suppression.entity),
      ...optionalField('until', suppression.until),
      ...optionalField('reason', suppression.reason),
      span: getValueSpan('suppress', i),
    })),
    files: listReferencedFiles(yaml, spans),
  }
}

/** Reads the keys that can stand at the top level and under a cluster. */
function readScopedEntries(
  yaml: ForetellYaml,
  spans: SpanLookup,
): Pick<ClusterConfig, 'datacenters' | 'keyspaces' | 'authentication' | 'workloads' | 'assertions'> {
  return {
    datacenters: readDatacenters(yaml, spans, readStatedMembers(yaml, spans)),
    keyspaces: readStatedKeyspaces(yaml, spans),
    ...(yaml.authentication !== undefined && {
      authentication: located(yaml.authentication, spans.getValueSpan('authentication')),
    }),
    workloads: readWorkloads(yaml, spans),
    assertions: (yaml.assertions ?? []).map((text, i) => located(text, spans.getValueSpan('assertions', i))),
  }
}

function readClusters(
  { clusters = {} }: ForetellYaml,
  { getKeySpan, getValueSpan, ...shared }: SpanLookup,
): ProjectConfig['clusters'] {
  return new Map(
    Object.entries(clusters).map(([name, { schemas = [], ...cluster }]): [string, ClusterConfig] => [
      name,
      {
        ...optionalField('version', parseOptionalVersion(cluster.cassandra)),
        schemas: schemas.map((pattern, i) => located(pattern, getValueSpan('clusters', name, 'schemas', i))),
        ...readScopedEntries(cluster, {
          ...shared,
          getKeySpan: (...path) => getKeySpan('clusters', name, ...path),
          getValueSpan: (...path) => getValueSpan('clusters', name, ...path),
        }),
        span: getKeySpan('clusters', name),
      },
    ]),
  )
}

function readMachine({ memory, cores }: Pick<ForetellYaml, 'memory' | 'cores'>, memorySpan: Span): MachineConfig {
  const memoryBytes = parseOptional(memory, parseConfigSize)
  return { ...(memoryBytes !== undefined && { memoryBytes, memorySpan }), ...optionalField('cores', cores) }
}

function parseOptionalVersion(value: string | number | undefined): CassandraVersion | undefined {
  return value === undefined ? undefined : parseCassandraVersion(String(value))
}

function parseOptional(text: string | undefined, parse: (text: string) => number | undefined): number | undefined {
  return text === undefined ? undefined : parse(text)
}

/** Parses a duration into milliseconds and attaches its span. */
function parseLocatedDuration(text: string | undefined, span: Span): Located<number> | undefined {
  const millis = parseOptional(text, parseConfigDuration)
  return millis === undefined ? undefined : located(millis, span)
}

function listKeysWithoutEffect(
  { nodes = {}, datacenters = {} }: ForetellYaml,
  { getKeySpan }: SpanLookup,
): readonly Located<string>[] {
  const locate = (value: unknown, ...path: string[]) =>
    value === undefined ? [] : [located(path.join('.'), getKeySpan(...path))]
  return [
    ...Object.entries(nodes).flatMap(([name, { gateway }]) => locate(gateway, 'nodes', name, 'gateway')),
    ...Object.entries(datacenters).flatMap(([name, { cassandra, capacity }]) => [
      ...locate(cassandra, 'datacenters', name, 'cassandra'),
      ...locate(capacity?.writesPerSecond, 'datacenters', name, 'capacity', 'writesPerSecond'),
    ]),
  ]
}

function readDatacenters(
  { datacenters = {} }: ForetellYaml,
  { getKeySpan, getValueSpan }: SpanLookup,
  members: ReadonlyMap<string, StatedMembers>,
): ProjectConfig['datacenters'] {
  return new Map(
    Object.entries(datacenters).map(([name, datacenter]): [string, DatacenterProjectConfig] => [
      name,
      {
        ...optionalField('members', members.get(name)),
        ...optionalField('role', datacenter.role),
        ...optionalField('state', datacenter.state),
        ...readMachine(datacenter, getValueSpan('datacenters', name, 'memory')),
        ...optionalField('loadBytes', parseOptional(datacenter.load, parseConfigSize)),
        ...optionalField('diskBytes', parseOptional(datacenter.disk, parseConfigSize)),
        ...optionalField('readsPerSecond', datacenter.capacity?.readsPerSecond),
        ...optionalField(
          'rebuildMillis',
          parseLocatedDuration(datacenter.windows?.rebuild, getValueSpan('datacenters', name, 'windows', 'rebuild')),
        ),
        ...optionalField(
          'replaceMillis',
          parseLocatedDuration(datacenter.windows?.replace, getValueSpan('datacenters', name, 'windows', 'replace')),
        ),
        span: getKeySpan('datacenters', name),
      },
    ]),
  )
}

function readNodes({ nodes = {} }: ForetellYaml, { getKeySpan, getValueSpan }: SpanLookup): ProjectConfig['nodes'] {
  return new Map(
    Object.entries(nodes).map(([name, node]): [string, NodeConfig] => [
      name,
      {
        ...optionalField('files', node.files),
        ...optionalField('address', node.address && located(node.address, getValueSpan('nodes', name, 'address'))),
        ...optionalField(
          'datacenter',
          node.datacenter && located(node.datacenter, getValueSpan('nodes', name, 'datacenter')),
        ),
        ...optionalField('rack', node.rack && located(node.rack, getValueSpan('nodes', name, 'rack'))),
        ...optionalField('zone', node.zone && located(node.zone, getValueSpan('nodes', name, 'zone'))),
        ...optionalField('cluster', node.cluster),
        ...readMachine(node, getValueSpan('nodes', name, 'memory')),
        ...optionalField('diskBytes', parseOptional(node.disk, parseConfigSize)),
        ...optionalField('java', node.java),
        ...optionalField('volumes', node.volumes),
        ...optionalField('tokens', node.tokens),
        ...optionalField('state', node.state),
        ...optionalField('version', parseOptionalVersion(node.cassandra)),
        ...optionalField('wireguardTools', node.wireguardTools?.toString()),
        span: getKeySpan('nodes', name),
      },
    ]),
  )
}

function readLinks({ network }: ForetellYaml, { getValueSpan }: SpanLookup): readonly LinkConfig[] {
  return (network?.links ?? []).map((link, i) => ({
    between: link.between,
    nameSpans: [getValueSpan('network', 'links', i, 'between', 0), getValueSpan('network', 'links', i, 'between', 1)],
    ...optionalField('roundTripMillis', link.roundTrip && parseConfigDuration(link.roundTrip)),
    ...optionalField('rateBitsPerSecond', link.rate && parseConfigRate(link.rate)),
    ...optionalField('mtu', link.mtu),
    span: getValueSpan('network', 'links', i),
  }))
}

function readWorkloads({ workloads = [] }: ForetellYaml, { getValueSpan }: SpanLookup): readonly WorkloadConfig[] {
  return workloads.map((workload, i) => ({
    keyspace: workload.keyspace,
    ...optionalField('read', workload.read),
    ...optionalField('write', workload.write),
    ...optionalField('serial', workload.serial),
    strong: workload.strong ?? false,
    clients: workload.clients ?? [],
    failover: workload.failover ?? [],
    ...(workload.failoverWhen && { failoverWhen: workload.failoverWhen }),
    ...optionalField('writesPerSecond', workload.writesPerSecond),
    ...optionalField('readsPerSecond', workload.readsPerSecond),
    ...optionalField('meanWriteBytes', parseOptional(workload.meanWriteSize, parseConfigSize)),
    span: getValueSpan('workloads', i),
    spans: new Map(listWorkloadSpans(workload, (...path) => getValueSpan('workloads', i, ...path))),
  }))
}

function listWorkloadSpans(
  workload: object,
  getValueSpan: (...path: readonly PropertyKey[]) => Span,
): readonly (readonly [string, Span])[] {
  return Object.entries(workload).flatMap(([key, value]) => {
    const items = Array.isArray(value)
      ? value.map((_, index) => [`${key}[${index}]`, getValueSpan(key, index)] as const)
      : []
    return [[key, getValueSpan(key)] as const, ...items]
  })
}

function readRepair(
  { repair }: ForetellYaml,
  { getValueSpan }: SpanLookup,
): Pick<ProjectConfig, 'repairIntervalMillis' | 'repairWindows' | 'validationBytesPerSecond'> {
  const bitsPerSecond = parseOptional(repair?.throughput, parseConfigRate)
  return {
    ...optionalField(
      'repairIntervalMillis',
      parseLocatedDuration(repair?.interval, getValueSpan('repair', 'interval')),
    ),
    ...optionalField('validationBytesPerSecond', bitsPerSecond === undefined ? undefined : bitsPerSecond / 8),
    repairWindows: new Map(
      Object.entries(repair?.windows ?? {}).map(([name, window]) => [
        name,
        located(window, getValueSpan('repair', 'windows', name)),
      ]),
    ),
  }
}

function listReferencedFiles(
  { nodes = {}, baseline }: ForetellYaml,
  { file, getValueSpan }: SpanLookup,
): readonly ProjectConfigFileReference[] {
  const folder = dirName(file.path)
  const tokenFiles = Object.entries(nodes).flatMap(([name, node]): readonly ProjectConfigFileReference[] =>
    node.tokens === undefined
      ? []
      : [{ purpose: 'tokens', path: joinPath(folder, node.tokens), span: getValueSpan('nodes', name, 'tokens') }],
  )
  return baseline === undefined
    ? tokenFiles
    : [...tokenFiles, { purpose: 'baseline', path: joinPath(folder, baseline), span: getValueSpan('baseline') }]
}

/** Returns `{ [key]: value }`, or an empty object if there is no value. */
function optionalField<K extends string, V>(key: K, value: V): { readonly [P in K]?: Exclude<V, undefined | '' | 0> } {
  return (value === undefined || value === '' ? {} : { [key]: value }) as {
    readonly [P in K]?: Exclude<V, undefined | '' | 0>
  }
}
