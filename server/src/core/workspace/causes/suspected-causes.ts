/**
 * The shared source of intended values: lines on which one host disagrees with the other files. Each is only a
 * suspicion, because hosts may differ on purpose. `trace-causes.ts` keeps those whose correction removes a finding.
 */

import { memoize, memoizeByKey, memoizeWithKey } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { keepBest } from '../../collections/lists.ts'
import { parseIpAddress, prefixContains } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isRightNode } from '../../model/cluster/rank-values.ts'
import { getKeyDisputes } from '../../model/mesh/key-disputes.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import type { Node } from '../../model/node/node.ts'
import { findNodeSubnet } from '../../model/node/node-subnet.ts'
import type { SuspectedCause } from '../../rules/drift/odd-one-out.ts'
import { containsSecret } from '../../source/redact-secrets.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { createSpan, getSpanKey, getSpanText, type Span, toAnchorSpan } from '../../source/span.ts'
import { computeEditDistance, findClosestName } from '../../strings/closest-name.ts'
import { listDeletedDatacenterLines, listDeletedPeerLines } from './deleted-lines.ts'
import {
  getSettingLineText,
  getValueSpan,
  parseSettingSections,
  readSettingSections,
  type SettingLine,
  share,
  weakens,
} from './setting-lines.ts'
import { compareFactors, listMistypedRanges } from './suspected-values.ts'

/** The lines of a host or of one of its peers. Siblings have the same setting under the same name. */
interface Sibling {
  readonly host: string
  readonly lines: ReadonlyMap<string, SettingLine>
}

interface HostLine {
  readonly sibling: Sibling
  readonly line: SettingLine
  /** See `SuspectedCause.isWeak`. */
  readonly isWeak?: boolean | undefined
}

/** Which files of the nodes are compared. */
export type ComparedFiles = 'all' | 'rackdc'

/** Lists the suspected causes of a cluster, the best evidence first. */
export const listSuspectedNodeLines = memoizeByKey(
  (cluster: Cluster, files: ComparedFiles): readonly SuspectedCause[] => [
    ...compareNodesOnce(cluster, files).filter(
      line => !isRightNode(cluster, line.host, line.key) && !isConfirmedByPeers(cluster, line),
    ),
    ...cluster.keyspaces.flatMap(compareFactors),
  ],
)

/** If `listen_address` and `Address` differ, either could be the typo, but not the one that the peers allow. */
function isConfirmedByPeers({ mesh }: Cluster, { key, found, expected }: SuspectedCause): boolean {
  if (!mesh || found === undefined || !key.toLowerCase().endsWith('address')) return false
  const allowed = listAllowedPrefixes(mesh)
  const isAllowed = (value: string): boolean =>
    ['32', '128'].some(bits => allowed.has(`${value.split('/')[0]}/${bits}`))
  return isAllowed(found) && !isAllowed(expected)
}

const listAllowedPrefixes = memoize((mesh: Mesh): ReadonlySet<string> => {
  const peers = mesh.interfaces.flatMap(iface => readSections(iface, true))
  return new Set(peers.flatMap(({ lines }) => lines.get('AllowedIPs')?.value.split(',') ?? []).map(text => text.trim()))
})

/** An edit of a script or a client leaves the nodes as they were. */
const compareNodesOnce = memoizeWithKey(compareNodes, ({ nodes }, files) => [nodes[0] ?? nodes, ...nodes, files])

function compareNodes({ nodes, datacenters }: Cluster, files: ComparedFiles): readonly SuspectedCause[] {
  const read = (node: Node) => readNode(node, files)
  const all = nodes.map(read)
  const local = datacenters.length > 1 ? datacenters.map(datacenter => datacenter.nodes.map(read)) : []
  return [
    ...local.flatMap(siblings => compareValues(siblings, 'the other nodes have', all)),
    ...compareValues(all, 'the other nodes have'),
    ...compareTwins(all),
    ...compareKeys(all, 'the other nodes have'),
    ...compareSubnets(nodes, files),
    ...listDeletedDatacenterLines(nodes),
  ]
}

