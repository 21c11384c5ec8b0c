/**
 * Evaluates the iptables commands in the hooks of a WireGuard interface, in order, to find out whether they block a new
 * TCP connection that arrives through the interface.
 */

import { type IpAddress, parseIpPrefix, prefixContains } from '../../ip/ip-network.ts'
import type { ParsedWireGuard, WireGuardHook } from '../../syntax/wireguard/syntax-tree.ts'
import { getInterfaceName } from './mesh-interfaces.ts'

export type FirewallVerdict =
  | { readonly kind: 'passes' }
  | { readonly kind: 'unknown' }
  | { readonly kind: 'blocked'; readonly hook: WireGuardHook; readonly command: string }

interface FirewallRule {
  readonly hook: WireGuardHook
  readonly command: string
  /** Whether the rule matches the packet. `some` means that it matches only some of the sources. */
  readonly matches: 'yes' | 'no' | 'some'
  readonly target: string
}

const passVerdict: FirewallVerdict = { kind: 'passes' }
const unknownVerdict: FirewallVerdict = { kind: 'unknown' }

/** The packet to evaluate. */
interface Packet {
  readonly interfaceName: string
  readonly port: number
  /** The source addresses of the peers. */
  readonly sources: readonly IpAddress[]
}

/** Evaluates the hooks for a connection to `port` from `sources`, the addresses of the peers. */
export function evaluateFirewall(file: ParsedWireGuard, port: number, sources: readonly IpAddress[]): FirewallVerdict {
  const rules = listInputRules(file, { interfaceName: getInterfaceName(file), port, sources })
  if (!rules) return unknownVerdict
  for (const { matches, target, hook, command } of rules) {
    const outcome = matches === 'no' ? 'goes on' : getTargetOutcome(target)
    if (outcome === 'goes on') continue
    if (matches === 'some' || outcome === 'unknown') return unknownVerdict
    return outcome === 'passes' ? passVerdict : { kind: 'blocked', hook, command }
  }
  return passVerdict
}

function getTargetOutcome(target: string): 'blocked' | 'passes' | 'goes on' | 'unknown' {
  if (/^(?:DROP|REJECT)$/.test(target)) return 'blocked'
  if (target === 'ACCEPT') return 'passes'
  return /^(?:LOG|NFLOG|MARK|CONNMARK)$/.test(target) ? 'goes on' : 'unknown'
}

/**
 * Lists the rules of the INPUT chain in evaluation order, with the policy last. Returns undefined if a command cannot
 * be parsed.
 */
function listInputRules(file: ParsedWireGuard, packet: Packet): readonly FirewallRule[] | undefined {
  const chain: FirewallRule[] = []
  let policy: FirewallRule | undefined
  for (const { hook, command, args } of listFirewallCommands(file, packet.sources[0]?.family ?? 4)) {
    const parsed = parseCommand(args, packet)
    if (parsed === 'unreadable') return undefined
    if (parsed === 'elsewhere') continue
    const rule = { hook, command, matches: parsed.matches, target: parsed.target }
    if (parsed.action === 'policy') policy = rule
    else if (parsed.action === 'flush') chain.length = 0
    else if (parsed.action === 'append') chain.push(rule)
    else chain.splice(Math.min(parsed.position - 1, chain.length), 0, rule)
  }
  return policy ? [...chain, policy] : chain
}

interface FirewallCommand {
  readonly hook: WireGuardHook
  readonly command: string
  /** The arguments after `iptables`. A quoted string is one argument. */
  readonly args: readonly string[]
}

function listFirewallCommands(file: ParsedWireGuard, family: 4 | 6): readonly FirewallCommand[] {
  return file.interface.hooks
    .filter(({ key }) => key === 'PreUp' || key === 'PostUp')
    .flatMap(hook =>
      hook.command.split(/;|&&|\|\||\n/).flatMap((text): readonly FirewallCommand[] => {
        const args = text.match(/"[^"]*"|'[^']*'|\S+/g) ?? []
        const programIndex = args.findIndex(arg => /^(?:\/\S*\/)?ip6?tables$/.test(arg))
        if (programIndex < 0 || args[programIndex]!.endsWith('ip6tables') !== (family === 6)) return []
        return [{ hook, command: text.trim(), args: args.slice(programIndex + 1) }]
      }),
    )
}

/** The part of a command that has been parsed so far. */
interface CommandDraft {
  action: 'append' | 'insert' | 'policy' | 'flush' | undefined
  /** The 1-based position at which the rule is inserted. */
  position: number
  matches: FirewallRule['matches']
  target: string
  /** A `!` precedes the next option. */
  isNegated: boolean
}

