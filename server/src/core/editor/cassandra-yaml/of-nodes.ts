/**
 * What a setting is now: on the nodes of a file, on the others of their cluster, and what follows from it there. No
 * secret's value.
 */

import { memo } from '../../cache/memo.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { findProperty, nameInLine, newestName, topClass } from '../../catalog/settings-catalogue.ts'
import { markdownWords } from '../../format/names-as-data.ts'
import { count, list } from '../../format/words.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { setting } from '../../model/node/setting.ts'
import type { Fact } from '../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { type SettingValue, settingAsStarted } from '../../validation/cassandra-yaml/setting/as-started.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { startDefaultValue } from './computed-defaults.ts'
import { consequencesOf } from './consequences.ts'
import { machineFactsOf } from './machine-facts.ts'
import { type KeyInBlock, resolveKeys } from './place.ts'
import { isSecret, kindOf, sayValue } from './words.ts'

export interface NodesOfFile {
  readonly cluster: Cluster | undefined
  /** Nodes or templates that read the file. */
  readonly nodes: readonly Node[]
}

const ownersByPath = memo((snapshot: Snapshot): ReadonlyMap<string, NodesOfFile> => {
  const found = new Map<string, { cluster: Cluster | undefined; nodes: Node[] }>()
  const add = (cluster: Cluster | undefined, node: Node) => {
    const path = node.yaml?.file.path
    if (path === undefined) return
    const there = found.get(path)
    if (!there) found.set(path, { cluster, nodes: [node] })
    else if (!there.nodes.includes(node)) there.nodes.push(node)
  }
  for (const cluster of snapshot.clusters)
    for (const node of [...cluster.nodes, ...cluster.templates]) add(cluster, node)
  for (const node of [...snapshot.nodes, ...snapshot.templates]) add(undefined, node)
  return found
})

/** The nodes that a cassandra.yaml is of, and their cluster. */
export function nodesOfFile(snapshot: Snapshot, path: string): NodesOfFile | undefined {
  return ownersByPath(snapshot).get(path)
}

/** Different on every node by nature. */
const perNode = /^(?:listen_|broadcast_|rpc_address|rpc_interface|initial_token$)/

/** A setting that a file writes or leaves out, as its node's release knows it. */
interface AskedSetting {
  readonly yaml: ParsedCassandraYaml
  readonly line: ReleaseLine
  /** Its newest name; of a nested option the whole path with dots. */
  readonly name: string
  /** The newest name of the setting at the top. */
  readonly newest: string
  /** It is the setting at the top itself. */
  readonly atTop: boolean
  readonly say: (value: SettingValue) => string | undefined
}

/** Lines of Markdown; none where nothing is known. */
export function settingOnNodes(
  snapshot: Snapshot,
  yaml: ParsedCassandraYaml,
  keys: readonly KeyInBlock[],
): readonly string[] {
  const owners = nodesOfFile(snapshot, yaml.file.path)
  const node = owners?.nodes[0]
  if (!owners || !node || keys.some(({ key }) => isSecret(key))) return []
  const setting = settingOf(yaml, node.release.line, keys)
  if (!setting) return []
  const said = [sayHere(setting, node), owners.cluster && sayOthers(setting, owners.cluster)].filter(Boolean)
  return [
    ...(said.length > 0 ? [said.join(' ')] : []),
    ...(setting.atTop ? consequencesOf(setting.newest, node, owners.cluster) : []),
  ]
}

function settingOf(
  yaml: ParsedCassandraYaml,
  line: ReleaseLine,
  keys: readonly KeyInBlock[],
): AskedSetting | undefined {
  const resolved = resolveKeys(line, keys)
  if (!resolved) return undefined
  const [first = '', ...rest] = resolved.names
  const newest = newestName(first)
  const atTop = rest.length === 0
  const own = atTop ? nameInLine(line, newest) : undefined
  const keeper = own === undefined ? resolved.found : findProperty(line, topClass, own)
  const kind = keeper && kindOf(keeper)
  const key = keys.at(-1)!.key
  return { yaml, line, name: [newest, ...rest].join('.'), newest, atTop, say: value => sayValue(value, key, kind) }
}

/** What the file gives its nodes. */
function sayHere({ yaml, line, name, newest, atTop, say }: AskedSetting, node: Node): string | undefined {
  const fact = settingAsStarted(yaml, line, name)
  const computed = atTop ? startDefaultValue(newest, machineFactsOf(node)) : undefined
  if (computed !== undefined && isWorkedOut(fact)) return `Here **${computed}**, as it is not set.`
  const text = fact.kind === 'known' ? say(fact.value) : undefined
  return fact.kind === 'known' && text !== undefined
    ? `Here **${markdownWords(text)}**${fact.span ? '' : ', the default'}.`
    : undefined
}

/** Whether the start works a value out: nothing is written, and the default is none or stands for that. */
function isWorkedOut(fact: Fact<SettingValue>): boolean {
  if (fact.kind === 'absent') return true
  return fact.kind === 'known' && !fact.span && (fact.value === 0 || fact.value === -1)
}

/** What the nodes with other files have, in one sentence. */
function sayOthers(setting: AskedSetting, cluster: Cluster): string | undefined {
  const others = cluster.nodes.filter(node => node.yaml && node.yaml !== setting.yaml)
  if (others.length === 0 || perNode.test(setting.newest)) return undefined
  const groups = new Map<string, string[]>()
  for (const node of others) {
    const text = sayOn(node, setting)
    if (text === undefined) continue
    const there = groups.get(text)
    if (there) there.push(node.name)
    else groups.set(text, [node.name])
  }
  const sorted = [...groups].sort((a, b) => b[1].length - a[1].length)
  const whole = `${count(others.length, 'other node')} of ${markdownWords(cluster.name)}`
  if (sorted.length > 4) return `${sorted.length} different values on ${whole}.`
  if (sorted.length > 1)
    return `On ${whole}: ${sorted.map(([text, names]) => `**${markdownWords(text)}** (${markdownWords(list(names))})`).join(', ')}.`
  const [text, names] = sorted[0] ?? []
  if (text === undefined || names === undefined) return undefined
  if (names.length < others.length) return `${names.length} of ${whole}: ${markdownWords(text)}.`
  const own = cluster.nodes.find(node => node.yaml === setting.yaml)
  if (own && sayOn(own, setting) === text) return `The ${whole} agree.`
  return `The ${whole} ${others.length === 1 ? 'has' : 'have'} **${markdownWords(text)}**.`
}

/** What a node has; undefined where it is not known or not shown. */
function sayOn(node: Node, { name, say }: AskedSetting): string | undefined {
  const fact = setting(node, name)
  if (fact.kind === 'absent') return 'not set'
  return fact.kind === 'known' ? say(fact.value) : undefined
}
