import { unique } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { classifyIpAddress, normalizeIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import type { Client, ContactPoint } from '../../model/client/client.ts'
import { findContactNodes, isLocalHost } from '../../model/client/contact-nodes.ts'
import { getClientEncryption, getSeparateTlsPort } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule, type Fix } from '../rule.ts'
import {
  type ClientSubject,
  type ClientViolation,
  checkClients,
  selectEffect,
  unlessSetInCode,
} from '../shared/client-checks.ts'

export default defineRule({
  id: 'client/wrong-port',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'contact point on the wrong port or address',
  description: joinParagraphs(
    'Reports a contact point in any of these cases:',
    bulletList(
      'Its port is not the `native_transport_port` of the node.',
      'The node has a separate `native_transport_port_ssl`, and the port does not fit whether the client uses TLS.',
      'It has no port, and is in application.conf.',
      "It uses the node's `listen_address`, but the node has a different `rpc_address`.",
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The client cannot connect through this contact point.',
      'A node accepts clients only on its `rpc_address` and `native_transport_port` (9042 by default).',
      'Port 7000 is for traffic between nodes, and 7199 is for JMX.',
    ),
    joinSentences(
      'In application.conf, the driver ignores a contact point that has no port.',
      'In Spring Boot properties, a contact point without a port uses `spring.cassandra.port`.',
    ),
  ),
  remedy: "Set each contact point to `host:port`, with the node's `rpc_address` and `native_transport_port`.",
  errorMessages: ['Could not reach any contact point', 'Ignoring invalid contact point … (expecting host:port)'],
  sources: [
    'cassandra.yaml: native_transport_port',
    'cassandra.yaml: native_transport_port_ssl',
    'cassandra.yaml: rpc_address',
    'Java driver: ContactPoints.extract',
  ],
  invalid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
    port: 7000
#         ^^^^ 💡 error[client/wrong-port]: 9042
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12"]
#                                             ^^^^^^^^^^ 💡 warning[client/wrong-port]: without a port
  basic.load-balancing-policy.local-datacenter = dc1
}
`,
    `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
native_transport_port: 9043
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11
#                   ^^^^^^^^^^ info[client/wrong-port]: 9043
    local-datacenter: dc1
`,
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 10.30.1.11
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
#                   ^^^^^^^^^^ warning[client/wrong-port]: 10.30.1.11
    local-datacenter: dc1
`,
  ],
  valid: { replace: 'port: 7000', with: 'port: 9042' },
  check: cluster => [checkPorts, checkTlsPorts, checkAddresses].flatMap(check => [...checkClients(cluster, check)]),
})

const otherPorts: ReadonlyMap<number, string> = new Map([
  [7000, 'traffic between nodes'],
  [7001, 'traffic between nodes'],
  [7199, 'JMX'],
  [9160, 'Thrift'],
])

/** The other contact points have the same port, and no file shows that their nodes differ from those that are known. */
function mayAllBeWrong({ cluster, client }: Omit<ClientSubject, 'name'>, wrong: readonly ContactPoint[]): boolean {
  const isAlike = (point: ContactPoint): boolean =>
    knownValue(point.port) === knownValue(wrong[0]!.port) &&
    findContactNodes(cluster.nodes, client, point).every(({ yaml }) => !yaml)
  return client.contactPoints.every(point => wrong.includes(point) || isAlike(point))
}