/** Lists the suspected causes of a mesh, the best evidence first. */
export const listSuspectedMeshLines = memoize((mesh: Mesh): readonly SuspectedCause[] => {
  const interfaces = mesh.interfaces.map(iface => readSections(iface, false)[0] ?? { host: '', lines: new Map() })
  const peers = mesh.interfaces.flatMap(iface => readSections(iface, true))

  // The rule about disputed keys weighs saved output too, and picks no side in a tie.
  const disputed = new Set(
    [...getKeyDisputes(mesh).keys()].map(({ section }) => section.publicKeySpan && getSpanKey(section.publicKeySpan)),
  )
  return [
    ...comparePeers(peers).filter(({ span }) => !disputed.has(getSpanKey(span))),
    ...compareKeys(peers, 'the other peers have'),
    ...listDeletedPeerLines(mesh, 'AllowedIPs', 'PublicKey'),
    ...listDeletedPeerLines(mesh, 'PublicKey', 'AllowedIPs'),
    ...compareWithRemotes(mesh, interfaces, peers),
    ...compareValues(interfaces, 'the other hosts have'),
    ...compareKeys(interfaces, 'the other hosts have'),
    ...(interfaces.length === 2 ? comparePair(interfaces) : []),
    ...mesh.interfaces.flatMap(iface => listMistypedRanges(mesh, iface)),
  ]
})

const readNode = memoizeByKey((node: Node, files: ComparedFiles): Sibling => {
  const { name, yaml, rackdc, environmentScript, jvmOptions, wireguard } = node
  const lines = new Map<string, SettingLine>()
  for (const parsed of files === 'all' ? [yaml, rackdc, environmentScript, ...jvmOptions] : [rackdc]) {
    const role = parsed && (jvmOptions.some(other => other === parsed) ? baseName(parsed.file.path) : parsed.kind)
    if (parsed)
      for (const [path, line] of parseSettingSections(parsed.file)[0]!.lines) lines.set(share(`${role} ${path}`), line)
  }
  const address = wireguard[0] && readSettingSections(wireguard[0].file)[1]?.lines.get('Address')
  return { host: name, lines: address ? lines.set('wireguard Address', address) : lines }
})

function readSections({ file, host }: MeshInterface, arePeers: boolean): readonly Sibling[] {
  return readSettingSections(file.file)
    .filter(({ header }) => header !== '' && header.includes('Peer') === arePeers)
    .map(({ lines }) => ({ host: host.name, lines }))
}

function listColumns(siblings: readonly Sibling[], omitted?: Set<string>): ReadonlyMap<string, readonly HostLine[]> {
  const columns = new Map<string, HostLine[]>()
  for (const sibling of siblings)
    sibling.lines.forEach((line, name) => {
      if (!omitted?.has(name)) addToGroup(columns, name, { sibling, line })
    })
  return columns
}

/** Leaves out the lines that all siblings have with one value, which are nearly all. */
function listUnevenColumns(siblings: readonly Sibling[]): ReadonlyMap<string, readonly HostLine[]> {
  const even = [...(siblings[0]?.lines ?? [])].filter(([name, { value }]) =>
    siblings.every(({ lines }) => lines.get(name)?.value === value),
  )
  return listColumns(siblings, new Set(even.map(([name]) => name)))
}

/** Finds the line that more than half of the others agree on. */
function findConsensus(column: readonly HostLine[], others: number): SettingLine | undefined {
  const [largest = []] = keepBest([...groupBy(column, ({ line }) => line.value).values()], ({ length }) => length)
  return largest.length > others / 2 ? largest[0]?.line : undefined
}

/**
 * Lists the lines whose value is written only once. A line that reaches several hosts through a template or an anchor
 * is weak evidence, because groups differ on purpose.
 */
function listLoners(column: readonly HostLine[]): readonly HostLine[] {
  const getOrigin = ({ line }: HostLine) => getSpanKey(resolveOrigin(getValueSpan(line)))
  return [...groupBy(column, ({ line }) => line.value).values()].flatMap(([first, ...rest]) =>
    rest.length < column.length / 2 && rest.every(other => getOrigin(other) === getOrigin(first!))
      ? { ...first!, isWeak: rest.length > 0 }
      : [],
  )
}

