/**
 * Settings of cassandra.yaml that name a class, and which of Cassandra's own classes each of them takes: the start asks
 * which names it can make, an editor which to offer. Which classes a release brings along is in its catalogue, by role.
 */
import { isSince } from './release.ts'
import type { VersionSeries } from './releases/release-lines.ts'
import { getSettingsCatalog } from './settings-catalogue.ts'

export interface ClassSetting {
  /** The Java type that the class must be of: the catalogue lists bundled classes by it. */
  readonly role: string
  /** Where Cassandra looks for a name without a package. */
  readonly package: string
  /** Releases before this one do not find a name without its package. */
  readonly simpleNameSince?: VersionSeries
  /** The files that Cassandra ships write the package, or a release needs it: so it is offered. */
  readonly suggestQualified?: true
  /** Bundled, yet the start cannot make them: they are abstract, or need arguments that only code has. */
  readonly uninstantiable?: readonly string[]
  /** The start makes them, but they serve system tables: no cluster can use them, so they are not offered. */
  readonly internal?: readonly string[]
}

const authPackage = 'org.apache.cassandra.auth.'
const locatorPackage = 'org.apache.cassandra.locator.'
const securityPackage = 'org.apache.cassandra.security.'
const compressorSetting: ClassSetting = { role: 'ICompressor', package: 'org.apache.cassandra.io.compress.' }

const classSettings: { readonly [setting: string]: ClassSetting } = {
  partitioner: {
    role: 'IPartitioner',
    package: 'org.apache.cassandra.dht.',
    suggestQualified: true,
    uninstantiable: ['LocalPartitioner'],
    internal: ['ReversedLongLocalPartitioner'],
  },
  endpoint_snitch: {
    role: 'IEndpointSnitch',
    package: locatorPackage,
    uninstantiable: ['DynamicEndpointSnitch', 'SnitchAdapter'],
  },
  initial_location_provider: {
    role: 'InitialLocationProvider',
    package: locatorPackage,
    uninstantiable: ['CloudMetadataLocationProvider', 'SnitchAdapter'],
  },
  node_proximity: {
    role: 'NodeProximity',
    package: locatorPackage,
    uninstantiable: ['DynamicEndpointSnitch', 'SnitchAdapter'],
  },
  addresses_config: { role: 'NodeAddressConfig', package: locatorPackage, uninstantiable: ['SnitchAdapter'] },
  seed_provider: { role: 'SeedProvider', package: locatorPackage, suggestQualified: true },
  authenticator: { role: 'IAuthenticator', package: authPackage },
  authorizer: { role: 'IAuthorizer', package: authPackage },
  role_manager: { role: 'IRoleManager', package: authPackage },
  network_authorizer: { role: 'INetworkAuthorizer', package: authPackage },
  cidr_authorizer: { role: 'ICIDRAuthorizer', package: authPackage },
  internode_authenticator: {
    role: 'IInternodeAuthenticator',
    package: authPackage,
    simpleNameSince: '5.0',
    suggestQualified: true,
  },
  crypto_provider: { role: 'AbstractCryptoProvider', package: securityPackage, suggestQualified: true },
  ssl_context_factory: {
    role: 'ISslContextFactory',
    package: securityPackage,
    suggestQualified: true,
    uninstantiable: ['DisableSslContextFactory'],
  },
  commitlog_compression: compressorSetting,
  hints_compression: compressorSetting,
  back_pressure_strategy: {
    role: 'BackPressureStrategy',
    package: 'org.apache.cassandra.net.',
    suggestQualified: true,
  },
}

/** Settings whose few classes no role tells from others, as they are written. */
const fixedClasses: { readonly [setting: string]: readonly string[] } = {
  key_provider: ['org.apache.cassandra.security.JKSKeyProvider'],
  logger: ['BinAuditLogger', 'FileAuditLogger', 'NoOpAuditLogger'],
}

/** Undefined for a setting that names no class of a role. */
export function findClassSetting(setting: string): ClassSetting | undefined {
  return Object.hasOwn(classSettings, setting) ? classSettings[setting] : undefined
}

/** Simple names of the bundled classes that the start of a release makes for a setting. */
export function listBundledClasses(series: VersionSeries, { role, uninstantiable }: ClassSetting): readonly string[] {
  return (getSettingsCatalog(series).bundled[role] ?? []).filter(name => !uninstantiable?.includes(name))
}

/** Whether a release finds a class by its simple name alone. */
export function acceptsSimpleClassName(series: VersionSeries, { simpleNameSince }: ClassSetting): boolean {
  return simpleNameSince === undefined || isSince(series, simpleNameSince)
}

/** Names that an operator may choose from, as they are written; none for a setting that names no class. */
export function listSuggestedClasses(series: VersionSeries, setting: string): readonly string[] {
  if (Object.hasOwn(fixedClasses, setting)) return fixedClasses[setting]!
  const classSetting = findClassSetting(setting)
  if (!classSetting) return []
  return listBundledClasses(series, classSetting)
    .filter(name => !classSetting.internal?.includes(name))
    .map(name => (classSetting.suggestQualified ? classSetting.package + name : name))
}
