/**
 * Procedure: enables or disables internode TLS on a live cluster, which takes three rolling restarts in 4.0 and later.
 * Before a node connects with TLS, every other node must accept TLS, unless the node falls back to unencrypted
 * connections.
 */

import { isCertainlySince } from '../../catalog/cassandra-version.ts'
import { err, ok } from '../../control-flow/result.ts'
import { formatList } from '../../format/text-format.ts'
import { getInternodeEncryption, type InternodeEncryption, supportsTlsFallback } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { validateClusterEditable, writeSetting } from '../file-drafts.ts'
import { defaultKeystorePath, listMissingStoreSettings } from '../keystore-settings.ts'
import type { Procedure, Step } from '../procedure.ts'
import { createRollingStep, type RollingChange } from '../rolling-restart.ts'

const encryptionModes: readonly InternodeEncryption[] = ['none', 'dc', 'rack', 'all']
const section = 'server_encryption_options'

const connectsWithTls = (node: Node) => knownValue(getInternodeEncryption(node)) !== 'none'
const isOptional = (node: Node) => knownValue(getBooleanSetting(node, `${section}.optional`))
/** The default cassandra.yaml names the default path whether or not a keystore exists, so that path does not count. */
const hasCustomKeystore = (node: Node) => {
  const path = knownValue(getStringSetting(node, `${section}.keystore`))
  return path !== undefined && path !== defaultKeystorePath
}
/**
 * Returns true if the node accepts inbound TLS, either explicitly or because it has a keystore and does not set
 * `optional: false`.
 */
const acceptsTls = (node: Node) =>
  connectsWithTls(node) || isOptional(node) === true || (hasCustomKeystore(node) && isOptional(node) !== false)

export const internodeEncryptionProcedure: Procedure = {
  name: 'internode-encryption',
  summary: 'switch TLS between nodes on or off',
  usage: '--to all | dc | rack | none',
  plan({ to = 'all' }, state) {
    const { nodes } = state.cluster
    const mode = encryptionModes.find(candidate => candidate === to)
    if (!mode) return err(`--to takes ${formatList(encryptionModes, 4)}, not "${to}"`)
    const undetermined = nodes.find(node => getInternodeEncryption(node).kind === 'unknown')
    const problem = undetermined
      ? `whether ${undetermined.name} uses TLS now is not known: a template fills it in`
      : validateClusterEditable(state)
    if (problem !== undefined) return err(problem)
    if (!nodes.every(({ version }) => isCertainlySince(version, '4.0')))
      return err(
        'before 4.0 a node takes TLS or plain connections from the others, never both: upgrade to 4.0 first, or stop all nodes, write the setting into every file, and start them',
      )
    return ok({
      title: mode === 'none' ? 'Switch TLS between nodes off' : `Switch TLS between nodes on (${mode})`,
      rationale:
        'The nodes must go on talking to each other while some are restarted and some are not yet: each rolling restart changes only what the other side accepts already.',
      steps: mode === 'none' ? disableSteps : createEnableSteps(mode, nodes.every(supportsTlsFallback)),
    })
  },
}

/** Creates a step that writes encryption options on the affected nodes and then restarts all nodes. */
const createOptionsStep = (
  step: Omit<RollingChange, 'write'>,
  isAffected: (node: Node) => boolean,
  getValues: (node: Node) => readonly (readonly [string, string])[],
): Step =>
  createRollingStep({
    ...step,
    write(drafts, state) {
      for (const node of state.cluster.nodes.filter(isAffected))
        for (const [key, value] of getValues(node)) writeSetting(drafts, [node], [section, key], value)
    },
  })

/** Creates the steps that enable TLS. If `fallsBack` is set, the first two steps may be combined in one edit. */
const createEnableSteps = (mode: InternodeEncryption, fallsBack: boolean): readonly Step[] => [
  createOptionsStep(
    {
      title: 'Give every node its keystore and truststore, and go on dialling without TLS',
      isCombinable: fallsBack,
      preconditions: [
        {
          description:
            'each node has a keystore with its own certificate, and a truststore with the authority of all of them',
        },
      ],
      outOfOrder:
        'Before 5.0 the first node that dials TLS reaches nobody and does not even start, with `optional: true` either: Unable to gossip with any peers. From 5.0 on it dials again without TLS.',
    },
    node => !acceptsTls(node),
    node => [
      ['internode_encryption', 'none'],
      ...listMissingStoreSettings(node, section, ['keystore', 'truststore']),
      ['optional', 'true'],
    ],
  ),
  createOptionsStep(
    {
      title: 'Dial TLS, and still take connections without it',
      isCombinable: fallsBack,
      outOfOrder: 'Without `optional: true` a restarted node refuses all that are not restarted yet.',
    },
    node => knownValue(getInternodeEncryption(node)) !== mode,
    () => [
      ['internode_encryption', mode],
      ['optional', 'true'],
    ],
  ),
  ...(mode === 'all'
    ? [
        createOptionsStep(
          {
            title: 'Take TLS alone',
            outOfOrder: 'Done while some node still dials without TLS, it cuts that node off.',
          },
          node => isOptional(node) !== false,
          () => [['optional', 'false']],
        ),
      ]
    : []),
]

const disableSteps: readonly Step[] = [
  createOptionsStep(
    {
      title: 'Take connections without TLS, too',
      outOfOrder: 'The first node that dials without TLS is refused by all others.',
    },
    node => connectsWithTls(node) && isOptional(node) !== true,
    () => [['optional', 'true']],
  ),
  createOptionsStep(
    {
      title: 'Dial without TLS, and still take it',
      outOfOrder: 'A node that takes no TLS any more refuses all that are not restarted yet.',
    },
    connectsWithTls,
    () => [
      ['internode_encryption', 'none'],
      ['optional', 'true'],
    ],
  ),
  createOptionsStep(
    {
      title: 'Take no TLS any more',
      outOfOrder: 'Done while some node still dials TLS, it cuts that node off.',
    },
    node => isOptional(node) !== false,
    () => [['optional', 'false']],
  ),
]
