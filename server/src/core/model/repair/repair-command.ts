/** Reads the arguments of `nodetool repair`, and decides whether nodetool or the node rejects them. */
import type { VersionSeries } from '../../catalog/versions/version-series.ts'

export type RepairRejection =
  | { readonly kind: 'primary-range-with-subset' | 'datacenters-with-hosts' | 'too-many-threads' | 'incomplete-pull' }
  | { readonly kind: 'unknown-option'; readonly option: string }

export interface RepairCommand {
  /** Undefined if all keyspaces are repaired. */
  readonly keyspace: string | undefined
  /** Empty if all tables are repaired. */
  readonly tables: readonly string[]
  readonly isPrimaryRange: boolean
  readonly isFull: boolean
  /** It names a token range or some hosts. */
  readonly isPartial: boolean
  /** The datacenters whose replicas are compared: those of `-dc`, the node's own for `-local`, or all. */
  readonly datacenters: readonly string[] | 'local' | undefined
  /** The node that nodetool connects to. */
  readonly host: string | undefined
  /** The command only compares data, or repairs something other than tables. */
  readonly isIdle: boolean
  /** The options that older versions do not have. */
  readonly newerOptions: readonly { readonly option: string; readonly since: VersionSeries }[]
  readonly rejection: RepairRejection | undefined
}

const indexOptions = (options: string): ReadonlyMap<string, string> =>
  new Map(options.split(/,\s/).flatMap(names => names.split(' ').map(name => [name, names.split(' ')[0]!] as const)))

/** The options of all supported versions, by each of their names. */
const connectionOptions = indexOptions('-h --host, -p --port, -u --username, -pw --password, -pwf --password-file')
const connectionFlags = indexOptions('-pp --print-port, --ssl')
const valueOptions = indexOptions(
  '-dc --in-dc, -hosts --in-hosts, -st --start-token, -et --end-token, -j --job-threads',
)
const flags = indexOptions(`-pr --partitioner-range, -local --in-local-dc, -full --full, -seq --sequential,
-dcpar --dc-parallel, -tr --trace, -force --force, -os --optimise-streams, -iuk --ignore-unreplicated-keyspaces,
-skip-paxos --skip-paxos, -skip-accord --skip-accord, -permit-no-quorum --permit-no-quorum, -pl --pull,
--include-gcgs-expired-tombstones`)
const idleFlags = indexOptions('-prv --preview, -vd --validate, -paxos-only --paxos-only, -accord-only --accord-only')

const optionsByFirstVersion: readonly (readonly [VersionSeries, readonly string[]])[] = [
  ['4.0', ['-pp', '-force', '-os', '-prv', '-vd']],
  ['4.1', ['-skip-paxos', '-paxos-only']],
  ['6.0', ['-skip-accord', '-accord-only', '-permit-no-quorum', '--include-gcgs-expired-tombstones']],
]

/** Returns undefined if a word is neither a name nor clearly an option, such as a variable. */
function splitArguments(words: readonly string[]) {
  const options = new Map<string, string[]>()
  const names: string[] = []
  let unknownOption: string | undefined
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!
    // Whether connection options work after the command depends on the version and on the wrapper script.
    if (names.length > 0 && (connectionOptions.has(word) || connectionFlags.has(word))) return undefined
    const option = connectionOptions.get(word) ?? valueOptions.get(word)
    const flag = [flags, idleFlags, connectionFlags].map(table => table.get(word)).find(Boolean)
    if (option) options.set(option, [...(options.get(option) ?? []), ...(words[++i] ?? '').split(',')])
    else if (flag) options.set(flag, [])
    else if (/^\w+$/.test(word)) names.push(word)
    else if (names[0] === 'repair' && /^--?[a-z][a-z-]+$/.test(word)) unknownOption ??= word
    else if (word !== '--') return undefined
  }
  return { options, names, unknownOption }
}

/** Parses the words after `nodetool`. Returns undefined unless they are a repair whose effect is certain. */
export function parseRepairCommand(words: readonly string[]): RepairCommand | undefined {
  const split = splitArguments(words)
  if (split?.names[0] !== 'repair') return undefined
  const { options, names, unknownOption } = split
  const [, keyspace, ...tables] = names
  const datacenters = options.has('-local') ? 'local' : options.get('-dc')
  return {
    keyspace,
    tables,
    isPrimaryRange: options.has('-pr'),
    isFull: options.has('-full'),
    isPartial: ['-st', '-et', '-hosts'].some(option => options.has(option)),
    datacenters: datacenters !== 'local' && datacenters?.some(name => /[${`]/.test(name)) ? undefined : datacenters,
    host: options.get('-h')?.[0],
    isIdle: [...idleFlags.values()].some(flag => options.has(flag)),
    newerOptions: words.flatMap(option => {
      const name = [flags, idleFlags, connectionFlags].map(table => table.get(option)).find(Boolean) ?? ''
      return optionsByFirstVersion.flatMap(([since, added]) => (added.includes(name) ? { option, since } : []))
    }),
    rejection: unknownOption ? { kind: 'unknown-option', option: unknownOption } : findRejection(options),
  }
}

function findRejection(options: ReadonlyMap<string, readonly string[]>): RepairRejection | undefined {
  if (options.has('-pr') && (options.has('-dc') || options.has('-hosts'))) return { kind: 'primary-range-with-subset' }
  if (Number(options.get('-j')?.[0]) > 4) return { kind: 'too-many-threads' }
  if (options.has('-pl') && !(options.has('-hosts') && options.has('-st'))) return { kind: 'incomplete-pull' }
  const isLimitedTwice = options.has('-hosts') && (options.has('-dc') || options.has('-local'))
  return isLimitedTwice ? { kind: 'datacenters-with-hosts' } : undefined
}
