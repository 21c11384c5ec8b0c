/**
 * Startup validation of addresses and seeds. A host name is checked only for its form, because its resolution depends
 * on the machine.
 */

import { isSeriesBefore, isSince } from '../../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { isMalformedHost } from '../../../ip/host-text.ts'
import { normalizeIpAddress } from '../../../ip/ip-network.ts'
import { knownValue } from '../../../source/fact.ts'
import { redactLogins } from '../../../source/redact-secrets.ts'
import { isLoadedYamlBean, isLoadedYamlMap, type LoadedSettingValue, unknownLoadedValue } from '../load/loaded-value.ts'
import {
  getStartupSettingSpan,
  getStartupSettingText,
  getStartupSettingValue,
  type StartupConfig,
} from './startup-config.ts'
import { createSettingConflictError, createStartupError, type StartupError } from './startup-error.ts'

/** Checks for `0.0.0.0`, `::`, or a short form that Java reads the same way (`0`, `0.0`). */
export function isWildcardAddress(text: string): boolean {
  const literal = text.startsWith('[') && text.endsWith(']') ? text.slice(1, -1) : text
  if (/^(?:0+)(?:\.0+){0,3}$/.test(literal)) return true
  if (!literal.includes(':')) return false
  const address = normalizeIpAddress(literal)
  return address === '::' || address === '0.0.0.0'
}

export const addressSettings = ['listen_address', 'broadcast_address', 'rpc_address', 'broadcast_rpc_address'] as const

export function* validateAddressSettings(config: StartupConfig): Iterable<StartupError> {
  for (const name of addressSettings) {
    const text = knownValue(getStartupSettingText(config, name))
    if (text !== undefined && isMalformedHost(text))
      yield createStartupError(config, name, { kind: 'bad-address', check: 'malformed-address', actual: text })
  }

  for (const [addressSetting, interfaceSetting] of [
    ['listen_address', 'listen_interface'],
    ['rpc_address', 'rpc_interface'],
  ] as const)
    if (hasText(config, addressSetting) && hasText(config, interfaceSetting))
      yield createSettingConflictError(config, 'address-and-interface', [interfaceSetting, addressSetting])

  // Other nodes and clients connect to these addresses, so they cannot be a wildcard such as 0.0.0.0.
  for (const name of ['listen_address', 'broadcast_address', 'broadcast_rpc_address']) {
    const text = knownValue(getStartupSettingText(config, name))
    if (text === undefined || !isWildcardAddress(text)) continue
    if (name === 'listen_address' && hasText(config, 'listen_interface')) continue
    yield createStartupError(config, name, { kind: 'conflict', check: 'wildcard-address', actual: text })
  }

  // rpc_address may be a wildcard, but then broadcast_rpc_address must tell clients where to connect.
  const rpcAddress = knownValue(getStartupSettingText(config, 'rpc_address'))
  const isWildcardRpc = rpcAddress !== undefined && isWildcardAddress(rpcAddress) && !hasText(config, 'rpc_interface')
  if (isWildcardRpc && getStartupSettingValue(config, 'broadcast_rpc_address').kind === 'absent')
    yield createStartupError(config, 'rpc_address', {
      kind: 'conflict',
      check: 'wildcard-rpc-address',
      settings: ['rpc_address', 'broadcast_rpc_address'],
      actual: rpcAddress,
    })
}

function hasText(config: StartupConfig, name: string): boolean {
  return getStartupSettingText(config, name).kind === 'known'
}

const simpleSeedProvider = 'org.apache.cassandra.locator.SimpleSeedProvider'

/** Validates the class of the seed provider, and that the seed list has at least one usable entry. */
export function* validateSeedProvider(config: StartupConfig): Iterable<StartupError> {
  const provider = getStartupSettingValue(config, 'seed_provider')
  if (provider.kind === 'absent') {
    yield createStartupError(config, 'seed_provider', { kind: 'missing', check: 'seed_provider' })
    return
  }
  if (provider.kind !== 'known' || !isLoadedYamlBean(provider.value)) return
  const className = provider.value.fields.get('class_name')?.value ?? null
  const span = getStartupSettingSpan(config, 'seed_provider.class_name', 'seed_provider')
  if (className === simpleSeedProvider) {
    const error = validateSeeds(config, provider.value.fields.get('parameters')?.value ?? null)
    if (error) yield error
  } else if (className === null) {
    yield createStartupError(config, 'seed_provider.class_name', {
      kind: 'missing',
      check: 'seed_provider.class_name',
      span,
    })
  } else if (typeof className === 'string' && !isThirdPartyClass(className)) {
    yield createStartupError(config, 'seed_provider.class_name', {
      kind: 'unknown-class',
      check: 'seed_provider.class_name',
      span,
      actual: className,
      nearest: simpleSeedProvider,
      expected: { kind: 'form', format: 'name-with-package' },
    })
  }
}

