/** Says what makes a verdict unknown. */

import { isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { renderText, type Surface } from '../../format/text.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { describeClient } from '../../model/client/client.ts'
import type { UnmatchedDatacenter } from '../../model/cluster/map-datacenters.ts'
import { baseName } from '../../source/source-file.ts'
import type { UnresolvedName } from '../requests/expected-requests.ts'
import { nameSavedFile } from '../scenario/saved-state.ts'
import type { Assessment } from '../verdict/assess-failure.ts'
import type { Doubt, SavedErrorDoubt } from '../verdict/doubts.ts'
import { isSplitDoubt } from '../verdict/network-doubts.ts'
import type { WorkingLevels } from '../verdict/working-levels.ts'
import { describeMismatch, saveAgainHelp, summarizeDifferences } from './difference-messages.ts'
import { describeRouteFault } from './route-messages.ts'

export interface DoubtText {
  /** A clause that can follow "because". */
  readonly cause: string
  /** The first word must keep its case. */
  readonly startsWithName?: boolean
  readonly help?: string
  /** Takes the place of a help that names the command line, which the extension does not install. */
  readonly editorHelp?: string
}

/** Returns one text for each cause. Keyspaces that are skipped for the same reason share one. */
export function describeDoubts(doubts: readonly Doubt[]): readonly (DoubtText & { readonly doubt: Doubt })[] {
  const groups = groupBy(doubts, doubt => (doubt.reason === 'skipped-keyspace' ? doubt.cause : doubt))
  return [...groups.values()].map(group => ({
    doubt: group[0]!,
    ...describeDoubt(
      group[0]!,
      group.flatMap(doubt => ('keyspace' in doubt ? doubt.keyspace : [])),
    ),
  }))
}

/** Beside a certain failure, unread input decides nothing, so it is left to the list of what was not analyzed. */
export function listStatedDoubts({ result, results, doubts }: Assessment): readonly Doubt[] {
  const isCertain =
    result === 'fails' &&
    !results.some(({ isDoubted }) => isDoubted) &&
    results.some(request => request.result === 'fails' && !request.hasNoCoordinator)
  return isCertain ? doubts.filter(({ reason }) => reason !== 'not-analyzed') : doubts
}

export const formatDoubt = ({ cause, help, startsWithName }: DoubtText): string =>
  joinSentences(`${startsWithName ? cause : capitalize(cause)}.`, help)

export const formatDoubtOn = (surface: Surface, text: DoubtText): string =>
  formatDoubt(surface === 'editor' && text.editorHelp ? { ...text, help: text.editorHelp } : text)

/** Returns undefined if the editor needs no words of its own for the first doubt. */
export function formatEditorDoubt(doubts: readonly Doubt[]): string | undefined {
  const [first] = describeDoubts(doubts)
  return first?.editorHelp && formatDoubtOn('editor', first)
}

/** Names the first split of the network, without its help. Returns undefined if there is none. */
export function describeSplit(doubts: readonly Doubt[]): DoubtText | undefined {
  const [split] = describeDoubts(doubts.filter(isSplitDoubt).slice(0, 1))
  return split && { ...split, help: '' }
}

/** Checks whether a finding says what to change. Each front end has its own way to lead there. */
export const hasFinding = (doubt: Doubt): boolean =>
  isSplitDoubt(doubt) || ['contradicted', 'no-replicas', 'missing-keys', 'unresolved-name'].includes(doubt.reason)

const splitHelp = 'Replicas that cannot reach each other miss writes, so fix that first.'
const addKeyspaces = 'Add the output of `nodetool describecluster` or `SELECT * FROM system_schema.keyspaces`.'

const fixedTexts = {
  contradicted: {
    cause: 'some of the files contradict each other',
    help: 'Compare them with foretell.yaml.',
  },
  'unconfirmed-members': {
    cause: 'the cluster may have nodes that are not in your files',
    help: 'Add the output of `nodetool status`.',
  },
  'unknown-strategy': { cause: 'the `Owns` column also fits SimpleStrategy, which ignores racks', help: addKeyspaces },
  'no-replicas': { cause: 'every node owns 0 %, so the keyspace has no replicas' },
  'no-request': { cause: 'no request matches these options' },
}

function describeDoubt(doubt: Doubt, keyspaces: readonly string[]): DoubtText {
  if (doubt.reason === 'outside-ring') return describeOutsiders(doubt)
  if ('nodes' in doubt) return describeNodeDoubt[doubt.reason](doubt.nodes)

  switch (doubt.reason) {
    case 'old-output':
      return {
        cause: describeMismatch(doubt.differences),
        startsWithName: true,
        help: `${summarizeDifferences(doubt.differences)} ${saveAgainHelp}`,
      }
    case 'chance-datacenter':
      return {
        cause: msg`${doubt.clients.map(client => describeClient(client))} [sets|set] no local datacenter, so the driver may have adopted a remote one`,
        help: 'Set the local datacenter in the client.',
      }
    case 'broken-route':
      return {
        cause: renderText(describeRouteFault(doubt.cluster, doubt.fault)),
        startsWithName: true,
        help: splitHelp,
      }
    case 'split-datacenters':
      return {
        cause: `datacenter ${doubt.names[0]} ${doubt.isProven ? 'cannot' : 'may not'} reach ${doubt.names[1]} through WireGuard`,
        help: splitHelp,
      }
    case 'assumed-network':
      return { cause: 'the network is only partly known', help: doubt.assumption }
    case 'unresolved-name':
      return describeUnresolvedName(doubt)
    case 'skipped-keyspace':
      return { cause: msg`[keyspace|keyspaces] ${keyspaces} cannot be simulated: ${doubt.cause}` }
    case 'unassigned-keyspace':
      return {
        cause: `keyspace ${doubt.keyspace} cannot be simulated: ${doubt.file} fits no cluster`,
        help: 'List that file under `clusters.NAME.schemas` in foretell.yaml.',
      }
    case 'keyspace-list':
      return {
        cause:
          doubt.problem === 'ownership-contradicts'
            ? 'the `Owns` column of nodetool fits no known keyspace, so their replication may be out of date'
            : 'nodetool says that the keyspaces differ in replication, so one is missing or out of date',
        help: addKeyspaces,
      }
    case 'missing-nodes':
      return describeMissingNodes(doubt)
    case 'missing-datacenters':
      return {
        cause: msg`the saved output may be cut off: it has no node in ${doubt.names}`,
        help: 'Add `nodetool describecluster`.',
      }
    case 'not-analyzed':
      return describeNotAnalyzed(doubt)
    case 'unknown-authentication':
      return {
        cause: 'the authenticator is unknown, so clients may need to log in',
      }
    case 'unseen-requests':
      return {
        cause: msg`${doubt.levels} would lack replicas, but Foretell found no request that uses [it|them]`,
        ...(doubt.levels.every(isSerialLevel) && {
          help: 'If the application has no lightweight transactions, remove its serial consistency level.',
        }),
      }
    case 'unmatched-datacenters':
      return describeUnmatchedDatacenters(doubt.entries)
    case 'saved-error':
      return describeSavedError(doubt)
    default:
      return fixedTexts[doubt.reason]
  }
}

/** Quotes the first entry, which names the missing fact. */
function describeNotAnalyzed({ entries }: Extract<Doubt, { reason: 'not-analyzed' }>): DoubtText {
  const { file, line, reason } = entries[0]!
  const files = unique(entries.map(entry => entry.file))
  const place =
    files.length > 1 ? msg`In ${file}${line !== undefined && `:${line}`}:` : line !== undefined && `Line ${line}:`
  return {
    cause: msg`[file|files] ${files.length > 1 ? unique(files.map(baseName)) : files} [was|were] not fully analyzed`,
    help: joinSentences(place, reason),
  }
}

/** Returns a clause such as `the known replicas of keyspace shop are enough for every level but ALL`. */
export function describeWorkingLevels(levels: WorkingLevels | undefined, keyspaces: string): string | undefined {
  if (!levels) return undefined
  const { working, others, losesDatacenter } = levels
  const names =
    working.includes('QUORUM') && working.includes('LOCAL_QUORUM')
      ? msg`every level${others.length > 0 && ` but ${formatList(others, 8)}`}`
      : formatList(working, 8)
  return msg`the known replicas of ${keyspaces} are enough for ${names}${losesDatacenter && ' in the surviving datacenters'}`
}

const describeNodeDoubt = {
  'loopback-nodes': (nodes: readonly string[]): DoubtText => ({
    cause: msg`a loopback address cuts ${nodes} off from the other nodes`,
    help: splitHelp,
  }),
  'uncovered-seeds': (nodes: readonly string[]): DoubtText => ({
    cause: msg`[node|nodes] ${nodes} [has|have] a seed that no WireGuard peer allows`,
    help: splitHelp,
  }),
  'faulty-tunnels': (nodes: readonly string[]): DoubtText => ({
    cause: msg`an error in the WireGuard file of ${nodes} cuts [that host|those hosts] off from other nodes`,
    help: splitHelp,
  }),
  'stalled-join': (nodes: readonly string[]): DoubtText => ({
    cause: msg`writes wait for the joining [node|nodes] ${nodes}, which [is|are] down`,
    help: 'Such a node counts as a further replica that is down, until it is up again or has left the ring.',
  }),
  unanswered: (nodes: readonly string[]): DoubtText => ({
    cause: msg`[node|nodes] ${nodes} [is|are] up in \`nodetool status\` but [answers|answer] no request`,
    help: 'Coordinators still wait for such a node, and writes may not reach it. Check the MTU between the nodes.',
  }),
  'unknown-state': (nodes: readonly string[]): DoubtText => ({
    cause: msg`[node|nodes] ${nodes} may be down ([its|their] saved state is \`?\`)`,
    help: 'Save the output of `nodetool status` on another node.',
  }),
  'unknown-place': (nodes: readonly string[]): DoubtText => ({
    cause: msg`no file gives the datacenter of [node|nodes] ${nodes}`,
  }),
  'unknown-racks': (nodes: readonly string[]): DoubtText => ({
    cause: msg`no file gives the rack of [node|nodes] ${nodes}`,
  }),
  'possible-gateway': (nodes: readonly string[]): DoubtText => ({
    cause: msg`[node|nodes] ${nodes} may forward the WireGuard traffic of other nodes`,
    help: 'Add the WireGuard files of all nodes.',
  }),
  'missing-peers': (nodes: readonly string[]): DoubtText => ({
    cause: msg`[node|nodes] ${nodes} [has|have] no WireGuard peer for some of the other nodes`,
    help: 'Add the missing peers, or the WireGuard files of all nodes and gateways.',
  }),
  'missing-keys': (nodes: readonly string[]): DoubtText => ({
    cause: msg`the WireGuard [file|files] of ${nodes} [has|have] no private key`,
    help: 'Load the keys with a PostUp hook.',
  }),
  'unknown-zones': (nodes: readonly string[]): DoubtText => ({
    cause: msg`no file gives the zone of [node|nodes] ${nodes}`,
    help: 'Set `nodes.NAME.zone` in foretell.yaml.',
  }),
}

function describeOutsiders({ nodes, differences }: Extract<Doubt, { reason: 'outside-ring' }>): DoubtText {
  const differ = differences.length > 1 || differences[0] === 'seeds' ? 'differ' : 'differs'
  return {
    cause: msg`[node|nodes] ${nodes} may be outside the ring, because [its|their] ${formatList(differences)} ${differ} from the rest of the cluster`,
    help: splitHelp,
  }
}

function describeUnmatchedDatacenters(entries: readonly UnmatchedDatacenter[]): DoubtText {
  const { kind, other } = entries[0]!
  const source = kind === 'map-typo' ? 'another has them in' : 'the known nodes are in'
  return {
    cause: msg`a keyspace has replicas in [datacenter|datacenters] ${entries.map(({ name }) => name)}, but ${source} ${other}`,
    help: 'If the same datacenter is meant, the names must be equal. `nodetool status` shows the real ones.',
  }
}

function describeSavedError({ file, level, isExplained }: SavedErrorDoubt): DoubtText {
  const error = `the error in ${nameSavedFile(file)}`
  const explain = baseName(file).startsWith('<') ? false : `\`foretell explain ${file}\` lists its causes.`
  const diagnose = 'The command "Diagnose Error or nodetool Output" lists the causes of the error.'
  if (!isExplained)
    return {
      cause: `the saved output does not explain ${error}`,
      help: joinSentences('Run `nodetool status` again.', explain),
      editorHelp: `Run \`nodetool status\` again. ${diagnose}`,
    }
  return {
    cause: `${error} shows that ${level ? 'other' : 'some'} requests fail in this state`,
    help: joinSentences(level && `Use \`--level ${level}\` to simulate them.`, explain),
    editorHelp: joinSentences(level && `Select ${level} to simulate them.`, diagnose),
  }
}

function describeUnresolvedName({ kind, name, keyspace }: UnresolvedName): DoubtText {
  const clients = keyspace === '' ? 'clients' : `clients of keyspace ${keyspace}`
  const cause = {
    keyspace: `clients use keyspace ${name}, which was not found`,
    datacenter: `${clients} use datacenter ${name}, which has no known node`,
    level: `${clients} use ${name} where Cassandra rejects it`,
  }[kind]
  return { cause }
}

export const describeUnknownSeeds = (seeds: readonly string[]): string =>
  msg`[seed|seeds] ${seeds} [matches|match] no node in the files`

function describeMissingNodes({
  knownCount,
  seeds,
  areMistaken,
}: Extract<Doubt, { reason: 'missing-nodes' }>): DoubtText {
  const sign = seeds.length > 0 ? `${describeUnknownSeeds(seeds)}, so ` : ''
  return {
    cause: `${sign}the cluster may have more nodes than the ${knownCount} known`,
    help: `${areMistaken ? 'Correct the seed list, or add' : 'Add'} the whole output of \`nodetool status\`.`,
  }
}

/** Returns a clause that can follow "assumed that". */
export function describeUnreadSetups(doubts: readonly Doubt[]): string | false {
  const files = unique(
    doubts.flatMap(doubt => ('isAssumption' in doubt ? doubt.entries.map(({ file }) => baseName(file)) : [])),
  )
  return files.length > 0 && msg`${files} [starts|start] ordinary nodes`
}
