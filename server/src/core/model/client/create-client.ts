/** Creates a client from one configuration of an application: its files, its container and its active profiles. */
import { keepReadable } from '../../deployments/skipped-input.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import {
  driverConfigRoot,
  isMicronautCassandraName,
  parseClientConfig,
  toImportPath,
} from '../../syntax/client-config.ts'
import { parseHocon } from '../../syntax/hocon/parse-hocon.ts'
import { type ConfigValue, markOverridable, readLaunchValue } from '../client-config/config-value.ts'
import {
  driverDefaults,
  driverOptions,
  listOptionSpans,
  readDriverSettings,
  type SettingProblems,
} from '../client-config/driver-settings.ts'
import { flattenHocon, type HoconAssignment } from '../client-config/hocon-assignments.ts'
import { listIgnoredDriverOptions } from '../client-config/ignored-settings.ts'
import { readMicronautCassandra, readQuarkusCassandra } from '../client-config/other-frameworks.ts'
import { resolveHoconPath } from '../client-config/resolve-hocon.ts'
import { readSpringCassandra } from '../client-config/spring-cassandra.ts'
import type { ActiveSpringConfig, SpringOrigin } from '../client-config/spring-config-data.ts'
import {
  jsonVariable,
  listProperties,
  readJsonProperties,
  type SpringValue,
} from '../client-config/spring-environment.ts'
import type { Client } from './client.ts'
import { assignStoreDefaults, type ConfigLookup, listPersistenceStores, splitByStore } from './persistence-plugins.ts'

export interface ClientOrigin extends SpringOrigin {
  readonly variant: string | undefined
}

/** One configuration of an application. `split` turns it into its clients, once it is known to count. */
export interface ClientDraft extends Client {
  readonly split?: (client: Client) => readonly Client[]
}

/** The files that the driver loads by default, from the lowest precedence to the highest. */
export const mainFileNames = ['application.properties', 'application.json', 'application.conf']

/** Lists those of the main files that are in a folder. */
export function listMainFiles({ application }: SpringOrigin, folder = application?.folder): readonly SourceFile[] {
  return mainFileNames.flatMap(
    name => application?.hoconFiles.find(({ path }) => dirName(path) === folder && baseName(path) === name) ?? [],
  )
}

/** Creates the client of an application that loads the driver's files. Returns undefined if they have no settings. */
export function createHoconClient(origin: ClientOrigin, files: readonly SourceFile[]): ClientDraft | undefined {
  const problems: SettingProblems = { invalidValues: [], skipped: [] }
  const span = files[0] ? createSpan(files.at(-1)!, 0, 0) : origin.container!.span
  const { config, ignoredSettings, split } = resolveDriverConfig(origin, { files, overrides: [], span }, problems)
  // Lightbend Config reads these if `config.override_with_env_vars` is set.
  const forced = origin.container?.variables.find(({ name }) => name.startsWith('CONFIG_FORCE_datastax'))
  if (forced) problems.skipped.push({ span: forced.span, reason: 'Foretell does not apply `CONFIG_FORCE_` variables.' })
  const options = new Map(listOptionSpans(config))
  const settings = readDriverSettings(forced ? markAll(config, forced.name) : config, problems)
  const parts = { ...settings, ...problems, options, ignoredSettings, unusedDriverFile: undefined }
  const client = assembleClient(origin, { ...parts, format: 'hocon' })
  return client && { ...client, split }
}

/** Creates the client of a Spring Boot, Quarkus or Micronaut application. Returns undefined if it has no properties. */
export function createFrameworkClient(origin: ClientOrigin, spring: ActiveSpringConfig): Client | undefined {
  const problems: SettingProblems = { invalidValues: [], skipped: spring.documents.flatMap(({ skipped }) => skipped) }
  const properties =
    readSpringCassandra(spring, origin.application, problems) ??
    readQuarkusCassandra(spring) ??
    readMicronautCassandra(spring, problems)
  if (!properties) return undefined

  const { assignments, driverFile, options, revise, ignoredSettings = [], ...rest } = properties
  const [span = listProperties(spring, isMicronautCassandraName)[0]!.span] = options.values()
  const file = driverFile && findDriverFile(origin, driverFile)
  if (driverFile?.span && !file) {
    const reason = "The driver's configuration file was not read. It may change the settings of a client."
    problems.skipped.push({ span: driverFile.span, reason })
  }

  // Spring Boot loads only the driver file that a property names. The other frameworks load the usual ones.
  const isSpring = rest.format === 'spring'
  // Quarkus keeps application.properties for itself.
  const mainFiles = listMainFiles(origin).filter(
    ({ path }) => rest.format !== 'quarkus' || !path.endsWith('.properties'),
  )
  const files = isSpring ? [file ?? []].flat() : mainFiles
  const resolved = resolveDriverConfig(origin, { files, overrides: assignments, span }, problems)
  const { config } = resolved

  const overriding = findUnreadOverride(spring, problems)
  // Only the JSON takes precedence over a variable that the container sets itself.
  const { variables = [], systemProperties = [], programArguments = [] } = origin.container ?? {}
  const winning = [...(overriding === jsonVariable ? [] : variables), ...systemProperties, ...programArguments]
  const launchSpans = winning.map(value => value.span)

  // So an application.conf beside Spring's files has no effect. Its place is kept for a finding.
  const ownFile = isSpring && !driverFile ? mainFiles.findLast(parseClientConfig) : undefined
  const start = ownFile?.text.indexOf(driverConfigRoot) ?? -1

  const settings = readDriverSettings(
    overriding === undefined ? config : markAll(config, overriding, launchSpans),
    problems,
  )

  return assembleClient(origin, {
    ...(revise?.(settings) ?? settings),
    ...problems,
    ...rest,
    options: new Map([...listOptionSpans(config), ...options]),
    ignoredSettings: [...ignoredSettings, ...resolved.ignoredSettings],
    unusedDriverFile: start < 0 ? undefined : createSpan(ownFile!, start, start + driverConfigRoot.length),
  })
}

