/**
 * What iptables commands in the hooks of an interface do to a new TCP connection that comes in through it, read in
 * order.
 */

import { holds, type IpAddress, readPrefix } from '../../ip/ip-network.ts'
import type { ParsedWireGuard, WireGuardHook } from '../../syntax/wireguard/file.ts'
import { interfaceNameOf } from './mesh-ends.ts'

export type FirewallVerdict =
  | { readonly kind: 'passes' }
  | { readonly kind: 'unknown' }
  | { readonly kind: 'blocked'; readonly by: WireGuardHook; readonly command: string }

interface FirewallRule {
  readonly hook: WireGuardHook
  readonly command: string
  /** yes, no, or for some sources only. */
  readonly matches: 'yes' | 'no' | 'some'
  readonly target: string
}

const passes: FirewallVerdict = { kind: 'passes' }
const unknown: FirewallVerdict = { kind: 'unknown' }

/** The packet that is asked about. */
interface Packet {
  readonly interfaceName: string
  readonly port: number
  /** Addresses that peers call from. */
  readonly sources: readonly IpAddress[]
}

/** `sources` are the addresses that peers call from. */
export function verdictOnPort(file: ParsedWireGuard, port: number, sources: readonly IpAddress[]): FirewallVerdict {
  const rules = inputRules(file, { interfaceName: interfaceNameOf(file.file.path), port, sources })
  if (!rules) return unknown
  for (const { matches, target, hook, command } of rules) {
    const fate = matches === 'no' ? 'goes on' : fateAt(target)
    if (fate === 'goes on') continue
    if (matches === 'some' || fate === 'unknown') return unknown
    return fate === 'passes' ? passes : { kind: 'blocked', by: hook, command }
  }
  return passes
}

function fateAt(target: string): 'blocked' | 'passes' | 'goes on' | 'unknown' {
  if (/^(?:DROP|REJECT)$/.test(target)) return 'blocked'
  if (target === 'ACCEPT') return 'passes'
  return /^(?:LOG|NFLOG|MARK|CONNMARK)$/.test(target) ? 'goes on' : 'unknown'
}

/**
 * The rules of INPUT in the order in which a packet meets them, the policy last; undefined where one cannot be read.
 */
function inputRules(file: ParsedWireGuard, packet: Packet): readonly FirewallRule[] | undefined {
  const chain: FirewallRule[] = []
  let policy: FirewallRule | undefined
  for (const { hook, command, words } of commandsOf(file, packet.sources[0]?.family ?? 4)) {
    const read = readCommand(words, packet)
    if (read === 'unreadable') return undefined
    if (read === 'elsewhere') continue
    const rule = { hook, command, matches: read.matches, target: read.target }
    if (read.place === 'policy') policy = rule
    else if (read.place === 'flush') chain.length = 0
    else if (read.place === 'append') chain.push(rule)
    else chain.splice(Math.min(read.position - 1, chain.length), 0, rule)
  }
  return policy ? [...chain, policy] : chain
}

interface FirewallCommand {
  readonly hook: WireGuardHook
  readonly command: string
  /** Behind `iptables`; what stands in quotes is one word. */
  readonly words: readonly string[]
}

function commandsOf(file: ParsedWireGuard, family: 4 | 6): readonly FirewallCommand[] {
  return file.interface.hooks
    .filter(({ key }) => key === 'PreUp' || key === 'PostUp')
    .flatMap(hook =>
      hook.command.split(/;|&&|\|\||\n/).flatMap((text): readonly FirewallCommand[] => {
        const words = text.match(/"[^"]*"|'[^']*'|\S+/g) ?? []
        const at = words.findIndex(word => /^(?:\/\S*\/)?ip6?tables$/.test(word))
        if (at < 0 || words[at]!.endsWith('ip6tables') !== (family === 6)) return []
        return [{ hook, command: text.trim(), words: words.slice(at + 1) }]
      }),
    )
}

/** A command as far as it is read. */
interface Draft {
  place: 'append' | 'insert' | 'policy' | 'flush' | undefined
  /** Where it is inserted, from 1. */
  position: number
  matches: FirewallRule['matches']
  target: string
  /** `!` stands before the next option. */
  isNegated: boolean
}

