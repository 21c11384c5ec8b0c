/**
 * Procedure: enables or disables client-to-node TLS. Nodes accept both encrypted and unencrypted connections until
 * every client has switched.
 */
import { err, ok } from '../../control-flow/result.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { validateClusterEditable, writeSetting } from '../file-drafts.ts'
import { listMissingStoreSettings } from '../keystore-settings.ts'
import type { Procedure, Step } from '../procedure.ts'
import { createRollingStep } from '../rolling-restart.ts'

const section = 'client_encryption_options'
const getTlsState = (node: Node) => knownValue(getClientEncryption(node))

export const clientEncryptionProcedure: Procedure = {
  name: 'client-encryption',
  summary: 'make clients use TLS, or no longer',
  usage: '--to on | off',
  plan({ to = 'on' }, state) {
    if (to !== 'on' && to !== 'off') return err(`--to takes on or off, not "${to}"`)
    const undetermined = state.cluster.nodes.find(node => getTlsState(node) === undefined)
    const problem = undetermined
      ? `whether clients of ${undetermined.name} use TLS now is not known: a template fills it in`
      : validateClusterEditable(state)
    if (problem !== undefined) return err(problem)
    return ok({
      title: to === 'on' ? 'Make clients use TLS' : 'Let clients connect without TLS',
      rationale:
        'A node that takes only the one cuts off every client that speaks the other, node by node as they restart.',
      steps: [createAcceptBothStep(to === 'on' ? 'off' : 'on'), createSwitchClientsStep(to), createEnforceStep(to)],
    })
  },
}

/**
 * Creates the step that makes TLS optional on the nodes in state `from`. Nodes that are further along are left
 * unchanged.
 */
const createAcceptBothStep = (from: 'on' | 'off'): Step =>
  createRollingStep({
    title: 'Take connections with TLS and without',
    preconditions: [{ description: 'each node has a keystore with its own certificate' }],
    outOfOrder: 'Clients that speak the other are refused by each node from its restart on.',
    write(drafts, { cluster }) {
      for (const node of cluster.nodes.filter(candidate => getTlsState(candidate) === from)) {
        const values = [
          ['enabled', 'true'],
          ['optional', 'true'],
          ...listMissingStoreSettings(node, section, ['keystore']),
        ] as const
        for (const [key, value] of values) writeSetting(drafts, [node], [section, key], value)
      }
    },
  })

const createSwitchClientsStep = (to: 'on' | 'off'): Step => ({
  title: to === 'on' ? 'Switch TLS on in every client' : 'Switch TLS off in every client',
  guarantee: 'as before',
  actions: () => [
    {
      kind: 'do',
      instruction: 'Roll the drivers’ new setting out, and do not forget tools: cqlsh, backups, monitoring.',
    },
  ],
  outOfOrder: 'A client that is left behind is cut off by the next step.',
})

const createEnforceStep = (to: 'on' | 'off'): Step =>
  createRollingStep({
    title: to === 'on' ? 'Take TLS alone' : 'Take no TLS any more',
    preconditions: [{ description: 'no client is left behind: the nodes’ logs and your own lists of clients tell' }],
    outOfOrder: 'Every client that was forgotten is refused.',
    write(drafts, { cluster }) {
      const nodes = cluster.nodes.filter(node => getTlsState(node) !== to)
      writeSetting(drafts, nodes, [section, 'enabled'], String(to === 'on'))
      writeSetting(drafts, nodes, [section, 'optional'], 'false')
    },
  })
