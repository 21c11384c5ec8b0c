/** GossipingPropertyFileSnitch needs both lines of cassandra-rackdc.properties. */

import { say, sentences } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import { locationSources } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { datacenterOfPlace, fileThing } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import { entryFor, type ParsedProperties, type PropertyEntry } from '../../syntax/properties/properties.ts'
import { appendLines, replace } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'

export default rule({
  id: 'snitch/missing-dc-or-rack',
  scope: 'cluster',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'cassandra-rackdc.properties without dc or rack',
  why: sentences(
    'GossipingPropertyFileSnitch (6.0: RackDCFileLocationProvider) needs both keys, in lower case,',
    'and refuses to start when one is missing.',
  ),
  remedy: 'Write both lines: dc=… and rack=….',
  sources: [
    'Cassandra: GossipingPropertyFileSnitch (DC or rack not found in snitch properties)',
    'Java: java.util.Properties (keys are case-sensitive)',
  ],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
Rack=r3
#^^^ 💡 error[snitch/missing-dc-or-rack]: rack
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    for (const node of cluster.nodes) {
      if (!needsBothKeys(node)) continue
      const absent = keys.filter(key => !entryFor(node.rackdc, key))
      const misspelt = absent.flatMap(key => lookAlikeOf(node.rackdc!, key) ?? [])
      for (const one of misspelt) yield misspeltKey(node, node.rackdc!, one)
      const missing = absent.filter(key => misspelt.every(one => one.key !== key))
      if (missing.length > 0) yield missingKeys(cluster, node, node.rackdc!, missing)
    }
  },
})

const keys = ['dc', 'rack'] as const
type Key = (typeof keys)[number]

function needsBothKeys(node: Node): boolean {
  const { rackdc } = node
  const snitch = knownValue(node.snitch)
  if (!rackdc || snitch === undefined || locationSources[snitch] !== 'rackdc') return false
  if (rackdc.keysMayBeElsewhere || rackdc.problems.length > 0) return false
  return !jvmFacts(node).properties.has('cassandra-rackdc.properties')
}

interface Misspelt {
  readonly key: Key
  readonly entry: PropertyEntry
}

/** `DC`, ` rack` or a key behind a byte order mark. */
function lookAlikeOf({ entries }: ParsedProperties, key: Key): Misspelt | undefined {
  const entry = entries.findLast(one => one.key.replace(/^ï»¿/, '').trim().toLowerCase() === key)
  return entry && { key, entry }
}

function misspeltKey(node: Node, { file }: ParsedProperties, { key, entry }: Misspelt): Report {
  return {
    at: entry.keySpan,
    message: sentences(
      say`${node} refuses to start: ${baseName(file.path)} has no \`${key}\`.`,
      entry.key.startsWith('ï»¿')
        ? 'The file begins with a byte order mark, which becomes part of the first key.'
        : say`\`${entry.key}\` is another key.`,
      say`Write ${key}=….`,
    ),
    about: [fileThing(file)],
    concerns: [node, datacenterOfPlace(node)],
    fixes: () => [{ title: say`Write ${key}`, safe: true, edits: [replace(entry.keySpan, key)] }],
  }
}

function missingKeys(cluster: Cluster, node: Node, rackdc: ParsedProperties, missing: readonly Key[]): Report {
  const { file, entries } = rackdc
  return {
    at: entries[0]?.span ?? { file, start: 0, end: 0 },
    message: sentences(
      say`${node} refuses to start: ${baseName(file.path)} lacks ${missing.map(key => `\`${key}\``)}.`,
      say`Write ${missing.map(key => `${key}=…`)}.`,
    ),
    about: [fileThing(file)],
    concerns: [node, datacenterOfPlace(node)],
    fixes: (): readonly Fix[] => {
      const lines = missing.flatMap(key => {
        const name = likelyName(cluster, node, rackdc, key)
        return name === undefined ? [] : [`${key}=${name}`]
      })
      if (lines.length < missing.length) return []
      return [{ title: say`Insert ${lines}`, safe: false, edits: [appendLines({ file, start: 0, end: 0 }, ...lines)] }]
    },
  }
}

/** What a comment of the file says, else where all neighbours are; the shipped name only where there are none. */
function likelyName(cluster: Cluster, node: Node, { file }: ParsedProperties, key: Key): string | undefined {
  const comments = file.text.matchAll(/^[ \t]*[#!][ \t]*(dc|rack)[ \t]*[=:]([^\r\n]*)/gm)
  const commented = [...comments].filter(([, name]) => name === key).map(([, , value]) => value!.trim())
  const told = commented.find(value => /^\S+$/.test(value))
  if (told !== undefined) return told
  const others = cluster.nodes.filter(other => other !== node)
  if (others.length === 0) return key === 'dc' ? 'dc1' : 'rack1'
  const places = new Set(
    others.flatMap(({ location }) => knownValue<string>(key === 'dc' ? location.datacenter : location.rack) ?? []),
  )
  return places.size === 1 ? [...places][0] : undefined
}
