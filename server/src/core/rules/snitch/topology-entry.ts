/**
 * Reports a cassandra-topology.properties that lacks an entry for the node itself or has invalid entries.
 *
 * PropertyFileSnitch looks up every node in this file, starting with its own.
 */

import { isCertainlyBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { findTopologyEntry, locationSourceBySnitch, parseTopologyLocation } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { parseTopologyKey } from '../../model/node/topology-hosts.ts'
import { knownValue } from '../../source/fact.ts'
import { toAnchorSpan } from '../../source/span.ts'
import type { ParsedSnitchProperties, PropertiesFileEntry } from '../../syntax/properties/properties.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameVictim } from '../shared/node-messages.ts'

export default defineRule({
  id: 'snitch/topology-entry',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'missing or invalid entry in cassandra-topology.properties',
  description: joinParagraphs(
    'Reports these problems in cassandra-topology.properties, if the snitch reads that file:',
    bulletList(
      'The file has neither an entry for the node itself nor a `default` entry.',
      'A key is not a valid host.',
      'A value is not in the form `DC:RACK`.',
      'An escape sequence is invalid.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'With PropertyFileSnitch (TopologyFileLocationProvider in Cassandra 6.0),',
      'a node will not start unless it finds itself in cassandra-topology.properties.',
      'It needs an entry for its broadcast address, or a `default` entry.',
    ),
    joinSentences(
      'If a value is not in the form `DC:RACK`,',
      'Cassandra silently uses the name `default` for both the datacenter and the rack.',
    ),
  ),
  remedy: joinSentences(
    'In cassandra-topology.properties, add one line per node in the form `ADDRESS=DC:RACK`.',
    'Use the same file on all nodes.',
  ),
  errorMessages: [
    "Snitch definitions at … do not define a location for this node's broadcast address …",
    'Unknown host …',
  ],
  sources: ['Cassandra: PropertyFileSnitch'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: PropertyFileSnitch
#- dc1/db1/cassandra-topology.properties
10.20.1.99=dc1:r1
#^^^^^^^^^^^^^^^^ error[snitch/topology-entry]: 10.20.1.11
10.20.1.98=dc1
#          ^^^ warning[snitch/topology-entry]: default:default
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: PropertyFileSnitch
#- dc1/db1/cassandra-topology.properties
10.20.1.12=dc1:r1
Default=dc1:r1
#^^^^^^ 💡 error[snitch/topology-entry]: cannot resolve
`,
  ],
  valid: { replace: '10.20.1.99=dc1:r1\n10.20.1.98=dc1', with: '10.20.1.11=dc1:r1' },
  fixed: { replace: 'Default=dc1', with: 'default=dc1' },
  *check(node) {
    const { topology } = node
    const snitch = knownValue(node.snitch)
    if (topology && snitch === undefined && !node.counted) yield* checkInvalidLines(node, topology)
    if (!topology || snitch === undefined || locationSourceBySnitch[snitch] !== 'topology') return

    const ownAddress = knownValue(node.addresses.effectiveBroadcast)
    const { file } = topology
    const invalidLines = [...checkInvalidLines(node, topology)]
    yield* invalidLines

    if (
      invalidLines.length === 0 &&
      ownAddress !== undefined &&
      topology.problems.length === 0 &&
      isMissing(node, findTopologyEntry(topology, ownAddress))
    )
      yield {
        span: toAnchorSpan(topology.entries[0]?.span ?? { file, start: 0, end: 0 }),
        effect: 'refuses',
        headline: text`Node ${node} will not start because this file has no entry for its address ${ownAddress}`,
        detail: 'The file has no `default` entry either.',
        help: text`Add \`${ownAddress}=DC:RACK\`, where DC and RACK are the datacenter and rack of the node`,
        entities: [fileEntity(file)],
        relatedEntities: [node],
      }

    for (const entry of topology.entries) {
      if (entry.placeholder || parseTopologyLocation(entry).isWellFormed) continue
      yield {
        span: entry.valueSpan,
        effect: 'breaks-later',
        headline: `The value "${entry.value.trim()}" is not in the form DC:RACK`,
        detail: `Cassandra will use \`default:default\` as the datacenter and rack of ${entry.key}.`,
        help: text`Set both the datacenter and the rack${ifDeployed(', as `nodetool status` shows them for a node that runs')}`,
        entities: [settingEntity(topology, entry.key)],
      }
    }
  },
})

/** Checks whether the node has no usable entry. Since 6.0, an empty default counts as missing. */
function isMissing({ version }: Node, entry: PropertiesFileEntry | 'unknown' | undefined): boolean {
  if (entry === undefined) return true
  return entry !== 'unknown' && entry.key === 'default' && entry.value === '' && isVersionCertainlySince(version, '6.0')
}

/** Reports the lines that make Cassandra reject the whole file. */
function* checkInvalidLines(node: Node, topology: ParsedSnitchProperties): Generator<Violation> {
  const common = { effect: 'refuses', entities: [fileEntity(topology.file)], relatedEntities: [node] } as const
  for (const problem of topology.problems)
    if (problem.kind === 'properties-escape')
      yield {
        ...common,
        span: problem.span,
        headline: text`${nameVictim(node)} will not start because Java cannot read an escape in this file`,
        help: 'Put four hexadecimal digits after `\\u`, or use `\\\\u` for a literal backslash',
      }

  // Since 6.0, Cassandra stops reading at the node's own entry, wherever that comes in the iteration.
  if (!isCertainlyBefore(node.version, '6.0') && mayHaveOwnEntry(node, topology)) return
  for (const entry of topology.entries) {
    const host = parseTopologyKey(entry.key)
    const isRejected =
      host.kind === 'address' ? host.hasPort && isCertainlyBefore(node.version, '4.0') : host.kind === 'nobody'
    if (entry.key === 'default' || entry.placeholder || !isRejected) continue

    const isDefault = entry.key.toLowerCase() === 'default'
    yield {
      ...common,
      span: entry.keySpan,
      headline: text`${nameVictim(node)} will not start because ${node.counted ? 'Cassandra' : 'it'} cannot resolve "${entry.key}" as a host`,
      help: isDefault ? 'Change the key to lowercase `default`' : 'Use only the address as the key, or remove the line',
      ...(isDefault
        ? {
            fixes: () => [
              { title: 'Rename the key to default', safe: true, edits: [{ span: entry.keySpan, newText: 'default' }] },
            ],
          }
        : {}),
    }
  }
}

function mayHaveOwnEntry({ addresses }: Node, topology: ParsedSnitchProperties): boolean {
  const ownAddress = knownValue(addresses.effectiveBroadcast)
  const entry = ownAddress === undefined ? 'unknown' : findTopologyEntry(topology, ownAddress)
  return entry === 'unknown' || (entry !== undefined && entry.key !== 'default')
}