/** Most nodes being in one datacenter or rack does not show that all should be. */
const isLocation = ({ key }: SettingLine) => key === 'dc' || key === 'rack'

/** One value differs from that of most siblings. If a host among `all` has it too, it is no slip. */
function compareValues(
  siblings: readonly Sibling[],
  evidence: string,
  all?: readonly Sibling[],
): readonly SuspectedCause[] {
  return [...listUnevenColumns(siblings)].flatMap(([name, column]) => {
    const [first] = column
    if (column.length < 3 || isLocation(first!.line) || column.every(({ line }) => line.value === first!.line.value))
      return []
    const consensus = findConsensus(column, siblings.length - 1)
    if (!consensus) return []
    return listLoners(column)
      .filter(
        ({ sibling, line }) => !all?.some(other => other !== sibling && other.lines.get(name)?.value === line.value),
      )
      .flatMap(odd => replaceValue(odd, consensus.value, evidence, getValueSpan(consensus)))
  })
}

/** A key that all siblings have is missing: it is misspelled, commented out or deleted. */
function compareKeys(siblings: readonly Sibling[], evidence: string): readonly SuspectedCause[] {
  const columns = listUnevenColumns(siblings)
  return [...columns].flatMap(([name, column]) => {
    if (column.length < 2 || column.length !== siblings.length - 1) return []
    const { host, lines } = siblings.find(sibling => !sibling.lines.has(name))!
    const { sibling, line: model } = column[0]!
    const listNames = ({ lines }: Pick<Sibling, 'lines'>) =>
      [...lines.keys()].filter(other => getRole(other) === getRole(name))
    const [theirs, own] = [listNames(sibling), listNames({ lines })]
    const previous = theirs[theirs.indexOf(name) - 1] ?? ''
    const next = own[own.indexOf(previous) + 1] ?? ''
    const base = { host, key: model.key, found: undefined, evidence, witness: getValueSpan(model) }
    const stranger = columns.get(next)?.length === 1 ? lines.get(next) : undefined
    const hasUsualValue = column.some(({ line }) => line.value === stranger?.value)
    if (stranger && (hasUsualValue || findClosestName(stranger.key, [model.key]))) {
      const span = createSpan(stranger.file, stranger.keyStart, stranger.keyStart + stranger.key.length)
      return { ...base, span, edit: { span, newText: model.key }, writtenKey: stranger.key, expected: model.key }
    }
    const neighbors = [lines.get(previous), lines.get(next)] as const
    const restored = uncomment(model, ...neighbors) ?? copyLine(column, ...neighbors)
    return restored && !weakens(model, restored.expected) ? { ...base, ...restored } : []
  })
}

/** The lines of a node are named by the kind of their file, a space and their path. */
const getRole = (name: string) => name.slice(0, name.indexOf(' ') + 1)

type RestoredLine = Pick<SuspectedCause, 'span' | 'edit' | 'expected'> & { readonly evidence?: string }

/** Finds the only commented line with the key, between the lines that surround that key on other hosts. */
function uncomment(
  { key, start, keyStart, file: model }: SettingLine,
  previous?: SettingLine,
  next?: SettingLine,
): RestoredLine | undefined {
  const file = (previous ?? next)?.file
  if (!file) return undefined
  const from = previous?.end ?? 0
  const between = file.text.slice(from, next?.start)
  const [comment, ...more] = between.split('\n').filter(line => {
    const text = line.trim().slice(1).trim()
    return line.trim().startsWith('#') && [':', '=', ' ='].some(separator => text.startsWith(key + separator))
  })
  if (comment === undefined || more.length > 0) return undefined
  const text = comment.slice(comment.indexOf(key)).trimEnd()
  const expected = text.slice(key.length).trim().slice(1).trim()
  if (expected === '' || (key !== 'PublicKey' && containsSecret(text))) return undefined
  const offset = from + between.indexOf(comment)
  const span = createSpan(file, offset, offset + comment.trimEnd().length)
  const edit = { span, newText: model.text.slice(start, keyStart) + text }
  return { span, edit, expected, evidence: 'this comment has' }
}

