/** Accepted values of foretell.yaml → what they declare: in one unit each, with their places. */
import { parseRelease, type Release } from '../../catalog/release.ts'
import { folderOf, joinPath, type SourceFile } from '../../source/source-file.ts'
import { type Located, located, type Span } from '../../source/span.ts'
import type {
  Declared,
  DeclaredDatacenter,
  DeclaredFile,
  DeclaredLink,
  DeclaredNode,
  DeclaredWorkload,
} from './declared.ts'
import type { ForetellYaml } from './foretell-yaml-schema.ts'
import { readDurationMillis, readRateBits, readSizeBytes } from './foretell-yaml-values.ts'

/** Where values and keys stand in the file, by their path. */
interface PlacesInFile {
  readonly file: SourceFile
  readonly valueAt: (...path: readonly PropertyKey[]) => Span
  readonly keyAt: (...path: readonly PropertyKey[]) => Span
}

export function declaredOf(yaml: ForetellYaml, places: PlacesInFile): Omit<Declared, 'problems'> {
  const { valueAt, keyAt } = places
  const { network = {} } = yaml
  return {
    file: places.file,
    ...given('release', releaseOf(yaml.cassandra)),
    ...given('upgradeTo', releaseOf(yaml.upgradeTo)),
    ...given('java', yaml.java),
    ...given('wireguardTools', yaml.wireguardTools?.toString()),
    clusters: new Map(
      Object.entries(yaml.clusters ?? {}).map(([name, it]) => [
        name,
        { ...given('release', releaseOf(it.cassandra)), span: keyAt('clusters', name) },
      ]),
    ),
    datacenters: datacentersOf(yaml, places),
    nodes: nodesOf(yaml, places),
    layout: yaml.layout ?? [],
    exclude: yaml.exclude ?? [],
    ...given('underlayMtu', network.underlayMtu && located(network.underlayMtu, valueAt('network', 'underlayMtu'))),
    ...given('localRoundTripMillis', inUnit(network.localRoundTrip, readDurationMillis)),
    links: linksOf(yaml, places),
    workloads: workloadsOf(yaml, places),
    ...given('longestOutageMillis', amountAt(yaml.longestOutage, valueAt('longestOutage'))),
    ...repairOf(yaml, places),
    ...given('clockSkewMillis', amountAt(yaml.clockSkew, valueAt('clockSkew'))),
    assertions: (yaml.assertions ?? []).map((text, i) => located(text, valueAt('assertions', i))),
    rules: new Map(
      Object.entries(yaml.rules ?? {}).map(([id, severity]) => [id, located(severity as string, keyAt('rules', id))]),
    ),
    suppress: (yaml.suppress ?? []).map((it, i) => ({
      rule: it.rule,
      ...given('entity', it.entity),
      ...given('until', it.until),
      ...given('reason', it.reason),
      span: valueAt('suppress', i),
    })),
    files: filesNamedIn(yaml, places),
  }
}

function releaseOf(value: string | number | undefined): Release | undefined {
  return value === undefined ? undefined : parseRelease(String(value))
}

function inUnit(text: string | undefined, read: (text: string) => number | undefined): number | undefined {
  return text === undefined ? undefined : read(text)
}

/** A duration with its place. */
function amountAt(text: string | undefined, span: Span): Located<number> | undefined {
  const millis = inUnit(text, readDurationMillis)
  return millis === undefined ? undefined : located(millis, span)
}

function datacentersOf({ datacenters = {} }: ForetellYaml, { keyAt, valueAt }: PlacesInFile): Declared['datacenters'] {
  return new Map(
    Object.entries(datacenters).map(([name, it]): [string, DeclaredDatacenter] => [
      name,
      {
        ...given('role', it.role),
        ...given('state', it.state),
        ...given('release', releaseOf(it.cassandra)),
        ...given('loadBytes', inUnit(it.load, readSizeBytes)),
        ...given('readsPerSecond', it.capacity?.readsPerSecond),
        ...given('writesPerSecond', it.capacity?.writesPerSecond),
        ...given('rebuildMillis', amountAt(it.windows?.rebuild, valueAt('datacenters', name, 'windows', 'rebuild'))),
        ...given('replaceMillis', amountAt(it.windows?.replace, valueAt('datacenters', name, 'windows', 'replace'))),
        span: keyAt('datacenters', name),
      },
    ]),
  )
}

