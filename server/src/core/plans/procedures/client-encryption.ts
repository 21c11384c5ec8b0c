/** TLS towards clients: nodes take both for as long as some client needs the other one. */
import { err, ok } from '../../control-flow/result.ts'
import { clientEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { whyNotWrittenForAll, writeSetting } from '../file-drafts.ts'
import { missingStores } from '../key-stores.ts'
import type { ProcedureKind, Step } from '../procedure.ts'
import { rollingStep } from '../rolling-restart.ts'

const options = 'client_encryption_options'
const stateOf = (node: Node) => knownValue(clientEncryption(node))

export const clientEncryptionProcedure: ProcedureKind = {
  name: 'client-encryption',
  summary: 'make clients use TLS, or no longer',
  usage: '--to on | off',
  plan({ to = 'on' }, now) {
    if (to !== 'on' && to !== 'off') return err(`--to takes on or off, not "${to}"`)
    const open = now.cluster.nodes.find(node => stateOf(node) === undefined)
    const problem = open
      ? `whether clients of ${open.name} use TLS now is not known: a template fills it in`
      : whyNotWrittenForAll(now)
    if (problem !== undefined) return err(problem)
    return ok({
      title: to === 'on' ? 'Make clients use TLS' : 'Let clients connect without TLS',
      why: 'A node that takes only the one cuts off every client that speaks the other, node by node as they restart.',
      steps: [takeBoth(to === 'on' ? 'off' : 'on'), moveClients(to), takeOne(to)],
    })
  },
}

/** `from`: nodes that are further are left as they are. */
const takeBoth = (from: 'on' | 'off'): Step =>
  rollingStep({
    do: 'Take connections with TLS and without',
    holds: [{ says: 'each node has a keystore with its own certificate' }],
    outOfOrder: 'Clients that speak the other are refused by each node from its restart on.',
    write(drafts, { cluster }) {
      for (const node of cluster.nodes.filter(each => stateOf(each) === from)) {
        const values = [
          ['enabled', 'true'],
          ['optional', 'true'],
          ...missingStores(node, options, ['keystore']),
        ] as const
        for (const [key, value] of values) writeSetting(drafts, [node], [options, key], value)
      }
    },
  })

const moveClients = (to: 'on' | 'off'): Step => ({
  do: to === 'on' ? 'Switch TLS on in every client' : 'Switch TLS off in every client',
  promise: 'as before',
  actions: () => [
    {
      kind: 'do',
      says: 'Roll the drivers’ new setting out, and do not forget tools: cqlsh, backups, monitoring.',
    },
  ],
  outOfOrder: 'A client that is left behind is cut off by the next step.',
})

const takeOne = (to: 'on' | 'off'): Step =>
  rollingStep({
    do: to === 'on' ? 'Take TLS alone' : 'Take no TLS any more',
    holds: [{ says: 'no client is left behind: the nodes’ logs and your own lists of clients tell' }],
    outOfOrder: 'Every client that was forgotten is refused.',
    write(drafts, { cluster }) {
      const nodes = cluster.nodes.filter(node => stateOf(node) !== to)
      writeSetting(drafts, nodes, [options, 'enabled'], String(to === 'on'))
      writeSetting(drafts, nodes, [options, 'optional'], 'false')
    },
  })
