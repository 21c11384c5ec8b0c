/** Two listeners of one node on one port. */

import { isCertainlyBefore, isCertainlySince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { clientEncryption, internodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, numberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

export default rule({
  id: 'identity/port-collision',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'two listeners of a node on one port',
  why: sentences(
    'A port at an address belongs to one listener. The second cannot bind,',
    'and the node stops or stays deaf on that service.',
  ),
  remedy: 'Give each service a port of its own: 7000 between nodes, 9042 for clients, 7199 for JMX are usual.',
  sources: ['bind(2): EADDRINUSE', 'cassandra.yaml: storage_port, native_transport_port'],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
native_transport_port: 7000
#                      ^^^^ error[identity/port-collision]: storage_port
`,
  good: '#- cluster: 1x1',
  *check(node) {
    const listeners = listenersOf(node)
    for (let i = 0; i < listeners.length; i++)
      for (let j = 0; j < i; j++) {
        const [a, b] = [listeners[j]!, listeners[i]!]
        if (a.port !== b.port || !overlap(a.address, b.address)) continue
        if (a.mayShareWith === b.name || b.mayShareWith === a.name) continue
        const at = b.span ?? a.span
        if (!at) continue
        yield {
          at,
          message: sentences(
            say`${a.name} and ${b.name} of ${sayNode(node)} both use port ${String(a.port)}: one of them cannot start.`,
            'Give each a port of its own.',
          ),
          see: a.span && a.span !== at ? [{ at: a.span, message: a.name }] : [],
          about: [node],
        }
      }
  },
})

interface Listener {
  readonly name: string
  readonly port: number
  readonly address: string
  readonly span: Span | undefined
  readonly mayShareWith?: string
}

function listenersOf(node: Node): Listener[] {
  const found: Listener[] = []
  const old = isCertainlyBefore(node.release, '4.0')
  const young = isCertainlySince(node.release, '4.0')
  const add = (
    name: string,
    fact: ReturnType<typeof numberSetting>,
    address: string | undefined,
    mayShareWith?: string,
  ) => {
    if (fact.kind === 'known' && fact.value > 0 && address !== undefined)
      found.push({ name, port: fact.value, address, span: placeOf(fact), ...(mayShareWith ? { mayShareWith } : {}) })
  }
  const listen = knownValue(node.addresses.listen)
  const rpc = knownValue(node.addresses.rpc)
  add('storage_port', numberSetting(node, 'storage_port'), listen)
  const encrypted = (knownValue(internodeEncryption(node)) ?? 'none') !== 'none'
  if (old && encrypted) add('ssl_storage_port', numberSetting(node, 'ssl_storage_port'), listen)
  if (
    young &&
    knownValue(booleanSetting(node, 'server_encryption_options.legacy_ssl_storage_port_enabled', false)) === true
  )
    add('ssl_storage_port', numberSetting(node, 'ssl_storage_port'), listen, 'storage_port')
  if (knownValue(booleanSetting(node, 'start_native_transport')) === true) {
    add('native_transport_port', numberSetting(node, 'native_transport_port'), rpc)
    if (knownValue(clientEncryption(node)) === 'on' || knownValue(clientEncryption(node)) === 'optional')
      add('native_transport_port_ssl', numberSetting(node, 'native_transport_port_ssl'), rpc, 'native_transport_port')
  }
  if (old && knownValue(booleanSetting(node, 'start_rpc')) === true)
    add('rpc_port', numberSetting(node, 'rpc_port'), rpc)
  const jmx = node.environmentScript?.assignments.findLast(
    one => one.name === 'JMX_PORT' && one.certain && !one.placeholder,
  )
  if (jmx && /^\d{1,5}$/.test(jmx.value)) {
    const remote = node.environmentScript!.flags.some(
      flag => flag.certain && /jmx\.remote\.port|jmxremote\.port/.test(flag.text),
    )
    found.push({
      name: 'JMX_PORT',
      port: Number(jmx.value),
      address: remote ? '0.0.0.0' : '127.0.0.1',
      span: jmx.valueSpan,
    })
  }
  return found
}

function overlap(a: string, b: string): boolean {
  return a === b || [a, b].some(address => address === '0.0.0.0' || address === '::')
}