interface DriverLayers {
  readonly files: readonly SourceFile[]
  readonly overrides: readonly HoconAssignment[]
  readonly span: Span
}

/** The contact points stay known, because they tie the client to its cluster. */
const replaceablePaths = (
  [
    'keyspace',
    'consistency',
    'serialConsistency',
    'timeout',
    'localDatacenter',
    'maxRemoteNodes',
    'allowsLocalLevels',
    'tls',
    'authProvider',
  ] as const
).map(name => [driverConfigRoot, ...driverOptions[name].split('.')])

/** System properties take precedence over a framework's properties, those over the files, and those over defaults. */
function resolveDriverConfig(
  { application, container, byPath }: ClientOrigin,
  { files, overrides, span }: DriverLayers,
  problems: SettingProblems,
) {
  const { skipped } = problems
  const flat = flattenHocon(files, { byPath, folder: application?.folder ?? '' }, replaceablePaths)
  for (const entry of flat.skipped) skipped.push(entry)
  const systemProperties = (container?.systemProperties ?? []).map(property => ({
    path: property.name.split('.'),
    value: readLaunchValue(property),
  }))
  const own = [...flat.assignments, ...overrides, ...systemProperties]
  const lookUp: ConfigLookup = path =>
    resolveHoconPath({ assignments: [...driverDefaults, ...own], container, span, skipped }, path.split('.'))
  const stores = own.some(({ path }) => /^(?:akka|pekko)$/.test(path[0]!))
    ? listPersistenceStores(lookUp, problems)
    : []
  const assignments = [...driverDefaults, ...stores.map(assignStoreDefaults), ...own]
  const config = resolveHoconPath({ assignments, container, span, skipped }, [driverConfigRoot])
  const mayBeReplaced = flat.assignments
    .slice(0, flat.overridableCount)
    .some(({ path }) => path[0] === driverConfigRoot)
  return {
    config: mayBeReplaced ? markAll(config, 'include') : config,
    ignoredSettings: listIgnoredDriverOptions(flat, new Map(listOptionSpans(config)), application?.keysInCode ?? []),
    split: (client: Client) => splitByStore(client, stores, lookUp),
  }
}

function findDriverFile(
  { application, container, byPath }: ClientOrigin,
  location: SpringValue,
): SourceFile | undefined {
  if (location.kind === 'unknown') return undefined
  const path = toImportPath(location.text)
  const file = location.text.startsWith('file:')
    ? container?.mountedFiles.get(path.replace(/^\/\/\//, '/'))
    : application && byPath.get(joinPath(application.folder, path.replace(/^\//, '')))
  return file && !parseHocon(file).errorSpan ? keepReadable(file) : undefined
}

/** Returns the name of a variable or property that may override any property with a value that was not read. */
export function findUnreadOverride(spring: ActiveSpringConfig, { skipped }: SettingProblems): string | undefined {
  const { container, unknownProfiles } = spring
  const json = container?.variables.find(value => value.name === jsonVariable && !readJsonProperties(value))
  const candidates = [
    [json && /cassandra|\$/i.test(json.text) ? json.span : undefined, jsonVariable, 'This JSON was not read'],
    [unknownProfiles?.span, 'SPRING_PROFILES_ACTIVE', 'The active Spring profiles are unknown'],
    [container?.unreadSource, 'SPRING_CASSANDRA_*', 'These variables were not read'],
  ] as const
  for (const [span, , problem] of candidates)
    if (span) skipped.push({ span, reason: `${problem}, so the settings of a client may differ.` })
  const unread = spring.documents.find(document => document.skipped.length > 0)
  const key = unread && `spring.config.${unread.source.properties.size > 0 ? 'import' : 'location'}`
  return candidates.find(([span]) => span)?.[1] ?? key
}

function markAll(
  config: ConfigValue | undefined,
  variable: string,
  exempt: readonly Span[] = [],
): ConfigValue | undefined {
  const mark = (value: ConfigValue) => markAll(value, variable, exempt)!
  if (config?.kind === 'object')
    return { ...config, fields: new Map([...config.fields].map(([key, field]) => [key, mark(field)])) }
  const span = config?.kind === 'null' ? undefined : config?.span
  const isExempt = exempt.some(({ file, start, end }) => file === span?.file && start <= span.start && span.end <= end)
  return config && !isExempt ? markOverridable(config, variable) : config
}

function assembleClient(
  { application, container, variant }: ClientOrigin,
  parts: Omit<Client, 'name' | 'variant' | 'application' | 'id' | 'span' | 'deployment'>,
): Client | undefined {
  const [firstOption] = parts.options.values()
  // A secure connect bundle leads to a managed service.
  if (!firstOption || parts.options.has('basic.cloud.secure-connect-bundle')) return undefined
  const reason = "The application's own configuration files were not found, so the driver's defaults are assumed."
  return {
    ...parts,
    name: container?.name ?? application!.names[0] ?? 'application',
    variant,
    application: application?.folder,
    id: [application?.folder, container?.scope, container?.namespace, container?.name, variant].join('\n'),
    span: parts.contactPoints[0]?.span ?? firstOption,
    deployment: container && { scope: container.scope, namespace: container.namespace },
    skipped: application || !container ? parts.skipped : [...parts.skipped, { span: container.span, reason }],
  }
}
