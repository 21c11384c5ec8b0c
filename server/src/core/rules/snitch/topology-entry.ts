/**
 * Reports a cassandra-topology.properties that lacks an entry for the node itself or has invalid entries.
 *
 * PropertyFileSnitch looks up every node in this file, starting with its own.
 */

import { isCertainlyBefore, isCertainlySince } from '../../catalog/cassandra-version.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { findTopologyEntry, locationSources, parseTopologyLocation } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { parseTopologyKey } from '../../model/node/topology-hosts.ts'
import { knownValue } from '../../source/fact.ts'
import type { ParsedProperties, PropertyEntry } from '../../syntax/properties/properties.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'snitch/topology-entry',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'topology file without a usable entry',
  rationale: joinSentences(
    'PropertyFileSnitch (6.0:',
    'TopologyFileLocationProvider) does not start when the file has neither an entry for this node’s broadcast address nor a default.',
    'A value that is not DC:RACK silently becomes default:default.',
  ),
  remedy: 'Write one line per node, address=DC:RACK, the same file on all nodes.',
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
#^^^^^^ 💡 error[snitch/topology-entry]: no host is called
`,
  ],
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: PropertyFileSnitch
#- dc1/db1/cassandra-topology.properties
10.20.1.11=dc1:r1
`,
  *check(node) {
    const { topology } = node
    const snitch = knownValue(node.snitch)
    if (!topology || snitch === undefined || locationSources[snitch] !== 'topology') return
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
        span: topology.entries[0]?.span ?? { file, start: 0, end: 0 },
        effect: 'refuses',
        message: msg`${node} refuses to start: the file has no line for ${ownAddress} and no default. Write ${ownAddress}=DC:RACK.`,
        entities: [fileEntity(file)],
        relatedEntities: [node],
      }
    for (const entry of topology.entries) {
      if (entry.placeholder || parseTopologyLocation(entry).isWellFormed) continue
      yield {
        span: entry.valueSpan,
        effect: 'breaks-later',
        message: joinSentences(
          msg`\`${entry.value.trim()}\` is not DC:RACK: Cassandra puts ${entry.key} in default:default.`,
          'Write both parts.',
        ),
        entities: [settingEntity(topology, entry.key)],
      }
    }
  },
})

/** Checks whether the node has no usable entry. Since 6.0, an empty default counts as missing. */
function isMissing({ version }: Node, entry: PropertyEntry | 'unknown' | undefined): boolean {
  if (entry === undefined) return true
  return entry !== 'unknown' && entry.key === 'default' && entry.value === '' && isCertainlySince(version, '6.0')
}

/** Reports the lines that make Cassandra reject the whole file. */
function* checkInvalidLines(node: Node, topology: ParsedProperties): Generator<Violation> {
  const common = { effect: 'refuses', entities: [fileEntity(topology.file)], relatedEntities: [node] } as const
  for (const problem of topology.problems)
    if (problem.kind === 'properties-escape')
      yield {
        ...common,
        span: problem.span,
        message: msg`${node} refuses to start: Java reads no file with \`\\u\` but four hexadecimal digits behind it. Write \`\\\\u\`.`,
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
      message: joinSentences(
        msg`${node} refuses to start: no host is called \`${entry.key}\`.`,
        isDefault ? 'Write `default` in small letters.' : 'Write the address alone, or delete the line.',
      ),
      ...(isDefault
        ? {
            fixes: () => [{ title: 'Write default', safe: true, edits: [{ span: entry.keySpan, newText: 'default' }] }],
          }
        : {}),
    }
  }
}

function mayHaveOwnEntry({ addresses }: Node, topology: ParsedProperties): boolean {
  const ownAddress = knownValue(addresses.effectiveBroadcast)
  const entry = ownAddress === undefined ? 'unknown' : findTopologyEntry(topology, ownAddress)
  return entry === 'unknown' || (entry !== undefined && entry.key !== 'default')
}