/** The reason to stop parsing a command. `elsewhere` means that it applies to another chain or table. */
type StopReason = 'elsewhere' | 'unreadable'

/** Parses the value of an option. Returns a reason if the rest of the command need not, or cannot, be parsed. */
type OptionParser = (value: string, draft: CommandDraft, packet: Packet) => StopReason | undefined

function parseCommand(args: readonly string[], packet: Packet): (CommandDraft & { action: string }) | StopReason {
  const draft: CommandDraft = { action: undefined, position: 1, matches: 'yes', target: '', isNegated: false }
  let isFullyParsed = true
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!
    const parser = optionParsers.get(arg)
    if (parser) {
      const stopReason = parser(args[++i] ?? '', draft, packet)
      if (stopReason) return stopReason
    } else if (arg === '!') draft.isNegated = true
    else if (draft.action === 'policy') draft.target = arg
    else if (draft.action === 'insert' && /^\d+$/.test(arg)) draft.position = Number(arg)
    else if (arg !== '-w' && arg !== '--wait') isFullyParsed = false
  }
  const { action } = draft
  if (!action) return 'elsewhere'
  return isFullyParsed || draft.matches === 'no' ? { ...draft, action } : 'unreadable'
}

function applyMatch(draft: CommandDraft, isMatch: boolean): undefined {
  if (isMatch === draft.isNegated) draft.matches = 'no'
  draft.isNegated = false
}

const skipOption: OptionParser = () => undefined
const skipCommand: OptionParser = () => 'elsewhere'

function createActionParser(action: NonNullable<CommandDraft['action']>): OptionParser {
  return (chain, draft) => {
    draft.action = action
    return chain === 'INPUT' || (action === 'flush' && chain === '') ? undefined : 'elsewhere'
  }
}

const parseInterfaceOption: OptionParser = (value, draft, { interfaceName }) =>
  applyMatch(
    draft,
    value === '%i' || value === interfaceName || (value.endsWith('+') && interfaceName.startsWith(value.slice(0, -1))),
  )

const parsePortsOption: OptionParser = (value, draft, { port }) =>
  /^[\d:,]+$/.test(value)
    ? applyMatch(
        draft,
        value.split(',').some(part => isInPortRange(part, port)),
      )
    : 'unreadable'

const parseSourceOption: OptionParser = (value, draft, { sources }) => {
  const prefix = parseIpPrefix(value)
  if (!prefix || sources.length === 0) return 'unreadable'
  const matchCount = sources.filter(source => prefixContains(prefix, source)).length
  if (matchCount === 0 || matchCount === sources.length) return applyMatch(draft, matchCount > 0)
  if (draft.matches === 'yes') draft.matches = 'some'
  draft.isNegated = false
  return undefined
}

const supportedMatchModules = ['tcp', 'multiport', 'conntrack', 'state', 'comment']

const optionParsers: ReadonlyMap<string, OptionParser> = new Map(
  (
    [
      ['-t --table', value => (value === 'filter' ? undefined : 'elsewhere')],
      ['-A --append', createActionParser('append')],
      ['-I --insert', createActionParser('insert')],
      ['-P --policy', createActionParser('policy')],
      ['-F --flush', createActionParser('flush')],
      ['-D --delete -N -X -C', skipCommand],
      ['-i --in-interface', parseInterfaceOption],
      ['-p --protocol', (value, draft) => applyMatch(draft, ['tcp', '6', 'all'].includes(value.toLowerCase()))],
      ['-m --match', value => (supportedMatchModules.includes(value) ? undefined : 'unreadable')],
      ['--dport --dports --destination-port', parsePortsOption],
      ['--ctstate --state', (value, draft) => applyMatch(draft, value.toUpperCase().split(',').includes('NEW'))],
      ['-s --source --src', parseSourceOption],
      [
        '-j --jump',
        (value, draft) => {
          draft.target = value
          return undefined
        },
      ],
      ['--comment --reject-with --log-prefix --log-level', skipOption],
    ] satisfies readonly (readonly [string, OptionParser])[]
  ).flatMap(([names, parser]) => names.split(' ').map(name => [name, parser] as const)),
)

function isInPortRange(part: string, port: number): boolean {
  const [from, to] = part.split(':') as [string, string | undefined]
  return to === undefined ? Number(from) === port : port >= Number(from || 0) && port <= Number(to || 65535)
}