function* checkPorts({ cluster, client, name }: ClientSubject): Generator<ClientViolation> {
  if (client.usesPublishedPorts) return

  const wrong = client.contactPoints.flatMap(point => {
    const nodes = findContactNodes(cluster.nodes, client, point)
    const expected = findExpectedPort(nodes, client, point)
    return expected === undefined ? [] : { point, nodes, expected }
  })
  const [first] = wrong
  if (!first) return

  // One finding covers all wrong contact points, and takes its wording from the first. A known port without a span is
  // the driver's default, and a port that is not known was left out, as in `db1` for `db1:9042`.
  const { port, span } = first.point
  const isTotal = wrong.length === client.contactPoints.length && !client.hasUnknownContactPoints
  const isDefault = port.kind === 'known' && !port.span
  const purpose = port.kind === 'known' && otherPorts.get(port.value)
  const nodes = unique(wrong.flatMap(entry => entry.nodes))

  yield {
    span: (port.kind === 'known' && port.span) || span,
    effect: selectEffect({ isDefault, isTotal }),
    warnsOfOutage: mayAllBeWrong(
      { cluster, client },
      wrong.map(({ point }) => point),
    ),
    basis: [first.point, port],
    headline:
      port.kind === 'known'
        ? text`${name} contacts [node|nodes] ${nodes} on ${isDefault && 'the default '}port ${port.value}, which is ${purpose ? `for ${purpose}` : 'not the client port'}`
        : text`${name} lists [node|nodes] ${nodes} as [a contact point|contact points] without a port`,
    detail: joinSentences(
      port.kind !== 'known' && 'The driver ignores contact points that are not `host:port`.',
      isTotal ? 'The client will not connect.' : 'The client will depend on its other contact points.',
    ),
    help: `Use port ${first.expected} (${nodes.some(node => first.expected === findTlsPort(node)) ? 'native_transport_port_ssl' : 'native_transport_port'})`,
    fixes: () => createPortFixes(wrong, isTotal && client.format !== 'code'),
  }
}

interface WrongPort {
  readonly point: ContactPoint
  readonly expected: number
}

function createPortFixes(wrong: readonly WrongPort[], safe: boolean): readonly Fix[] {
  const edits = new Map(
    wrong.flatMap(({ point, expected }) => listPortEdits(point, expected)).map(edit => [edit.span, edit]),
  )
  // One `port` setting cannot suit nodes with different ports.
  const [port, second] = unique(wrong.map(({ expected }) => expected))
  const title = `Set the port of the contact points to ${port}`
  return edits.size > 0 && second === undefined ? [{ title, safe, edits: [...edits.values()] }] : []
}

const findTlsPort = (node: Node): number | undefined =>
  knownValue(getClientEncryption(node)) === 'optional' ? knownValue(getSeparateTlsPort(node)) : undefined

/** Of two client ports, the regular one never speaks TLS. The other demands it, unless it is `optional`. */
function findOtherPort(node: Node, port: number, usesTls: boolean): number | undefined {
  const [plain, tls] = [knownValue(getNumberSetting(node, 'native_transport_port')), findTlsPort(node)]
  if (usesTls) return port === plain ? tls : undefined
  const isRequired = knownValue(getBooleanSetting(node, 'client_encryption_options.optional', false)) === false
  return port === tls && isRequired ? plain : undefined
}

function* checkTlsPorts({ cluster, client, name }: ClientSubject): Generator<ClientViolation> {
  if (client.usesPublishedPorts || client.usesTls.kind === 'unknown') return

  const usesTls = knownValue(client.usesTls) === true
  const wrong = client.contactPoints.flatMap(point => {
    const port = knownValue(point.port)
    if (port === undefined) return []
    const nodes = findContactNodes(cluster.nodes, client, point)
    const [expected, ...others] = unique(nodes.map(node => findOtherPort(node, port, usesTls)))
    const isCertain = expected !== undefined && others.length === 0 && !mayBeMapped(nodes, point)
    return isCertain ? { point, port, expected } : []
  })
  const [first] = wrong
  if (!first) return

  // Code may set what the file leaves out. That is no proof of a mistake, but nothing shows that the client connects.
  const portSpan = first.point.port.kind === 'known' ? first.point.port.span : undefined
  const isUnset = !portSpan || client.usesTls.kind === 'absent'
  const isTotal = wrong.length === client.contactPoints.length && !client.hasUnknownContactPoints
  const action = usesTls ? `Use port ${first.expected} (native_transport_port_ssl)` : 'Enable TLS in the client'

  yield {
    span: portSpan ?? first.point.span,
    effect: isTotal && !isUnset ? 'never-works' : 'breaks-later',
    warnsOfOutage: mayAllBeWrong(
      { cluster, client },
      wrong.map(({ point }) => point),
    ),
    basis: [first.point, first.point.port, client.usesTls],
    headline: usesTls
      ? text`${name} uses TLS on port ${first.port}, but only port ${first.expected} offers it`
      : text`${name} does not use TLS, but port ${first.port} requires it`,
    detail: joinSentences(
      isTotal ? 'The client will not connect.' : 'The client will depend on its other contact points.',
      !usesTls && `Port ${first.expected} accepts clients without TLS.`,
    ),
    help: `${action}${isUnset ? unlessSetInCode : ''}`,
    // Moving a client to the plain port would give up encryption that was meant.
    fixes: () => (usesTls ? createPortFixes(wrong, false) : []),
  }
}

