/**
 * The cassandra.yaml settings that name a class, and the bundled classes that each setting accepts.
 *
 * Startup validation uses them to decide which class names can be instantiated, and the editor uses them for
 * completion. The catalog of each version lists its bundled classes by role.
 */
import { isSince } from './cassandra-version.ts'
import { getSettingsCatalog } from './settings-catalog.ts'
import type { VersionSeries } from './versions/version-series.ts'

export interface ClassSettingSpec {
  /** The Java type that the class must implement. The catalog lists bundled classes under this name. */
  readonly role: string
  /** The package in which Cassandra looks up an unqualified class name. */
  readonly package: string
  /** The first version series that resolves an unqualified class name. */
  readonly simpleNameSince?: VersionSeries
  /** Completion suggests the qualified name, because the default files use it or some version requires it. */
  readonly suggestQualified?: true
  /**
   * Bundled classes that cannot be instantiated at startup: they are abstract, or need arguments that only code can
   * supply.
   */
  readonly uninstantiable?: readonly string[]
  /**
   * Classes that can be instantiated but are meant for system tables. No cluster can use them, so completion omits
   * them.
   */
  readonly internal?: readonly string[]
}

const authPackage = 'org.apache.cassandra.auth.'
const locatorPackage = 'org.apache.cassandra.locator.'
const securityPackage = 'org.apache.cassandra.security.'
const compressorSetting: ClassSettingSpec = { role: 'ICompressor', package: 'org.apache.cassandra.io.compress.' }

const classSettings: { readonly [setting: string]: ClassSettingSpec } = {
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

/** The classes of settings that have no distinct role in the catalog, spelled as in cassandra.yaml. */
const fixedClasses: { readonly [setting: string]: readonly string[] } = {
  key_provider: ['org.apache.cassandra.security.JKSKeyProvider'],
  logger: ['BinAuditLogger', 'FileAuditLogger', 'NoOpAuditLogger'],
}

/** Returns the class requirements of a setting, or undefined if the setting does not name a class with a role. */
export function findClassSettingSpec(setting: string): ClassSettingSpec | undefined {
  return Object.hasOwn(classSettings, setting) ? classSettings[setting] : undefined
}

/** Returns the simple names of the bundled classes that a version series can instantiate for a setting. */
export function listBundledClasses(
  series: VersionSeries,
  { role, uninstantiable }: ClassSettingSpec,
): readonly string[] {
  return (getSettingsCatalog(series).bundled[role] ?? []).filter(name => !uninstantiable?.includes(name))
}

/** Returns whether a version series resolves a class by its simple name. */
export function acceptsSimpleClassName(series: VersionSeries, { simpleNameSince }: ClassSettingSpec): boolean {
  return simpleNameSince === undefined || isSince(series, simpleNameSince)
}

/**
 * Returns the class names to suggest for a setting, spelled as in cassandra.yaml. Empty if the setting does not name a
 * class.
 */
export function listSuggestedClasses(series: VersionSeries, setting: string): readonly string[] {
  if (Object.hasOwn(fixedClasses, setting)) return fixedClasses[setting]!
  const classSetting = findClassSettingSpec(setting)
  if (!classSetting) return []
  return listBundledClasses(series, classSetting)
    .filter(name => !classSetting.internal?.includes(name))
    .map(name => (classSetting.suggestQualified ? classSetting.package + name : name))
}

/** Shortens `org.apache.cassandra.locator.SimpleSnitch` to `SimpleSnitch`. A third-party class keeps its full name. */
export function toSimpleClassName(name: string): string {
  return name.startsWith('org.apache.cassandra.') ? name.slice(name.lastIndexOf('.') + 1) : name
}
