/**
 * Addresses and seeds as the start-up validation resolves them: literals only; a host name is a matter of the machine
 * and never judged.
 */
import { isBefore, isSince } from '../../../catalog/release.ts'
import { normaliseAddress } from '../../../ip/ip-network.ts'
import { knownValue } from '../../../source/fact.ts'
import { isBean, isMap, type LoadedValue, unknownValue } from '../load/loaded-value.ts'
import { loadedValueOf, placeOf, type StartConfig, textOf } from './start-config.ts'
import { conflict, refusalOf, type StartRefusal } from './start-refusal.ts'

/** `0.0.0.0`, `::`, and the short forms that Java reads alike (`0`, `0.0`). */
export function isWildcard(text: string): boolean {
  const bare = text.startsWith('[') && text.endsWith(']') ? text.slice(1, -1) : text
  if (/^(?:0+)(?:\.0+){0,3}$/.test(bare)) return true
  if (!bare.includes(':')) return false
  const address = normaliseAddress(bare)
  return address === '::' || address === '0.0.0.0'
}

export function* addressRefusals(config: StartConfig): Iterable<StartRefusal> {
  for (const [address, network] of [
    ['listen_address', 'listen_interface'],
    ['rpc_address', 'rpc_interface'],
  ] as const)
    if (isGiven(config, address) && isGiven(config, network))
      yield conflict(config, 'address-and-interface', [network, address])
  for (const name of ['listen_address', 'broadcast_address', 'broadcast_rpc_address']) {
    const text = knownValue(textOf(config, name))
    if (text === undefined || !isWildcard(text)) continue
    if (name === 'listen_address' && isGiven(config, 'listen_interface')) continue
    yield refusalOf(config, name, { kind: 'conflict', check: 'wildcard-address', found: text })
  }
  const rpc = knownValue(textOf(config, 'rpc_address'))
  const isOpen = rpc !== undefined && isWildcard(rpc) && !isGiven(config, 'rpc_interface')
  if (isOpen && loadedValueOf(config, 'broadcast_rpc_address').kind === 'absent')
    yield refusalOf(config, 'rpc_address', {
      kind: 'conflict',
      check: 'wildcard-rpc-address',
      settings: ['rpc_address', 'broadcast_rpc_address'],
      found: rpc,
    })
}

function isGiven(config: StartConfig, name: string): boolean {
  return textOf(config, name).kind === 'known'
}

const simpleProvider = 'org.apache.cassandra.locator.SimpleSeedProvider'

/** The seed provider: its class, and that some seed can be one. */
export function* seedRefusals(config: StartConfig): Iterable<StartRefusal> {
  const provider = loadedValueOf(config, 'seed_provider')
  if (provider.kind === 'absent') {
    yield refusalOf(config, 'seed_provider', { kind: 'missing', check: 'seed_provider' })
    return
  }
  if (provider.kind !== 'known' || !isBean(provider.value)) return
  const className = provider.value.fields.get('class_name')?.value ?? null
  const at = placeOf(config, 'seed_provider.class_name', 'seed_provider')
  if (className === simpleProvider) {
    const refusal = refusalOfSeeds(config, provider.value.fields.get('parameters')?.value ?? null)
    if (refusal) yield refusal
  } else if (className === null) {
    yield refusalOf(config, 'seed_provider.class_name', { kind: 'missing', check: 'seed_provider.class_name', at })
  } else if (typeof className === 'string' && !isForeignClass(className)) {
    yield refusalOf(config, 'seed_provider.class_name', {
      kind: 'unknown-class',
      check: 'seed_provider.class_name',
      at,
      found: className,
      nearest: simpleProvider,
      wanted: { kind: 'form', form: 'name-with-package' },
    })
  }
}

const ownPackage = 'org.apache.cassandra.'

/**
 * A class name with a package that is not Cassandra's, nor a piece of it: whether it is there is a matter of the class
 * path.
 */
export function isForeignClass(name: string): boolean {
  if (name.startsWith(ownPackage) || ownPackage.startsWith(name)) return false
  return /^[A-Za-z_$][\w$]*(?:\.[A-Za-z_$][\w$]*)+$/.test(name)
}

