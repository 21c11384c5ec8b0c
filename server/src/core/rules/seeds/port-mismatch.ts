import { memoize } from '../../cache/memoize.ts'
import { isCertainlyBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { type Text, text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import {
  formatSeedEntry,
  getResolvedSeedMap,
  listOtherEntries,
  type ResolvedSeed,
} from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { findFactSpan, groupNodesByValue } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByLoopback, supersededByMalformedAddress } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/port-mismatch',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'seed entry with the wrong port',
  description: joinSentences(
    'Reports a seed entry whose port differs from the storage_port of the seed node.',
    'Several ports of one host in a list are taken for several nodes.',
    'If the files of the seed are not known, it warns about the client port, 9042.',
    'In Cassandra 3.x, the rule reports every seed entry that has a port.',
  ),
  rationale: joinParagraphs(
    'A node cannot contact a seed on the wrong port. If a seed entry has no port, the node uses its own storage_port.',
    joinSentences(
      'In Cassandra 3.x, a node skips every seed entry that has a port.',
      'It reads `address:port` as a host name, and fails to resolve it.',
    ),
  ),
  remedy: joinSentences(
    'Change the port in the seed entry to the storage_port of the seed node.',
    'In Cassandra 3.x, a seed entry cannot have a port, so remove the port.',
  ),
  errorMessages: ['Unable to gossip with any peers', "Seed provider couldn't lookup host …"],
  sources: ['Cassandra: SimpleSeedProvider', 'Cassandra: InetAddressAndPort.getByName'],
  supersededBy: [supersededByLoopback, supersededByMalformedAddress],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11:7001,10.20.1.12"
#               ^^^^^^^^^^^^^^^ 💡 error[seeds/port-mismatch]: 7000
#- foretell.yaml
cassandra: "5.0"
`,
  moreInvalid: [
    `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.12:9042"
#               ^^^^^^^^^^^^^^^ 💡 warning[seeds/port-mismatch]: client port
`,
  ],
  valid: '#- cluster: 1x3',
  fixed: { replace: '7001,', with: '7000,' },
  *check(cluster) {
    for (const [node, seeds] of getResolvedSeedMap(cluster).editableLists) {
      const isBefore40 = isCertainlyBefore(node.version, '4.0')
      const isSince40 = isVersionCertainlySince(node.version, '4.0')
      for (const seed of seeds) {
        const violation = isBefore40
          ? checkUnsupportedPort(node, seed)
          : (isSince40 && checkPortMismatch(cluster, node, seed)) || checkClientPort(node, seed)
        if (violation) yield violation
      }
    }
  },
})

/** The host is a value of its own, because it may be the name of a node. */
function nameSeed(host: string, port: number | undefined): Text {
  if (port === undefined) return text`${host}`
  return text`${host.includes(':') ? `[${host}]` : host}:${port}`
}

function checkUnsupportedPort(node: Node, { entry }: ResolvedSeed): Violation | undefined {
  const { host, port } = entry.value
  if (port === undefined) return undefined
  const hasNoSeed = getNodeStartupErrors(node).some(({ check }) => check === 'no-seed')
  return {
    span: entry.span,
    headline: text`Cassandra 3.x will skip the seed ${nameSeed(host, port)}, because it has a port`,
    detail: joinSentences(
      'This version looks up the whole entry as a host name.',
      hasNoSeed && 'No other seed is left, so the node will not start.',
    ),
    help: 'Remove the port',
    preventsStart: hasNoSeed,
    endsWithJoin: !hasNoSeed,
    entities: [nodeSettingEntity(node, 'seed_provider')],
    relatedEntities: [node, nodeSettingEntity(node, 'seed_provider.parameters.seeds')],
    cause: `unsupported port ${hasNoSeed}`,
    fixes: () => [
      {
        title: msg`Change the seed entry to ${host}`,
        safe: listOtherEntries(node, entry).length === 0,
        edits: [replaceSpan(entry.span, host)],
      },
    ],
  }
}

function checkClientPort(node: Node, { entry, target }: ResolvedSeed): Violation | undefined {
  const { host, port } = entry.value
  const { storagePort } = typeof target === 'string' ? node : target
  if (port === undefined || port === knownValue(storagePort)) return undefined
  if (port !== 9042 && port !== knownValue(getNumberSetting(node, 'native_transport_port'))) return undefined
  return {
    span: entry.span,
    effect: 'breaks-later',
    headline: text`Seed ${nameSeed(host, port)} has the client port, on which no node answers gossip`,
    help: 'Remove the port, so that the node uses storage_port',
    entities: [nodeSettingEntity(node, 'seed_provider')],
    relatedEntities: [node],
    cause: 'client port',
    fixes: () => [
      { title: msg`Change the seed entry to ${host}`, safe: false, edits: [replaceSpan(entry.span, host)] },
    ],
  }
}

/** If the nodes differ, or no list has their unusual port, the mistake may be in `storage_port`. */
const findAgreedPort = memoize((cluster: Cluster): number | undefined => {
  const [port, ...others] = unique(cluster.nodes.map(({ storagePort }) => knownValue(storagePort)))
  const seeds = [...getResolvedSeedMap(cluster).editableLists.values()].flat()
  const isConfirmed = port === 7000 || seeds.some(({ entry }) => (entry.value.port ?? port) === port)
  return others.length === 0 && isConfirmed ? port : undefined
})

/** Finds the one node whose port differs from that of all others. */
const findOddPort = memoize((cluster: Cluster) => {
  const [usual, odd, ...more] = groupNodesByValue(cluster.nodes, ({ storagePort }) => storagePort)
  if (!usual || usual.nodes.length < 2 || odd?.nodes.length !== 1 || more.length > 0) return undefined
  const { node, span } = odd.nodes[0]!
  return span && { node, span, port: usual.value }
})

function checkPortMismatch(cluster: Cluster, node: Node, { entry, target }: ResolvedSeed): Violation | undefined {
  if (typeof target === 'string') return undefined
  const { host, port } = entry.value
  const seedPort = knownValue(target.storagePort)
  const entryPort = port ?? knownValue(node.storagePort)
  if (seedPort === undefined || entryPort === undefined || seedPort === entryPort) return undefined

  const replacement = formatSeedEntry(host, seedPort)
  const odd = findOddPort(cluster)
  const slip =
    odd && (odd.node === target ? entryPort === odd.port : odd.node === node && port === undefined) ? odd : undefined
  const portSpan = findFactSpan(target.storagePort)

  return {
    span: entry.span,
    headline: text`Seed ${nameSeed(host, port)} is unreachable, because node ${target} listens on port ${seedPort}`,
    detail: text`Node ${node} will try port ${entryPort}.`,
    help: slip
      ? text`Set storage_port of node ${slip.node} to ${slip.port} as on the other nodes, or else change the entry to \`${nameSeed(host, seedPort)}\``
      : text`Change the entry to \`${nameSeed(host, seedPort)}\``,
    related: portSpan ? [{ span: portSpan, message: msg`storage_port of node ${target}` }] : [],
    entities: [nodeSettingEntity(node, 'seed_provider')],
    relatedEntities: [node, target],
    endsWithJoin: seedPort === findAgreedPort(cluster),
    fixes: () => [
      ...(slip
        ? [
            {
              title: msg`Set storage_port of node ${slip.node} to ${slip.port}`,
              safe: false,
              edits: [replaceSpan(slip.span, String(slip.port))],
            },
          ]
        : []),
      {
        title: msg`Change the seed entry to ${replacement}`,
        safe: seedPort === findAgreedPort(cluster) && listOtherEntries(node, entry).length === 0,
        edits: [replaceSpan(entry.span, replacement)],
      },
    ],
  }
}