/** Inserts a line that is the same on all other hosts. */
function copyLine(column: readonly HostLine[], previous?: SettingLine, next?: SettingLine): RestoredLine | undefined {
  const [neighbor, model] = [previous ?? next, column[0]!.line]
  if (!neighbor || column.length < 2 || isLocation(model) || !isQuotable(model) || model.value === '') return undefined
  if (column.some(({ line }) => line.value !== model.value)) return undefined
  const { file, start, end } = neighbor
  const text = getSettingLineText(model)
  const [offset, newText] = previous ? [end, `\n${text}`] : [start, `${text}\n`]
  const edit = { span: createSpan(file, offset, offset), newText }
  return { span: toAnchorSpan(createSpan(file, start, end)), edit, expected: model.value }
}

const getAddress = (line: SettingLine | undefined) => line?.value.split('/')[0]

/** Two settings are equal on every node but one, as `listen_address` and `rpc_address` often are. */
function compareTwins(siblings: readonly Sibling[]): readonly SuspectedCause[] {
  const names = [...listColumns(siblings.slice(0, 2)).keys()].filter(name => /address$/i.test(name))
  return names.flatMap(name =>
    names.flatMap(twinName => {
      const pairs = siblings.map(sibling => ({
        sibling,
        line: sibling.lines.get(name),
        twin: sibling.lines.get(twinName),
      }))
      const [odd, ...more] = pairs.filter(({ line, twin }) => !line || getAddress(line) !== getAddress(twin))
      if (siblings.length < 3 || !odd?.line || !odd.twin || more.length > 0) return []
      const { sibling, line, twin } = odd
      const expected = getAddress(twin) + line.value.slice(getAddress(line)!.length)
      return replaceValue({ sibling, line }, expected, `its ${twin.key} implies`, getValueSpan(twin))
    }),
  )
}

/** Each datacenter has a subnet of its own, apart from one node that names the datacenter of another subnet. */
function compareSubnets(nodes: readonly Node[], files: ComparedFiles): readonly SuspectedCause[] {
  const lines = nodes.flatMap(node => {
    const [sibling, subnet] = [readNode(node, files), findNodeSubnet(node)]
    const line = sibling.lines.get('rackdc dc')
    return line && subnet ? [{ sibling, line, subnet }] : []
  })
  const subnets = [...groupBy(lines, ({ subnet }) => subnet).values()]
  const owners = subnets.map(column => (column.length > 1 ? findConsensus(column, column.length) : undefined))
  const names = new Set(owners.map(owner => owner?.value))
  return subnets.flatMap((column, index) => {
    const owner = owners[index]
    const strays = owner ? listLoners(column).filter(({ line }) => names.has(line.value)) : []
    return strays.flatMap(odd =>
      replaceValue(odd, owner!.value, 'the other nodes of its subnet have', getValueSpan(owner!)),
    )
  })
}

const peerKeys = ['PublicKey', 'AllowedIPs', 'Endpoint']

/** Sections that agree on two of the keys describe the same peer, so they should agree on the third. */
function comparePeers(peers: readonly Sibling[]): readonly SuspectedCause[] {
  return peerKeys.flatMap(key => {
    const others = peerKeys.filter(other => other !== key)
    const groups = groupBy(peers, ({ lines }) => others.map(other => lines.get(other)?.value ?? '').join('\n'))
    return [...groups.values()].flatMap(group => {
      const column = group.flatMap(sibling =>
        sibling.lines.has(key) ? { sibling, line: sibling.lines.get(key)! } : [],
      )
      const loners = listLoners(column)
      return (column.length > 2 && loners.length > column.length / 2 ? [] : loners).flatMap(odd => {
        const consensus = findConsensus(
          column.filter(other => other !== odd),
          column.length - 1,
        )
        if (!consensus) return []
        // With one section against another, only a slip of a few characters shows that one of them is wrong.
        const isWeak = column.length === 2 && computeEditDistance(odd.line.value, consensus.value, 4) > 3
        return replaceValue(
          { ...odd, isWeak: isWeak || odd.isWeak },
          consensus.value,
          'other hosts have',
          getValueSpan(consensus),
        )
      })
    })
  })
}