function nodesOf({ nodes = {} }: ForetellYaml, { keyAt, valueAt }: PlacesInFile): Declared['nodes'] {
  return new Map(
    Object.entries(nodes).map(([name, node]): [string, DeclaredNode] => [
      name,
      {
        ...given('files', node.files),
        ...given('address', node.address && located(node.address, valueAt('nodes', name, 'address'))),
        ...given('datacenter', node.datacenter && located(node.datacenter, valueAt('nodes', name, 'datacenter'))),
        ...given('rack', node.rack && located(node.rack, valueAt('nodes', name, 'rack'))),
        ...given('cluster', node.cluster),
        ...given('memoryBytes', node.memory && readSizeBytes(node.memory)),
        ...given('cores', node.cores),
        ...given('java', node.java),
        ...given('volumes', node.volumes),
        ...given('tokens', node.tokens),
        ...given('gateway', node.gateway),
        ...given('state', node.state),
        ...given('release', releaseOf(node.cassandra)),
        ...given('wireguardTools', node.wireguardTools?.toString()),
        span: keyAt('nodes', name),
      },
    ]),
  )
}

function linksOf({ network }: ForetellYaml, { valueAt }: PlacesInFile): readonly DeclaredLink[] {
  return (network?.links ?? []).map((link, i) => ({
    between: link.between,
    ends: [valueAt('network', 'links', i, 'between', 0), valueAt('network', 'links', i, 'between', 1)],
    ...given('roundTripMillis', link.roundTrip && readDurationMillis(link.roundTrip)),
    ...given('rateBitsPerSecond', link.rate && readRateBits(link.rate)),
    ...given('mtu', link.mtu),
    span: valueAt('network', 'links', i),
  }))
}

function workloadsOf({ workloads = [] }: ForetellYaml, { valueAt }: PlacesInFile): readonly DeclaredWorkload[] {
  return workloads.map((it, i) => ({
    keyspace: it.keyspace,
    ...given('read', it.read),
    ...given('write', it.write),
    ...given('serial', it.serial),
    strong: it.strong ?? false,
    clients: it.clients ?? [],
    failover: it.failover ?? [],
    ...given('writesPerSecond', it.writesPerSecond),
    ...given('readsPerSecond', it.readsPerSecond),
    ...given('meanWriteBytes', inUnit(it.meanWriteSize, readSizeBytes)),
    span: valueAt('workloads', i),
    places: new Map(placesOfWorkload(it, (...path) => valueAt('workloads', i, ...path))),
  }))
}

function placesOfWorkload(
  workload: object,
  valueAt: (...path: readonly PropertyKey[]) => Span,
): readonly (readonly [string, Span])[] {
  return Object.entries(workload).flatMap(([key, value]) => {
    const items = Array.isArray(value) ? value.map((_, at) => [`${key}[${at}]`, valueAt(key, at)] as const) : []
    return [[key, valueAt(key)] as const, ...items]
  })
}

function repairOf(
  { repair }: ForetellYaml,
  { valueAt }: PlacesInFile,
): Pick<Declared, 'repairIntervalMillis' | 'repairWindows' | 'validationBytesPerSecond'> {
  const bits = inUnit(repair?.throughput, readRateBits)
  return {
    ...given('repairIntervalMillis', amountAt(repair?.interval, valueAt('repair', 'interval'))),
    ...given('validationBytesPerSecond', bits === undefined ? undefined : bits / 8),
    repairWindows: new Map(
      Object.entries(repair?.windows ?? {}).map(([name, window]) => [
        name,
        located(window, valueAt('repair', 'windows', name)),
      ]),
    ),
  }
}

function filesNamedIn(
  { nodes = {}, baseline }: ForetellYaml,
  { file, valueAt }: PlacesInFile,
): readonly DeclaredFile[] {
  const folder = folderOf(file.path)
  const tokens = Object.entries(nodes).flatMap(([name, node]): readonly DeclaredFile[] =>
    node.tokens === undefined
      ? []
      : [{ use: 'tokens', path: joinPath(folder, node.tokens), span: valueAt('nodes', name, 'tokens') }],
  )
  return baseline === undefined
    ? tokens
    : [...tokens, { use: 'baseline', path: joinPath(folder, baseline), span: valueAt('baseline') }]
}

/** `{ [key]: value }`, or nothing when there is no value. */
function given<K extends string, V>(key: K, value: V): { readonly [P in K]?: Exclude<V, undefined | '' | 0> } {
  return (value === undefined || value === '' ? {} : { [key]: value }) as {
    readonly [P in K]?: Exclude<V, undefined | '' | 0>
  }
}