/** `elsewhere`: it concerns another chain or table. */
type Unheeded = 'elsewhere' | 'unreadable'

/** Takes the word behind an option; answers where the command need not, or cannot, be read any further. */
type OptionReader = (value: string, draft: Draft, packet: Packet) => Unheeded | undefined

function readCommand(words: readonly string[], packet: Packet): (Draft & { place: string }) | Unheeded {
  const draft: Draft = { place: undefined, position: 1, matches: 'yes', target: '', isNegated: false }
  let isRead = true
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!
    const reader = readers.get(word)
    if (reader) {
      const unheeded = reader(words[++i] ?? '', draft, packet)
      if (unheeded) return unheeded
    } else if (word === '!') draft.isNegated = true
    else if (draft.place === 'policy') draft.target = word
    else if (draft.place === 'insert' && /^\d+$/.test(word)) draft.position = Number(word)
    else if (word !== '-w' && word !== '--wait') isRead = false
  }
  const { place } = draft
  if (!place) return 'elsewhere'
  return isRead || draft.matches === 'no' ? { ...draft, place } : 'unreadable'
}

function narrow(draft: Draft, isMatch: boolean): undefined {
  if (isMatch === draft.isNegated) draft.matches = 'no'
  draft.isNegated = false
}

const skip: OptionReader = () => undefined
const readAsElsewhere: OptionReader = () => 'elsewhere'

function intoPlace(place: NonNullable<Draft['place']>): OptionReader {
  return (chain, draft) => {
    draft.place = place
    return chain === 'INPUT' || (place === 'flush' && chain === '') ? undefined : 'elsewhere'
  }
}

const readInterface: OptionReader = (value, draft, { interfaceName }) =>
  narrow(
    draft,
    value === '%i' || value === interfaceName || (value.endsWith('+') && interfaceName.startsWith(value.slice(0, -1))),
  )

const readPorts: OptionReader = (value, draft, { port }) =>
  /^[\d:,]+$/.test(value)
    ? narrow(
        draft,
        value.split(',').some(part => inRange(part, port)),
      )
    : 'unreadable'

const readSource: OptionReader = (value, draft, { sources }) => {
  const prefix = readPrefix(value)
  if (!prefix || sources.length === 0) return 'unreadable'
  const inside = sources.filter(source => holds(prefix, source)).length
  if (inside === 0 || inside === sources.length) return narrow(draft, inside > 0)
  if (draft.matches === 'yes') draft.matches = 'some'
  draft.isNegated = false
  return undefined
}

const readableMatches = ['tcp', 'multiport', 'conntrack', 'state', 'comment']

const readers: ReadonlyMap<string, OptionReader> = new Map(
  (
    [
      ['-t --table', value => (value === 'filter' ? undefined : 'elsewhere')],
      ['-A --append', intoPlace('append')],
      ['-I --insert', intoPlace('insert')],
      ['-P --policy', intoPlace('policy')],
      ['-F --flush', intoPlace('flush')],
      ['-D --delete -N -X -C', readAsElsewhere],
      ['-i --in-interface', readInterface],
      ['-p --protocol', (value, draft) => narrow(draft, ['tcp', '6', 'all'].includes(value.toLowerCase()))],
      ['-m --match', value => (readableMatches.includes(value) ? undefined : 'unreadable')],
      ['--dport --dports --destination-port', readPorts],
      ['--ctstate --state', (value, draft) => narrow(draft, value.toUpperCase().split(',').includes('NEW'))],
      ['-s --source --src', readSource],
      [
        '-j --jump',
        (value, draft) => {
          draft.target = value
          return undefined
        },
      ],
      ['--comment --reject-with --log-prefix --log-level', skip],
    ] satisfies readonly (readonly [string, OptionReader])[]
  ).flatMap(([names, reader]) => names.split(' ').map(name => [name, reader] as const)),
)

function inRange(part: string, port: number): boolean {
  const [from, to] = part.split(':') as [string, string | undefined]
  return to === undefined ? Number(from) === port : port >= Number(from || 0) && port <= Number(to || 65535)
}
