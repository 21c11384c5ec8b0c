/** Words the finding about a host that is an unfinished copy. */

import { groupBy } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { joinSentences } from '../../../format/message-template.ts'
import { capitalize, formatList } from '../../../format/text-format.ts'
import type { Node } from '../../../model/node/node.ts'
import { getNodeCassandraYamlPath } from '../../../model/node/node-layout.ts'
import { knownValue } from '../../../source/fact.ts'
import { isRendered } from '../../../source/rendered-file.ts'
import type { TextEdit } from '../../../source/text-edit.ts'
import type { Fix, FormerFinding, RelatedLocation, Violation } from '../../rule.ts'
import { lacksAddress, listDistinctLines, replaceInSource, type StaleLine, type UnfinishedCopy } from './find-copies.ts'
import type { StaleLocation } from './places.ts'

export const createFix = (title: string, edits: readonly TextEdit[]): Fix => ({
  title,
  safe: false,
  edits,
  isRestoring: true,
  replacesLeftover: true,
})

/** `suspects` are the `dc` and `rack` lines of the host that may be stale. */
export function reportCopy(copy: UnfinishedCopy, suspects: readonly StaleLocation[]): Violation {
  const { node, original, peer } = copy
  const locations = suspects.filter(({ evidence }) => evidence)
  const lines = listDistinctLines(copy.lines)
  const places: readonly RelatedLocation[] = [
    ...lines.map(({ key, span }) => ({ span, message: `${key} is still that of ${original.node.name}` })),
    ...(peer ? [{ span: peer.section.header, message: `this peer is ${node.name} itself` }] : []),
    ...locations.map(({ key, span, expected }) => ({ span, message: `${key} should be ${expected}` })),
  ]
  const [help, ...notes] = listSteps(copy, suspects)

  // The edit of a rendered location is verified by rendering again, which an edit of a variable beside it would upset.
  const edits = [
    ...lines.flatMap(line => (line.expected ? replaceInSource(line, line.expected) : [])),
    ...(peer?.edits ?? []),
  ]
  const moves = locations.flatMap(line => (isRendered(line.span.file) ? [] : line.edits))
  const hasFix = edits.length > 0 || (moves.length > 0 && !lacksAddress(copy))

  return {
    span: places[0]!.span,
    effect: 'never-works',
    headline: describeCopy(copy, places.length),
    detail: joinSentences(
      `It cannot run beside ${original.node.name}, because each host needs addresses and keys of its own.`,
      lacksAddress(copy) &&
        'Foretell will check the seeds, racks, replicas and tunnels once every host has its own address.',
    ),
    help: help!,
    helpNote: notes.join('. ') || undefined,
    helpVersusFix: hasFix ? undefined : 'harmless',
    entities: [node],
    cause: node.name,
    related: places.slice(1),
    formerFindings: listFormerFindings(copy),
    fixes: () => (hasFix ? [createFix(`Finish the files of ${node.name}`, [...edits, ...moves])] : []),
  }
}

function describeCopy({ node, original, lines: [line] }: UnfinishedCopy, count: number): string {
  if (count > 1) return `Host ${node.name} is still a copy of ${original.node.name} in ${count} places`
  if (!line) return `Host ${node.name} lists itself as a peer in place of ${original.node.name}`
  const noun = isRendered(line.span.file) && line.key !== 'PrivateKey' ? 'address' : line.key
  return `Host ${node.name} still has the ${noun} of ${original.node.name}`
}

/** Lists what the user must do, as sentences without a period. */
function listSteps(copy: UnfinishedCopy, suspects: readonly StaleLocation[]): readonly string[] {
  const { node, original, peer } = copy
  const locations = suspects.filter(({ evidence }) => evidence)
  const lines = listDistinctLines(copy.lines)

  // Lines with one address change together.
  const addresses = lines.filter(({ key }) => key !== 'PrivateKey')
  const groups = [...groupBy(addresses, ({ value }) => value).values()]
  const known = groups.filter(([line]) => line!.expected !== undefined)
  const unknown = groups.filter(([line]) => line!.expected === undefined)

  const changes = [
    ...known.map(twins => describeChange(twins, twins[0]!.expected!)),
    ...locations.map(({ key, expected }) => `set ${key} to ${expected}`),
    ...(peer ? [`list ${original.node.name} as a peer in place of ${node.name} itself`] : []),
  ]
  const toType = unknown.map(([first]) => describeChange([first!], `the address of ${node.name}`))
  const followers = unknown.flatMap(twins => twins.slice(1).map(({ key }) => key))

  const isPlaceOpen =
    locations.length < suspects.length ||
    (lacksAddress(copy) && locations.length === 0 && hasSameRack(node, original.node))

  return [
    toType.length > 0 && capitalize(toType.join(', and ')),
    followers.length > 0 && `A quick fix can then change ${formatList(followers, followers.length)} to match`,
    changes.length > 0 && capitalize(`${toType.length > 0 ? 'also ' : ''}${joinClauses(changes)}`),
    peer?.unknownKeys.length &&
      `No file has the ${formatList(peer.unknownKeys, peer.unknownKeys.length)} of ${original.node.name}, so you must fill that in`,
    lines.some(({ key }) => key === 'PrivateKey') &&
      `Give ${node.name} a PrivateKey of its own. \`wg genkey\` prints a new one, and \`wg pubkey\` turns that into the PublicKey for its peers`,
    isPlaceOpen && 'Check its datacenter and rack too',
    original.isGuess && `If ${node.name} is the original, edit ${original.node.name} instead`,
  ].filter(step => typeof step === 'string')
}

const joinClauses = (clauses: readonly string[]): string =>
  clauses.length > 1 ? `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}` : clauses[0]!

/** In a deployment, the user edits a variable, whose name is not that of the setting. */
const describeChange = (lines: readonly StaleLine[], value: string): string =>
  isRendered(lines[0]!.span.file)
    ? `replace ${lines[0]!.value} with ${value}`
    : `set ${formatList(unique(lines.map(({ key }) => key)), lines.length)} to ${value}`

const hasSameRack = (a: Node, b: Node): boolean =>
  a.location.source === 'rackdc' && knownValue(a.location.rack) === knownValue(b.location.rack)

/** The rules that report one stale line, by its key. */
const rulesByKey: Readonly<Record<string, readonly string[]>> = {
  listen_address: ['identity/duplicate-address', 'reach/address-not-on-node'],
  broadcast_address: ['identity/duplicate-address'],
  rpc_address: ['reach/address-not-on-node'],
  Address: ['mesh/duplicate-address'],
  PrivateKey: ['mesh/shared-private-key'],
}

function listFormerFindings({ node, original, lines, peer }: UnfinishedCopy): readonly FormerFinding[] {
  // Those rules blame the later of two paths, even if that is the original.
  const blamesOriginal = getNodeCassandraYamlPath(node) < getNodeCassandraYamlPath(original.node)
  const ofLines = lines.flatMap(({ key, span, model }) =>
    (rulesByKey[key] ?? []).flatMap(rule => [
      { rule, entity: node, span },
      ...(blamesOriginal ? [{ rule, entity: node, span: model.span }] : []),
    ]),
  )
  const spans = peer ? [peer.section.header, ...peer.section.allowedIps.map(({ span }) => span)] : []
  return [...ofLines, ...spans.map(span => ({ rule: 'wireguard/peer-is-self', entity: node, span }))]
}
