/** A seed entry must name the port on which that node listens. */

import { isCertainlyBefore, isCertainlySince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { type ResolvedSeed, seedMap } from '../../model/cluster/seed-map.ts'
import { placeOf } from '../../model/node/agreement.ts'
import type { Node } from '../../model/node/node.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { replace } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/port-mismatch',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'seed entry with a port on which that node does not listen',
  why: sentences(
    'From 4.0 an entry without a port means this node’s own storage_port.',
    'Before 4.0 an entry with a port is looked up as a host name and skipped.',
  ),
  remedy: 'Write the storage_port of the seed; before 4.0 leave the port out.',
  sources: ['Cassandra: SimpleSeedProvider', 'Cassandra: InetAddressAndPort.getByName'],
  yieldsTo: [unlessLoopback],
  bad: `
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
  good: '#- cluster: 1x3',
  *check(cluster) {
    for (const [node, seeds] of seedMap(cluster).listOf) {
      const isOld = isCertainlyBefore(node.release, '4.0')
      if (!isOld && !isCertainlySince(node.release, '4.0')) continue
      for (const seed of seeds) {
        const report = isOld ? portInOldRelease(node, seed) : otherPort(node, seed)
        if (report) yield report
      }
    }
  },
})

function portInOldRelease(node: Node, { entry }: ResolvedSeed): Report | undefined {
  const { host, port, text } = entry.value
  if (port === undefined) return undefined
  return {
    at: entry.span,
    message: say`Cassandra 3.x looks up "${text}" as a host name and skips this seed. Leave the port out.`,
    about: [settingOf(node, 'seed_provider')],
    concerns: [node],
    fixes: () => [{ title: say`Write ${host}`, safe: true, edits: [replace(entry.span, host)] }],
  }
}

function otherPort(node: Node, { entry, target }: ResolvedSeed): Report | undefined {
  if (typeof target === 'string') return undefined
  const { host, port, text } = entry.value
  const listens = knownValue(target.storagePort)
  const asked = port ?? knownValue(node.storagePort)
  if (listens === undefined || asked === undefined || listens === asked) return undefined
  const right = `${host.includes(':') ? `[${host}]` : host}:${listens}`
  const place = placeOf(target.storagePort)
  return {
    at: entry.span,
    message: sentences(
      say`${node} asks seed ${text} on port ${String(asked)}, but ${target} listens on ${String(listens)}.`,
      say`Write ${right}.`,
    ),
    see: place ? [{ at: place, message: say`the storage_port of ${target}` }] : [],
    about: [settingOf(node, 'seed_provider')],
    concerns: [node, target],
    fixes: () => [{ title: say`Write ${right}`, safe: true, edits: [replace(entry.span, right)] }],
  }
}