const cassandraPackage = 'org.apache.cassandra.'

/**
 * Checks for a qualified class name that is neither in Cassandra's package nor a prefix of that package. Whether such a
 * class exists depends on the classpath.
 */
export function isThirdPartyClass(name: string): boolean {
  if (name.startsWith(cassandraPackage) || cassandraPackage.startsWith(name)) return false
  return /^[A-Za-z_$][\w$]*(?:\.[A-Za-z_$][\w$]*)+$/.test(name)
}

function validateSeeds(config: StartupConfig, parameters: LoadedSettingValue): StartupError | undefined {
  if (parameters === unknownLoadedValue || config.yaml.keysMayBeElsewhere) return undefined
  const name = 'seed_provider.parameters.seeds'
  const span = getStartupSettingSpan(config, name, 'seed_provider')

  const seeds = (isLoadedYamlMap(parameters) ? parameters.entries.get('seeds') : undefined) ?? null
  if (seeds === unknownLoadedValue) return undefined
  if (seeds === null) {
    const isOptional = isSince(config.series, '5.0')
    return isOptional ? undefined : createStartupError(config, name, { kind: 'missing', check: 'seeds', span })
  }
  if (typeof seeds !== 'string') {
    const expected = { kind: 'form', format: 'seed-list' } as const
    return createStartupError(config, name, { kind: 'bad-value', check: 'seeds-type', span, expected })
  }

  const results = redactLogins(seeds)
    .split(',')
    .map(entry => ({ entry: entry.trim(), status: classifySeed(config.series, entry.trim()) }))
  const badPort = results.find(({ status }) => status === 'bad-port')
  if (badPort) {
    const expected = { kind: 'form', format: 'seed' } as const
    return createStartupError(config, name, {
      kind: 'bad-value',
      check: 'seed-port',
      span,
      actual: badPort.entry,
      expected,
    })
  }

  if (results.some(({ status }) => status === 'yes')) return undefined
  return createStartupError(config, name, { kind: 'missing', check: 'no-seed', span, actual: redactLogins(seeds) })
}

/** Determines whether an entry of the seed list can be a seed. In 3.11 an empty entry means the local host. */
export function classifySeed(series: VersionSeries, entry: string): 'yes' | 'never' | 'bad-port' {
  const isBefore40 = isSeriesBefore(series, '4.0')
  if (entry === '') return isBefore40 ? 'yes' : 'never'
  return isBefore40 ? classifyHost(entry) : classifyHostAndPort(entry)
}

/**
 * Splits a seed list entry that separates hosts with whitespace or semicolons, and returns the hosts with their
 * offsets. Returns undefined for any other entry. Cassandra splits the list only at commas and looks up such an entry
 * as one host name.
 */
export function splitMalformedSeedEntry(entry: string): readonly { host: string; index: number }[] | undefined {
  if (!/[\s;]/.test(entry) || /[^\w\s;.:[\]-]/.test(entry)) return undefined
  const hosts = Array.from(entry.matchAll(/[^\s;]+/g), ({ 0: host, index }) => ({ host, index }))
  return hosts.length > 0 && hosts.every(({ host }) => /^[\w[]|^::/.test(host)) ? hosts : undefined
}

/**
 * Determines whether a host could resolve. A host with a colon is an IPv6 literal, and an invalid literal never
 * resolves.
 */
function classifyHost(host: string): 'yes' | 'never' {
  if (splitMalformedSeedEntry(host) || isMalformedHost(host)) return 'never'
  if (!host.includes(':')) return 'yes'
  const literal = host.startsWith('[') && host.endsWith(']') ? host.slice(1, -1) : host
  return normalizeIpAddress(literal) ? 'yes' : 'never'
}

/** Classifies `host`, `host:port`, `[v6]`, `[v6]:port` or a bare IPv6 address, parsed like Guava's HostAndPort. */
function classifyHostAndPort(entry: string): 'yes' | 'never' | 'bad-port' {
  if (entry.startsWith('[')) {
    const close = entry.lastIndexOf(']')
    const [host, suffix] = [entry.slice(1, close), entry.slice(close + 1)]
    if (!host.includes(':') || (suffix !== '' && !suffix.startsWith(':'))) return 'bad-port'
    return isPort(suffix.slice(1)) ? classifyHost(host) : 'bad-port'
  }
  const colon = entry.indexOf(':')
  if (colon >= 0 && entry.indexOf(':', colon + 1) < 0) {
    const port = entry.slice(colon + 1)
    return isPort(port) ? classifyHost(entry.slice(0, colon)) : 'bad-port'
  }
  return classifyHost(entry)
}
function isPort(text: string | undefined): boolean {
  return text === undefined || text === '' || (/^\d{1,10}$/.test(text) && Number(text) <= 65535)
}
