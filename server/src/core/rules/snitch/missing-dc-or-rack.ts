import { code, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { claimedDatacenterEntity, fileEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { locationSourceBySnitch } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import { toAnchorSpan } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import {
  findPropertyEntry,
  type ParsedSnitchProperties,
  type PropertiesFileEntry,
} from '../../syntax/properties/properties.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { appendLines, replaceSpan } from '../shared/line-edits.ts'
import { nameVictim } from '../shared/node-messages.ts'

export default defineRule({
  id: 'snitch/missing-dc-or-rack',
  scope: 'cluster',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'cassandra-rackdc.properties without dc or rack',
  description: joinSentences(
    'Reports a missing or misspelled `dc` or `rack` key in cassandra-rackdc.properties, such as `Rack=r3`.',
    'The rule applies only if the snitch reads that file. For a file without a node, the other key is taken as a sign of that.',
  ),
  rationale: joinSentences(
    'The node will not start if the key `dc` or `rack` is missing. The key names must be lowercase.',
    'GossipingPropertyFileSnitch (RackDCFileLocationProvider in Cassandra 6.0) requires both keys.',
  ),
  remedy: 'Set both `dc=…` and `rack=…` in cassandra-rackdc.properties.',
  errorMessages: ['DC or rack not found in snitch properties, check your configuration in: …'],
  sources: [
    'Cassandra: GossipingPropertyFileSnitch (DC or rack not found in snitch properties)',
    'Java: java.util.Properties (keys are case-sensitive)',
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
Rack=r3
#^^^ 💡 error[snitch/missing-dc-or-rack]: rack
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    for (const node of cluster.nodes) yield* checkNode(node, cluster.nodes)
  },
  checkTemplate: template => checkNode(template, undefined),
})

/** `nodes` is undefined for a file without a cluster. */
function* checkNode(node: Node, nodes: readonly Node[] | undefined): Iterable<Violation> {
  if (!needsBothKeys(node)) return
  const absent = requiredKeys.filter(key => !findPropertyEntry(node.rackdc, key))
  const misspellings = absent.flatMap(key => findMisspelling(node.rackdc!, key) ?? [])
  for (const misspelling of misspellings) yield reportMisspelledKey(node, node.rackdc!, misspelling)
  const missing = absent.filter(key => misspellings.every(misspelling => misspelling.key !== key))
  if (missing.length > 0) yield reportMissingKeys(nodes, node, node.rackdc!, missing)
}

const requiredKeys = ['dc', 'rack'] as const
type RequiredKey = (typeof requiredKeys)[number]

function needsBothKeys(node: Node): boolean {
  const { rackdc } = node
  const snitch = knownValue(node.snitch)
  if (!rackdc) return false
  // Without a node to ask, one of the keys shows that the file is for such a snitch.
  const isRead =
    snitch === undefined
      ? !node.counted && requiredKeys.some(key => findPropertyEntry(rackdc, key))
      : locationSourceBySnitch[snitch] === 'rackdc'
  if (!isRead) return false
  if (rackdc.keysMayBeElsewhere || rackdc.problems.length > 0) return false
  return !getJvmFacts(node).properties.has('cassandra-rackdc.properties')
}

interface Misspelling {
  readonly key: RequiredKey
  readonly entry: PropertiesFileEntry
}

const normalizeKey = ({ key }: PropertiesFileEntry): string => key.replace(/^ï»¿/, '').trim().toLowerCase()

const spellings = { dc: ['dc', 'dc_name', 'datacenter'], rack: ['rack', 'rack_name'] } as const

/** Finds a variant of the key, such as `DC`, `rakc`, `datacenter` or a key after a byte order mark. */
function findMisspelling({ entries }: ParsedSnitchProperties, key: RequiredKey): Misspelling | undefined {
  const entry =
    entries.findLast(other => normalizeKey(other) === key) ??
    entries.findLast(other => findClosestName(normalizeKey(other), spellings[key]))
  return entry && { key, entry }
}

function reportMisspelledKey(
  node: Node,
  { file, entries }: ParsedSnitchProperties,
  { key, entry }: Misspelling,
): Violation {
  return {
    span: entry.keySpan,
    formerSpan: entries[0]!.span,
    headline: text`${nameVictim(node)} will not start because ${baseName(file.path)} has no key "${key}"`,
    detail: entry.key.startsWith('ï»¿')
      ? 'The file begins with a byte order mark, which becomes part of the first key.'
      : msg`The file has ${code(entry.key)}, but the spelling must match exactly.`,
    help: entry.key.startsWith('ï»¿')
      ? 'Save the file without a byte order mark'
      : msg`Change the line to ${code(`${key}=…`)}`,
    entities: [fileEntity(file)],
    relatedEntities: [node, claimedDatacenterEntity(node)],
    fixes: () => [
      {
        title: msg`Rename the key to ${key}`,
        safe: normalizeKey(entry) === key,
        edits: [replaceSpan(entry.keySpan, key)],
      },
    ],
  }
}

function reportMissingKeys(
  nodes: readonly Node[] | undefined,
  node: Node,
  rackdc: ParsedSnitchProperties,
  missing: readonly RequiredKey[],
): Violation {
  const { file, entries } = rackdc
  return {
    span: toAnchorSpan(entries[0]?.span ?? { file, start: 0, end: 0 }),
    headline: text`${nameVictim(node)} will not start because ${baseName(file.path)} lacks the [key|keys] ${missing}`,
    help: msg`Add ${missing.map(key => code(`${key}=…`))}, with the [name|names] of the node`,
    entities: [fileEntity(file)],
    relatedEntities: [node, claimedDatacenterEntity(node)],
    fixes: (): readonly Fix[] => {
      const lines = missing.flatMap(key => {
        const name = guessLocationName(nodes, node, rackdc, key)
        return name === undefined ? [] : [`${key}=${name}`]
      })
      if (lines.length < missing.length) return []
      return [
        {
          title: msg`Add ${lines}`,
          safe: false,
          caution: 'guess',
          edits: [appendLines({ file, start: 0, end: 0 }, ...lines)],
        },
      ]
    },
  }
}

/**
 * Guesses the datacenter or rack from a commented-out line, or else from the name that all other nodes share. Uses the
 * default name only if there are no other nodes.
 */
function guessLocationName(
  nodes: readonly Node[] | undefined,
  node: Node,
  { file }: ParsedSnitchProperties,
  key: RequiredKey,
): string | undefined {
  const comments = file.text.matchAll(/^[ \t]*[#!][ \t]*(dc|rack)[ \t]*[=:]([^\r\n]*)/gm)
  const commented = [...comments].filter(([, name]) => name === key).map(([, , value]) => value!.trim())
  const commentedName = commented.find(value => /^\S+$/.test(value))
  if (commentedName !== undefined || !nodes) return commentedName
  const otherNodes = nodes.filter(other => other !== node)
  if (otherNodes.length === 0) return key === 'dc' ? 'dc1' : 'rack1'
  const names = new Set(
    otherNodes.flatMap(({ location }) => knownValue<string>(key === 'dc' ? location.datacenter : location.rack) ?? []),
  )
  return names.size === 1 ? [...names][0] : undefined
}
