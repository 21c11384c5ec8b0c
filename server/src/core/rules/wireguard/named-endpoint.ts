import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { isReservedForExamples } from '../../ip/example-hosts.ts'
import { settingEntity } from '../../model/entity.ts'
import { getOriginPath, resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanKey, type Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardEndpoint } from '../../syntax/wireguard/syntax-tree.ts'
import { isUnfilledAddress } from '../../validation/wireguard/unfilled-values.ts'
import { defineRule, type Violation } from '../rule.ts'
import { listGatewayInterfaces } from '../shared/gateway-interfaces.ts'

export default defineRule({
  id: 'wireguard/named-endpoint',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard endpoint that is a host name',
  description:
    'Reports an Endpoint that is a host name instead of an IP address, in the WireGuard file of a Cassandra node or of a gateway that carries its traffic.',
  rationale: joinParagraphs(
    joinSentences(
      'If the host name cannot be resolved, the whole interface fails, including the tunnels to all other peers.',
      'wg resolves the name only once, when it loads the file:',
    ),
    bulletList(
      'If no DNS server responds, wg gives up after 72 seconds.',
      'If the name does not exist, wg fails immediately.',
      "If the peer's IP address changes later, wg keeps the old address.",
    ),
    'systemd-networkd retries until the name resolves, but it also keeps the old address.',
  ),
  remedy: 'Use the IP address of the peer in Endpoint.',
  errorMessages: ['Temporary failure in name resolution: …', 'Name or service not known: …'],
  sources: [
    'wireguard-tools: src/config.c, parse_endpoint',
    'Measured with wireguard-tools 1.0.20210914: one name without an answer, 72.0 s, no peer configured',
  ],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = db2.prod.net:51820
#          ^^^^^^^^^^^^ warning[wireguard/named-endpoint]: 72
PersistentKeepalive = 25
`,
  valid: `
#- cluster: 1x2
#- mesh: 2
`,
  // Only nodes and their gateways are checked, because a VPN client can simply be restarted manually.
  check: ({ parsed, belongsToNode }) => (parsed.kind === 'wireguard' && belongsToNode ? checkEndpoints(parsed) : []),
  checkCluster: cluster =>
    listGatewayInterfaces(cluster, ({ file }) => listNamedEndpoints(file).length > 0).flatMap(({ file }) => [
      ...checkEndpoints(file),
    ]),
})

const listNamedEndpoints = ({ peers }: ParsedWireGuard) =>
  peers.flatMap(({ endpoint }) =>
    endpoint.kind === 'known' && endpoint.value.form === 'name' && !isExampleHost(endpoint.value.host)
      ? [endpoint.value]
      : [],
  )

function* checkEndpoints(parsed: ParsedWireGuard): Generator<Violation> {
  const namedEndpoints = listNamedEndpoints(parsed)
  const [first, ...rest] = namedEndpoints
  if (!first) return
  const resolver = parsed.managed ? 'systemd-networkd' : 'wg'
  const line = findTemplateLine(parsed, first)
  const hosts = line ? 'the host name in this Endpoint' : namedEndpoints.map(({ host }) => host)
  yield {
    ...(line ? { span: line, formerSpan: first.hostSpan } : { span: first.hostSpan }),
    headline: msg`${resolver} resolves ${hosts} only once, when the interface starts`,
    detail: parsed.managed
      ? 'This host cannot connect until a DNS server responds. It will not notice if the IP address changes later.'
      : 'If no DNS server responds, wg will give up after 72 s of retries, and the interface will not come up.',
    help: 'Use an IP address instead of the host name',
    related: line
      ? [{ span: first.hostSpan, message: 'a host name that the line gets' }]
      : rest.map(({ hostSpan }) => ({ span: hostSpan, message: 'another endpoint with a host name' })),
    entities: [settingEntity(parsed, 'Endpoint')],
  }
}

/**
 * Finds the Endpoint key of a template whose line gives a name to every peer, as `Endpoint = {{ peer }}:51820` does.
 * The names in the inventory are then right. If the line also gives addresses, the name itself is the one to replace.
 */
function findTemplateLine({ peers }: ParsedWireGuard, first: WireGuardEndpoint): Span | undefined {
  const entries = peers.flatMap(({ endpoint, settings }) => {
    const span = settings.findLast(({ key }) => key === 'Endpoint')?.keySpan
    return span && endpoint.kind === 'known' ? { span, origin: resolveOrigin(span), endpoint: endpoint.value } : []
  })
  const own = entries.find(({ endpoint }) => endpoint === first)
  if (!own || own.origin.file.path === getOriginPath(first.hostSpan)) return undefined

  const ofLine = entries.filter(({ origin }) => getSpanKey(origin) === getSpanKey(own.origin))
  return ofLine.every(({ endpoint }) => endpoint.form === 'name') ? own.span : undefined
}

/** Checks for `localhost`, reserved example names and placeholder words. */
function isExampleHost(host: string): boolean {
  const reservedPattern = /(?:^|\.)(?:localhost|test|tld)$/i
  return (
    isReservedForExamples(host) ||
    reservedPattern.test(host) ||
    /^(?:your|my)|^hostname\b/i.test(host) ||
    isUnfilledAddress(host)
  )
}
