/**
 * TLS between nodes, switched on or off while the cluster serves: three rolling restarts from 4.0 on. A node that dials
 * TLS needs every other one to accept it already, unless it falls back.
 */

import { isCertainlySince } from '../../catalog/release.ts'
import { err, ok } from '../../control-flow/result.ts'
import { list } from '../../format/words.ts'
import { fallsBackFromTls, type InternodeEncryption, internodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, textSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { whyNotWrittenForAll, writeSetting } from '../file-drafts.ts'
import { missingStores, usualKeystore } from '../key-stores.ts'
import type { ProcedureKind, Step } from '../procedure.ts'
import { type RollingChange, rollingStep } from '../rolling-restart.ts'

const words: readonly InternodeEncryption[] = ['none', 'dc', 'rack', 'all']
const options = 'server_encryption_options'

const dials = (node: Node) => knownValue(internodeEncryption(node)) !== 'none'
const isOptional = (node: Node) => knownValue(booleanSetting(node, `${options}.optional`))
/** The shipped file names the usual place, whether there is a keystore or not. */
const hasOwnStore = (node: Node) => {
  const path = knownValue(textSetting(node, `${options}.keystore`))
  return path !== undefined && path !== usualKeystore
}
/** It takes TLS from others: it says so, or it has a keystore and does not say the contrary. */
const accepts = (node: Node) =>
  dials(node) || isOptional(node) === true || (hasOwnStore(node) && isOptional(node) !== false)

export const internodeEncryptionProcedure: ProcedureKind = {
  name: 'internode-encryption',
  summary: 'switch TLS between nodes on or off',
  usage: '--to all | dc | rack | none',
  plan({ to = 'all' }, now) {
    const { nodes } = now.cluster
    const wanted = words.find(word => word === to)
    if (!wanted) return err(`--to takes ${list(words, 4)}, not "${to}"`)
    const open = nodes.find(node => internodeEncryption(node).kind === 'unknown')
    const problem = open
      ? `whether ${open.name} uses TLS now is not known: a template fills it in`
      : whyNotWrittenForAll(now)
    if (problem !== undefined) return err(problem)
    if (!nodes.every(({ release }) => isCertainlySince(release, '4.0')))
      return err(
        'before 4.0 a node takes TLS or plain connections from the others, never both: upgrade to 4.0 first, or stop all nodes, write the setting into every file, and start them',
      )
    return ok({
      title: wanted === 'none' ? 'Switch TLS between nodes off' : `Switch TLS between nodes on (${wanted})`,
      why: 'The nodes must go on talking to each other while some are restarted and some are not yet: each rolling restart changes only what the other side accepts already.',
      steps: wanted === 'none' ? switchOff : switchOn(wanted, nodes.every(fallsBackFromTls)),
    })
  },
}

/** Values of the options written on some nodes, and all restarted. */
const rolling = (
  step: Omit<RollingChange, 'write'>,
  concerned: (node: Node) => boolean,
  values: (node: Node) => readonly (readonly [string, string])[],
): Step =>
  rollingStep({
    ...step,
    write(drafts, now) {
      for (const node of now.cluster.nodes.filter(concerned))
        for (const [key, value] of values(node)) writeSetting(drafts, [node], [options, key], value)
    },
  })

/** `fallsBack`: the first two steps may be one edit. */
const switchOn = (wanted: InternodeEncryption, fallsBack: boolean): readonly Step[] => [
  rolling(
    {
      do: 'Give every node its keystore and truststore, and go on dialling without TLS',
      isPart: fallsBack,
      holds: [
        {
          says: 'each node has a keystore with its own certificate, and a truststore with the authority of all of them',
        },
      ],
      outOfOrder:
        'Before 5.0 the first node that dials TLS reaches nobody and does not even start, with `optional: true` either: Unable to gossip with any peers. From 5.0 on it dials again without TLS.',
    },
    node => !accepts(node),
    node => [
      ['internode_encryption', 'none'],
      ...missingStores(node, options, ['keystore', 'truststore']),
      ['optional', 'true'],
    ],
  ),
  rolling(
    {
      do: 'Dial TLS, and still take connections without it',
      isPart: fallsBack,
      outOfOrder: 'Without `optional: true` a restarted node refuses all that are not restarted yet.',
    },
    node => knownValue(internodeEncryption(node)) !== wanted,
    () => [
      ['internode_encryption', wanted],
      ['optional', 'true'],
    ],
  ),
  ...(wanted === 'all'
    ? [
        rolling(
          {
            do: 'Take TLS alone',
            outOfOrder: 'Done while some node still dials without TLS, it cuts that node off.',
          },
          node => isOptional(node) !== false,
          () => [['optional', 'false']],
        ),
      ]
    : []),
]

const switchOff: readonly Step[] = [
  rolling(
    {
      do: 'Take connections without TLS, too',
      outOfOrder: 'The first node that dials without TLS is refused by all others.',
    },
    node => dials(node) && isOptional(node) !== true,
    () => [['optional', 'true']],
  ),
  rolling(
    {
      do: 'Dial without TLS, and still take it',
      outOfOrder: 'A node that takes no TLS any more refuses all that are not restarted yet.',
    },
    dials,
    () => [
      ['internode_encryption', 'none'],
      ['optional', 'true'],
    ],
  ),
  rolling(
    {
      do: 'Take no TLS any more',
      outOfOrder: 'Done while some node still dials TLS, it cuts that node off.',
    },
    node => isOptional(node) !== false,
    () => [['optional', 'false']],
  ),
]
