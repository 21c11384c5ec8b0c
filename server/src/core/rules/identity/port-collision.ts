import { isCertainlyBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { getClientEncryption, getInternodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

export default defineRule({
  id: 'identity/port-collision',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'two services of a node on the same port',
  description: joinSentences(
    'Reports two services of one node that listen on the same address and port.',
    'For example, storage_port and native_transport_port are both 7000.',
  ),
  rationale: joinSentences(
    'The node stops, or runs without one of the two services.',
    'Only one service can listen on the same address and port.',
  ),
  remedy:
    'Give each service its own port. The defaults are 7000 for internode traffic, 9042 for clients and 7199 for JMX.',
  errorMessages: ['… is in use by another process.', 'Failed to bind port … on …'],
  sources: ['bind(2): EADDRINUSE', 'cassandra.yaml: storage_port, native_transport_port'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
native_transport_port: 7000
#                      ^^^^ error[identity/port-collision]: storage_port
`,
  valid: '#- cluster: 1x1',
  *check(node) {
    const listeners = collectListeners(node)
    for (let i = 0; i < listeners.length; i++)
      for (let j = 0; j < i; j++) {
        const [a, b] = [listeners[j]!, listeners[i]!]
        if (a.port !== b.port || !addressesOverlap(a.address, b.address)) continue
        if (a.mayShareWith === b.name || b.mayShareWith === a.name) continue
        const span = b.span ?? a.span
        if (!span) continue
        yield {
          span,
          preventsStart: true,
          headline: `${a.name} and ${b.name} both use port ${a.port}`,
          detail: text`On ${nameNode(node)}, one of the two services will not start.`,
          help: 'Give each service its own port',
          related: a.span && a.span !== span ? [{ span: a.span, message: a.name }] : [],
          entities: [node],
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

function collectListeners(node: Node): Listener[] {
  const listeners: Listener[] = []
  const isBefore40 = isCertainlyBefore(node.version, '4.0')
  const isSince40 = isVersionCertainlySince(node.version, '4.0')
  const addListener = (
    name: string,
    fact: ReturnType<typeof getNumberSetting>,
    address: string | undefined,
    mayShareWith?: string,
  ) => {
    if (fact.kind === 'known' && fact.value > 0 && address !== undefined)
      listeners.push({
        name,
        port: fact.value,
        address,
        span: findFactSpan(fact),
        ...(mayShareWith ? { mayShareWith } : {}),
      })
  }

  const listenAddress = knownValue(node.addresses.listen)
  const rpcAddress = knownValue(node.addresses.rpc)
  addListener('storage_port', getNumberSetting(node, 'storage_port'), listenAddress)

  // Before 4.0, encrypted traffic has a port of its own. Since 4.0, that port is open only if the legacy option enables
  // it, and it may be the same as storage_port.
  const encrypted = (knownValue(getInternodeEncryption(node)) ?? 'none') !== 'none'
  if (isBefore40 && encrypted)
    addListener('ssl_storage_port', getNumberSetting(node, 'ssl_storage_port'), listenAddress)
  if (
    isSince40 &&
    knownValue(getBooleanSetting(node, 'server_encryption_options.legacy_ssl_storage_port_enabled', false)) === true
  )
    addListener('ssl_storage_port', getNumberSetting(node, 'ssl_storage_port'), listenAddress, 'storage_port')

  if (knownValue(getBooleanSetting(node, 'start_native_transport')) === true) {
    addListener('native_transport_port', getNumberSetting(node, 'native_transport_port'), rpcAddress)
    if (knownValue(getClientEncryption(node)) === 'on' || knownValue(getClientEncryption(node)) === 'optional')
      addListener(
        'native_transport_port_ssl',
        getNumberSetting(node, 'native_transport_port_ssl'),
        rpcAddress,
        'native_transport_port',
      )
  }

  // This is the port of Thrift, which 4.0 removed.
  if (isBefore40 && knownValue(getBooleanSetting(node, 'start_rpc')) === true)
    addListener('rpc_port', getNumberSetting(node, 'rpc_port'), rpcAddress)

  // JMX listens only on localhost, unless cassandra-env.sh always sets a remote port.
  const jmxPort = node.environmentScript?.assignments.findLast(
    assignment => assignment.name === 'JMX_PORT' && assignment.unconditional && !assignment.placeholder,
  )
  if (jmxPort && /^\d{1,5}$/.test(jmxPort.value)) {
    const isRemote = node.environmentScript!.flags.some(
      flag => flag.unconditional && /jmx\.remote\.port|jmxremote\.port/.test(flag.text),
    )
    listeners.push({
      name: 'JMX_PORT',
      port: Number(jmxPort.value),
      address: isRemote ? '0.0.0.0' : '127.0.0.1',
      span: jmxPort.valueSpan,
    })
  }
  return listeners
}

function addressesOverlap(a: string, b: string): boolean {
  return a === b || [a, b].some(address => address === '0.0.0.0' || address === '::')
}
