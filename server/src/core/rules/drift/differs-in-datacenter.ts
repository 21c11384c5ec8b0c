/** Performance settings that differ from the rest of the datacenter. */

import { memo } from '../../cache/memo.ts'
import { say, sentences } from '../../format/say.ts'
import { list, sayBytes } from '../../format/words.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { groupByValue, type ValueGroup } from '../../model/node/agreement.ts'
import { comparedSettings, disagreements, majorityEdit, sayValue } from '../../model/node/compare-settings.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { settingOf } from '../../model/thing.ts'
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import { type Report, rule } from '../rule.ts'
import { unlessWrongThere } from '../yields.ts'

const concerned =
  /^(?:phi_convict_threshold|max_hint_window|native_transport_port)$|^(?:concurrent|memtable|commitlog)_|throughput|_cache_|_(?:timeout|throttle|failure_policy)$/
const never = /director|class_name|disk_access_mode/

/** What is compared besides the settings of cassandra.yaml. */
const others: readonly {
  readonly name: string
  readonly fact: (node: Node) => Fact<string>
  readonly sayFact: (value: string, usual: string) => string
}[] = [
  {
    name: 'heap',
    fact: memo(node => numberText(jvmFacts(node).maxHeapBytes)),
    sayFact: value => sayBytes(Number(value)),
  },
  { name: 'garbage collector', fact: node => jvmFacts(node).collector, sayFact: value => value },
  { name: 'JVM flags', fact: node => flagsOf(node), sayFact: (value, usual) => sayFlags(value, usual) },
  {
    name: 'wireguard-tools',
    fact: ({ declared }) =>
      declared.wireguardTools === undefined ? absent : known(declared.wireguardTools, declared.span),
    sayFact: value => value,
  },
]

const compared = comparedSettings(name => concerned.test(name) && !never.test(name), [])

export default rule({
  id: 'drift/differs-in-datacenter',
  scope: 'datacenter',
  effects: ['costs'],
  certainty: 'advice',
  releases: 'all',
  title: 'setting that differs from the rest of its datacenter',
  why: 'Nodes of a datacenter carry the same load. One with other timeouts, throttles, caches or heap behaves differently under it, and the difference is usually a change that was tried once and never rolled out or back.',
  remedy: 'Use the value of the other nodes, or roll the new one out.',
  sources: [
    'Cassandra: YamlConfigurationLoader',
    'Montecristo (Apache Cassandra health checks): configuration drift',
    'cassandra-analyzer: configuration comparison',
  ],
  yieldsTo: unlessWrongThere,
  bad: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
phi_convict_threshold: 12
#- dc1/db2/cassandra.yaml (patch)
phi_convict_threshold: 12
#- dc1/db3/cassandra.yaml (patch)
phi_convict_threshold: 8
#                      ^ 💡 info[drift/differs-in-datacenter]: 12
`,
  good: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
phi_convict_threshold: 8
`,
  *check(datacenter) {
    const { nodes } = datacenter
    if (nodes.length < 3) return
    for (const { name, groups } of disagreements(nodes, compared)) {
      const [most, ...rest] = groups
      if (!isShared(most!, nodes)) continue
      const usual = most!.nodes.find(({ span }) => span) ?? most!.nodes[0]!
      for (const other of rest) {
        const odd = other.nodes.find(({ span }) => span) ?? other.nodes[0]!
        const words = { name, here: sayValue(odd, name), there: sayValue(usual, name) }
        yield {
          ...report(datacenter, other, most!, words),
          fixes: () => {
            const edits = other.nodes.flatMap(one => majorityEdit(one, most!) ?? [])
            return edits.length === 0 ? [] : [{ title: `Use the value of ${usual.node.name}`, safe: false, edits }]
          },
        }
      }
    }
    for (const { name, fact, sayFact } of others) {
      const [most, ...rest] = groupByValue(nodes, fact)
      if (!most || !isShared(most, nodes)) continue
      for (const other of rest)
        yield report(datacenter, other, most, {
          name,
          here: sayFact(other.value, most.value),
          there: sayFact(most.value, other.value),
        })
    }
  },
})

function isShared(most: ValueGroup<string>, nodes: readonly Node[]): boolean {
  return most.nodes.length * 3 >= nodes.length * 2
}

interface Difference {
  readonly name: string
  readonly here: string
  readonly there: string
}

function report(
  datacenter: Datacenter,
  other: ValueGroup<string>,
  most: ValueGroup<string>,
  { name, here, there }: Difference,
): Report {
  const odd = other.nodes.find(({ span }) => span) ?? other.nodes[0]!
  const usual = most.nodes.find(({ span }) => span)
  const verb = name.endsWith('flags') ? 'are' : 'is'
  return {
    at: odd.span ?? odd.node.span,
    message: sentences(
      say`${name} of ${other.nodes.map(({ node }) => node)} ${verb} ${here},`,
      say`but ${there} on ${most.nodes.map(({ node }) => node)} of ${datacenter}. Use one value.`,
    ),
    see: usual?.span ? [{ at: usual.span, message: `${name} on ${usual.node.name}` }] : [],
    about: [settingOf(odd.node, name)],
    concerns: [datacenter, ...other.nodes.slice(0, 20).flatMap(({ node }) => [node, settingOf(node, name)])],
  }
}

function numberText(fact: Fact<number>): Fact<string> {
  return fact.kind === 'known' ? known(String(fact.value), fact.span) : fact
}

/** -XX flags but heap and collector, sorted; those of system properties often name the host. */
const flagsOf: (node: Node) => Fact<string> = memo(node => {
  const facts = jvmFacts(node)
  if (!facts.complete || facts.flags.length === 0) return unknown('the JVM options cannot be read')
  const byName = new Map<string, string>()
  for (const { text } of facts.flags) {
    const name = /^-XX:[+-]?(\w+)/.exec(text)?.[1]
    if (name && !/^Use\w*GC$|HeapSize|HeapDumpPath|ErrorFile|LogFile|NewSize|OnOutOfMemory/.test(name))
      byName.set(name, text)
  }
  return known([...byName.values()].sort().join(' '), facts.flags[0]!.span)
})

function sayFlags(value: string, usual: string): string {
  const there = new Set(usual.split(' '))
  const own = value.split(' ').filter(flag => flag !== '' && !there.has(flag))
  return own.length === 0 ? 'without those' : list(own, 4)
}