/** A host and its peers disagree on its port, its address or its key. */
function compareWithRemotes(
  mesh: Mesh,
  interfaces: readonly Sibling[],
  peers: readonly Sibling[],
): readonly SuspectedCause[] {
  const callers = groupBy(
    mesh.interfaces.flatMap(iface => iface.peers),
    ({ remote }) => remote,
  )
  const ports = mesh.interfaces.flatMap((iface, index) => {
    const [first, ...rest] = callers.get(iface)?.flatMap(({ endpoint }) => endpoint ?? []) ?? []
    const sibling = interfaces[index]!
    const line = sibling.lines.get('ListenPort')
    if (!line || !first || rest.length === 0 || rest.some(({ port }) => port !== first.port)) return []
    return replaceValue({ sibling, line }, String(first.port), 'its peers connect to', first.portSpan)
  })
  const addresses = mesh.interfaces.flatMap((iface, index) =>
    compareAllowedAddress(interfaces[index]!, callers.get(iface) ?? []),
  )
  const keys = peers.flatMap(sibling => {
    const line = sibling.lines.get('PublicKey')
    if (!line || mesh.interfacesByKey.has(line.value)) return []
    const owner = mesh.interfaces.find(({ publicKey = '' }) => computeEditDistance(publicKey, line.value, 4) < 4)
    return owner?.publicKey
      ? replaceValue({ sibling, line }, owner.publicKey, `${owner.host.name} has`, owner.span)
      : []
  })
  return [...ports, ...addresses, ...keys]
}

/** Several peers allow the same one address of their tunnel network for a host that has another. */
function compareAllowedAddress(sibling: Sibling, callers: readonly MeshPeer[]): readonly SuspectedCause[] {
  const settings = callers.flatMap(({ section }) => section.settings.filter(({ key }) => key === 'AllowedIPs'))
  const [witness, ...others] = settings.map(({ valueSpan }) => valueSpan)
  const line = sibling.lines.get('Address')
  if (!line || line.value.includes(',') || !witness || callers.length < 2) return []
  // A peer that was paired only because it was left over may be another host.
  if (callers.some(({ isLeftover }) => isLeftover)) return []
  if (others.some(other => getSpanText(other) !== getSpanText(witness))) return []

  const [text = '', bits] = getSpanText(witness).split('/')
  const allowed = bits === '32' ? parseIpAddress(text) : undefined
  if (!allowed || !callers[0]!.iface.addresses.some(({ network }) => prefixContains(network, allowed))) return []
  return replaceValue({ sibling, line }, text + line.value.slice(getAddress(line)!.length), 'its peers allow', witness)
}

/** With two hosts, only a finding can tell which of them is right. */
function comparePair(siblings: readonly Sibling[]): readonly SuspectedCause[] {
  const columns = [...listColumns(siblings)].filter(([name, { length }]) => length === 2 && name !== 'Address')
  return columns.flatMap(([, column]) =>
    column.flatMap((odd, index) => {
      const { sibling, line } = column[1 - index]!
      return replaceValue({ ...odd, isWeak: true }, line.value, `${sibling.host} has`, getValueSpan(line))
    }),
  )
}

const isQuotable = (line: SettingLine) => line.key === 'PublicKey' || !containsSecret(getSettingLineText(line))

function replaceValue(odd: HostLine, expected: string, evidence: string, witness: Span): readonly SuspectedCause[] {
  const { sibling, line } = odd
  const { key, value: found } = line
  if (found === expected || found === '' || expected === '' || !isQuotable(line) || weakens(line, expected)) return []
  if (key !== 'PublicKey' && containsSecret(`${key}: ${expected}`)) return []
  const span = getValueSpan(line)
  // A longer list may be the only complete one.
  const isWeak = odd.isWeak || found.split(',').length > expected.split(',').length
  // A key may be printed only after its name (`listPrintableFixes`).
  const head = createSpan(span.file, key === 'PublicKey' ? line.keyStart : span.start, span.start)
  const edit = { span: { ...head, end: span.end }, newText: getSpanText(head) + expected }
  return [{ span, edit, host: sibling.host, key, found, expected, evidence, witness, ...(isWeak && { isWeak }) }]
}
