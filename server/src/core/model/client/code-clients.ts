/**
 * Clients that source code sets up. Each session is one client, with the settings of its file. The levels and
 * statements in a file without a session belong to the nearest client.
 */

import { isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import { absent, known, knownValue, unknown } from '../../source/fact.ts'
import { describeLimit, inputLimits } from '../../source/limits.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { getSpanText, type Span, toAnchorSpan } from '../../source/span.ts'
import { type Driver, type DriverSetting, java4 } from '../../syntax/source-code/driver-table.ts'
import { type CodeValue, type DriverUse, findDriverUse, isLevelSetting } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { toLevelName } from '../../syntax/source-code/level-names.ts'
import { countCommonFolders } from '../cluster/node-layout.ts'
import { isApplicationFile, type PurposeLookup } from '../joins/file-purpose.ts'
import type { ProjectConfigIndex } from '../project-config/project-config-index.ts'
import type { Client, ClientSetting, ContactPoint, ExecutionProfile } from './client.ts'
import { skipClient } from './client-gaps.ts'
import { type CodeEnvironment, listEnvironments, toSetting } from './code-environment.ts'
import { addRouting, applyBuilders, readPolicyClass } from './code-routing.ts'
import { isExampleFile } from './contact-nodes.ts'
import { toStoredName } from './driver-settings.ts'
import { createConditionMarker } from './imported-conditions.ts'
import type { QueryFiles } from './loaded-statements.ts'
import { listLoadedStatements } from './loaded-statements.ts'
import { locateOnHost } from './local-contact-points.ts'
import { createProfile, parseHostList, readSuperuser, toLevel, toPort, unreadSettings } from './stated-client.ts'

interface CodeSources {
  readonly files: readonly SourceFile[]
  readonly containers: readonly ApplicationContainer[]
  readonly configs: ProjectConfigIndex
  readonly getPurpose: PurposeLookup
  readonly queryFiles: QueryFiles
}

/** Returns the clients of configuration files, with the levels that code adds to them, and the clients in code. */
export function addCodeClients(
  configured: readonly Client[],
  sources: CodeSources,
): { readonly clients: readonly Client[]; readonly skipped: readonly SkippedInput[] } {
  const { files, containers, configs, getPurpose } = sources
  const found = files
    .flatMap(file => findDriverUse(file) ?? [])
    .filter(({ span }) => isApplicationFile(span.file, getPurpose))
  const loaded = found.map(use => listLoadedStatements(use, sources.queryFiles))
  const markCondition = createConditionMarker(files)
  const uses = found.map((use, index) => ({
    ...use,
    statements: [...use.statements.map(markCondition), ...loaded[index]!.statements],
  }))
  const created = new Map(uses.map(use => [use, createClients(use, configured, sources)]))
  const clients = [...configured, ...[...created.values()].flatMap(list => list ?? [])]
  const added = new Map<Client, DriverUse[]>()
  const declaresSerial = ({ span }: SkippedInput) =>
    configs.getConfig(span.file.path).workloads.some(({ serial }) => serial)
  const skipped = loaded.flatMap(({ skipped }) => skipped).filter(entry => !declaresSerial(entry))
  const withoutClient: DriverUse[] = []
  const managed = new Set(uses.filter(use => created.get(use)?.length === 0).map(({ name }) => name))
  for (const use of uses.filter(use => !created.get(use) && !isExampleFile(use.span, getPurpose))) {
    const level = use.values.find(isLevelSetting)
    const nearest = findNearestClients(use, clients)
    const owners = new Set(nearest.map(client => (client.driver ? knownValue(client.keyspace) : client.application)))
    if (owners.size === 0 && !managed.has(use.name) && !use.isIndirect) withoutClient.push(use)
    const isAmbiguous = owners.size > 1 && level !== undefined
    if (isAmbiguous) skipped.push(skipClient(level.span, 'It sets a consistency level for one of several clients.'))
    for (const client of nearest) addToGroup(added, client, isAmbiguous ? withoutLevels(use) : use)
  }
  const builders = groupBy(
    uses.filter(use => created.get(use)?.length),
    use => getResourceFolder(use),
  )
  const complete = (client: Client): Client => {
    const own = added.get(client) ?? []
    const others = client.format === 'hocon' && client.application ? builders.get(client.application) : undefined
    const base = client.driver
      ? { client: addPolicies(client, own), applied: [] as readonly CodeValue[] }
      : applyBuilders(client, [...own.filter(({ name }) => name === java4.name), ...(others ?? [])])
    return own.reduce((result, use) => {
      const values = use.values.filter(value => !base.applied.includes(value))
      return addRequests(result, { ...use, values }, listEnvironments(use, containers, files))
    }, base.client)
  }
  return { clients: clients.map(complete), skipped: [...skipped, ...skipProjects(withoutClient)] }
}

/** Another file can give a statement a retry policy, or a builder that it is handed a filter. */
function addPolicies(client: Client, uses: readonly DriverUse[]): Client {
  const retries = uses.flatMap(({ values }) => values.filter(({ setting }) => setting === 'retryPolicy'))
  const isFiltered = uses.some(({ name, values }) => name === java4.name && readPolicyClass(values) === 'custom')
  return addRouting(client, retries, isFiltered ? { policy: 'custom' } : {})
}

/** Returns the folder from which a session of the Java driver 4 loads application.conf. */
function getResourceFolder({ name, span }: DriverUse): string | undefined {
  const module = name === java4.name ? getModule(span.file) : undefined
  return module && `${module}resources`
}

const withoutLevels = (use: DriverUse): DriverUse => ({
  ...use,
  values: use.values.filter(value => !isLevelSetting(value)),
})

/** One entry stands for all files of a project, so that a data model of a hundred classes is not listed. */
function skipProjects(uses: readonly DriverUse[]): readonly SkippedInput[] {
  const getProject = ({ span }: DriverUse) => getModule(span.file) ?? dirName(span.file.path).split('/', 1)[0]
  return [...groupBy(uses, use => `${use.name} ${getProject(use)}`).values()].map(([first]) => {
    const { driver, name, span } = first!
    const problem = driver ? 'Cassandra, but its session was not found' : `${name}, whose settings are not read`
    return skipClient(span, `It uses ${problem}.`)
  })
}

/** Returns the folder of the Maven or Gradle module, with `src/main/`. */
function getModule({ path }: SourceFile): string | undefined {
  const index = `/${path}`.indexOf('/src/main/')
  return index < 0 ? undefined : `${path.slice(0, index)}src/main/`
}

function findNearestClients({ driver, span: { file } }: DriverUse, clients: readonly Client[]): readonly Client[] {
  const languages = driver?.languages ?? []
  const candidates = clients.filter(({ codeFile, application }) =>
    codeFile
      ? languages.includes(detectProgrammingLanguage(codeFile.path)!)
      : application !== undefined && languages.includes('java'),
  )
  const depths = candidates.map(({ application }) => countCommonFolders(file.path, `${application}/`))
  const maxDepth = depths.reduce((max, depth) => Math.max(max, depth), 0)
  return candidates.filter((_, index) => depths[index] === maxDepth)
}

const isInside = ({ start, end }: Span, outer: Span): boolean => outer.start <= start && end <= outer.end

/** Returns undefined if the file sets up no session of its own, and no clients if it uses a managed service. */
function createClients(
  use: DriverUse,
  configured: readonly Client[],
  { containers, files }: CodeSources,
): readonly Client[] | undefined {
  const { driver, values } = use
  const has = (...settings: readonly DriverSetting[]) => values.some(({ setting }) => settings.includes(setting))
  if (!driver || !has('session', 'hosts', 'datacenter', 'cloud')) return undefined
  if (has('cloud') && !has('hosts')) return []
  // The Java driver loads application.conf, and its builder takes precedence.
  const folder = getResourceFolder(use)
  const base = configured.find(({ format, application }) => format === 'hocon' && folder && application === folder)
  if (base && !has('hosts', 'datacenter', 'keyspace')) return undefined
  const environments = listEnvironments(use, containers, files)
  const sessions = splitSessions({ ...use, driver })
  return environments.flatMap(environment =>
    sessions.map((session, index) => {
      const qualifiers = [
        environments.length > 1 && `in ${environment.container!.name}`,
        sessions.length > 1 && `session ${index + 1}`,
      ]
      return createClient(session, environment, qualifiers.filter(Boolean).join(', ') || undefined, base)
    }),
  )
}

interface SessionUse extends DriverUse {
  readonly driver: Driver
  /** The call that creates the session. */
  readonly session?: Span | undefined
  /** It stands for more sessions than the limit allows. */
  readonly isMerged?: boolean
}

function splitSessions(use: SessionUse): readonly SessionUse[] {
  const { values } = use
  const hasDatacenter = values.some(({ setting }) => setting === 'datacenter')
  const all = values.filter(({ setting }) => setting === 'session')
  const settings = values.filter(({ setting }) => setting !== 'session')
  const hosts = settings.filter(({ setting }) => setting === 'hosts')
  // A call without contact points beside one with them is usually another library's.
  const withHosts = all.filter(session => hosts.some(({ span }) => isInside(span, session.span)))
  const sessions = [...new Map(withHosts.map(session => [getSpanText(session.span), session])).values()]
  const isMerged = sessions.length > inputLimits.codeSessions.max
  if (sessions.length < 2 || isMerged)
    return [{ ...use, values: settings, session: (withHosts[0] ?? all[0])?.span, isMerged }]
  // Only variables show which session the settings outside the calls are for.
  const shared = settings
    .filter(value => !withHosts.some(session => isInside(value.span, session.span)))
    .map(value => (isLevelSetting(value) ? value : { ...value, literal: undefined, variable: undefined }))
  return sessions.map(session => {
    const own = settings.filter(value => isInside(value.span, session.span))
    const policy = own.some(({ setting }) => setting === 'policy') && hasDatacenter ? use.policy : undefined
    return { ...use, values: [...own, ...shared], policy: policy ?? (use.policy && 'custom'), session: session.span }
  })
}

const inherit = <T>(setting: ClientSetting<T>, fallback: ClientSetting<T> | undefined): ClientSetting<T> =>
  setting.kind === 'absent' ? (fallback ?? setting) : setting

/** A session opens `system` only to create or choose its keyspace. */
const listValues = ({ values }: SessionUse, setting: DriverSetting): readonly CodeValue[] =>
  values.filter(value => value.setting === setting && (setting !== 'keyspace' || value.literal?.value !== 'system'))

const hasOtherSettings = (use: SessionUse): boolean =>
  !use.session || listValues(use, 'options').length > 0 || /\.\.\.\w|\*\*\w/.test(getSpanText(use.session))

function readSetting(use: SessionUse, environment: CodeEnvironment, setting: DriverSetting): ClientSetting<string> {
  const values = listValues(use, setting)
  const [first, ...others] = values.map(value => toSetting(value, environment))
  if (!first) return hasOtherSettings(use) ? unknown('it may be set elsewhere') : absent
  const isUniform = others.every(other => knownValue(other) === knownValue(first))
  return isUniform ? first : unknown('the file has several values for it', values[0]!.span)
}

/** Returns undefined for an unknown host. A default stays open, because it is usually for development. */
function readHost(
  use: SessionUse,
  environment: CodeEnvironment,
  value: CodeValue,
): readonly ContactPoint[] | undefined {
  const host = toSetting(value, { ...environment, mayBeSet: () => true })
  if (host.kind !== 'known') return undefined
  const { unlessVariable } = host
  const port = toPort(value.port ? toSetting(value.port, environment) : readSetting(use, environment, 'port'))
  return parseHostList({ value: host.value, span: host.span! }, port).map(point => ({
    ...point,
    ...(unlessVariable && { unlessVariable }),
  }))
}

function readLevel(value: CodeValue, environment: CodeEnvironment): ExecutionProfile['consistency'] {
  const level = toSetting(value, environment)
  return toLevel(level.kind === 'known' ? { ...level, value: toLevelName(level.value) ?? '' } : level)
}

function readDatacenter(use: SessionUse, environment: CodeEnvironment): ClientSetting<string> {
  const { policy, baseClass, span } = use
  // Round robin ignores a datacenter.
  const datacenter = policy === 'basic' ? absent : readSetting(use, environment, 'datacenter')
  if (datacenter.kind !== 'absent' || !baseClass) return datacenter
  if (span.file.text.includes('getLocalDataCenter')) return unknown('it is computed')
  return { ...known('datacenter1', toAnchorSpan(baseClass)), unlessVariable: 'framework-version' }
}

function createProfiles(
  use: SessionUse,
  environment: CodeEnvironment,
  inherited: ExecutionProfile | undefined,
): Client['profiles'] {
  const { driver } = use
  const policy = driver.name === java4.name ? readPolicyClass(use.values) : use.policy
  const [level] = listValues(use, 'level')
  const [serial] = listValues(use, 'serialLevel')
  const consistency = level ? readLevel(level, environment) : toLevel(readSetting(use, environment, 'level'))
  const datacenter = readDatacenter(use, environment)
  const localDatacenter = inherit(datacenter, inherited?.loadBalancing.localDatacenter)
  const profile = {
    ...createProfile(
      inherit(inherit(consistency, inherited?.consistency), known(driver.defaultLevel)),
      {
        ...inherited?.loadBalancing,
        policy: policy ?? inherited?.loadBalancing.policy ?? driver.defaultPolicy,
        localDatacenter,
      },
      driver,
    ),
    serialConsistency: serial
      ? readLevel(serial, environment)
      : inherit(toLevel(readSetting(use, environment, 'serialLevel')), inherited?.serialConsistency),
  }
  // Fixes and renames edit each place that names the datacenter.
  const places = listValues(use, 'datacenter').map(value => toSetting(value, environment))
  const distinct = new Map(places.map(place => [place.kind === 'known' && place.span?.start, place]))
  const repeats = (datacenter.kind === 'known' ? [...distinct.values()].slice(1) : []).map(place => ({
    ...profile,
    loadBalancing: { ...profile.loadBalancing, localDatacenter: place },
  }))
  return [profile, ...repeats]
}

function createClient(
  use: SessionUse,
  environment: CodeEnvironment,
  variant: string | undefined,
  base: Client | undefined,
): Client {
  const {
    driver,
    values,
    session,
    span: { file },
  } = use
  const { container } = environment
  const hosts = listValues(use, 'hosts').map(value => readHost(use, environment, value))
  const ownPoints = [
    ...new Map(
      hosts.flatMap(points => points ?? []).map(point => [`${point.host} ${point.span.start}`, point]),
    ).values(),
  ]
  const keyspace = readSetting(use, environment, 'keyspace')
  const client: Client = {
    ...unreadSettings,
    ...(base?.isSuperuser && { isSuperuser: base.isSuperuser }),
    ...readSuperuser(readSetting(use, environment, 'user')),
    name: baseName(file.path),
    variant,
    application: base?.application ?? file.path,
    id: [file.path, container?.scope, container?.namespace, variant].join('\n'),
    format: 'code',
    driver,
    codeFile: file,
    span: ownPoints.find(({ span }) => span.file === file)?.span ?? toFirstWord(session ?? values[0]!.span),
    deployment: container ? { scope: container.scope, namespace: container.namespace } : base?.deployment,
    contactPoints: [...ownPoints, ...(base?.contactPoints ?? [])],
    hasUnknownContactPoints:
      hosts.includes(undefined) ||
      (hosts.length === 0 && hasOtherSettings(use)) ||
      base?.hasUnknownContactPoints === true,
    keyspace:
      keyspace.kind === 'known'
        ? { ...keyspace, value: toStoredName(keyspace.value) }
        : inherit(keyspace, base?.keyspace),
    profiles: createProfiles(use, environment, base?.profiles[0]),
    options: indexOptions(values),
    skipped: use.isMerged
      ? [
          skipClient(
            session!,
            `Its sessions were analyzed as one client, because there are ${describeLimit(inputLimits.codeSessions)}.`,
          ),
        ]
      : [],
  }
  const defaults = [listValues(use, 'level')[0], listValues(use, 'serialLevel')[0]]
  const others = values.filter(value => !defaults.includes(value))
  return addRequests(addRouting(locateOnHost([client], true)[0]!, values), { ...use, values: others }, [environment])
}

const indexOptions = (values: readonly CodeValue[]): Client['options'] =>
  new Map(
    [...groupBy(values, ({ setting }) => setting)].flatMap(([setting, group]) =>
      group.map(({ span }, index) => [index === 0 ? setting : `${setting}.${index}`, span] as const),
    ),
  )

/** A call may span many lines. */
const toFirstWord = (span: Span): Span => ({ ...span, end: span.start + getSpanText(span).search(/\W|$/) })

/** Adds the statements of a file, and a profile for each place that sets a level for some statements. */
function addRequests(client: Client, use: DriverUse, environments: readonly CodeEnvironment[]): Client {
  const [main] = client.profiles
  const added = use.values.filter(isLevelSetting).flatMap(value =>
    environments.map((environment): ExecutionProfile => {
      const level = readLevel(value, environment)
      const isSerial = /serial/i.test(value.setting) && (level.kind !== 'known' || isSerialLevel(level.value))
      const setting = isSerial ? 'serialConsistency' : 'consistency'
      const origin = { span: value.span, setting, onlyFor: value.onlyFor } as const
      const profile = { ...main, name: undefined, requests: 'statements', origin, serialConsistency: absent } as const
      // The level of a statement also decides whether it fails over.
      const loadBalancing = isSerial ? main.loadBalancing : { ...main.loadBalancing, consistency: level }
      return { ...profile, loadBalancing, [setting]: level }
    }),
  )
  return {
    ...client,
    profiles: [...client.profiles, ...added],
    statements: unique([...(client.statements ?? []), ...use.statements]),
    setsEveryLevel: client.setsEveryLevel !== false && use.setsEveryLevel === true,
  }
}
