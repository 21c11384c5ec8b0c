/** PropertyFileSnitch finds every node, itself first, in cassandra-topology.properties. */

import { isCertainlyBefore, isCertainlySince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { locationSources, topologyEntry, topologyPlace } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { hostOfKey } from '../../model/node/topology-hosts.ts'
import { fileThing, settingIn } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { ParsedProperties, PropertyEntry } from '../../syntax/properties/properties.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'snitch/topology-entry',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'topology file without a usable entry',
  why: sentences(
    'PropertyFileSnitch (6.0:',
    'TopologyFileLocationProvider) does not start when the file has neither an entry for this node’s broadcast address nor a default.',
    'A value that is not DC:RACK silently becomes default:default.',
  ),
  remedy: 'Write one line per node, address=DC:RACK, the same file on all nodes.',
  sources: ['Cassandra: PropertyFileSnitch'],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: PropertyFileSnitch
#- dc1/db1/cassandra-topology.properties
10.20.1.99=dc1:r1
#^^^^^^^^^^^^^^^^ error[snitch/topology-entry]: 10.20.1.11
10.20.1.98=dc1
#          ^^^ warning[snitch/topology-entry]: default:default
`,
  alsoBad: [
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
  good: `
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
    const own = knownValue(node.addresses.effectiveBroadcast)
    const { file } = topology
    const unreadable = [...unreadableLines(node, topology)]
    yield* unreadable
    if (
      unreadable.length === 0 &&
      own !== undefined &&
      topology.problems.length === 0 &&
      isMissing(node, topologyEntry(topology, own))
    )
      yield {
        at: topology.entries[0]?.span ?? { file, start: 0, end: 0 },
        effect: 'refuses',
        message: say`${node} refuses to start: the file has no line for ${own} and no default. Write ${own}=DC:RACK.`,
        about: [fileThing(file)],
        concerns: [node],
      }
    for (const entry of topology.entries) {
      if (entry.placeholder || topologyPlace(entry).wholeParts) continue
      yield {
        at: entry.valueSpan,
        effect: 'breaks-later',
        message: sentences(
          say`\`${entry.value.trim()}\` is not DC:RACK: Cassandra puts ${entry.key} in default:default.`,
          'Write both parts.',
        ),
        about: [settingIn(topology, entry.key)],
      }
    }
  },
})

/** From 6.0 on an empty default is none. */
function isMissing({ release }: Node, entry: PropertyEntry | 'unknown' | undefined): boolean {
  if (entry === undefined) return true
  return entry !== 'unknown' && entry.key === 'default' && entry.value === '' && isCertainlySince(release, '6.0')
}

/** Lines for which the whole file is refused. */
function* unreadableLines(node: Node, topology: ParsedProperties): Generator<Report> {
  const shared = { effect: 'refuses', about: [fileThing(topology.file)], concerns: [node] } as const
  for (const problem of topology.problems)
    if (problem.kind === 'properties-escape')
      yield {
        ...shared,
        at: problem.span,
        message: say`${node} refuses to start: Java reads no file with \`\\u\` but four hexadecimal digits behind it. Write \`\\\\u\`.`,
      }
  // A later release stops reading at the node's own line, wherever that comes.
  if (!isCertainlyBefore(node.release, '6.0') && isFound(node, topology)) return
  for (const entry of topology.entries) {
    const host = hostOfKey(entry.key)
    const isRefused =
      host.kind === 'address' ? host.hasPort && isCertainlyBefore(node.release, '4.0') : host.kind === 'nobody'
    if (entry.key === 'default' || entry.placeholder || !isRefused) continue
    const isDefault = entry.key.toLowerCase() === 'default'
    yield {
      ...shared,
      at: entry.keySpan,
      message: sentences(
        say`${node} refuses to start: no host is called \`${entry.key}\`.`,
        isDefault ? 'Write `default` in small letters.' : 'Write the address alone, or delete the line.',
      ),
      ...(isDefault
        ? { fixes: () => [{ title: 'Write default', safe: true, edits: [{ at: entry.keySpan, newText: 'default' }] }] }
        : {}),
    }
  }
}

function isFound({ addresses }: Node, topology: ParsedProperties): boolean {
  const own = knownValue(addresses.effectiveBroadcast)
  const entry = own === undefined ? 'unknown' : topologyEntry(topology, own)
  return entry === 'unknown' || (entry !== undefined && entry.key !== 'default')
}
