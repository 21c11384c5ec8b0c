import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { bulletList, code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { correctHost, expandIpv4, type HostSurplus, isMalformedHost } from '../../ip/host-text.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { formatSeedEntry } from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node, SeedEntry } from '../../model/node/node.ts'
import { getRawNodeSetting } from '../../model/node/setting.ts'
import { getNodeStartupErrors, validateSettingsForSeries } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, getSpanKey, getSpanText, type Located, type Span } from '../../source/span.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import { addressSettings, classifySeed, isWildcardAddress } from '../../validation/cassandra-yaml/startup/addresses.ts'
import { defineRule, type FormerFinding, type Violation } from '../rule.ts'
import { listAddressCopies } from '../shared/address-copies.ts'

export default defineRule({
  id: 'settings/malformed-address',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'malformed address or seed',
  description: joinParagraphs(
    joinSentences(
      'Reports a value of listen_address, broadcast_address, rpc_address or broadcast_rpc_address, or a seed,',
      'that is neither an IP address nor a possible host name:',
    ),
    bulletList(
      'a typo, such as `10.20.1.312` or `10.20.1.`',
      'a prefix length, such as `10.20.1.12/24` from the Address line of a WireGuard file',
      'a port in one of the four settings, such as `10.20.1.12:9042`',
    ),
    'Also reports an IPv4 address with fewer than four numbers, unless the node has that address or seed elsewhere.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Cassandra looks up such a value as a host name, which fails.',
      'With one of the four settings, the node will not start.',
      'It skips such a seed, and will not start if no other seed is left.',
    ),
    'Java accepts an address with a missing number, and fills in zeros. It reads `10.20.12` as 10.20.0.12.',
  ),
  remedy: joinSentences(
    'Write only the IP address or the host name.',
    'Set ports with storage_port and native_transport_port. Since Cassandra 4.0, a seed may have a port too.',
  ),
  errorMessages: [
    "Unknown listen_address '…'",
    "Unknown broadcast_address '…'",
    'Unknown host in rpc_address …',
    "Unknown broadcast_rpc_address '…'",
    "Seed provider couldn't lookup host …",
  ],
  sources: [
    'Cassandra: DatabaseDescriptor.applyAddressConfig',
    'Cassandra: SimpleSeedProvider.getSeeds',
    'Java: InetAddress.getByName',
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.13/24
#               ^^^^^^^^^^^^^ 💡 error[settings/malformed-address]: prefix length
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.312"
#                          ^^^^^^^^^^^ 💡 warning[settings/malformed-address]: will skip
`,
  ],
  valid: '#- cluster: 1x3',
  *check(node) {
    // An image copies the listen address to the broadcast addresses and the seeds.
    const slips = [...checkSettings(node), ...checkSeeds(node)]
    for (const copies of groupBy(slips, ({ span }) => getSpanKey(resolveOrigin(span))).values()) {
      const { written, intended, findInCluster, ...violation } = copies[0]!
      const spans = listAddressCopies(node, violation.span)
        .map(({ span }) => narrowSpan(span, written))
        .filter(span => getSpanText(span) === written)
      yield {
        ...violation,
        help: intended ? msg`Did you mean ${code(intended)}?` : 'Write one complete IP address or host name',
        fixes: ({ getClusterNodes }) => {
          const newText = intended ?? findInCluster(getClusterNodes(node))
          const edits = newText === undefined ? [] : spans.map(span => ({ span, newText }))
          return [{ title: `Replace with ${newText}`, safe: false, edits }]
        },
      }
    }
  },
})

type Wording = Required<Pick<Violation, 'effect' | 'headline'>> & Pick<Violation, 'detail'>

interface AddressSlip extends Omit<Violation, 'help' | 'fixes'> {
  readonly written: string
  /** What the node's own files show was meant. */
  readonly intended: string | undefined
  readonly findInCluster: (nodes: readonly Node[]) => string | undefined
}

const surplusNames: Readonly<Record<HostSurplus, string>> = {
  port: 'a port',
  'prefix-length': 'a prefix length',
  scheme: 'the form of a URL',
  quote: 'a stray quote',
}

function describeFlaw(host: string, names = surplusNames): string {
  const surplus = correctHost(host)?.surplus
  return surplus ? `has ${names[surplus]}` : 'is not an IP address or a host name'
}

function* checkSettings(node: Node): Generator<AddressSlip> {
  for (const name of addressSettings) {
    const setting = getRawNodeSetting(node, name)
    if (setting.kind !== 'known' || !setting.span) continue
    const written = setting.value.trim()
    const isRefused = getNodeStartupErrors(node).some(
      ({ kind, settings }) => kind === 'bad-address' && settings[0] === name,
    )
    const wording: Wording | undefined = isRefused
      ? { effect: 'refuses', headline: `Cassandra will not start because ${name} ${describeFlaw(written)}` }
      : describeShortForm(node, name, written)
    if (!wording) continue
    yield {
      span: narrowSpan(setting.span, written),
      ...wording,
      warnsOfOutage: true,
      entities: [nodeSettingEntity(node, name)],
      relatedEntities: [node],
      written,
      intended: correctHost(written)?.host ?? findSimilarAddress(written, node.knownAddresses),
      findInCluster: nodes => findSimilarAddress(written, listUnclaimedSeeds(nodes)),
    }
  }
}

function* checkSeeds(node: Node): Generator<AddressSlip> {
  for (const seed of knownValue(node.seeds) ?? []) {
    const { text } = seed.value
    // Keeps the port if the mistake is in the host.
    const isInHost = isMalformedHost(seed.value.host) || !isMalformedSeed(node, seed.value)
    const { host, port } = isInHost ? seed.value : { host: text, port: undefined }
    const wording = isMalformedSeed(node, seed.value)
      ? describeMalformedSeed(node, seed, describeFlaw(host, { ...surplusNames, port: 'an invalid port' }))
      : describeShortForm(node, 'the seed', host)
    if (!wording) continue
    const correction = correctHost(host)
    const toEntry = (intended: string | undefined) => intended && formatSeedEntry(intended, port)
    yield {
      span: seed.span,
      ...wording,
      entities: [nodeSettingEntity(node, 'seed_provider')],
      relatedEntities: [node, nodeSettingEntity(node, 'seed_provider.parameters.seeds')],
      cause: `${wording.effect} ${correction?.surplus ?? text}`,
      formerFindings: listFormerFindings(node, wording),
      written: text,
      intended: toEntry(correction?.host),
      findInCluster: nodes => toEntry(findIntendedSeed(host, node, nodes)),
    }
  }
}

/** Up to version 0.4.0, these rules reported a malformed seed. An accepted info or warning must not hide an error. */
function listFormerFindings(node: Node, { effect }: Wording): readonly FormerFinding[] {
  const provider = nodeSettingEntity(node, 'seed_provider')
  const seeds = nodeSettingEntity(node, 'seed_provider.parameters.seeds')
  return effect === 'refuses'
    ? [
        { rule: 'settings/wrong-type', entity: seeds },
        { rule: 'settings/missing-key', entity: seeds },
        { rule: 'seeds/port-mismatch', entity: provider },
        { rule: 'deploy/value-mangled', entity: node },
      ]
    : [
        { rule: 'seeds/lists-differ', entity: provider },
        { rule: 'deploy/seed-unresolvable', entity: node },
      ]
}

/** Other rules report wrong separators, and a port in Cassandra 3.x. */
function isMalformedSeed({ version }: Node, { text, host, port, malformedEntry }: SeedEntry): boolean {
  if (malformedEntry !== undefined || !isMalformedHost(text)) return false
  if (version.candidates.some(series => classifySeed(series, text) === 'yes')) return false
  return port === undefined || !isCertainlyBefore(version, '4.0') || isMalformedHost(host)
}

function describeMalformedSeed(node: Node, { value: { text }, span }: Located<SeedEntry>, flaw: string): Wording {
  const isRefused = node.version.candidates.every(series =>
    validateSettingsForSeries(node, series)?.startupErrors.some(
      ({ check }) => check === 'no-seed' || (check === 'seed-port' && classifySeed(series, text) === 'bad-port'),
    ),
  )
  // The slash of a prefix length ends the `sed` command of an image's entry point.
  const stopsContainer = node.deployed?.faults?.some(
    fault =>
      fault.kind === 'value-mangled' &&
      fault.actualValue === undefined &&
      getSpanText(fault.span).includes(getSpanText(span)),
  )
  return isRefused || stopsContainer
    ? { effect: 'refuses', headline: `Cassandra will not start because the seed ${text} ${flaw}` }
    : {
        effect: 'breaks-later',
        headline: `Cassandra will skip the seed ${text}, because it ${flaw}`,
        detail: 'A new node will depend on the remaining seeds.',
      }
}

/** `127.1` and `0` are common abbreviations. Any other is a slip, unless the files have the full address too. */
function describeShortForm(node: Node, subject: string, host: string): Wording | undefined {
  const address = host.split('.').length < 4 ? expandIpv4(host) : undefined
  if (address === undefined || isLoopback(address) || isWildcardAddress(address)) return undefined
  if (node.knownAddresses.includes(address) || listSeedAddresses([node]).includes(address)) return undefined
  return {
    effect: 'breaks-later',
    headline: `Cassandra will read ${subject} ${host} as ${address}`,
    detail: 'Java fills in zeros if an IPv4 address has fewer than four numbers.',
  }
}

/** Leaves out the quotes around a value, so that a fix keeps them. */
function narrowSpan(span: Span, value: string): Span {
  const index = getSpanText(span).indexOf(value)
  return index < 0 ? span : createSpan(span.file, span.start + index, span.start + index + value.length)
}

const listSeedAddresses = (nodes: readonly Node[]): readonly string[] =>
  nodes.flatMap(({ seeds }) => knownValue(seeds) ?? []).flatMap(({ value }) => value.address ?? [])

/** Lists the seeds that no node has as its address. Beside a single file, they are the addresses of other hosts. */
function listUnclaimedSeeds(nodes: readonly Node[]): readonly string[] {
  const claimed = new Set(nodes.flatMap(({ knownAddresses }) => knownAddresses))
  return nodes.length < 2 ? [] : listSeedAddresses(nodes).filter(address => !claimed.has(address))
}

/** Prefers the seeds of the other lists to the addresses of all nodes. */
function findIntendedSeed(host: string, node: Node, nodes: readonly Node[]): string | undefined {
  const listed = listSeedAddresses([node])
  const broadcast = nodes.flatMap(({ addresses }) => knownValue(addresses.effectiveBroadcast) ?? [])
  const find = (addresses: readonly string[]) =>
    findSimilarAddress(
      host,
      addresses.filter(address => !listed.includes(address)),
    )
  return find(listSeedAddresses(nodes)) ?? find(broadcast)
}

/** A missing number takes up to three digits and a dot. */
const maxSlipLength = 4

/** Finds the one address that is closest to the text, and differs by one character or by one missing number. */
function findSimilarAddress(host: string, addresses: readonly string[]): string | undefined {
  const measure = (address: string) => computeEditDistance(host, address, maxSlipLength + 1)
  const isSlip = (address: string) =>
    measure(address) === 1 || (measure(address) <= maxSlipLength && measure(address) === address.length - host.length)
  const [closest, rival] = keepBest(unique(addresses).filter(isSlip), address => -measure(address))
  return rival === undefined ? closest : undefined
}
