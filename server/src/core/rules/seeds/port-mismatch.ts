/**
 * Reports a seed entry whose port is not the one that the seed listens on, or that has a port at all before Cassandra
 * 4.0.
 */

import { isCertainlyBefore, isCertainlySince } from '../../catalog/cassandra-version.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { getSeedMap, type ResolvedSeed } from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule, type Violation } from '../rule.ts'
import { loopbackRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'seeds/port-mismatch',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'seed entry with a port on which that node does not listen',
  rationale: joinSentences(
    'From 4.0 an entry without a port means this node’s own storage_port.',
    'Before 4.0 an entry with a port is looked up as a host name and skipped.',
  ),
  remedy: 'Write the storage_port of the seed; before 4.0 leave the port out.',
  sources: ['Cassandra: SimpleSeedProvider', 'Cassandra: InetAddressAndPort.getByName'],
  supersededBy: [loopbackRule],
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
  valid: '#- cluster: 1x3',
  *check(cluster) {
    for (const [node, seeds] of getSeedMap(cluster).editableLists) {
      const isBefore40 = isCertainlyBefore(node.version, '4.0')
      if (!isBefore40 && !isCertainlySince(node.version, '4.0')) continue
      for (const seed of seeds) {
        const violation = isBefore40 ? checkUnsupportedPort(node, seed) : checkPortMismatch(node, seed)
        if (violation) yield violation
      }
    }
  },
})

function checkUnsupportedPort(node: Node, { entry }: ResolvedSeed): Violation | undefined {
  const { host, port, text } = entry.value
  if (port === undefined) return undefined
  return {
    span: entry.span,
    message: msg`Cassandra 3.x looks up "${text}" as a host name and skips this seed. Leave the port out.`,
    entities: [nodeSettingEntity(node, 'seed_provider')],
    relatedEntities: [node],
    fixes: () => [{ title: msg`Write ${host}`, safe: true, edits: [replaceSpan(entry.span, host)] }],
  }
}

function checkPortMismatch(node: Node, { entry, target }: ResolvedSeed): Violation | undefined {
  if (typeof target === 'string') return undefined
  const { host, port, text } = entry.value
  const seedPort = knownValue(target.storagePort)
  const entryPort = port ?? knownValue(node.storagePort)
  if (seedPort === undefined || entryPort === undefined || seedPort === entryPort) return undefined
  const replacement = `${host.includes(':') ? `[${host}]` : host}:${seedPort}`
  const portSpan = findFactSpan(target.storagePort)
  return {
    span: entry.span,
    message: joinSentences(
      msg`${node} asks seed ${text} on port ${String(entryPort)}, but ${target} listens on ${String(seedPort)}.`,
      msg`Write ${replacement}.`,
    ),
    related: portSpan ? [{ span: portSpan, message: msg`the storage_port of ${target}` }] : [],
    entities: [nodeSettingEntity(node, 'seed_provider')],
    relatedEntities: [node, target],
    fixes: () => [{ title: msg`Write ${replacement}`, safe: true, edits: [replaceSpan(entry.span, replacement)] }],
  }
}
