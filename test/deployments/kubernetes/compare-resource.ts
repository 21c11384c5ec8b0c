/** A resource, as the operators render it and as it is rendered here: one line for each difference. */
import type { ReleaseLine } from '../../../server/src/core/catalog/releases/release-lines.ts'
import { shippedYaml } from '../../../server/src/core/catalog/shipped-files.ts'
import type { DeployedNode } from '../../../server/src/core/deployments/deployment.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { implicitType, readBoolean } from '../../../server/src/core/syntax/yaml/snake-yaml.ts'
import { parseYamlDocument } from '../../../server/src/core/syntax/yaml/yaml-document.ts'
import type { YamlNode } from '../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { deploymentsOf } from '../declared-case.ts'
import { type Plain, randomResource } from './random-resource.ts'

type Settings = { readonly [name: string]: Plain }

export interface MeasuredPod {
  readonly name: string
  readonly rack: string
  readonly seed: boolean
  /** Of the first pod of each rack. */
  readonly yaml: Settings | null
  readonly place: string
  readonly jvm: readonly string[] | null
  readonly env: readonly string[] | null
}

export type Measured =
  | { readonly refused: string }
  | {
      readonly [datacenter: string]: {
        readonly cluster: string
        readonly datacenter: string
        readonly pods: readonly MeasuredPod[]
      }
    }

/** An answer without what the image ships: short enough to be kept. */
export function shortened(seed: number, measured: Measured): Measured {
  const shipped = shippedSettings(seed)
  return changed(measured, yaml => {
    const names = new Set([...Object.keys(shipped), ...Object.keys(yaml)])
    const differing = [...names].filter(name => textOf(yaml[name]) !== textOf(shipped[name]))
    return Object.fromEntries(differing.map(name => [name, Object.hasOwn(yaml, name) ? yaml[name]! : removed]))
  })
}

export function lengthened(seed: number, measured: Measured): Measured {
  const shipped = shippedSettings(seed)
  return changed(measured, yaml =>
    Object.fromEntries(Object.entries({ ...shipped, ...yaml }).filter(([, value]) => value !== removed)),
  )
}

const removed = '(removed)'

function changed(measured: Measured, change: (yaml: Settings) => Settings): Measured {
  if ('refused' in measured) return measured
  const pods = (all: readonly MeasuredPod[]) => all.map(pod => ({ ...pod, yaml: pod.yaml && change(pod.yaml) }))
  return Object.fromEntries(Object.entries(measured).map(([name, one]) => [name, { ...one, pods: pods(one.pods) }]))
}

function shippedSettings(seed: number): Settings {
  const [, line] = /"serverVersion":"(\d+\.\d+)/.exec(JSON.stringify(randomResource(seed).resource)) ?? []
  const { latest, usual } = shippedYaml(line as ReleaseLine)
  return plainOf(parseYamlDocument({ path: '', text: latest ?? usual }).root) as Settings
}

export function compareResource(seed: number, measured: Measured): readonly string[] {
  if ('refused' in measured) return []
  const nodes = deploymentsOf([{ path: 'resource.yaml', text: randomResource(seed).text }]).flatMap(one => one.nodes)
  const datacenters = Object.values(measured)
  const pods = datacenters.flatMap(datacenter => datacenter.pods)
  const byName = new Map(nodes.map(node => [node.name, node]))
  const names = pods.map(({ name }) => name).sort()
  const own = [...byName.keys()].sort()
  if (names.join() !== own.join()) return [`${seed}: pods are ${own}, not ${names}`]
  return pods.flatMap(pod => comparePod(pod, byName.get(pod.name)!).map(text => `${seed}: ${pod.name}: ${text}`))
}

function comparePod(pod: MeasuredPod, node: DeployedNode): readonly string[] {
  const isSeed = node.hostNames?.some(name => name.endsWith('-seed-service')) ?? false
  const wrong = isSeed === pod.seed ? [] : [`is ${isSeed ? 'a' : 'no'} seed`]
  if (!pod.yaml) return wrong
  const own = plainOf(parseYamlDocument(node.cassandraYaml!).root) as Settings
  // Tokens that an operator works out come with files of each pod, which the builder does not know.
  const settings = new Set([...Object.keys(pod.yaml), ...Object.keys(own)].filter(name => name !== 'initial_token'))
  return [
    ...wrong,
    ...[...settings].flatMap(name => {
      const [want, got] = [pod.yaml?.[name], own[name]].map(textOf)
      return want === got ? [] : [`${name} is ${got}, not ${want}`]
    }),
    ...differing('place', pod.place.trim().split('\n'), linesOf(node.rackdc)),
    ...differing('options', pod.jvm ?? [], (node.jvmOptions ?? []).filter(isOfServer).flatMap(linesOf)),
    ...differing(
      'script',
      (pod.env ?? []).filter(line => line.startsWith('JVM_OPTS')),
      linesOf(node.environmentScript),
    ),
  ]
}

function isOfServer({ path }: SourceFile): boolean {
  return path.endsWith('/jvm-server.options')
}

function linesOf(file: SourceFile | undefined): readonly string[] {
  return file?.text.split('\n').filter(line => line !== '' && !line.startsWith('{%')) ?? []
}

function differing(what: string, want: readonly string[], got: readonly string[]): readonly string[] {
  const [one, other] = [want, got].map(lines => [...lines].sort().join(' | '))
  return one === other ? [] : [`${what}: ${other}, not ${one}`]
}

/** Addresses of the pod are unknown here. Numbers arrive as texts, which Cassandra takes for the same. */
function textOf(value: Plain | undefined): string {
  if (value === undefined) return 'absent'
  if (Array.isArray(value)) return `[${value.map(textOf).join()}]`
  if (typeof value === 'object' && value !== null)
    return `{${Object.entries(value)
      .map(([key, one]) => `${key}: ${textOf(one)}`)
      .sort()
      .join()}}`
  const text = String(value)
  if (text.startsWith('${') || text === '203.0.113.7') return 'the address'
  return /^-?[\d.]+$/.test(text) ? String(Number(text)) : text
}

function plainOf(node: YamlNode | undefined): Plain {
  if (!node) return null
  if (node.kind === 'sequence') return node.items.map(plainOf)
  if (node.kind === 'mapping')
    return Object.fromEntries(node.entries.map(({ key, value }) => [key.text, plainOf(value)]))
  const type = node.style === 'plain' ? implicitType(node.text, 'snake-2') : 'str'
  if (type === 'null') return null
  return type === 'bool' ? readBoolean(node.text) : node.text
}
