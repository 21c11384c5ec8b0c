/**
 * Procedure: enables or disables internode TLS on a live cluster, which takes three rolling restarts in 4.0 and later.
 * Before a node connects with TLS, every other node must accept TLS, unless the node falls back to unencrypted
 * connections.
 */

import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import { getInternodeEncryption, type InternodeEncryption, supportsTlsFallback } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { draftSettingEdit, validateClusterEditable } from '../file-drafts.ts'
import { defaultKeystorePath, listMissingTlsStoreSettings } from '../keystore-settings.ts'
import type { PlanStep, Procedure } from '../procedure.ts'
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
  summary: 'Enable or disable TLS between nodes',
  usage: '--to all | dc | rack | none',
  plan({ to = 'all' }, state) {
    const { nodes } = state.cluster
    const mode = encryptionModes.find(candidate => candidate === to)
    if (!mode) return err(`Invalid --to "${to}". Choose from: ${encryptionModes.join(', ')}`)
    const undetermined = nodes.find(node => getInternodeEncryption(node).kind === 'unknown')
    const problem = undetermined
      ? `The current internode encryption of node ${undetermined.name} is unknown, because it comes from a template.`
      : validateClusterEditable(state)
    if (problem !== undefined) return err(problem)
    if (!nodes.every(({ version }) => isVersionCertainlySince(version, '4.0')))
      return err(
        joinSentences(
          'Before 4.0, internode encryption cannot be changed with a rolling restart.',
          'Upgrade to 4.0 first, or stop all nodes, change the setting on every node, and start them again.',
        ),
      )
    return ok({
      title: mode === 'none' ? 'Disable TLS between nodes' : `Enable TLS between nodes (${mode})`,
      rationale: joinSentences(
        'Restarted nodes must stay connected to the nodes that have not restarted yet.',
        'So at each step, a restarted node connects only in a way that the other nodes already accept.',
      ),
      steps: mode === 'none' ? disableSteps : createEnableSteps(mode, nodes.every(supportsTlsFallback)),
    })
  },
}

/** Creates a step that writes encryption options on the affected nodes and then restarts all nodes. */
const createOptionsStep = (
  step: Omit<RollingChange, 'write'>,
  isAffected: (node: Node) => boolean,
  getValues: (node: Node) => readonly (readonly [string, string])[],
): PlanStep =>
  createRollingStep({
    ...step,
    write(drafts, state) {
      for (const node of state.cluster.nodes.filter(isAffected))
        for (const [key, value] of getValues(node)) draftSettingEdit(drafts, [node], [section, key], value)
    },
  })

/** Creates the steps that enable TLS. If `fallsBack` is set, the first two steps may be combined in one edit. */
const createEnableSteps = (mode: InternodeEncryption, fallsBack: boolean): readonly PlanStep[] => [
  createOptionsStep(
    {
      title: 'Add a keystore and truststore to every node, and keep connecting without TLS',
      isCombinable: fallsBack,
      preconditions: [
        {
          description: joinSentences(
            'Each node has a keystore with its own certificate,',
            'and a truststore with the certificate authority of all nodes.',
          ),
        },
      ],
      outOfOrder: joinSentences(
        'Without this step, the first node that connects with TLS reaches no peer.',
        'Before 5.0, that node will not start, even with `optional: true`, and logs "Unable to gossip with any peers".',
        'In 5.0 and later, a node with `optional: true` retries without TLS.',
      ),
    },
    node => !acceptsTls(node),
    node => [
      ['internode_encryption', 'none'],
      ...listMissingTlsStoreSettings(node, section, ['keystore', 'truststore']),
      ['optional', 'true'],
    ],
  ),
  createOptionsStep(
    {
      title: 'Connect with TLS, and still accept unencrypted connections',
      isCombinable: fallsBack,
      outOfOrder: 'Without `optional: true`, a restarted node rejects the nodes that have not restarted yet.',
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
            title: 'Require TLS',
            outOfOrder: 'Any node that still connects without TLS will be cut off.',
          },
          node => isOptional(node) !== false,
          () => [['optional', 'false']],
        ),
      ]
    : []),
]

const disableSteps: readonly PlanStep[] = [
  createOptionsStep(
    {
      title: 'Also accept unencrypted connections',
      outOfOrder: 'Without this step, the first node to connect without TLS will be rejected by all other nodes.',
    },
    node => connectsWithTls(node) && isOptional(node) !== true,
    () => [['optional', 'true']],
  ),
  createOptionsStep(
    {
      title: 'Connect without TLS, and still accept TLS',
      outOfOrder: 'If a node stops accepting TLS in this step, it will reject the nodes that have not restarted yet.',
    },
    connectsWithTls,
    () => [
      ['internode_encryption', 'none'],
      ['optional', 'true'],
    ],
  ),
  createOptionsStep(
    {
      title: 'Stop accepting TLS',
      outOfOrder: 'Any node that still connects with TLS will be cut off.',
    },
    node => isOptional(node) !== false,
    () => [['optional', 'false']],
  ),
]