function* checkAddresses({ cluster, client, name }: ClientSubject): Generator<ClientViolation> {
  const wrong = client.contactPoints.flatMap(point => {
    const [node, second] = findContactNodes(cluster.nodes, client, point)
    return node && !second && isInternodeOnly(node, point.host) ? { point, node } : []
  })
  const [first] = wrong
  if (!first) return
  const { point, node } = first
  const rpcAddress = knownValue(node.addresses.rpc)!
  const isTotal = wrong.length === client.contactPoints.length && !client.hasUnknownContactPoints
  const others = wrong.map(entry => entry.node).filter(other => other !== node)
  yield {
    span: point.span,
    effect: selectEffect({ isDefault: false, isTotal }),
    warnsOfOutage: mayAllBeWrong(
      { cluster, client },
      wrong.map(entry => entry.point),
    ),
    basis: [point],
    headline: text`${name} contacts node ${node} at its listen_address, where it accepts no clients`,
    detail: joinTexts(
      `The node accepts clients only on ${rpcAddress} (rpc_address).`,
      others.length > 0 && text`[Node|Nodes] ${others} [has|have] the same problem.`,
      isTotal ? 'The client will not connect.' : 'The client will depend on its other contact points.',
    ),
    help: isLocalHost(rpcAddress)
      ? "Set the node's rpc_address to an address that the client can reach"
      : `Replace ${point.host} with ${knownValue(node.addresses.broadcastRpc) ?? rpcAddress}`,
  }
}

/** NAT may forward the address that a node broadcasts to clients, so that one is never reported. */
function isInternodeOnly({ addresses }: Node, host: string): boolean {
  const address = normalizeIpAddress(host)
  const rpc = parseIpAddress(knownValue(addresses.rpc) ?? '')
  if (!address || !rpc || classifyIpAddress(rpc) === 'unspecified' || addresses.broadcastRpc.kind === 'unknown')
    return false
  return (
    address === knownValue(addresses.listen) &&
    ![addresses.rpc, addresses.broadcastRpc].map(knownValue).includes(address)
  )
}

/** Returns the client port of the nodes if the contact point certainly does not reach it. */
function findExpectedPort(nodes: readonly Node[], client: Client, point: ContactPoint): number | undefined {
  const { port } = point
  const facts = nodes.flatMap(node =>
    ['native_transport_port', 'native_transport_port_ssl'].map(key => getNumberSetting(node, key)),
  )
  const ports = facts.flatMap(fact => knownValue(fact) ?? [])
  if (port.kind === 'unknown' || facts.some(({ kind }) => kind === 'unknown')) return undefined

  const expected = (knownValue(client.usesTls) && nodes[0] && findTlsPort(nodes[0])) || ports[0]
  if (port.kind === 'absent') return expected
  return ports.includes(port.value) || (mayBeMapped(nodes, point) && !otherPorts.has(port.value)) ? undefined : expected
}

/** A Kubernetes service may map any port to a client port. The name of a pod bypasses it. */
const mayBeMapped = (nodes: readonly Node[], { host }: ContactPoint): boolean =>
  nodes.some(({ deployment, name }) => deployment?.kind === 'kubernetes' && !host.startsWith(`${name}.`))

function listPortEdits({ host, port, span }: ContactPoint, expected: number) {
  const portSpan = (port.kind === 'known' && port.span) || span
  const text = getSpanText(portSpan)
  if (port.kind === 'known' && text === String(port.value)) return [{ span: portSpan, newText: String(expected) }]
  const isWritten = text.toLowerCase() === (port.kind === 'known' ? `${host}:${port.value}` : host)
  // In HOCON, a colon needs quotes.
  const quote = port.kind === 'absent' && span.file.text[span.start - 1] !== '"' ? '"' : ''
  const isInHocon = port.kind === 'known' || span.file.path.endsWith('.conf')
  const newText = `${quote}${text.slice(0, host.length)}:${expected}${quote}`
  return isWritten && isInHocon ? [{ span: portSpan, newText }] : []
}