function refusalOfSeeds(config: StartConfig, parameters: LoadedValue): StartRefusal | undefined {
  if (parameters === unknownValue || config.yaml.keysMayBeElsewhere) return undefined
  const name = 'seed_provider.parameters.seeds'
  const at = placeOf(config, name, 'seed_provider')
  const seeds = (isMap(parameters) ? parameters.entries.get('seeds') : undefined) ?? null
  if (seeds === unknownValue) return undefined
  if (seeds === null) {
    const newer = isSince(config.line, '5.0')
    return newer ? undefined : refusalOf(config, name, { kind: 'missing', check: 'seeds', at })
  }
  if (typeof seeds !== 'string') {
    const wanted = { kind: 'form', form: 'seed-list' } as const
    return refusalOf(config, name, { kind: 'bad-value', check: 'seeds-type', at, wanted })
  }
  const verdicts = seeds
    .split(',')
    .map(entry => ({ entry: entry.trim(), verdict: verdictOnSeed(config, entry.trim()) }))
  const badPort = verdicts.find(({ verdict }) => verdict === 'bad-port')
  if (badPort) {
    const wanted = { kind: 'form', form: 'seed' } as const
    return refusalOf(config, name, { kind: 'bad-value', check: 'seed-port', at, found: badPort.entry, wanted })
  }
  if (verdicts.some(({ verdict }) => verdict === 'yes')) return undefined
  return refusalOf(config, name, { kind: 'missing', check: 'no-seed', at, found: seeds })
}

/** Whether an entry of the list can be a seed; an empty one is the host itself in 3.11. */
function verdictOnSeed({ line }: StartConfig, entry: string): 'yes' | 'never' | 'bad-port' {
  const old = isBefore(line, '4.0')
  if (entry === '') return old ? 'yes' : 'never'
  return old ? resolvable(entry) : seedWithPort(entry)
}

/**
 * The hosts in an entry of a seed list that separates them with whitespace or semicolons, with their offsets. Returns
 * undefined for any other entry. Cassandra splits the list only at commas and looks up such an entry as one host name.
 */
export function splitMalformedSeedEntry(entry: string): readonly { host: string; index: number }[] | undefined {
  if (!/[\s;]/.test(entry) || /[^\w\s;.:[\]-]/.test(entry)) return undefined
  const hosts = Array.from(entry.matchAll(/[^\s;]+/g), ({ 0: host, index }) => ({ host, index }))
  return hosts.length > 0 && hosts.every(({ host }) => /^[\w[]|^::/.test(host)) ? hosts : undefined
}

/** Whether a host could resolve: a colon makes it an IPv6 literal, and a wrong one never resolves. */
function resolvable(host: string): 'yes' | 'never' {
  if (splitMalformedSeedEntry(host)) return 'never'
  if (!host.includes(':')) return 'yes'
  const bare = host.startsWith('[') && host.endsWith(']') ? host.slice(1, -1) : host
  return normaliseAddress(bare) ? 'yes' : 'never'
}

/** `host`, `host:port`, `[v6]`, `[v6]:port`, bare IPv6, as Guava's HostAndPort takes them. */
function seedWithPort(entry: string): 'yes' | 'never' | 'bad-port' {
  if (entry.startsWith('[')) {
    const close = entry.lastIndexOf(']')
    const [host, behind] = [entry.slice(1, close), entry.slice(close + 1)]
    if (!host.includes(':') || (behind !== '' && !behind.startsWith(':'))) return 'bad-port'
    return isPort(behind.slice(1)) ? resolvable(host) : 'bad-port'
  }
  const colon = entry.indexOf(':')
  if (colon >= 0 && entry.indexOf(':', colon + 1) < 0) {
    const port = entry.slice(colon + 1)
    return isPort(port) ? resolvable(entry.slice(0, colon)) : 'bad-port'
  }
  return resolvable(entry)
}
function isPort(text: string | undefined): boolean {
  return text === undefined || text === '' || (/^\d{1,10}$/.test(text) && Number(text) <= 65535)
}
