/**
 * Procedure: enables or disables client-to-node TLS. Nodes accept both encrypted and unencrypted connections until
 * every client has switched.
 */

import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { listClientChanges } from '../../changes/client-changes.ts'
import { err, ok } from '../../control-flow/result.ts'
import { mentionPlan } from '../../format/commands.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { checkOthers, formatCqlshCommand } from '../commands/cqlsh-command.ts'
import { draftSettingEdit, validateClusterEditable } from '../edits/file-drafts.ts'
import { describeKeystorePlace, getFinalOptional, listTlsStoreSettings } from '../edits/keystore-settings.ts'
import { createValueError } from '../plan-error.ts'
import type { PlanStep, Procedure } from '../procedure.ts'
import { createEnumOption } from '../requests/procedure-options.ts'
import { endsWithNodes, stopAfter } from '../requests/typed-edit.ts'
import { createRollingStep } from '../steps/rolling-restart.ts'

const section = 'client_encryption_options'
const getTlsState = (node: Node) => knownValue(getClientEncryption(node))
const formatSession = (node: Node, usesTls: boolean) => code(formatCqlshCommand(node, { usesTls }))

export const clientEncryptionProcedure: Procedure = {
  name: 'client-encryption',
  summary: 'Enable or disable TLS for clients',
  usage: '--to on | off',
  keywords: 'SSL, encryption, certificates, security, driver',
  options: [createEnumOption('Select the new state of TLS for clients', { on: 'Require TLS', off: 'Disable TLS' })],
  changedKeys: ['client_encryption_options'],
  plan({ to = 'on' }, state) {
    if (to !== 'on' && to !== 'off') return err(createValueError(to, 'Choose from: on, off'))
    const undetermined = state.cluster.nodes.find(node => getTlsState(node) === undefined)
    const problem = undetermined
      ? `The current client encryption of node ${undetermined.name} is unknown, because it comes from a template.`
      : validateClusterEditable(state)
    if (problem !== undefined) return err(problem)
    if (state.cluster.nodes.every(node => getTlsState(node) === to))
      return err(
        joinTexts(
          `The files of every node already ${to === 'on' ? 'require' : 'disable'} TLS for clients.`,
          text`If the nodes have not restarted since that edit, use ${mentionPlan('rolling-restart')}.`,
        ),
      )

    const steps = [
      createAcceptBothStep(to === 'on' ? 'off' : 'on', describeKeystorePlace(state, section)),
      createSwitchClientsStep(to, state.cluster.nodes),
      createEnforceStep(to),
    ]
    const switchesClients = state.typed?.change.clients
      .flatMap(listClientChanges)
      .some(({ option }) => option === 'TLS')
    const remainder = `After this plan, the nodes still accept clients ${to === 'on' ? 'without' : 'with'} TLS.`
    return ok({
      title: to === 'on' ? 'Enable TLS for clients' : 'Disable TLS for clients',
      isRationaleBackground: true,
      rationale: joinSentences(
        'The nodes accept connections with and without TLS',
        `until ${to === 'on' ? 'every' : 'no'} client uses TLS.`,
      ),
      ...(endsWithNodes(state, node => getTlsState(node) === 'optional')
        ? stopAfter(switchesClients ? 2 : 1, steps, remainder)
        : { steps }),
    })
  },
}

/**
 * Creates the step that makes TLS optional on the nodes in state `from`. Nodes that are further along are left
 * unchanged.
 */
const createAcceptBothStep = (from: 'on' | 'off', keystorePlace: string): PlanStep =>
  createRollingStep({
    title: 'Accept clients with and without TLS',
    preconditions: [
      {
        description: `Cassandra can read a keystore with the node's own certificate ${keystorePlace}.`,
      },
    ],
    describeCheck: node =>
      joinSentences(
        `Node ${node.name} must accept both ${formatSession(node, false)} and ${formatSession(node, true)}.`,
        checkOthers,
        'For `--ssl`, set `SSL_CERTFILE`, or `certfile` in cqlshrc, to the certificate of your CA.',
      ),
    ifUnproven: 'If a node fails this check, put its keystore in place, and first restart it with its present files.',
    outOfOrder: 'Without this step, each restarted node rejects the clients that still use the old TLS setting.',
    write(drafts, state) {
      for (const node of state.cluster.nodes.filter(candidate => getTlsState(candidate) === from)) {
        const values = [
          ['enabled', 'true'],
          ['optional', 'true'],
          ...(from === 'off' ? listTlsStoreSettings(state, node, section, ['keystore']) : []),
        ] as const
        for (const [key, value] of values) draftSettingEdit(drafts, [node], [section, key], value)
      }
    },
  })

const createSwitchClientsStep = (to: 'on' | 'off', nodes: readonly Node[]): PlanStep => ({
  title: to === 'on' ? 'Enable TLS in every client' : 'Disable TLS in every client',
  purpose: 'clients',
  guarantee: 'as before',
  actions: () => [
    {
      kind: 'do',
      instruction: joinSentences(
        'Roll out the new driver setting. Include tools such as cqlsh, backups and monitoring.',
        to === 'on' && 'Each client must trust the certificates of the nodes.',
      ),
      verify: nodes.every(({ version }) => isVersionCertainlySince(version, '4.0'))
        ? joinSentences(
            'Run `nodetool clientstats --all` on every node.',
            `The SSL column must show ${to === 'on'} for every connection.`,
          )
        : 'Check the configuration of each client. Before 4.0, nodetool cannot list the client connections.',
      undo: `${to === 'on' ? 'Disable' : 'Enable'} TLS in the clients again.`,
    },
  ],
  outOfOrder: 'A client that still uses the old TLS setting will be disconnected in the next step.',
})

const createEnforceStep = (to: 'on' | 'off'): PlanStep =>
  createRollingStep({
    title: to === 'on' ? 'Require TLS' : 'Stop accepting TLS',
    preconditions: [{ description: 'Every client uses the new TLS setting, including jobs that rarely connect.' }],
    describeCheck: node =>
      joinSentences(
        `Node ${node.name} must accept ${formatSession(node, to === 'on')} and reject ${formatSession(node, to !== 'on')}.`,
        checkOthers,
      ),
    outOfOrder: 'Any client that still uses the old TLS setting will be rejected.',
    write(drafts, state) {
      for (const node of state.cluster.nodes.filter(candidate => getTlsState(candidate) !== to)) {
        const optional = getFinalOptional(state, node, section, typed => getTlsState(typed) === to)
        draftSettingEdit(drafts, [node], [section, 'enabled'], String(to === 'on'))
        draftSettingEdit(drafts, [node], [section, 'optional'], optional)
      }
    },
  })
